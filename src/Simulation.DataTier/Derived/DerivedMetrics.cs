using Simulation.Kernel.Metrics;

namespace Simulation.DataTier.Derived;

/// <summary>The metrics of a derived store.</summary>
internal sealed class DerivedMetrics(MetricRegistry metrics, string component, DerivedStoreOptions options)
{
    /// <summary>The end of the source's log, or null if only the relay's polls reveal it.</summary>
    private long? _sourceEnd;
    private long _relayPosition;

    /// <summary>The metric definitions that expectations can refer to.</summary>
    public static IReadOnlyList<ComponentMetric> All { get; } =
    [
        ComponentMetric
            .WorkCount("deliveries", "Events that the relay delivered to the sink.")
            .AsMechanism("the relay delivered a change after its commit"),
        ComponentMetric.WorkCount(
            "redeliveries",
            "Events delivered after the same or a later version of their key."
        ),
        ComponentMetric
            .WorkCount(
                "duplicates-skipped",
                "Events skipped because the sink already had the same or a later version."
            )
            .AsMechanism("a repeated change was skipped, because the sink had its version"),
        ComponentMetric.WorkCount(
            "half-writes",
            "Dual writes that may have reached only one of the two stores."
        ),
        ComponentMetric.Count(
            "snapshots",
            MetricUnit.Count,
            "Full snapshots read because the change log no longer retained the required position."
        ),
        ComponentMetric
            .WorkCount(
                "token-waits",
                "Reads that waited for the sink to catch up with their client's writes."
            )
            .AsMechanism("a read waited until the sink had its client's writes"),
        ComponentMetric.Count(
            "too-new",
            MetricUnit.Count,
            "Polls that stopped at an event with an unknown schema version. Requires 'upgrade-at'."
        ),
        ComponentMetric.Samples(
            "rebuild-time",
            MetricUnit.Duration,
            "The time from the start of a rebuild until reads switched to the new copy. Requires "
                + "'beside'."
        ),
        ComponentMetric.Backlog(
            "backlog",
            "Undelivered events. With a database as the source, as last seen by the relay."
        ),
        ComponentMetric
            .Samples(
                "propagation",
                MetricUnit.Duration,
                "The time from sending a commit to the source until the write reached the sink."
            )
            .WaitingIn("backlog"),
    ];

    public CountSeries Deliveries { get; } = metrics.Counts(component, "deliveries");

    public CountSeries Redeliveries { get; } = metrics.Counts(component, "redeliveries");

    public CountSeries DuplicatesSkipped { get; } = metrics.Counts(component, "duplicates-skipped");

    public CountSeries PartialWrites { get; } = metrics.Counts(component, "half-writes");

    public CountSeries Snapshots { get; } = metrics.Counts(component, "snapshots");

    public CountSeries TokenWaits { get; } = metrics.Counts(component, "token-waits");

    public CountSeries? UnknownSchemaPolls { get; } =
        options.UpgradeAt is null ? null : metrics.Counts(component, "too-new");

    public SampleSeries? RebuildTime { get; } =
        options.RebuildPlan is { Beside: true } ? metrics.Samples(component, "rebuild-time") : null;

    public LevelSeries Backlog { get; } = metrics.Levels(component, "backlog");

    public SampleSeries PropagationDelay { get; } = metrics.Samples(component, "propagation");

    /// <summary>Records the end of the source's log, so that the backlog grows while the relay is down.</summary>
    public void RecordSourceEnd(long end)
    {
        _sourceEnd = end;
        Backlog.Set(Math.Max(0, end - _relayPosition));
    }

    /// <summary>Records the relay's position and the backlog that its poll found.</summary>
    public void RecordPoll(long position, long backlog)
    {
        _relayPosition = position;
        Backlog.Set(_sourceEnd is { } end ? Math.Max(0, end - position) : backlog);
    }
}
