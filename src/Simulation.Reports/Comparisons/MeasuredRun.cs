using System.Globalization;
using System.Text.Json;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Json;
using Simulation.Results.Problems;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Comparisons;

/// <summary>The metrics of a new or stored run that a comparison needs.</summary>
internal sealed record MeasuredRun
{
    /// <summary>The scenario's name.</summary>
    public required string Scenario { get; init; }

    /// <summary>The run's id.</summary>
    public required string Id { get; init; }

    /// <summary>The seed.</summary>
    public required ulong Seed { get; init; }

    /// <summary>The matrix keys with their values, sorted by key.</summary>
    public required IReadOnlyList<CellValue> Cell { get; init; }

    /// <summary>The hash of the generated load.</summary>
    public required string LoadFingerprint { get; init; }

    /// <summary>The hash of the fault plan. Empty for stored runs that lack it.</summary>
    public required string FaultFingerprint { get; init; }

    /// <summary>The effect of each fault, in file order.</summary>
    public IReadOnlyList<MeasuredFault> Faults { get; init; } = [];

    /// <summary>The <c>stop</c> condition that ended the run early, or null if none did.</summary>
    public string? StoppedBecause { get; init; }

    /// <summary>The measured value of each workload and metric.</summary>
    public required IReadOnlyList<(string Workload, Measure Measure, double Value)> Values { get; init; }

    /// <summary>The number of clients of all workloads, or 0 if a stored run does not record it.</summary>
    internal int ClientCount { get; init; }

    /// <summary>Why a fault of the run did not take place and what to do about it, or null if all did.</summary>
    internal string? UnmetPrecondition { get; init; }

    /// <summary>A written fault without effect in a stored run that predates fault statuses, or null.</summary>
    internal string? UnconfirmedFault { get; init; }

    /// <inheritdoc cref="RunResult.MetricDoubts"/>
    internal IReadOnlyList<MetricDoubt> MetricDoubts { get; init; } = [];

    /// <inheritdoc cref="RunResult.Unlimited"/>
    internal IReadOnlyList<UnlimitedComponent> Unlimited { get; init; } = [];

    /// <summary>The run's assumptions.</summary>
    internal IReadOnlyList<(string Id, string Reason)> Assumptions { get; init; } = [];

    /// <summary>Whether the user selected a metric of throughput by name.</summary>
    internal bool ComparesThroughput { get; init; }

    /// <summary>The names of the workloads.</summary>
    internal IReadOnlyList<string> Workloads { get; init; } = [];

    /// <inheritdoc cref="RunResult.Measurements"/>
    internal IReadOnlyDictionary<MetricRequest, MetricValue> Recorded { get; init; } =
        new Dictionary<MetricRequest, MetricValue>();

    /// <summary>The counts of each workload.</summary>
    internal IReadOnlyList<WorkloadTotals> Totals { get; init; } = [];

    /// <summary>The totals of components and scripts, with the precision of a stored result.</summary>
    internal IReadOnlyList<MetricOutcome> Metrics { get; init; } = [];

    /// <summary>The ids of the faults that were active more than once.</summary>
    internal IReadOnlyList<string> RepeatedFaults { get; init; } = [];

    /// <summary>The workloads that sent no requests, or null if those are the ones without an availability.</summary>
    internal IReadOnlyList<string>? IdleWorkloads { get; init; }

    /// <summary>The workloads with at least one successful request, or null if that is not known.</summary>
    internal IReadOnlyList<string>? ServedWorkloads { get; init; }

    /// <summary>The selected metrics that have no value in this run, each with a sentence on why.</summary>
    internal IReadOnlyList<(string Workload, Measure Measure, string Reason)> Gaps { get; init; } = [];

    /// <summary>The measurement of each metric that has evidence, or only a lower bound.</summary>
    internal IReadOnlyList<(
        string Workload,
        Measure Measure,
        MetricValue Found
    )> Measurements { get; init; } = [];

