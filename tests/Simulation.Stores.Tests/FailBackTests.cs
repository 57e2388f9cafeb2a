using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Stores.Tests;

public sealed class FailBackTests
{
    [Fact]
    public void Configured_node_starts_as_primary()
    {
        using StoreWorld store = Deploy(new PrimaryBackupOptions { Primary = "n3" });

        store.RunFor(500);

        Assert.Equal(["n3"], Primaries(store));
    }

    [Theory]
    [InlineData(ReplicationMode.Async)]
    [InlineData(ReplicationMode.SemiSync)]
    [InlineData(ReplicationMode.Sync)]
    internal void Failback_happens_after_the_old_primary_catches_up_and_loses_no_writes(ReplicationMode mode)
    {
        using StoreWorld store = Deploy(
            new PrimaryBackupOptions
            {
                Mode = mode,
                Primary = "n1",
                FailBack = new FailBackOptions { After = 5.Seconds },
            }
        );
        store.Load(StoreWorld.Plan(StoreWorld.At(30_000)));
        store.RunFor(2_000);
        store.Nodes[0].Crash();
        store.RunFor(8_000);
        string[] meanwhile = Primaries(store);
        store.Nodes[0].Restart();

        store.RunFor(30_000);

        Assert.Equal(1, store.CountOf(PrimaryBackupStore.FailedBack));
        Assert.NotEqual(["n1"], meanwhile);
        Assert.Equal(["n1"], Primaries(store));
        Happening back = store.World.Happenings.All.Single(one => one.Name == PrimaryBackupStore.FailedBack);
        Assert.InRange(back.Time.TotalSeconds, 15, 17);
        Assert.All(
            store.Operations.Where(operation => operation.Invoked > StoreWorld.At(12_000)),
            operation => Assert.True(operation.IsAnswered, operation.ToString())
        );
        store.AssertConverged();
    }

    [Fact]
    public void Failback_waits_for_a_manual_request_by_default()
    {
        using StoreWorld store = Deploy(new PrimaryBackupOptions { Primary = "n1" });
        store.Load(StoreWorld.Plan(StoreWorld.At(30_000)));
        store.RunFor(2_000);
        store.Nodes[0].Crash();
        store.RunFor(8_000);
        store.Nodes[0].Restart();
        store.RunFor(15_000);
        int before = store.CountOf(PrimaryBackupStore.FailedBack);

        store.World.Installed<PrimaryBackupGroup>("store")!.IsFailBackRequested = true;
        store.RunFor(1_000);

        Assert.Equal(0, before);
        Assert.Equal(1, store.CountOf(PrimaryBackupStore.FailedBack));
        Assert.Equal(["n1"], Primaries(store));
    }

    [Fact]
    public void Failback_transfers_writes_delayed_by_replication_lag()
    {
        using StoreWorld store = Deploy(
            new PrimaryBackupOptions
            {
                Primary = "n1",
                FailBack = new FailBackOptions { After = 5.Seconds },
                Lag = Distribution.Constant(1.Seconds.Nanoseconds),
            }
        );
        store.Load(StoreWorld.Plan(StoreWorld.At(30_000)));
        store.RunFor(2_000);
        store.Nodes[0].Crash();
        store.RunFor(8_000);
        store.Nodes[0].Restart();
        store.RunFor(2_000);
        long lostAtTheCrash = store.World.Metrics.Counter("store.rolled-back-writes").Value;

        store.RunFor(30_000);

        Assert.Equal(1, store.CountOf(PrimaryBackupStore.FailedBack));
        Assert.True(lostAtTheCrash > 0);
        Assert.Equal(lostAtTheCrash, store.World.Metrics.Counter("store.rolled-back-writes").Value);
        store.AssertConverged();
    }

    [Fact]
    public void Failback_is_abandoned_if_the_target_becomes_unreachable()
    {
        using StoreWorld store = Deploy(new PrimaryBackupOptions { Primary = "n1" });
        TestClient client = store.Client(1);
        store.RunFor(1_000);
        store.Nodes[0].Crash();
        store.RunFor(6_000);
        int acting = store.Nodes.Single(node => Primaries(store).Contains(node.Name)).Index;
        store.Nodes[0].Restart();
        store.RunFor(3_000);
        store.World.Installed<PrimaryBackupGroup>("store")!.IsFailBackRequested = true;
        client.Write(store.Replicas[acting], "a", 1);
        store.Isolate(store.Nodes[0]);
        store.RunFor(5_000);

        int later = client.Write(store.Replicas[acting], "b", 2);
        store.RunFor(500);

        Assert.Equal(KvStatus.Done, client.ReplyTo(later)?.Status);
        Assert.Equal(0, store.CountOf(PrimaryBackupStore.FailedBack));
    }

    [Fact]
    public void Resync_time_records_and_bytes_are_measured()
    {
        using StoreWorld store = Deploy(new PrimaryBackupOptions());
        store.Load(StoreWorld.Plan(StoreWorld.At(12_000)));
        store.RunFor(2_000);
        store.Nodes[2].Crash();
        store.RunFor(5_000);
        store.Nodes[2].Restart();

        store.RunFor(3_000);

        MetricRegistry metrics = store.World.Metrics;
        Assert.Equal(1, metrics.Samples("store", "resync-time").Count);
        long records = Assert.Single(
            metrics.Samples("store", "resync-records").In(SimTime.Zero, SimTime.MaxValue)
        );
        long bytes = Assert.Single(
            metrics.Samples("store", "resync-bytes").In(SimTime.Zero, SimTime.MaxValue)
        );
        int missed = store.Operations.Count(operation =>
            operation.Function == "write"
            && operation.Completed > StoreWorld.At(2_000)
            && operation.Completed < StoreWorld.At(7_000)
        );
        Assert.InRange(records, missed * 0.9, missed * 1.5);
        Assert.True(bytes > Payload.Mark * records);
    }

    private static string[] Primaries(StoreWorld store) =>
        [
            .. store
                .World.Roles.NodesIn("primary")
                .Where(node => node.State == NodeState.Up)
                .Select(node => node.Name),
        ];

    private static StoreWorld Deploy(PrimaryBackupOptions options) =>
        new(deployment => PrimaryBackupStore.Deploy(deployment, options));
}
