using System.Globalization;
using System.Text;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Traces;

/// <summary>The distributed trace of one request.</summary>
/// <param name="Workload">The name of the workload that sent it.</param>
/// <param name="Operation">The client's operation and its result.</param>
/// <param name="Spans">The spans, ordered by start time.</param>
internal sealed record RequestTrace(string Workload, Operation Operation, IReadOnlyList<SpanOutcome> Spans)
{
    private const int BarWidth = 40;

    private SimTime End =>
        Spans.Select(span => span.End ?? span.Begin).Append(Operation.Completed ?? Operation.Invoked).Max();

    /// <summary>
    /// The time from the invocation to the end of the last span or the client's completion, whichever is
    /// later.
    /// </summary>
    public SimDuration Length => End - Operation.Invoked;

    /// <summary>Returns a run's traces, ordered by start time.</summary>
    public static IReadOnlyList<RequestTrace> Of(RunResult run)
    {
        if (run.Spans.Count == 0)
        {
            return [];
        }

        ILookup<(int, int), SpanOutcome> spans = run.Spans.ToLookup(span => (span.Client, span.Operation));
        return
        [
            .. run
                .Workloads.SelectMany(workload =>
                    workload.History.Operations.Select(operation => (workload.Name, Operation: operation))
                )
                .Select(asked => new RequestTrace(
                    asked.Name,
                    asked.Operation,
                    [.. spans[(asked.Operation.Process, asked.Operation.Index)]]
                ))
                .Where(trace => trace.Spans.Count > 0)
                .OrderBy(trace => trace.Operation.Invoked),
        ];
    }

    /// <summary>Returns the longest trace that started after the warm-up, or null.</summary>
    public static RequestTrace? Slowest(RunResult run) =>
        Of(run)
            .Where(trace => trace.Operation.Invoked >= SimTime.Zero + run.Warmup)
            .MaxBy(trace => trace.Length);

    /// <summary>
    /// Formats the span tree as text, with a name, time bar, duration and status on each line.
    /// </summary>
    public IReadOnlyList<string> ToLines()
    {
        var rows = new List<Row>
        {
            new(
                $"{OperationWords.Title(Operation)} of {Workload}",
                Operation.Invoked,
                Operation.Completed,
                SimDuration.Zero,
                Operation.IsAnswered ? "ok" : Operation.Error ?? "no response"
            ),
        };
        AddRows(rows, parent: null, depth: 1);
        int width = rows.Max(row => row.Name.Length);
        return [.. rows.Select(row => FormatRow(row, width))];
    }

    private void AddRows(List<Row> rows, int? parent, int depth)
    {
        foreach (SpanOutcome span in Spans.Where(span => span.Parent == parent))
        {
            string what = span.IsCall ? "calls " : "";
            string name = new string(' ', depth * 2) + what + span.Place;
            rows.Add(new Row(name, span.Begin, span.End, span.Queued, span.Status));
            AddRows(rows, span.Number, depth + 1);
        }
    }

    private string FormatRow(Row row, int width)
    {
        var line = new StringBuilder();
        SimTime end = row.End ?? End;
        int first = ColumnAt(row.Begin);
        int last = Math.Max(first + 1, ColumnAt(end));
        line.Append(row.Name.PadRight(width)).Append("  |").Append(' ', first).Append('=', last - first);
        line.Append(' ', BarWidth - last).Append("|  ").Append(Figures.Length(end - row.Begin).PadLeft(7));
        line.Append("  ").Append(row.End is null ? "never ended" : row.Status);
        if (row.Queued > SimDuration.Zero)
        {
            line.Append(CultureInfo.InvariantCulture, $", {Figures.Length(row.Queued)} in the queue");
        }

        return line.ToString();
    }

    /// <summary>
    /// Returns the zero-based bar column for a time. The last column is reserved so that short spans stay
    /// visible.
    /// </summary>
    private int ColumnAt(SimTime time)
    {
        long whole = Math.Max(1, Length.Nanoseconds);
        return (int)((Int128)(time - Operation.Invoked).Nanoseconds * (BarWidth - 1) / whole);
    }

    private readonly record struct Row(
        string Name,
        SimTime Begin,
        SimTime? End,
        SimDuration Queued,
        string Status
    );
}
