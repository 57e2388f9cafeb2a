using Simulation.Components.Stores;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Stores.Tests;

public sealed class WitnessViewTests
{
    [Theory]
    [InlineData(ReplicationMode.Sync)]
    [InlineData(ReplicationMode.SemiSync)]
    internal void Last_replica_keeps_accepting_writes_with_a_witness(ReplicationMode mode)
    {
        using StoreWorld store = Deploy(mode);
        TestClient client = store.Client(1);
        store.RunFor(1_000);
        store.Nodes[0].Crash();
        store.RunFor(10_000);

        int write = client.Write(store.Replicas[1], "k", 1);
        store.RunFor(500);

        Assert.Equal(KvStatus.Done, client.ReplyTo(write)?.Status);
    }

    [Fact]
    public void Witness_does_not_elect_a_replica_that_lacks_acknowledged_writes_in_sync_mode()
    {
        using StoreWorld store = Deploy(ReplicationMode.Sync);
        TestClient client = store.Client(1);
        store.RunFor(1_000);
        store.Nodes[0].Crash();
        store.RunFor(10_000);
        int kept = client.Write(store.Replicas[1], "k", 1);
        store.RunFor(500);
        store.Nodes[1].Crash();
        store.RunFor(100);
        store.Nodes[0].Restart();
        store.RunFor(20_000);

        int tooOld = client.Write(store.Replicas[0], "k", 2);
        store.RunFor(500);
        store.Nodes[1].Restart();
        store.RunFor(20_000);
        int read = client.Read(store.Replicas[1], "k");
        store.RunFor(500);

        Assert.Equal(KvStatus.Done, client.ReplyTo(kept)?.Status);
        Assert.Equal(KvStatus.Redirect, client.ReplyTo(tooOld)?.Status);
        Assert.Equal(1, client.ReplyTo(read)?.Result.AsNumber);
    }

    private static StoreWorld Deploy(ReplicationMode mode) =>
        new(store =>
            PrimaryBackupStore.Deploy(
                store,
                new PrimaryBackupOptions
                {
                    Mode = mode,
                    Witnesses = ["n3"],
                    GoAloneAfter = mode == ReplicationMode.SemiSync ? 3.Seconds : null,
                }
            )
        );
}
