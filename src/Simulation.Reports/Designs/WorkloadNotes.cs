using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Quantities;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Designs;

/// <summary>Caveats that a reader needs to interpret a workload's metrics.</summary>
internal static class WorkloadNotes
{
    private const double ShownDifferenceMin = 0.001;

    /// <summary>Returns the notes that appear beside a workload's table.</summary>
    public static IEnumerable<string> Of(Report report, string workload) =>
        SizeNote(report, workload) is { } size ? [size] : [];

    /// <summary>Returns the warnings without which a reader might misread the workload's metrics.</summary>
    internal static IEnumerable<RunWarning> Caveats(Report report, string workload) =>
        from one in new (string Id, string? Reason)[]
        {
            ("nothing-written", NothingWrittenNote(report, workload)),
            ("requests-and-calls", FailedRunsNote(report, workload)),
            ("longest-outage", LongestOutageNote(report, workload)),
        }
        where one.Reason is not null
        select new RunWarning(one.Id, one.Reason);

    private static string? SizeNote(Report report, string workload)
    {
        string[] sizes =
        [
            .. Outcomes(report, workload)
                .Select(one => one.Outcome.ValueSize)
                .OfType<ByteSize>()
                .Distinct()
                .Select(size => Figures.Size(size.Bytes)),
        ];
        return sizes.Length == 0
            ? null
            : $"Each value is {string.Join(" or ", sizes)}, "
                + "which counts towards latency, queueing, traffic and cost.";
    }

    /// <summary>Compares a script's requests with its calls, in the design in which they differ most.</summary>
    private static string? FailedRunsNote(Report report, string workload)
    {
        (string Design, string Note)[] differing =
        [
            .. from design in report.Designs
            let outcomes = ClientView.OutcomesOf(design, workload).FindAll(one => one.Requests.CountsRuns)
            let counts = outcomes.ConvertAll(one => one.Requests.CountFrom(one.Windows[0].Start))
            let runs = (
                Good: counts.Sum(one => one.All - one.Failed - one.Refused),
                All: counts.Sum(one => one.All)
            )
            let windows = outcomes.ConvertAll(one => one.Windows[0])
            let calls = (
                Good: windows.Sum(one => one.Succeeded),
                All: windows.Sum(one => one.Succeeded + one.Refused + one.Lost)
            )
            let difference = Math.Abs(((double)runs.Good / runs.All) - ((double)calls.Good / calls.All))
            where difference >= ShownDifferenceMin
            orderby difference descending
            select (
                design.Title,
                $"{Figures.Share(runs.Good, runs.All)} of the requests of {workload} succeeded. Its availability of "
                    + $"{Figures.Share(calls.Good, calls.All)} counts each call of the script."
            ),
        ];
        string others = string.Join("; ", differing.Skip(1).Select(one => one.Design));
        return differing is [var most, ..]
            ? (report.Designs.Count > 1 ? most.Design + ": " : "")
                + most.Note
                + (others.Length == 0 ? "" : $" Requests and calls also differ in {others}.")
            : null;
    }

    /// <summary>Returns a note if all workloads only read, and no keys are preloaded.</summary>
    private static string? NothingWrittenNote(Report report, string workload)
    {
        List<(RunResult Run, WorkloadOutcome Outcome)> outcomes = Outcomes(report, workload);
        bool isEmpty =
            outcomes.Exists(one => one.Outcome is { IsKept: true, History.Operations.Count: > 0 })
            && outcomes.TrueForAll(one =>
                one.Run.Workloads.All(other =>
                    !other.HasPreloadedKeys
                    && other.History.Operations.All(operation => operation.Function == Functions.Read)
                )
            );
        return isEmpty
            ? "No workload writes, so every read was empty: there was no value to cache, and none could be stale."
            : null;
    }

    /// <summary>Returns the longest outage in each world, if the report includes a real system.</summary>
    private static string? LongestOutageNote(Report report, string workload)
    {
        if (report.Runs.All(run => run.IsRepeatable) || report.Runs.All(run => run.Faults.Count == 0))
        {
            return null;
        }

        IEnumerable<string> worlds = Outcomes(report, workload)
            .GroupBy(one => one.Run.World)
            .Select(world =>
                $"{world.Key} {Figures.Length(world.Max(one => LongestSilence.Of(one.Run, one.Outcome)))}"
            );
        return $"Longest time without a successful request: {string.Join(", ", worlds)}.";
    }

    private static List<(RunResult Run, WorkloadOutcome Outcome)> Outcomes(Report report, string workload) =>
        [
            .. report
                .Runs.SelectMany(run => run.Workloads.Select(outcome => (run, outcome)))
                .Where(one => string.Equals(one.outcome.Name, workload, StringComparison.Ordinal)),
        ];
}
