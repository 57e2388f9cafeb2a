using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Consumers;

/// <summary>The metrics of log and queue consumers.</summary>
internal sealed class ConsumerMeters(World world, string component)
{
    /// <summary>The metrics that expectations can refer to.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric
            .Samples(
                "end-to-end",
                MetricUnit.Duration,
                "End-to-end latency, from when the broker accepted a message until it was processed."
            )
            .WaitingIn("lag"),
        ComponentMetric.Backlog(
            "lag",
            "Consumer lag: messages waiting to be processed. For a log, the high watermark minus the group's "
                + "position. For a queue, the ready and unacknowledged messages."
        ),
        ComponentMetric.Level(
            "committed-lag",
            MetricUnit.Count,
            "The high watermark minus the group's committed offset, as kafka-consumer-groups.sh reports it "
                + "(log mode)."
        ),
        ComponentMetric.Count("crashes", MetricUnit.Count, "Consumer crashes caused by poison messages."),
        ComponentMetric.WorkCount("done", "Messages processed."),
        ComponentMetric.WorkCount(
            "redeliveries",
            "Deliveries of messages that had already been delivered to a consumer."
        ),
        ComponentMetric.WorkCount("skipped", "Poison messages that were skipped."),
        ComponentMetric.WorkCount("dead-letters", "Poison messages that were dead-lettered."),
        ComponentMetric.Count("rebalances", MetricUnit.Count, "Consumer group rebalances (log mode)."),
        ComponentMetric.Level(
            "ownerless",
            MetricUnit.Count,
            "Partitions that are not assigned to a live member (log mode)."
        ),
    ];

    public ConsumerMechanisms Mechanisms { get; } = new(world, component);

    public SampleSeries EndToEndLatency { get; } = world.Metrics.Samples(component, "end-to-end");

    public LevelSeries Lag { get; } = world.Metrics.Levels(component, "lag");

    public LevelSeries CommittedLag { get; } = world.Metrics.Levels(component, "committed-lag");

    public CountSeries Crashes { get; } = world.Metrics.Counts(component, "crashes");

    public CountSeries Processed { get; } = world.Metrics.Counts(component, "done");

    public CountSeries Redeliveries { get; } = world.Metrics.Counts(component, "redeliveries");

    public CountSeries Skipped { get; } = world.Metrics.Counts(component, "skipped");

    public CountSeries DeadLetters { get; } = world.Metrics.Counts(component, "dead-letters");

    public CountSeries Rebalances { get; } = world.Metrics.Counts(component, "rebalances");

    public LevelSeries UnassignedPartitions { get; } = world.Metrics.Levels(component, "ownerless");

    /// <summary>Records a processed message and its end-to-end latency.</summary>
    /// <param name="acceptedAt">When the broker accepted the message, by the broker's clock.</param>
    /// <param name="now">The current time on the consumer's clock.</param>
    public void RecordProcessed(SimTime acceptedAt, SimTime now)
    {
        Processed.Add();
        EndToEndLatency.Record(now > acceptedAt ? now - acceptedAt : SimDuration.Zero);
    }

    /// <summary>Counts a poison message as skipped or dead-lettered.</summary>
    public void RecordPoison(PoisonRule rule)
    {
        (rule == PoisonRule.Skip ? Skipped : DeadLetters).Add();
        Mechanisms.RecordPoison(rule);
    }

    /// <summary>Counts a crash that a poison message caused.</summary>
    public void RecordCrash()
    {
        Crashes.Add();
        Mechanisms.RecordPoison(PoisonRule.Crash);
    }
}
