using Simulation.Checkers;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;
using Simulation.Stores.Chain;

namespace Simulation.Stores.Tests.Chain;

public sealed class ChainStoreTests
{
    [Fact]
    public void Write_enters_at_the_head_and_is_readable_at_the_tail()
    {
        using StoreWorld store = Deploy(isCraq: false);
        TestClient client = store.Client(1);
        store.RunFor(1_000);

        int middle = client.Write(store.Replicas[1], "k", 1);
        store.RunFor(20);
        int write = client.Write(store.Replicas[0], "k", 1);
        store.RunFor(100);
        int read = client.Read(store.Replicas[2], "k");
        store.RunFor(20);

        Assert.Equal(store.Replicas[0], client.ReplyTo(middle)!.Target);
        Assert.Equal(KvStatus.Done, client.ReplyTo(write)!.Status);
        Assert.Equal(Value.Of(1), client.ReplyTo(read)!.Result);
    }

    [Theory]
    [InlineData(false, KvStatus.Redirect)]
    [InlineData(true, KvStatus.Done)]
    public void Only_CRAQ_serves_reads_at_the_head(bool isCraq, KvStatus expected)
    {
        using StoreWorld store = Deploy(isCraq);
        TestClient client = store.Client(1);
        store.RunFor(1_000);

        int read = client.Read(store.Replicas[0], "k");
        store.RunFor(20);

        Assert.Equal(expected, client.ReplyTo(read)!.Status);
    }

    [Theory]
    [InlineData(false, 0)]
    [InlineData(false, 1)]
    [InlineData(false, 2)]
    [InlineData(true, 0)]
    [InlineData(true, 1)]
    [InlineData(true, 2)]
    public void Crash_of_any_replica_loses_no_acknowledged_writes(bool isCraq, int failing)
    {
        using StoreWorld store = Deploy(isCraq);
        TestClient client = store.Client(1);
        store.RunFor(1_000);
        int before = client.Write(store.Replicas[0], "k", 1);
        store.RunFor(100);

        store.Nodes[failing].Crash();
        store.RunFor(4_000);
        int head = failing == 0 ? 1 : 0;
        int tail = failing == 2 ? 1 : 2;
        int first = client.Read(store.Replicas[tail], "k");
        store.RunFor(100);
        int write = client.Write(store.Replicas[head], "k", 2);
        store.RunFor(100);
        int second = client.Read(store.Replicas[tail], "k");
        store.RunFor(100);

        Assert.Equal(KvStatus.Done, client.ReplyTo(before)!.Status);
        Assert.Equal(Value.Of(1), client.ReplyTo(first)?.Result);
        Assert.Equal(KvStatus.Done, client.ReplyTo(write)?.Status);
        Assert.Equal(Value.Of(2), client.ReplyTo(second)?.Result);
        Assert.True(store.CountOf(ChainStore.Reconfigured) > 0);
    }

    [Fact]
    public void Restarted_replica_receives_the_state_and_becomes_the_tail()
    {
        using StoreWorld store = Deploy(isCraq: false);
        TestClient client = store.Client(1);
        store.RunFor(1_000);
        store.Nodes[0].Crash();
        store.RunFor(4_000);
        client.Write(store.Replicas[1], "k", 2);
        store.RunFor(100);

        store.Nodes[0].Restart();
        store.RunFor(4_000);
        int read = client.Read(store.Replicas[0], "k");
        store.RunFor(100);

        Assert.True(store.CountOf(ChainStore.StateInstalled) > 0);
        Assert.Equal(Value.Of(2), client.ReplyTo(read)?.Result);
        store.AssertConverged();
    }

    [Fact]
    public void Partitioned_tail_stops_serving_reads_before_the_chain_reconfigures()
    {
        using StoreWorld store = Deploy(isCraq: false);
        TestClient beside = store.Client(1);
        TestClient other = store.Client(2);
        store.RunFor(1_000);
        other.Write(store.Replicas[0], "k", 1);
        store.RunFor(100);

        store.Isolate(store.Nodes[2], beside.Ref.Node);
        store.RunFor(4_000);
        int write = other.Write(store.Replicas[0], "k", 2);
        int stale = beside.Read(store.Replicas[2], "k");
        store.RunFor(100);

        Assert.Equal(KvStatus.Done, other.ReplyTo(write)?.Status);
        Assert.Equal(KvStatus.Redirect, beside.ReplyTo(stale)?.Status);
    }

    [Fact]
    public void Tail_retries_its_configuration_request_after_the_clock_steps_back()
    {
        using StoreWorld store = Deploy(isCraq: false);
        TestClient client = store.Client(1);
        store.RunFor(1_000);

        PacketRule cut = store.Isolate(store.Nodes[2]);
        store.RunFor(300);
        store.Nodes[2].Clock.Shift(SimDuration.Zero - 30.Seconds);
        store.World.Network.RemoveRule(cut);
        store.RunFor(2_000);
        int read = client.Read(store.Replicas[2], "k");
        store.RunFor(100);

        Assert.Equal(KvStatus.Done, client.ReplyTo(read)?.Status);
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(false, 2)]
    [InlineData(true, 3)]
    [InlineData(true, 4)]
    public void Chain_is_linearizable_and_converges_under_random_faults(bool isCraq, ulong seed)
    {
        using StoreWorld store = Deploy(isCraq, seed);

        RandomFaults.Run(store);

        store.AssertConverged();
        Assert.IsType<Verdict.Holds>(Judge.Check(store.History, "linearizable", JudgeOptions.Default));
    }

    private static StoreWorld Deploy(bool isCraq, ulong seed = 1) =>
        new(
            deployment => ChainStore.Deploy(deployment, new ChainOptions(), new RaftOptions(), isCraq),
            nodes: 3,
            seed
        );
}
