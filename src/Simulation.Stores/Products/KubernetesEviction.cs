using Simulation.Components.Products;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Stores.Products;

/// <summary>A server in a StatefulSet pod, which Kubernetes moves to another node with its volume.</summary>
internal static class KubernetesEviction
{
    public static ProductModel Model { get; } =
        new(
            "kubernetes-eviction",
            "a StatefulSet pod",
            "The node of a StatefulSet pod is marked unreachable 50 s after its last heartbeat, and "
                + "the pod is evicted 300 s later. It starts on another node once its volume is "
                + "force-detached, after 6 more minutes. To model a cluster without force-detach, set "
                + "'primary-backup.promotion.by-hand'."
        )
        {
            Version = "1.34",
            Source =
                "Kubernetes, defaults of the node lifecycle controller (grace 50 s) and documentation, \"Nodes\" "
                + "(status every 10 s, checked every 5 s), \"Taints and Tolerations\" (300 s), "
                + "\"Node Shutdowns\" (6 minutes)",
            Kinds = ["kv-store", "database"],
            Cpu = TypicalCpu.Unmeasured,
            Features = StoreFeatures.Volume,
            Assumptions =
            [
                Approximation(
                    "The volume is modelled as standbys on a majority of the nodes, so all writes survive the move."
                ),
            ],
            Expand = _ => new(PrimaryBackupStore.Name, Options) { Nodes = 3 },
        };

    private static PrimaryBackupOptions Options =>
        new()
        {
            Mode = ReplicationMode.Majority,
            HeartbeatInterval = 1.Seconds,
            // The last status update is up to 10 s older than the failure, and is checked up to 5 s late.
            ElectionTimeout = 40.Seconds,
            ElectionSpread = new Ratio(375_000),
            Promotion = new PromotionOptions
            {
                Decision = Timing.Between(300.Seconds, 300.Seconds),
                // Six minutes to detach the volume, plus the pod's start-up time.
                Takes = Timing.Between(365.Seconds, 380.Seconds),
            },
            // A node that returns before the eviction keeps its pod.
            ResumesAfter = Distribution.Constant(0),
        };
}