    /// <summary>The requests behind each latency percentile.</summary>
    internal IEnumerable<(string Workload, Measure Measure, LatencySample Sample)> Samples =>
        from one in Measurements
        where one is { Measure.IsPercentile: true, Found.Evidence.Latencies: not null }
        select (one.Workload, one.Measure, one.Found.Evidence!.Latencies!.Value);

    /// <summary>The writes that never reached a component on their path, or null if they are not compared.</summary>
    internal int? MissedWrites { get; init; }

    /// <summary>The script's checks that are compared by default, with the fraction that held.</summary>
    internal IReadOnlyList<(string Name, double Value)> ScriptChecks { get; init; } = [];

    /// <summary>The failed requests by cause, or null if the run has failures but recorded no causes.</summary>
    internal IReadOnlyList<(string Cause, int Failed)>? Failures { get; init; }

    /// <summary>The percentiles that the start-up dominates, each with a warm-up that would exclude it.</summary>
    internal IReadOnlyList<(string Workload, Measure Measure, SimDuration Warmup)> StartUps { get; init; } =
    [];

    /// <summary>The verdicts on the expectations, in file order.</summary>
    internal IReadOnlyList<MeasuredExpectation> Expectations { get; init; } = [];

    /// <summary>Returns the resolved scenario's values by their dotted paths, or null if it is not at hand.</summary>
    internal Func<IReadOnlyDictionary<string, string>?>? ReadSettings { get; init; }

    /// <summary>Like <see cref="ReadSettings"/>, for the scenario as it was written.</summary>
    internal Func<IReadOnlyDictionary<string, string>?>? ReadWrittenSettings { get; init; }

    /// <summary>What the table of a comparison needs, or null if there is no table.</summary>
    internal WrittenRun? Written { get; init; }

    /// <summary>Returns the command that repeats the run, or null if there is none.</summary>
    internal Func<string?>? FindCommand { get; init; }

    /// <summary>Extracts the metrics of a run.</summary>
    public static MeasuredRun Of(RunResult run) =>
        new MeasuredRun
        {
            Scenario = run.Scenario,
            Id = run.Id,
            Seed = run.Seed,
            Cell =
            [
                .. run
                    .Cell.OrderBy(one => one.Key, StringComparer.Ordinal)
                    .Select(one => one with { Value = Redaction.Mask(one.Value) }),
            ],
            LoadFingerprint = Figures.Hash(run.LoadFingerprint),
            FaultFingerprint = Figures.Hash(FaultPlan.Fingerprint(run)),
            Faults =
            [
                .. run.Faults.Select(one => new MeasuredFault(one.Id, one.Effect, !one.TouchedNothing)),
            ],
            RepeatedFaults = [.. run.Faults.Where(one => one.Activations.Count > 1).Select(one => one.Id)],
            Expectations = [.. run.Expectations.Select(MeasuredExpectation.Of)],
            StoppedBecause = run.StoppedBecause,
            UnmetPrecondition = EvidenceRule.Obstacles(run).FirstOrDefault()?.Because,
            MetricDoubts = run.MetricDoubts,
            Unlimited = run.Unlimited,
            Assumptions = [.. run.Assumptions.Select(one => (one.Id, one.Reason))],
            Values = [],
            Recorded = run.Measurements,
            Totals = [.. run.Workloads.Select(WorkloadTotals.Of)],
            Metrics =
            [
                .. run.Metrics.Select(one =>
                    one with
                    {
                        Value = double.Parse(Figures.Number(one.Value), CultureInfo.InvariantCulture),
                    }
                ),
            ],
            MissedWrites = run.Writes.Sum(one => one.Missed ?? 0),
            Failures = [.. run.Causes.Select(one => (one.Cause.ToString(), one.Failed))],
        }.WithStandardMetrics(
            run.IsRepeatable,
            hasScript: run.Script is not null,
            isAudited: run.Writes.Count > 0
        );

