using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;
using Simulation.Stores.MultiLeader;

namespace Simulation.Stores.Tests;

public sealed class MultiLeaderTests
{
    private static readonly SimTime Stop = StoreWorld.At(4_000);

    [Fact]
    public void Replicas_converge_soon_after_a_partition_heals()
    {
        using StoreWorld store = Deploy(new MultiLeaderOptions());
        store.Load(StoreWorld.Plan(Stop));
        store.RunFor(1_000);
        PacketRule cut = store.Isolate(store.Nodes[2]);
        store.RunFor(3_000);
        Dictionary<(int Replica, string Key), int> apart = store.VisibleWrites();

        store.Heal(cut);
        store.RunFor(2_000);

        Assert.Contains(apart, entry => apart.GetValueOrDefault((2, entry.Key.Key)) != entry.Value);
        Assert.True(store.CountOf(MultiLeaderStore.Repaired) > 0);
        store.AssertConverged();
    }

    [Fact]
    public void Single_surviving_replica_accepts_writes()
    {
        using StoreWorld store = Deploy(new MultiLeaderOptions());
        TestClient client = store.Client(1);
        store.Nodes[1].Crash();
        store.Nodes[2].Crash();

        int write = client.Write(store.Replicas[0], "k", 7);
        store.RunFor(10);
        int read = client.Read(store.Replicas[0], "k");
        store.RunFor(10);

        Assert.Equal(KvStatus.Done, client.ReplyTo(write)?.Status);
        Assert.Equal(Value.Of(7), client.ReplyTo(read)?.Result);
    }

    [Theory]
    [InlineData(WriteSync.EachWrite, 1)]
    [InlineData(WriteSync.Background, Applied.Nothing)]
    internal void An_acknowledged_write_survives_a_crash_only_if_it_was_synced_first(
        WriteSync sync,
        int expected
    )
    {
        using StoreWorld store = Deploy(new MultiLeaderOptions { Sync = sync }, nodes: 1);
        TestClient client = store.Client(1);
        client.Write(store.Replicas[0], "k", 1);
        store.RunFor(150);
        int write = client.Write(store.Replicas[0], "k2", 2);
        store.RunFor(3);
        bool isAcknowledged = client.ReplyTo(write) is not null;

        store.Nodes[0].Crash();
        store.Nodes[0].Restart();
        store.RunFor(10);

        Assert.True(isAcknowledged);
        Assert.Equal(expected, store.VisibleWrites()[(0, "k2")]);
    }

    [Fact]
    public void Clock_skew_loses_a_write_with_wall_clocks_but_not_with_hybrid_clocks()
    {
        Assert.Equal(Value.Of(1), ReadAfterSlowWrite(StampClock.WallClock));
        Assert.Equal(Value.Of(2), ReadAfterSlowWrite(StampClock.Hybrid));
    }

    [Fact]
    public void Duplicate_request_is_applied_once()
    {
        using StoreWorld store = Deploy(new MultiLeaderOptions());
        TestClient client = store.Client(1);
        int write = client.Write(store.Replicas[0], "k", 1);
        store.RunFor(10);

        client.Resend(store.Replicas[0], write, KvFunction.Write, "k", 1);
        store.RunFor(10);

        Assert.Single(store.Truth.Changes, change => change.IsAcceptance);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void Random_faults_cause_stale_reads_but_replicas_converge(ulong seed)
    {
        using StoreWorld store = Deploy(new MultiLeaderOptions(), seed: seed);

        RandomFaults.Run(store);

        Assert.True(StaleReads.Count(store.Operations) > 0);
        store.AssertConverged();
    }

    [Fact]
    public void Compacted_log_restores_all_data()
    {
        using StoreWorld store = Deploy(new MultiLeaderOptions(), nodes: 2);
        store.Load(
            StoreWorld.Plan(StoreWorld.At(20_000)) with
            {
                Arrival = new Arrival.Open(new UniformUpTo(2.Milliseconds)),
            }
        );
        store.RunFor(21_000);
        Dictionary<(int Replica, string Key), int> before = store.VisibleWrites();

        store.Nodes[0].Crash();
        store.Nodes[0].Restart();
        store.RunFor(1);

        Assert.True(store.Truth.Changes.Count > 10_000);
        Assert.Equal(before, store.VisibleWrites());
    }

    private static StoreWorld Deploy(MultiLeaderOptions options, int nodes = 3, ulong seed = 1) =>
        new(deployment => MultiLeaderStore.Deploy(deployment, options), nodes, seed);

    private static Value? ReadAfterSlowWrite(StampClock stamp)
    {
        using StoreWorld store = Deploy(new MultiLeaderOptions { Stamp = stamp }, nodes: 2);
        TestClient client = store.Client(1);
        store.RunFor(1_000);
        store.Nodes[1].Clock.Shift((-500).Milliseconds);

        client.Write(store.Replicas[0], "k", 1);
        store.RunFor(100);
        client.Write(store.Replicas[1], "k", 2);
        store.RunFor(100);
        int read = client.Read(store.Replicas[1], "k");
        store.RunFor(100);

        return client.ReplyTo(read)?.Result;
    }
}
