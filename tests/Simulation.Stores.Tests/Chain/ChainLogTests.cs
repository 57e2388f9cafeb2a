using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Stores.Chain;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Chain;

public sealed class ChainLogTests : IDisposable
{
    private readonly TestWorld _test = new();

    public void Dispose() => _test.Dispose();

    [Fact]
    public void Out_of_order_update_waits_for_its_predecessors()
    {
        ProcessRef replica = _test.Add("n1");
        var log = new ChainLog(replica.Disk);

        log.Receive([Update(replica, 3), Update(replica, 2)]);
        Assert.Equal(0, log.LastSequence);
        log.Receive([Update(replica, 1)]);
        Assert.Equal(3, log.LastSequence);

        log.Receive([Update(replica, 5)]);
        log.DropOutOfOrder();
        log.Receive([Update(replica, 4)]);
        Assert.Equal(4, log.LastSequence);
    }

    private static ChainEntry Update(ProcessRef client, long sequence) =>
        new(
            sequence,
            new KvRequest((int)sequence, 1, sequence, KvFunction.Write, "k", Value.Of(sequence), Value.Nil),
            client
        );
}
