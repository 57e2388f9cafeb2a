using Simulation.Checkers.Convergence;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Stores.Crdt;

namespace Simulation.Stores.Tests.Crdt;

public sealed class CrdtStoreTests
{
    [Theory]
    [InlineData(PlantedCrdtBug.None, true)]
    [InlineData(PlantedCrdtBug.ReplaceOnMerge, false)]
    internal void Increments_across_a_partition_add_up_unless_merge_overwrites(
        PlantedCrdtBug planted,
        bool isSum
    )
    {
        using StoreWorld store = Deploy(CrdtType.Counter, planted);
        TestClient client = store.Client(1);
        PacketRule first = store.Cut(0, 1);
        PacketRule second = store.Cut(0, 2);
        client.SendRequest(store.Replicas[0], KvFunction.Increment, "k", Value.Of(2));
        client.SendRequest(store.Replicas[1], KvFunction.Increment, "k", Value.Of(3));
        store.RunFor(20);

        store.Heal(first);
        store.Heal(second);
        store.RunFor(5_000);
        int read = client.SendRequest(store.Replicas[2], KvFunction.ReadCounter, "k", Value.Nil);
        store.RunFor(20);

        Assert.Equal(isSum, client.ReplyTo(read)!.Result == Value.Of(5));
    }

    [Fact]
    public void OR_set_contains_added_elements_except_those_removed_later()
    {
        using StoreWorld store = Deploy(CrdtType.OrSet);
        TestClient client = store.Client(1);
        client.SendRequest(store.Replicas[0], KvFunction.AddElement, "k", Value.Of(1));
        client.SendRequest(store.Replicas[1], KvFunction.AddElement, "k", Value.Of(2));
        store.RunFor(50);
        client.SendRequest(store.Replicas[2], KvFunction.RemoveElement, "k", Value.Of(1));
        store.RunFor(50);

        int read = client.SendRequest(store.Replicas[0], KvFunction.ReadSet, "k", Value.Nil);
        store.RunFor(20);

        Assert.Equal(Value.Of([Value.Of(2)]), client.ReplyTo(read)!.Result);
    }

    [Fact]
    public void Replicas_with_the_same_latest_update_differ_if_one_lacks_an_earlier_one()
    {
        using StoreWorld store = Deploy(CrdtType.Counter);
        TestClient client = store.Client(1);
        PacketRule[] cuts = [store.Cut(0, 1), store.Cut(0, 2)];
        client.SendRequest(store.Replicas[0], KvFunction.Increment, "k", Value.Of(2));
        store.RunFor(20);
        Array.ForEach(cuts, store.Heal);
        client.SendRequest(store.Replicas[1], KvFunction.Increment, "k", Value.Of(3));
        store.RunFor(5);

        Assert.NotEmpty(
            ConvergenceTime
                .Measure(store.Truth, store.World.Loop.Now, [.. store.Nodes.Select(node => node.Index)])
                .Divergent
        );
    }

    [Fact]
    public void Unsupported_operation_is_refused()
    {
        using StoreWorld store = Deploy(CrdtType.Counter);
        TestClient client = store.Client(1);

        int write = client.Write(store.Replicas[0], "k", 1);
        store.RunFor(20);

        Assert.Equal(KvStatus.Refused, client.ReplyTo(write)!.Status);
    }

    [Fact]
    public void Acknowledged_updates_survive_a_crash_of_all_replicas()
    {
        using StoreWorld store = Deploy(CrdtType.Counter);
        TestClient client = store.Client(1);
        client.SendRequest(store.Replicas[0], KvFunction.Increment, "k", Value.Of(2));
        store.RunFor(20);
        foreach (Node node in store.Nodes)
        {
            node.Crash();
            node.Restart();
        }

        client.SendRequest(store.Replicas[0], KvFunction.Increment, "k", Value.Of(5));
        store.RunFor(2_000);
        int read = client.SendRequest(store.Replicas[1], KvFunction.ReadCounter, "k", Value.Nil);
        store.RunFor(20);

        Assert.Equal(Value.Of(7), client.ReplyTo(read)!.Result);
    }

    [Theory]
    [InlineData(CrdtType.LwwMap)]
    [InlineData(CrdtType.MvRegister)]
    internal void Replicas_converge_after_random_faults(CrdtType type)
    {
        using StoreWorld store = Deploy(type);

        RandomFaults.Run(store);

        store.AssertConverged();
    }

    private static StoreWorld Deploy(CrdtType type, PlantedCrdtBug planted = PlantedCrdtBug.None) =>
        new(deployment => CrdtStore.Deploy(deployment, new CrdtOptions { Type = type, Planted = planted }));
}
