using System.Text.Json;
using Simulation.Kernel.Metrics;
using Simulation.Reports.Designs;
using Simulation.Reports.Json;
using Simulation.Scenarios.Expressions;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Measuring;
using Simulation.Scenarios.Recovery;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Comparisons;

/// <summary>Evaluates metric expressions on the totals that a <c>result.json</c> keeps of one run.</summary>
internal sealed class StoredMetrics
{
    /// <summary>The reason why an expression cannot be evaluated, and the remedy.</summary>
    public const string NotStored =
        "a stored result does not have the data; it keeps client metrics for the whole run and for each fault, and "
        + "component totals for the whole run\ncompare the scenario files instead; each results folder has a copy";

    private const string PeakSuffix = "highest";

    /// <summary>The filter that selects calls or requests. Stored windows count calls.</summary>
    private const string UnitKey = "of";

    private readonly JsonElement _run;
    private readonly List<StoredSeries> _series;
    private readonly MetricVocabulary _vocabulary;
    private readonly List<string> _faults;

    /// <summary>Reads an element of <c>runs</c>, which must outlive this object.</summary>
    public StoredMetrics(JsonElement run)
    {
        _run = run;
        _series = [.. run.GetProperty("metrics").EnumerateArray().Select(StoredSeries.Of)];
        _faults = [.. run.GetProperty("faults").EnumerateArray().Select(fault => Text(fault, "id"))];
        List<string> workloads =
        [
            .. run.GetProperty("workloads").EnumerateArray().Select(one => Text(one, "name")),
        ];
        _vocabulary = new MetricVocabulary
        {
            Metrics =
            [
                .. MetricCatalog.All,
                .. _series
                    .GroupBy(one => one.Metric)
                    .Select(alike => new MetricDefinition(
                        alike.Key,
                        [],
                        alike.First().Unit,
                        "",
                        alike.All(one => one.Statistic.Length > 0),
                        [.. alike.SelectMany(one => one.Labels).Select(label => label.Key).Distinct()]
                    )),
            ],
            Models = [],
            Events = [],
            Workloads = workloads,
            FilterValues = key => key == "workload" ? workloads : null,
        };
    }

    /// <summary>Checks a request against the names in the run. A window that is never stored is an error.</summary>
    public PlannedMetric Plan(MetricRequest request)
    {
        PlannedMetric planned = MetricRequests.Plan(request, _vocabulary, _faults);
        return planned.Planned is { After: not null } or { During: not (null or During.WhileFault) }
            ? new PlannedMetric(request, null, NotStored)
            : planned;
    }

    /// <summary>Returns the value of a request, or null if stored results do not have the data.</summary>
    public MetricValue? ValueOf(MetricRequest request)
    {
        PlannedMetric planned = Plan(request);
        if (planned.Planned?.Expectation is not Expectation.Compare metric)
        {
            return MetricValue.Missing(planned.Problem!);
        }

        if (
            _run.GetProperty("faults")
                .EnumerateArray()
                .Any(one => Text(one, "id") == request.During && Sum([one], "activations") > 1)
        )
        {
            return MetricValue.Missing(
                "The stored window of a repeated fault includes its pauses. Compare the scenario files."
            );
        }

        MetricValue? value = ValueOf(metric.Metric, request.During);
        return metric.Divisor is not { } by ? value
            : ValueOf(by, request.During) is { } divisor ? value?.DividedBy(divisor)
            : null;
    }

    private MetricValue? ValueOf(MetricCall call, string? fault)
    {
        if (MetricCatalog.Find(call.Metric) is null)
        {
            return fault is null ? OfComponent(call) : null;
        }

        string? Filter(string key) => call.Filters.FirstOrDefault(filter => filter.Key == key).Value;
        List<JsonElement> workloads =
        [
            .. _run.GetProperty("workloads")
                .EnumerateArray()
                .Where(one => (Filter("workload") ?? Text(one, "name")) == Text(one, "name")),
        ];
        List<JsonElement> windows =
        [
            .. workloads.Select(one =>
                one.GetProperty("windows")
                    .EnumerateArray()
                    .First(window => Text(window, "name") == (fault ?? ClientView.WholeRun))
            ),
        ];
        if (Filter("region") is { } region && call is { Metric: "availability" } && Filter("op") is null)
        {
            var counts = windows
                .SelectMany(one => one.GetProperty("regions").EnumerateArray())
                .Where(one => Text(one, "region") == region)
                .ToList();
            return Fraction(Sum(counts, "succeeded"), Sum(counts, "invoked"));
        }

        Claim claim = Claims.Of(call, MetricCatalog.Find(call.Metric)!.Unit);
        MetricValue? value =
            call.Filters.Any(filter => filter is not (("workload", _) or (UnitKey, "calls"))) ? null
            : call.Metric is "staleness" or "stale_reads" && !HasCheckedReads(workloads, windows)
                ? MetricValue.Missing("No reads were checked for staleness.")
            : fault is null
            && call.Filters.Count > 0
            && claim.MeasuresLosses
            && HasOnlyReads(workloads, windows)
                ? MetricValue.Missing("No write of the workload was acknowledged.")
            : OfWindows(call, windows) ?? (fault is null ? OfWholeRun(call, workloads) : null);
        if (value is not { } known || workloads is [])
        {
            return value;
        }

        Evidence evidence = EvidenceJson.Read(claim, workloads, fault ?? ClientView.WholeRun);
        return known with
        {
            Evidence = Filter(UnitKey) is null ? evidence : evidence with { Requests = null },
        };
    }

