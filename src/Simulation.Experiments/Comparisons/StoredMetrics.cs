using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Reports.Comparisons;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Experiments.Comparisons;

/// <summary>Looks up metric expressions in what a <c>result.json</c> keeps of one run.</summary>
internal sealed class StoredMetrics
{
    /// <summary>The reason why an expression has no value, and the remedy.</summary>
    public const string NotStored =
        "a stored result does not have the data\n"
        + "record it again with 'simlab run FILE --seeds N', or compare the scenario files\n"
        + "a new result has most built-in metrics of the whole run; add any other to 'report.table' first";

    private const string PeakSuffix = "highest";

    private readonly MeasuredRun _run;
    private readonly List<StoredSeries> _series;
    private readonly MetricVocabulary _vocabulary;

    public StoredMetrics(MeasuredRun run)
    {
        _run = run;
        _series = [.. run.Metrics.Select(StoredSeries.Of)];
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
            Workloads = run.Workloads,
            FilterValues = key => key == "workload" ? run.Workloads : null,
        };
    }

    /// <summary>Checks a request against the names in the run.</summary>
    public PlannedMetric Plan(MetricRequest request) =>
        MetricRequests.Plan(request, _vocabulary, [.. _run.Faults.Select(one => one.Id)]);

    /// <summary>Returns the value of a request, or null if the result does not have the data.</summary>
    /// <param name="usesTotals">
    /// Whether the metric of a component comes from its totals instead of its measurement. The two can differ slightly.
    /// </param>
    public MetricValue? ValueOf(MetricRequest request, bool usesTotals)
    {
        PlannedMetric plan = Plan(request);
        if (plan.Planned is not { Expectation: Expectation.Compare metric } planned)
        {
            return MetricValue.Missing(plan.Problem!);
        }

        MetricValue? Of(MetricCall call)
        {
            MetricRequest KeyOf(MetricCall one) =>
                MetricRequests.KeyOf(
                    planned with
                    {
                        Expectation = metric with { Metric = one, Divisor = null },
                    }
                );
            if (MetricCatalog.Find(call.Metric) is null)
            {
                return !usesTotals ? _run.FindRecorded(KeyOf(call))
                    : request.HasWindow ? null
                    : OfComponent(call);
            }

            // A metric counts calls by default. The filter only says that the requests do not matter.
            MetricCall plain = call with { Filters = [.. call.Filters.Except([("of", "calls")])] };
            MetricValue? value = _run.FindRecorded(KeyOf(call)) ?? _run.Find(KeyOf(plain));
            return plain.Filters.Count < call.Filters.Count && value is { Evidence: { } evidence } known
                ? known with
                {
                    Evidence = evidence with { Requests = null },
                }
                : value;
        }

        return metric.Divisor is not { } by ? Of(metric.Metric)
            : Of(by) is { } divisor && Of(metric.Metric) is { } dividend ? dividend.DividedBy(divisor)
            : usesTotals ? null
            : _run.FindRecorded(MetricRequests.KeyOf(planned));
    }

    private MetricValue? OfComponent(MetricCall call)
    {
        List<StoredSeries> matching = _series.FindAll(one =>
            one.Metric == call.Metric && call.Filters.All(one.Labels.Contains)
        );
        string statistic = call.Aggregate?.Name ?? "";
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

        public static StoredSeries Of(MetricOutcome entry)
        {
            string name = entry.Name;
            string statistic = Array.Find(Statistics, suffix =>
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
                entry.Unit switch
                {
                    "ns" => MetricUnit.Duration,
                    "ratio" => MetricUnit.Ratio,
                    _ => MetricUnit.Count,
                },
                entry.Value
            );
        }
    }
}
