using Simulation.Kernel.Metrics;

namespace Simulation.Services.Dependencies;

/// <summary>The metrics of one replica's connection pool. All replicas share the counter and the waits.</summary>
internal sealed class PoolMeters
{
    private const string Label = "pool";
    private const string WaitMetric = "pool-wait";
    private const string TimeoutsMetric = "pool-timeouts";
    private const string InUseMetric = "pool-in-use";
    private const string WaitingMetric = "pool-waiting";

    /// <summary>Registers the series, and resets the gauges that an earlier incarnation left.</summary>
    public PoolMeters(MetricRegistry metrics, string service, string pool, string replica)
    {
        Waits = metrics.Samples(service, WaitMetric, (Label, pool));
        Timeouts = metrics.Counts(service, TimeoutsMetric, (Label, pool));
        InUse = metrics.Levels(service, InUseMetric, (Label, pool), ("replica", replica));
        Waiting = metrics.Levels(service, WaitingMetric, (Label, pool), ("replica", replica));
        InUse.Set(0);
        Waiting.Set(0);
    }

    /// <summary>The metric declarations.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.Samples(
            WaitMetric,
            MetricUnit.Duration,
            "The time until a request got a connection. Requires 'pools'.",
            Label
        ),
        ComponentMetric.WorkCount(
            TimeoutsMetric,
            "Waits for a connection that timed out. Requires 'pools'.",
            Label
        ),
        ComponentMetric.WorkLevel(InUseMetric, "Connections in use. Requires 'pools'.", Label, "replica"),
        ComponentMetric.WorkLevel(
            WaitingMetric,
            "Requests waiting for a connection. Requires 'pools'.",
            Label,
            "replica"
        ),
    ];

    public SampleSeries Waits { get; }

    public CountSeries Timeouts { get; }

    public LevelSeries InUse { get; }

    public LevelSeries Waiting { get; }

    /// <summary>Returns a service's report table, or null if no request needed a connection.</summary>
    public static ComponentTable? BuildTable(ComponentNumbers numbers)
    {
        KeyValuePair<string, ComponentNumbers>[] pools = [.. numbers.By(Label, TimeoutsMetric)];
        long granted = pools.Sum(one => one.Value.Of(WaitMetric, "count"));
        long timeouts = pools.Sum(one => one.Value.Of(TimeoutsMetric));
        return granted + timeouts == 0
            ? null
            : new ComponentTable(
                "Connection pools",
                "The requests for a connection. The solid bar shows those that got one."
            )
            {
                Bar = [new TablePiece("", granted, granted + timeouts, IsMost: true)],
                Cells =
                [
                    new("acquired", new TableValue.Count(granted)),
                    new("timed out", new TableValue.Count(timeouts), IsBad: timeouts > 0),
                ],
                PartsTitle = "Every pool",
                Parts = [.. pools.Select(one => RowOf(one.Key, one.Value))],
            };
    }

    private static TableCell[] RowOf(string name, ComponentNumbers numbers) =>
        [
            new(Label, new TableValue.Name(name)),
            new("acquired", new TableValue.Count(numbers.Of(WaitMetric, "count"))),
            new("timed out", new TableValue.Count(numbers.Of(TimeoutsMetric))),
            new("p99 wait", new TableValue.Length(numbers.Length(WaitMetric, "p99"))),
        ];
}
