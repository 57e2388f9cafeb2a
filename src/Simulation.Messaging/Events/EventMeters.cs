using Simulation.Kernel.Metrics;

namespace Simulation.Messaging.Events;

/// <summary>The metrics of an event store.</summary>
internal sealed class EventMeters(MetricRegistry metrics, string component)
{
    /// <summary>The metrics that expectations can refer to.</summary>
    public static IReadOnlyList<ComponentMetric> All { get; } =
    [
        ComponentMetric.WorkCount("events", "Events appended, excluding snapshots."),
        ComponentMetric.WorkCount(
            "decisions",
            "Appends attempted by commands that first loaded their stream, including retries."
        ),
        ComponentMetric
            .WorkCount(
                "conflicts",
                "Optimistic concurrency conflicts: appends rejected because the stream had changed."
            )
            .AsMechanism("an append was rejected, because its stream had changed since it was loaded"),
        ComponentMetric.WorkCount("given-up", "Commands rejected because every attempt ended in a conflict."),
        ComponentMetric.WorkCount(
            "repeats",
            "Duplicate events that the store ignored because it already had their ID."
        ),
        ComponentMetric.Count(
            "replayed",
            MetricUnit.Count,
            "Events that applications replayed to rebuild state."
        ),
        ComponentMetric
            .Count(
                "upcasts",
                MetricUnit.Count,
                "Events upcast to the new schema version when loaded (with 'schema')."
            )
            .AsMechanism("an old event was converted to the new schema when it was loaded"),
        ComponentMetric.Count(
            "too-new",
            MetricUnit.Count,
            "Commands rejected because the application could not read a newer event version (with "
                + "'schema')."
        ),
        ComponentMetric
            .Count("snapshots", MetricUnit.Count, "Snapshots written.")
            .AsMechanism("a snapshot was saved, which shortens later replays"),
        ComponentMetric.Samples(
            "load-time",
            MetricUnit.Duration,
            "The time to load a stream and rebuild its state."
        ),
    ];

    private long _appendedCount;

    /// <summary>Raised with the new length of the log when an event is first applied.</summary>
    public event Action<long>? Appended;

    public CountSeries Decisions { get; } = metrics.Counts(component, "decisions");

    public CountSeries Conflicts { get; } = metrics.Counts(component, "conflicts");

    public CountSeries ConflictRejections { get; } = metrics.Counts(component, "given-up");

    public CountSeries DuplicateEvents { get; } = metrics.Counts(component, "repeats");

    public CountSeries ReplayedEvents { get; } = metrics.Counts(component, "replayed");

    public CountSeries Upcasts { get; } = metrics.Counts(component, "upcasts");

    public CountSeries TooNewRejections { get; } = metrics.Counts(component, "too-new");

    public SampleSeries LoadTime { get; } = metrics.Samples(component, "load-time");

    private CountSeries Events { get; } = metrics.Counts(component, "events");

    private CountSeries Snapshots { get; } = metrics.Counts(component, "snapshots");

    /// <summary>Counts an event the first time that any replica applies it.</summary>
    /// <returns>True if this replica is the first.</returns>
    public bool RecordEvent(long position, EventKind kind)
    {
        if (position < _appendedCount)
        {
            return false;
        }

        _appendedCount = position + 1;
        Appended?.Invoke(_appendedCount);
        (kind == EventKind.Snapshot ? Snapshots : Events).Add();
        return true;
    }
}
