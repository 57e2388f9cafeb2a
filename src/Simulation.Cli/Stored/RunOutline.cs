using System.Globalization;
using System.Text.Json;
using Simulation.Kernel.Time;
using Simulation.Reports.Files;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Stored;

/// <summary>What <c>result.json</c> says about a workload.</summary>
/// <param name="Name">The workload's name.</param>
/// <param name="Operations">The number of operations that its clients invoked after the warm-up.</param>
/// <param name="StoresData">Whether a component behind its target stores writes.</param>
internal sealed record WorkloadOutline(string Name, int Operations, bool StoresData);

/// <summary>The parts of a run's <c>result.json</c> that exports need.</summary>
/// <param name="Run">The run's identity, times and faults. All its other lists are empty.</param>
/// <param name="Workloads">The workloads, in file order.</param>
internal sealed record RunOutline(RunResult Run, IReadOnlyList<WorkloadOutline> Workloads)
{
    /// <summary>Reads the outline of the run in a folder. Returns null if the file is missing or damaged.</summary>
    public static RunOutline? Read(string folder) =>
        StoredJson.Read(Path.Combine(folder, "result.json"), root =>
            root.GetProperty("runs") is var runs && runs.GetArrayLength() == 1
                ? new RunOutline(
                    ReadRun(runs[0]),
                    [.. runs[0].GetProperty("workloads").EnumerateArray().Select(ReadWorkload)]
                )
                : null
        );

    /// <summary>Returns the name of a workload's history file.</summary>
    public string HistoryOf(string workload) =>
        HistoryFiles.NameOf([.. Workloads.Select(one => one.Name)], workload);

    private static RunResult ReadRun(JsonElement run) =>
        new()
        {
            Scenario = run.Text("scenario"),
            Title = run.Text("title"),
            Seed = run.GetProperty("seed").GetUInt64(),
            World = run.TryGetProperty("world", out _) ? run.Text("world") : RunResult.SimulatedWorld,
            Id = run.Text("id"),
            Fingerprint = ulong.TryParse(
                run.Text("fingerprint"),
                NumberStyles.HexNumber,
                CultureInfo.InvariantCulture,
                out ulong hash
            )
                ? hash
                : throw new FormatException("the fingerprint is not a hash"),
            Duration = new SimDuration(run.GetProperty("duration_ns").GetInt64()),
            Warmup = new SimDuration(run.GetProperty("warmup_ns").GetInt64()),
            Faults = [.. run.GetProperty("faults").EnumerateArray().Select(ReadFault)],
            LoadFingerprint = 0,
            EventCount = 0,
            Cell = [],
            Workloads = [],
            Models = [],
            Expectations = [],
            Metrics = [],
            Happenings = [],
            Offences = [],
            ResolvedScenario = "",
        };

    private static FaultOutcome ReadFault(JsonElement fault) =>
        new(
            fault.Text("id"),
            fault.Text("kind"),
            new SimTime(fault.GetProperty("start_ns").GetInt64()),
            fault.Number("end_ns") is { } end ? new SimTime(end) : null,
            fault.Text("target"),
            fault.Text("effect"),
            fault.GetProperty("touched_nothing").GetBoolean()
        );

    private static WorkloadOutline ReadWorkload(JsonElement workload) =>
        new(
            workload.Text("name"),
            workload.GetProperty("operations").GetInt32(),
            !workload.TryGetProperty("stores_data", out JsonElement stores) || stores.GetBoolean()
        );
}
