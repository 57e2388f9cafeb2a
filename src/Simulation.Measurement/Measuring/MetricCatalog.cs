using Simulation.Components;
using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>The built-in metrics, which are available in every scenario.</summary>
internal static class MetricCatalog
{
    /// <summary>The name of the metric that counts the invoked operations.</summary>
    internal const string Operations = "operations";

    private static readonly string[] ClientFilterKeys = ["workload", "region", "op"];
    private static readonly string[] RequestFilterKeys = [.. ClientFilterKeys, MetricQuery.UnitKey];
    private static readonly string[] WorkloadFilterKeys = ["workload"];
    private static readonly string[] SloFilterKeys = ["slo"];
    private static readonly string[] AlertFilterKeys = ["alert"];
    private static readonly string[] LinkFilterKeys = ["region", "node"];
    private static readonly MetricNature AlertDelay = new(Subjects.Service, Better.Lower, Basis.Activity)
    {
        ImprovesWithOutage = true,
    };

    /// <summary>All built-in metrics, sorted by name.</summary>
    public static IReadOnlyList<MetricDefinition> All { get; } =
    [
        MetricDefinition.BuiltIn(
            "aborted",
            [],
            MetricUnit.Count,
            "The number of aborted transactions.",
            ClientFilterKeys,
            new(Subjects.None, Better.Lower, Basis.Outcomes),
            OperationMeasurement.CountAborted
        ),
        MetricDefinition.BuiltIn(
            "availability",
            [],
            MetricUnit.Ratio,
            "The percentage of invoked operations that succeeded. An abort counts as a success, unless a lock "
                + "timeout, a change of leader or an unavailable shard caused it.",
            RequestFilterKeys,
            new(Subjects.Service, Better.Higher, Basis.Fractions),
            OperationMeasurement.Availability
        ),
        MetricDefinition.BuiltIn(
            "budget_used",
            [],
            MetricUnit.Ratio,
            "The percentage of an SLO's error budget that is used by the end of the run, or by a window's operations.",
            SloFilterKeys,
            new(Subjects.Service, Better.Lower, Basis.SloEvents),
            SloMeasurement.BudgetUsed
        ),
        WriteMetrics.Overwritten,
        MetricDefinition.BuiltIn(
            "convergence",
            ["convergence_time"],
            MetricUnit.Duration,
            "The time from the last heal until all replicas converged.",
            WorkloadFilterKeys,
            new(Subjects.None, Better.Lower, Basis.Activity),
            DurabilityMeasurement.ConvergenceDelay
        ),
        MetricDefinition.BuiltIn(
            "cost",
            [],
            MetricUnit.Money,
            "The monthly cost of nodes and traffic at this run's rate, with the prices in "
                + "topology.cost.",
            [],
            new(Subjects.None, Better.Lower, Basis.Activity),
            (run, query) => CounterMeasurement.MeasureCost(run.Facts, query.Window, cost => cost.Month.Micros)
        ) with
        {
            CountsMessages = true,
        },
        WriteMetrics.Destroyed,
        MetricDefinition.BuiltIn(
            "divergent_keys",
            [],
            MetricUnit.Count,
            "The number of keys in a derived store that lack the database's last write at the end "
                + "of the run.",
            WorkloadFilterKeys,
            new(Subjects.None, Better.Lower, Basis.AllWrites),
            DurabilityMeasurement.DivergentKeys
        ),
        WriteMetrics.Duplicates,
        MetricDefinition.BuiltIn(
            "egress",
            [],
            MetricUnit.Bytes,
            "The billable bytes that left a zone.",
            [],
            new(Subjects.None, Better.Lower, Basis.Activity),
            (run, query) => CounterMeasurement.MeasureCost(run.Facts, query.Window, cost => cost.Egress.Bytes)
        ) with
        {
            CountsMessages = true,
        },
        MetricDefinition.BuiltIn(
            "elections",
            [],
            MetricUnit.Count,
            "The number of times that a leader or a new primary was elected.",
            [],
            new(Subjects.None, Better.Lower, Basis.Activity),
            (run, query) => CounterMeasurement.MeasureElections(run.Facts, query.Window)
        ),
        MetricDefinition.BuiltIn(
            "error_rate",
            [],
            MetricUnit.Ratio,
            "The percentage of invoked operations that were refused or had an unknown outcome.",
            RequestFilterKeys,
            new(Subjects.Service, Better.Lower, Basis.Fractions),
            OperationMeasurement.ErrorRate
        ),
        FailedWrites.Metric,
        MetricDefinition.BuiltIn(
            "false_pages",
            [],
            MetricUnit.Count,
            "The number of pages with no failed request and no SLO alert in the preceding ten minutes.",
            WorkloadFilterKeys,
            new(Subjects.None, Better.Lower, Basis.Activity),
            SloMeasurement.FalsePages
        ),
        MetricDefinition.BuiltIn(
            "keys_moved",
            [],
            MetricUnit.Ratio,
            "The percentage of keys that moved to another shard, optionally since a fault such as "
                + "add-shard.",
            ["fault"],
            new(Subjects.None, Better.Neither, Basis.Activity),
            (run, query) => ComponentMeasurement.KeysMoved(run.Facts, query.Filters, query.Window)
        ) with
        {
            IsComponentMetric = true,
        },
        SampledMetric(
            "latency",
            ["response_time"],
            MetricUnit.Duration,
            "The response time of successful operations.",
            RequestFilterKeys,
            new(Subjects.Service, Better.Lower, Basis.Latencies),
            OperationMeasurement.Latency
        ),
        MetricDefinition.BuiltIn(
            "lost",
            [],
            MetricUnit.Count,
            "The number of operations whose outcome the client never learned, such as timeouts.",
            RequestFilterKeys,
            new(Subjects.Service, Better.Lower, Basis.Outcomes),
            OperationMeasurement.CountLost
        ),
        WriteMetrics.Lost,
        MetricDefinition.BuiltIn(
            "messages_dropped",
            [],
            MetricUnit.Count,
            "The number of messages that the network dropped. Filters select the sender.",
            LinkFilterKeys,
            new(Subjects.None, Better.Lower, Basis.Activity),
            (run, query) =>
                CounterMeasurement.MeasureMessages(run.Facts, query.Filters, query.Window, areDropped: true)
        ) with
        {
            CountsMessages = true,
        },
        MetricDefinition.BuiltIn(
            "messages_sent",
            [],
            MetricUnit.Count,
            "The number of messages sent. Filters select the sender.",
            LinkFilterKeys,
            new(Subjects.None, Better.Lower, Basis.Activity),
            (run, query) =>
                CounterMeasurement.MeasureMessages(run.Facts, query.Filters, query.Window, areDropped: false)
        ) with
        {
            CountsMessages = true,
        },
        MetricDefinition.BuiltIn(
            "misrouted_reads",
            [],
            MetricUnit.Count,
            "The number of responses from shards that no longer owned the key.",
            [],
            new(Subjects.None, Better.Lower, Basis.Outcomes),
            (run, query) => ComponentMeasurement.Total(run.Facts.Series, "misrouted", query.Window)
        ) with
        {
            IsComponentMetric = true,
        },
        WriteMetrics.Missed,
        MetricDefinition.BuiltIn(
            Operations,
            [],
            MetricUnit.Count,
            "The number of operations invoked.",
            RequestFilterKeys,
            new(Subjects.None, Better.Neither, Basis.Activity) { IsOfRequests = true },
            OperationMeasurement.CountOperations
        ),
        WriteMetrics.Orphaned,
        MetricDefinition.BuiltIn(
            "refused",
            [],
            MetricUnit.Count,
            "The number of operations that failed and definitely had no effect.",
            RequestFilterKeys,
            new(Subjects.Service, Better.Lower, Basis.Outcomes),
            OperationMeasurement.CountRefused
        ),
        ResurrectedKeys.Metric,
        WriteMetrics.RolledBack,
        .. RecoveryMetrics.All,
        MetricDefinition.BuiltIn(
            "served",
            [],
            MetricUnit.Ratio,
            "The percentage of invoked operations that succeeded before the window ended. Unlike availability, "
                + "it excludes requests that outlast a fault. Healthy requests in flight at the end lower it too.",
            RequestFilterKeys,
            new(Subjects.Service, Better.Higher, Basis.Fractions) { NeedsReplyInWindow = true },
            OperationMeasurement.Served
        ),
        MetricDefinition.BuiltIn(
            "stale_queries",
            [],
            MetricUnit.Count,
            "The number of queries that missed a key that definitely existed, or returned a "
                + "replaced value.",
            ClientFilterKeys,
            new(Subjects.Freshness, Better.Lower, Basis.Queries),
            StalenessMeasurement.StaleQueries
        ),
        MetricDefinition.BuiltIn(
            "stale_reads",
            [],
            MetricUnit.Count,
            "The number of successful reads of an already replaced value. Unknown for transactions.",
            ClientFilterKeys,
            new(Subjects.Freshness, Better.Lower, Basis.Reads),
            StalenessMeasurement.StaleReads
        ) with
        {
            FindExample = StalenessMeasurement.FindExample,
        },
        SampledMetric(
            "query_staleness",
            [],
            MetricUnit.Duration,
            "A lower bound on how long a query's result had been out of date when it began; 0 if fresh.",
            ClientFilterKeys,
            new(Subjects.Freshness, Better.Lower, Basis.Queries),
            StalenessMeasurement.QueryStaleness
        ),
        SampledMetric(
            "staleness",
            [],
            MetricUnit.Duration,
            "How long the value that a read returned had been out of date when the read began.",
            ClientFilterKeys,
            new(Subjects.Freshness, Better.Lower, Basis.Reads),
            StalenessMeasurement.Staleness
        ) with
        {
            FindExample = StalenessMeasurement.FindExample,
        },
        MetricDefinition.BuiltIn(
            "throughput",
            [],
            MetricUnit.Rate,
            "The number of successful operations per second, without aborted transactions. If the system falls "
                + "behind, only those that finish in the window count.",
            RequestFilterKeys,
            new(Subjects.Service, Better.Higher, Basis.Throughput),
            ThroughputMeasurement.Measure
        ) with
        {
            FindExample = ThroughputMeasurement.FindExample,
        },
        MetricDefinition.BuiltIn(
            "time_to_alert",
            [],
            MetricUnit.Duration,
            "The time from the first fault until an alert fired. 'during' and 'after' select another fault.",
            AlertFilterKeys,
            AlertDelay,
            AlertDelays.TimeToAlert
        ) with
        {
            CountsFromFaultStart = true,
        },
        MetricDefinition.BuiltIn(
            "time_to_page",
            [],
            MetricUnit.Duration,
            "The time from the first failed request until monitoring sent a page.",
            WorkloadFilterKeys,
            AlertDelay,
            AlertDelays.TimeToPage
        ),
        TwoPrimaries.Metric,
        MetricDefinition.BuiltIn(
            "unavailability",
            ["downtime"],
            MetricUnit.Duration,
            "The longest period without a successful operation, apart from time without load.",
            RequestFilterKeys,
            new(Subjects.Service, Better.Lower, Basis.Outcomes),
            LongestOutage.Measure
        ),
    ];

