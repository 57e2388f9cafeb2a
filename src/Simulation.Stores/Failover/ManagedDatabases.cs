using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using Simulation.Stores.Products;

namespace Simulation.Stores.Failover;

/// <summary>Failover presets for managed cloud databases and for Kubernetes pod eviction.</summary>
internal static class ManagedDatabases
{
    public static IReadOnlyList<FailoverPreset> All { get; } =
    [
        FailoverPreset.ViewOf(AmazonDatabases.MultiAz, 60.Seconds, 120.Seconds) with
        {
            DnsTtl = 5.Seconds,
        },
        FailoverPreset.ViewOf(AmazonDatabases.MultiAzCluster, SimDuration.Zero, 35.Seconds) with
        {
            DnsTtl = 5.Seconds,
        },
        FailoverPreset.ViewOf(AmazonDatabases.Aurora, SimDuration.Zero, 60.Seconds) with
        {
            OftenWithin = 30.Seconds,
            DnsTtl = 5.Seconds,
        },
        new(
            "kubernetes-eviction",
            "The node of a StatefulSet pod is marked unreachable 50 s after its last heartbeat, and "
                + "the pod is evicted 300 s later. It starts on another node once its volume is "
                + "force-detached, after 6 more minutes. To model a cluster without force-detach, set "
                + "promotion: {by-hand: true}.",
            "Kubernetes, defaults of the node lifecycle controller (grace 50 s) and documentation, \"Nodes\" (status "
                + "every 10 s, checked every 5 s), \"Taints and Tolerations\" (300 s), \"Node Shutdowns\" (6 minutes)",
            "primary-backup",
            700.Seconds,
            750.Seconds
        )
        {
            PrimaryBackup = new PrimaryBackupOptions
            {
                // The pod keeps its volume, so all writes survive the move.
                Mode = ReplicationMode.Sync,
                HeartbeatInterval = 1.Seconds,
                // The last status update is up to 10 s older than the failure, and is checked up to 5 s late.
                ElectionTimeout = 40.Seconds,
                ElectionSpread = new Ratio(375_000),
                ViewTimeout = 3.Seconds,
                Promotion = new PromotionOptions
                {
                    Decision = Timing.Between(300.Seconds, 300.Seconds),
                    // Six minutes to detach the volume, plus the pod's start-up time.
                    Takes = Timing.Between(365.Seconds, 380.Seconds),
                },
                // A node that returns before the eviction keeps its pod.
                ResumesAfter = Distribution.Constant(0),
            },
        },
    ];
}
