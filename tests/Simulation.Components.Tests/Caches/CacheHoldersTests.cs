using Simulation.Components.Caches;
using Simulation.Components.Calls;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Testing;

namespace Simulation.Tests.Components.Caches;

public sealed class CacheHoldersTests : IDisposable
{
    private readonly TestWorld _test = new();

    public void Dispose() => _test.Dispose();

    [Fact]
    public void Another_holder_is_asked_while_the_first_is_silent()
    {
        CacheLayout layout = Layout(replicas: 2);
        CacheHolders holders = Holders(layout);
        IReadOnlyList<ProcessRef> both = layout.HoldersOf("k");

        Assert.Same(both[0], holders.ToAsk("k"));
        Assert.True(holders.CanReplace(both[0], "k"));
        Assert.Same(both[1], holders.ToAsk("k"));
        Assert.False(holders.CanReplace(both[1], "k"));
        Assert.Same(both[0], holders.ToAsk("k"));

        _test.RunTo(5.Seconds);
        Assert.False(holders.IsSilent(both[0]));
    }

    [Theory]
    [InlineData(1_000, false)]
    [InlineData(2_000, true)]
    public void A_node_that_answers_others_is_not_gone(int missedAt, bool isGone)
    {
        CacheLayout layout = Layout(replicas: 1);
        CacheHolders holders = Holders(layout);
        ProcessRef owner = layout.OwnerOf("k");
        _test.RunTo(500.Milliseconds);
        holders.Hear(owner);

        _test.RunTo(missedAt.Milliseconds);
        holders.Miss(owner, timeout: 1.Seconds);

        Assert.Equal(isGone, holders.IsSilent(owner));
    }

    private CacheHolders Holders(CacheLayout layout)
    {
        ProcessRef home = _test.Add("home");
        _test.RunTo(SimDuration.Zero);
        return new(layout, home.Node, new HostMonitor(home));
    }

    private CacheLayout Layout(int replicas)
    {
        var options = new CacheOptions { Of = "store", Replicas = replicas };
        var layout = new CacheLayout(options, new CacheMetrics(_test.World.Metrics, "cache"), store: null!);
        for (int index = 0; index < 3; index++)
        {
            layout.Add(_test.Add($"n{index}"));
        }

        return layout;
    }
}
