using Simulation.Kernel;
using Simulation.Kernel.Metrics;

namespace Simulation.Messaging.Logs;

/// <summary>The metrics of a log's brokers.</summary>
internal sealed class LogMeters(World world, string component)
{
    /// <summary>The metrics that expectations can refer to.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.WorkCount(
            "appends-refused",
            "Batches rejected because too few replicas were in sync (log mode)."
        ),
        ComponentMetric
            .WorkCount(
                "duplicates-refused",
                "Duplicate batches from idempotent producers that were not appended again (log mode)."
            )
            .AsMechanism("a retried batch of an idempotent producer was not appended again"),
        ComponentMetric.Count(
            "truncated",
            MetricUnit.Count,
            "Records that followers truncated because the leader did not have them (log mode)."
        ),
    ];

    public CountSeries AppendsRefused { get; } = world.Metrics.Counts(component, "appends-refused");

    public CountSeries DuplicatesRefused { get; } = world.Metrics.Counts(component, "duplicates-refused");

    public CountSeries TruncatedRecords { get; } = world.Metrics.Counts(component, "truncated");
}