    /// <summary>Extracts the metrics from an element of <c>runs</c> in a <c>result.json</c>.</summary>
    /// <exception cref="KeyNotFoundException">A required field is missing.</exception>
    /// <exception cref="InvalidOperationException">A field has the wrong type.</exception>
    public static MeasuredRun Of(JsonElement run)
    {
        JsonElement[] Items(string key) => [.. run.GetProperty(key).EnumerateArray()];
        JsonElement[] Optional(string key) => EvidenceJson.Find(run, key) is null ? [] : Items(key);
        static int Count(JsonElement parent, string key) => EvidenceJson.Find(parent, key)?.GetInt32() ?? 0;
        return new MeasuredRun
        {
            Scenario = ReadString(run, "scenario"),
            Id = ReadString(run, "id"),
            Seed = run.GetProperty("seed").GetUInt64(),
            Cell =
            [
                .. run.GetProperty("cell")
                    .EnumerateObject()
                    .Select(member => new CellValue(member.Name, member.Value.GetString()!)),
            ],
            LoadFingerprint = ReadString(run, "load_fingerprint"),
            FaultFingerprint = EvidenceJson.Find(run, "fault_fingerprint")?.GetString() ?? "",
            Faults = [.. Items("faults").Select(FaultOf)],
            RepeatedFaults =
            [
                .. Items("faults")
                    .Where(one => Count(one, "activations") > 1)
                    .Select(one => ReadString(one, "id")),
            ],
            Expectations = [.. Optional("expectations").Select(MeasuredExpectation.Read)],
            StoppedBecause = EvidenceJson.Find(run, "stopped_because")?.GetString(),
            UnmetPrecondition = Optional("unmet_preconditions")
                .Select(one => ReadString(one, "because"))
                .FirstOrDefault(),
            UnconfirmedFault = UnconfirmedFaultOf(run),
            MetricDoubts = [.. Optional("metric_doubts").Select(EvidenceJson.ReadDoubt)],
            Unlimited = HardwareJson.Read(run),
            Assumptions = [.. Optional("assumptions").Select(AssumptionOf)],
            Values = [],
            Recorded = MeasurementJson.Read(run),
            Totals = [.. Items("workloads").Select(WorkloadTotals.Read)],
            Metrics =
            [
                .. Items("metrics")
                    .Select(one => new MetricOutcome(
                        ReadString(one, "name"),
                        EvidenceJson.Find(one, "value")?.GetDouble() ?? double.NaN,
                        ReadString(one, "unit"),
                        Samples: 1
                    )),
            ],
            MissedWrites = Optional("writes").Sum(one => Count(one, "missed")),
            Failures =
            [
                .. Optional("causes").Select(one => (ReadString(one, "cause"), Count(one, "failed"))),
            ],
        }.WithStandardMetrics(
            isSimulated: EvidenceJson.Find(run, "world") is null,
            hasScript: EvidenceJson.Find(run, "script") is not null,
            isAudited: Optional("writes") is not []
        );
    }

    /// <summary>Returns the measurement of a metric, or null if the run has none.</summary>
    /// <param name="key">A key as in <see cref="RunResult.Measurements"/>.</param>
    internal MetricValue? FindRecorded(MetricRequest key) =>
        Recorded.TryGetValue(key.Among(Workloads), out MetricValue value) ? value : null;

    /// <summary>Returns the measurement of a metric, or else what the counts of the run say, or else null.</summary>
    /// <inheritdoc cref="FindRecorded"/>
    internal MetricValue? Find(MetricRequest key) =>
        FindRecorded(key)
        ?? (
            RepeatedFaults.Contains(key.During, StringComparer.Ordinal)
                ? MetricValue.Missing(
                    "The result did not measure this during a repeated fault. Record the result again."
                )
                : CountedMetrics.Find(Totals, key)
        );

