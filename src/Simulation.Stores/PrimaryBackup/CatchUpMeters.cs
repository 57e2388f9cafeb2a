using Simulation.Components.Stores;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Records the cost of catching up backups after they reconnect.</summary>
internal sealed class CatchUpMeters(StoreDeployment deployment)
{
    /// <summary>The metric declarations.</summary>
    public static IReadOnlyList<ComponentMetric> Descriptions { get; } =
    [
        ComponentMetric.Samples(
            "resync-time",
            MetricUnit.Duration,
            "The time from a backup's reconnection until it has caught up with the primary."
        ),
        ComponentMetric.Samples(
            "resync-records",
            MetricUnit.Count,
            "The number of log records or keys sent to a backup while it catches up."
        ),
        ComponentMetric.Samples(
            "resync-bytes",
            MetricUnit.Bytes,
            "The bytes sent to a backup while it catches up."
        ),
    ];

    /// <summary>Records a completed catch-up.</summary>
    public void Record(SimDuration duration, CatchUp sent)
    {
        MetricRegistry metrics = deployment.World.Metrics;
        metrics.Samples(deployment.Name, "resync-time").Record(duration);
        metrics.Samples(deployment.Name, "resync-records").Record(sent.RecordCount);
        metrics.Samples(deployment.Name, "resync-bytes").Record(sent.Bytes);
    }
}

/// <summary>The data sent to a backup since it reconnected.</summary>
/// <param name="since">The time at which the backup reconnected.</param>
internal sealed class CatchUp(SimTime since)
{
    public SimTime StartedAt => since;

    public long RecordCount { get; private set; }

    public long Bytes { get; private set; }

    public void Add(int records, long bytes)
    {
        RecordCount += records;
        Bytes += bytes;
    }
}