    private static bool HasOnlyReads(List<JsonElement> workloads, List<JsonElement> windows) =>
        Sum(windows, "reads") >= Sum(windows, "succeeded")
        && workloads.TrueForAll(one =>
            one.GetProperty("lost_writes").GetArrayLength() == 0 && !one.TryGetProperty("stores_data", out _)
        );

    private static MetricValue? OfWindows(MetricCall call, List<JsonElement> windows)
    {
        double succeeded = Sum(windows, "succeeded");
        double invoked = succeeded + Sum(windows, "refused") + Sum(windows, "lost");
        double seconds = (Sum(windows, "end_ns") - Sum(windows, "start_ns")) / 1e9 / windows.Count;
        return (call.Aggregate, call.Metric) switch
        {
            (null, "availability") => Fraction(succeeded, invoked),
            (null, "error_rate") => Fraction(invoked - succeeded, invoked),
            (null, "throughput") => Fraction(succeeded, seconds),
            (null, "operations") => new MetricValue(invoked),
            (null, "refused" or "lost" or "stale_reads") => new MetricValue(Sum(windows, call.Metric)),
            (Aggregate.Count, "staleness") => new MetricValue(Sum(windows, "reads")),
            (Aggregate.P50 or Aggregate.P99, "latency") when windows.Count == 1 => succeeded == 0
                ? MetricValue.Missing("No request succeeded in the window.")
                : new MetricValue(
                    Sum(windows, call.Aggregate == Aggregate.P50 ? "latency_p50_ns" : "latency_p99_ns")
                ),
            _ => null,
        };
    }

    private static MetricValue? OfWholeRun(MetricCall call, List<JsonElement> workloads) =>
        (call.Aggregate, call.Metric) switch
        {
            (null, "aborted") => new MetricValue(Sum(workloads, "aborted")),
            (Aggregate.Max, "staleness") => new MetricValue(
                workloads.Max(one => Sum([one], "oldest_stale_read_ns"))
            ),
            (null, LossSplit.DestroyedMetric or LossSplit.OverwrittenMetric) => workloads.TrueForAll(one =>
                one.TryGetProperty(call.Metric, out JsonElement count)
                && count.ValueKind == JsonValueKind.Number
            )
                ? new MetricValue(Sum(workloads, call.Metric))
                : MetricValue.Missing(
                    "The result does not record why writes were lost. Use lost_writes instead."
                ),
            (null, "lost_writes") => workloads.Exists(one =>
                one.TryGetProperty("are_all_losses_known", out _)
            )
                ? MetricValue.Missing("Not all lost writes are known.")
                : new MetricValue(workloads.Sum(one => one.GetProperty("lost_writes").GetArrayLength())),
            _ => null,
        };

    private MetricValue? OfComponent(MetricCall call)
    {
        List<StoredSeries> matching = _series.FindAll(one =>
            one.Metric == call.Metric && call.Filters.All(one.Labels.Contains)
        );
        string statistic = call.Aggregate?.ToString().ToLowerInvariant() ?? "";
        List<double> values =
        [
            .. matching
                .Where(one =>
                    one.Statistic == statistic
                    || (one.Statistic, call.Aggregate) is (PeakSuffix, Aggregate.Max)
                )
                .Select(one => one.Value),
        ];
        return (call.Aggregate, values.Count) switch
        {
            _ when call.Filters.Any(filter => filter.Value == MetricCall.Hottest) => null,
            _ when matching.Count == 0 => MetricValue.Missing(
                $"The run has no such series of {call.Metric}."
            ),
            (null, > 0) => new MetricValue(values.Sum()),
            (Aggregate.Max, > 0) or (_, 1) => new MetricValue(values.Max()),
            _ => null,
        };
    }

    private static bool HasCheckedReads(List<JsonElement> workloads, List<JsonElement> windows) =>
        Sum(windows, "reads") > 0
        && workloads.TrueForAll(one => one.GetProperty("stale_reads").ValueKind != JsonValueKind.Null);

    private static MetricValue Fraction(double part, double whole) =>
        whole > 0 ? new MetricValue(part / whole) : MetricValue.Missing("No request started in the window.");

    private static double Sum(IEnumerable<JsonElement> parents, string key) =>
        parents
            .Select(parent => parent.GetProperty(key))
            .Sum(value => value.ValueKind == JsonValueKind.Null ? 0 : value.GetDouble());

    private static string Text(JsonElement parent, string key) => parent.GetProperty(key).GetString()!;

    /// <summary>An entry of <c>metrics</c>, such as <c>db.queue{shard=1}.highest</c>.</summary>
    private sealed record StoredSeries(
        string Metric,
        List<(string Key, string Value)> Labels,
        string Statistic,
        MetricUnit Unit,
        double Value
    )
    {
        private static readonly string[] Statistics = [PeakSuffix, "p50", "p90", "p99", "p999", "max"];

        public static StoredSeries Of(JsonElement entry)
        {
            string name = Text(entry, "name");
            string statistic =
                Array.Find(
                    Statistics,
                    suffix =>
                        name.EndsWith("." + suffix, StringComparison.Ordinal)
                        && name != ScriptOutcome.MetricPrefix + suffix
                ) ?? "";
            string[] parts = name[..^statistic.Length]
                .TrimEnd('.')
                .Split(['{', ',', '}'], StringSplitOptions.RemoveEmptyEntries);
            return new(
                parts[0],
                [
                    .. parts
                        .Skip(1)
                        .Select(label => label.Split('=', 2))
                        .Select(label => (label[0], label[^1])),
                ],
                statistic,
                Text(entry, "unit") switch
                {
                    "ns" => MetricUnit.Duration,
                    "ratio" => MetricUnit.Ratio,
                    _ => MetricUnit.Count,
                },
                entry.GetProperty("value").GetDouble()
            );
        }
    }
}