    /// <summary>Adds everything that follows from the measurements and totals.</summary>
    private MeasuredRun WithStandardMetrics(bool isSimulated, bool hasScript, bool isAudited)
    {
        MeasuredRun run = this with { Workloads = [.. Totals.Select(one => one.Name)] };
        (string Workload, Measure Measure, MetricValue Found)[] found =
        [
            .. Totals.SelectMany(one => run.StandardMetricsOf(one, hasScript, isAudited)),
        ];
        List<(string Workload, Measure Measure, double Value)> values =
        [
            .. found.Select(one => (one.Workload, one.Measure, one.Found.Value!.Value)),
        ];
        WindowOutcome[] whole = [.. Totals.Select(one => one.Windows[0])];
        long failed = whole.Sum(one => (long)one.Refused + one.Lost);
        long operations = failed + whole.Sum(one => (long)one.Succeeded);
        double PerOperation(string name) =>
            Metrics.Where(one => one.Name == name).Sum(one => one.Value) / operations;
        if (operations > 0 && isSimulated)
        {
            values.Add((Totals[0].Name, Measure.Messages, PerOperation("network.sent")));
            values.Add((Totals[0].Name, Measure.MessageBytes, PerOperation("network.sent-bytes")));
        }

        return run with
        {
            Values = values,
            Measurements = found,
            ClientCount = whole.Sum(one => one.Clients),
            ServedWorkloads = [.. Totals.Where(one => one.Windows[0].Succeeded > 0).Select(one => one.Name)],
            MissedWrites = isSimulated ? MissedWrites : null,
            Failures = Failures is [] && failed > 0 ? null : Failures,
            ScriptChecks =
            [
                .. Metrics
                    .Where(one => hasScript && ScriptOutcome.IsMetric(one.Name) && one.Unit == "ratio")
                    .Select(one => (one.Name, one.Value)),
            ],
        };
    }

    /// <summary>Returns the standard metrics that apply to a workload and have a value.</summary>
    private IEnumerable<(string, Measure, MetricValue)> StandardMetricsOf(
        WorkloadTotals workload,
        bool hasScript,
        bool isAudited
    )
    {
        MetricValue? Own(string expression) => Find(new(expression) { Workload = workload.Name });
        foreach (Measure measure in Measure.All.Where(one => one.Expression is not null))
        {
            MetricValue? found = Own(measure.Expression!);
            if (measure == Measure.StaleReads)
            {
                found ??= Own("stale_reads")!.Value.DividedBy(Own("count(staleness)")!.Value);
            }
            else if (measure == Measure.LostWrites && found is { Value: null, AtLeast: null })
            {
                // A workload without writes has lost none.
                found = workload.AreAllLossesKnown ? new MetricValue(0) : null;
            }

            // A script's writes are only in the audit, and its transactions are not in the history.
            bool applies =
                measure == Measure.Throughput ? Own("availability")?.Value is not null
                : measure == Measure.LostWrites ? workload.StoresData || (hasScript && isAudited)
                : measure != Measure.Aborts || workload.StoresData || !hasScript;
            if (applies && found is { Value: not null } known)
            {
                // It suffices that some workload tested the metric, which the run's doubts record.
                Evidence? evidence = known.Evidence is { } own ? own with { WhyNone = null } : null;
                yield return (workload.Name, measure, known with { Evidence = evidence });
            }
        }
    }

    private static (string Id, string Reason) AssumptionOf(JsonElement assumption) =>
        (ReadString(assumption, "id"), ReadString(assumption, "reason"));

    private static MeasuredFault FaultOf(JsonElement fault) =>
        new(
            ReadString(fault, "id"),
            ReadString(fault, "effect"),
            !fault.GetProperty("touched_nothing").GetBoolean()
        );

    /// <summary>A stored run marks the faults of a swarm only by their ids.</summary>
    private static string? UnconfirmedFaultOf(JsonElement run) =>
        run.GetProperty("faults")
            .EnumerateArray()
            .Where(fault => !fault.TryGetProperty("status", out _))
            .Where(fault =>
                !ReadString(fault, "id")
                    .StartsWith($"swarm-{ReadString(fault, "kind")}", StringComparison.Ordinal)
            )
            .Select(FaultOf)
            .FirstOrDefault(fault => !fault.HasTouched)
            ?.Id;

    private static string ReadString(JsonElement parent, string key) => parent.GetProperty(key).GetString()!;
}
