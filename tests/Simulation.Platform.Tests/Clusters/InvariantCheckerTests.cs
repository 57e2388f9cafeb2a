using Simulation.Components.Clusters.Objects;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Topologies;
using Simulation.Platform.Clusters;
using Simulation.Platform.Clusters.Nodes;
using Simulation.Platform.Delivery;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Tests.Clusters;

/// <summary>Tests that the cluster and delivery invariant checkers detect violations.</summary>
public sealed class InvariantCheckerTests
{
    private static readonly PodRequests Core = new(1_000, new ByteSize(1));
    private static readonly Deployment Web = new("web")
    {
        Replicas = 1,
        Version = "v1",
        Requests = Core,
        AvailableMin = 1,
    };
    private static readonly Pod Member = new("web-0")
    {
        Deployment = "web",
        Version = "v1",
        Requests = Core,
        Phase = PodPhase.Running,
        IsReady = true,
    };

    [Fact]
    public void Eviction_below_the_disruption_budget_is_a_violation()
    {
        using World world = Simulator.Current.CreateWorld(1);

        ApplyChanges(
            new ClusterChecker(world, "shop").OnCommitted,
            Web,
            Member,
            Member with
            {
                IsLeaving = true,
                IsEvicted = true,
            }
        );

        Assert.Equal(["budget-broken"], ViolatedRules(world));
    }

    [Fact]
    public void Duplicate_pod_on_a_full_node_violates_two_invariants()
    {
        using World world = Simulator.Current.CreateWorld(1);
        Node node = world.Topology.AddNode("n1", new Place("", "eu", ""));
        var machine = new Machine(
            node,
            new WorkerNode("n1")
            {
                Zone = "eu",
                Allocatable = Core,
                PodsMax = 10,
            }
        );
        machine.OnStarted = pod => new ClusterChecker(world, "shop").OnStarted(pod, machine, [machine]);

        for (int address = 0; address < 2; address++)
        {
            Assert.Empty(ViolatedRules(world));
            var place = new PodSlot(address) { Slot = world.AddSlot(node, $"web{address}") };
            place.Slot.Start(() => new GitRepository([]));
            machine.RecordStart(place, Member);
        }

        Assert.Equal(["node-overcommitted", "pod-runs-twice"], ViolatedRules(world));
    }

    [Fact]
    public void Duplicate_sync_promotion_after_abort_and_deletion_without_prune_are_violations()
    {
        using World world = Simulator.Current.CreateWorld(1);
        var options = new GitOpsOptions
        {
            Cluster = "shop",
            Commits = [new() { At = default, Remove = ["web"] }],
            BlueGreen = [new("web", new())],
        };
        var checker = new DeliveryChecker(
            world,
            "cd",
            options,
            new DeliveryMeters(world, "cd"),
            (_, _) => { }
        );
        var synced = new SyncedCommit("cd") { Number = 1 };
        Deployment canary = Web with { Version = "v2", StableVersion = "v1" };
        var aborted = new Rollout("web") { CanaryVersion = "v2", AbortedVersion = "v2" };

        ApplyChanges(
            checker.OnCommitted,
            synced,
            synced,
            canary,
            aborted,
            canary with
            {
                StableVersion = "v2",
            }
        );
        checker.OnCommitted(new CommittedChange(Web, null, new ObjectTable()));

        Assert.Equal(["synced-twice", "promoted-after-abort", "deleted-without-prune"], ViolatedRules(world));
    }

    private static void ApplyChanges(Action<CommittedChange> checker, params ClusterObject[] written)
    {
        var objects = new ObjectTable();
        foreach (ClusterObject one in written)
        {
            ClusterObject? before = objects.Find(one.Key);
            objects.Put(one);
            checker(new CommittedChange(before, one, objects));
        }
    }

    private static IEnumerable<string> ViolatedRules(World world) =>
        world
            .Metrics.Series.OfType<CountSeries>()
            .Where(one => one is { Total: > 0, Identity.Metric: "violations" })
            .Select(one => one.Identity.Label("rule")!);
}
