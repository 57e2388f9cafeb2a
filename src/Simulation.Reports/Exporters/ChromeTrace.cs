using Simulation.Histories;
using Simulation.Histories.Writing;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Exporters;

/// <summary>
/// Exports a run in Chrome's trace format, with the faults first and then one row per client process.
/// </summary>
/// <remarks>Source: Google, "Trace Event Format", complete events. Times are in microseconds.</remarks>
internal static class ChromeTrace
{
    /// <summary>Returns the JSON document.</summary>
    public static string Write(RunResult run)
    {
        SimTime end = SimTime.Zero + run.Duration;
        List<object?> events = [RowNameEvent(0, "faults")];
        events.AddRange(
            run.Faults.Select(
                (fault, index) =>
                    CreateEvent(0, index, fault.Id, fault.Start, fault.End ?? end)
                        .With("args", new JsonMap().With("effect", fault.Effect).With("kind", fault.Kind))
            )
        );
        for (int place = 0; place < run.Workloads.Count; place++)
        {
            WorkloadOutcome workload = run.Workloads[place];
            int row = place + 1;
            events.Add(RowNameEvent(row, workload.Name));
            events.AddRange(
                workload.History.Operations.Select(operation => CreateEvent(row, operation, end))
            );
        }

        return JsonText.Write(new JsonMap().With("displayTimeUnit", "ms").With("traceEvents", events));
    }

    private static JsonMap CreateEvent(int row, Operation operation, SimTime end) =>
        CreateEvent(
                row,
                operation.Process,
                OperationWords.Title(operation),
                operation.Invoked,
                operation.Completed ?? end
            )
            .With(
                "args",
                new JsonMap()
                    .With("argument", operation.Argument.ToString())
                    .With("error", operation.Error)
                    .With("outcome", HistoryJsonl.TypeOf(operation.Outcome))
                    .With("result", operation.Result.ToString())
            );

    private static JsonMap CreateEvent(int row, int line, string name, SimTime start, SimTime end) =>
        new JsonMap()
            .With("dur", (end - start).Nanoseconds / 1e3)
            .With("name", name)
            .With("ph", "X")
            .With("pid", row)
            .With("tid", line)
            .With("ts", start.Nanoseconds / 1e3);

    private static JsonMap RowNameEvent(int row, string name) =>
        new JsonMap()
            .With("args", new JsonMap().With("name", name))
            .With("name", "process_name")
            .With("ph", "M")
            .With("pid", row);
}