    /// <summary>Returns the metric with this canonical name, or null.</summary>
    public static MetricDefinition? Find(string name) => All.FirstOrDefault(metric => metric.Name == name);

    /// <summary>Returns the words that occur in exactly one of the component names.</summary>
    internal static HashSet<string> UniqueWordsOf(IReadOnlyList<string> components) =>
        [
            .. components
                .SelectMany(name => name.Split('-').Distinct(StringComparer.Ordinal))
                .CountBy(word => word, StringComparer.Ordinal)
                .Where(word => word.Value == 1)
                .Select(word => word.Key),
        ];

    /// <summary>Returns a component's metrics, with an alias for each unique word of its name.</summary>
    internal static IEnumerable<MetricDefinition> Of(
        string component,
        ComponentKind kind,
        HashSet<string> uniqueWords
    )
    {
        string[] words = [.. component.Split('-').Where(uniqueWords.Contains).Except([component])];
        return kind.Metrics.Select(metric => new MetricDefinition(
            $"{component}.{metric.Name}",
            [.. words.Select(word => $"{word}.{metric.Name}")],
            metric.Unit,
            metric.Summary,
            IsDistribution: metric.Shape != MetricShape.Count,
            metric.Labels
        ));
    }

    private static MetricDefinition SampledMetric(
        string name,
        string[] aliases,
        MetricUnit unit,
        string summary,
        string[] filterKeys,
        MetricNature nature,
        Func<RunEvidence, MetricQuery, MetricReading?> measure
    ) =>
        MetricDefinition.BuiltIn(name, aliases, unit, summary, filterKeys, nature, measure) with
        {
            IsDistribution = true,
        };
}
