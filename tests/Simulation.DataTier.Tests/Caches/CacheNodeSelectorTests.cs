using Simulation.Components.Calls;
using Simulation.DataTier.Caches;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Testing;

namespace Simulation.DataTier.Tests.Caches;

public sealed class CacheNodeSelectorTests : IDisposable
{
    private readonly TestWorld _test = new();

    public void Dispose() => _test.Dispose();

    [Fact]
    public void Selector_fails_over_to_another_replica_while_the_first_is_unresponsive()
    {
        CacheLayout layout = Layout(replicas: 2);
        CacheNodeSelector selector = CreateSelector(layout);
        IReadOnlyList<ProcessRef> both = layout.ReplicasOf("k");

        Assert.Same(both[0], selector.SelectNode("k"));
        Assert.True(selector.TryFailOver(both[0], "k"));
        Assert.Same(both[1], selector.SelectNode("k"));
        Assert.False(selector.TryFailOver(both[1], "k"));
        Assert.Same(both[0], selector.SelectNode("k"));

        _test.RunTo(5.Seconds);
        Assert.False(selector.IsUnresponsive(both[0]));
    }

    [Theory]
    [InlineData(1_000, false)]
    [InlineData(2_000, true)]
    public void Timeout_does_not_mark_a_node_unresponsive_if_it_replied_recently(int missedAt, bool isGone)
    {
        CacheLayout layout = Layout(replicas: 1);
        CacheNodeSelector selector = CreateSelector(layout);
        ProcessRef owner = layout.OwnerOf("k");
        _test.RunTo(500.Milliseconds);
        selector.RecordReply(owner);

        _test.RunTo(missedAt.Milliseconds);
        selector.RecordTimeout(owner, timeout: 1.Seconds);

        Assert.Equal(isGone, selector.IsUnresponsive(owner));
    }

    private CacheNodeSelector CreateSelector(CacheLayout layout)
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
            layout.AddCacheNode(_test.Add($"n{index}"));
        }

        return layout;
    }
}
