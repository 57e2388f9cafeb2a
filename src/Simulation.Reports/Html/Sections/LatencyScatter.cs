using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Results.Running;

namespace Simulation.Reports.Html.Sections;

/// <summary>A scatter plot of the latency of sampled operations over their invocation time.</summary>
/// <param name="Title">The plot's title, including the sampling rate.</param>
/// <param name="Points">The sampled operations of each design, ordered by time.</param>
/// <param name="Slowest">The slowest operations over all designs.</param>
internal sealed record LatencyScatter(
    string Title,
    IReadOnlyList<IReadOnlyList<Operation>> Points,
    IReadOnlyList<(string Design, Operation Operation)> Slowest
)
{
    private const int SampledMax = 300;
    private const int SlowestMax = 100;
    private const int TableRows = 20;

    /// <summary>Samples the operations of a workload.</summary>
    public static LatencyScatter Of(IReadOnlyList<Timeline> timelines, string workload)
    {
        List<AnsweredOperations> all =
        [
            .. timelines.Select(timeline => new AnsweredOperations(
                ClientView.OutcomesOf(timeline.Design, workload)
            )),
        ];
        int most = all.Max(answers => answers.Count);
        int step = Math.Max(1, (most + SampledMax - 1) / SampledMax);
        string share =
            step == 1 ? "all operations" : $"one in {step}, and the {SlowestMax} slowest of each design";
        List<(string Design, Operation Operation)> slowest =
        [
            .. all.SelectMany(
                    (answers, place) =>
                        answers.Slowest.Select(one => (timelines[place].Design.Title, Operation: one))
                )
                .OrderByDescending(one => LatencyNanoseconds(one.Operation))
                .ThenBy(one => one.Operation.Invoked)
                .Take(TableRows),
        ];
        return new LatencyScatter(
            $"Latency of individual operations: {share}",
            [.. all.Select(answers => answers.Sample(step))],
            slowest
        );
    }

    /// <summary>Returns the operation's latency.</summary>
    public static double LatencyMilliseconds(Operation operation) => LatencyNanoseconds(operation) / 1e6;

    /// <summary>
    /// Serializes points as space-separated pairs of time in seconds and latency in milliseconds.
    /// </summary>
    public static string FormatPoints(IReadOnlyList<Operation> points) =>
        string.Join(
            ' ',
            points.Select(point =>
                $"{HtmlText.Number(point.Invoked.Nanoseconds / 1e9)} "
                + HtmlText.Number(Math.Max(LatencyMilliseconds(point), 0.001))
            )
        );

    /// <summary>Writes the table of the slowest operations.</summary>
    public void Write(HtmlText html) =>
        html.Table(
            "Slowest operations",
            ["design", "invoked at", "client", "operation", "latency"],
            Slowest.Select(one =>
                (IReadOnlyList<HtmlCell>)
                    [
                        one.Design,
                        one.Operation.Invoked.ToString(),
                        one.Operation.Process.ToString(),
                        $"{one.Operation.Function} {one.Operation.Key}".TrimEnd(),
                        Figures.Length(new((long)LatencyNanoseconds(one.Operation))),
                    ]
            )
        );

    private static double LatencyNanoseconds(Operation operation) =>
        (operation.Completed!.Value - operation.Invoked).Nanoseconds;

    /// <summary>
    /// The answered operations of a design over all seeds, ordered by time. There may be millions, so each
    /// pass streams them from the histories.
    /// </summary>
    private sealed class AnsweredOperations
    {
        private readonly IReadOnlyList<WorkloadOutcome> _outcomes;

        public AnsweredOperations(IReadOnlyList<WorkloadOutcome> outcomes)
        {
            _outcomes = outcomes;
            var slow = new PriorityQueue<Operation, (double Latency, long Before, int Place)>();
            foreach (Operation operation in InOrder())
            {
                // Among equal latencies, keep the earliest operations.
                (double, long, int) rank = (
                    LatencyNanoseconds(operation),
                    -operation.Invoked.Nanoseconds,
                    -Count
                );
                Count++;
                if (slow.Count < SlowestMax)
                {
                    slow.Enqueue(operation.Keep(), rank);
                }
                else if (slow.TryPeek(out _, out (double, long, int) least) && rank.CompareTo(least) > 0)
                {
                    slow.DequeueEnqueue(operation.Keep(), rank);
                }
            }

            var slowest = new Operation[slow.Count];
            for (int place = slowest.Length - 1; place >= 0; place--)
            {
                slowest[place] = slow.Dequeue();
            }

            Slowest = slowest;
        }

        public int Count { get; }

        public IReadOnlyList<Operation> Slowest { get; }

        /// <summary>Returns every n-th operation, plus the slowest ones.</summary>
        public IReadOnlyList<Operation> Sample(int step)
        {
            IEnumerable<Operation> regular = InOrder()
                .Where((_, place) => place % step == 0)
                .Select(operation => operation.Keep());
            return step == 1
                ? [.. regular]
                : [.. regular.Concat(Slowest).Distinct().OrderBy(operation => operation.Invoked)];
        }

        /// <summary>Each operation is valid only until the next one is returned.</summary>
        private IEnumerable<Operation> InOrder() =>
            _outcomes is [var only]
                ? only
                    .History.Lend()
                    .Where(operation => operation is { IsAnswered: true, Completed: not null })
                : MergeSeeds();

        private IEnumerable<Operation> MergeSeeds()
        {
            var next = new PriorityQueue<IEnumerator<Operation>, (SimTime Invoked, int Seed)>();
            for (int seed = 0; seed < _outcomes.Count; seed++)
            {
                Advance(_outcomes[seed].History.Lend().GetEnumerator(), seed);
            }

            while (next.TryDequeue(out IEnumerator<Operation>? history, out (SimTime Invoked, int Seed) at))
            {
                yield return history.Current;
                Advance(history, at.Seed);
            }

            void Advance(IEnumerator<Operation> history, int seed)
            {
                while (history.MoveNext())
                {
                    if (history.Current is { IsAnswered: true, Completed: not null })
                    {
                        next.Enqueue(history, (history.Current.Invoked, seed));
                        return;
                    }
                }

                history.Dispose();
            }
        }
    }
}
