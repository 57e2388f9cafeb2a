using Simulation.Kernel.Time;
using Simulation.Stores.Chain;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Chain;

public sealed class ChainLeaseTests : IDisposable
{
    private readonly TestWorld _test = new();

    public void Dispose() => _test.Dispose();

    [Fact]
    public void Lease_starts_when_it_was_requested_from_the_master()
    {
        var lease = new ChainLease(ContextHost.Start(_test, "n1"), 500.Milliseconds);
        _test.RunTo(200.Milliseconds);
        Assert.True(lease.NeedsRenewal);

        lease.Renew(SimTime.Zero + 100.Milliseconds);
        Assert.True(lease.IsHeld);
        Assert.False(lease.NeedsRenewal);

        _test.RunTo(300.Milliseconds);
        Assert.True(lease.NeedsRenewal);
        _test.RunTo(599.Milliseconds);
        Assert.True(lease.IsHeld);
        _test.RunTo(600.Milliseconds);
        Assert.False(lease.IsHeld);
    }

    [Fact]
    public void Lease_survives_a_clock_jump()
    {
        var lease = new ChainLease(ContextHost.Start(_test, "n1"), 500.Milliseconds);

        lease.Renew(SimTime.Zero);
        _test.World.Topology.Nodes[0].Clock.Shift(1.Minutes);

        Assert.True(lease.IsHeld);
    }
}
