using Simulation.Kernel.Time;
using Simulation.Services.Scaling;

namespace Simulation.Services.Tests.Scaling;

public sealed class NodeScalerTests
{
    private const long Gibibyte = 1L << 30;
    private static readonly NodeResources NodeCapacity = new(4_000, 16 * Gibibyte, 110);
    private static readonly SimTime Start = SimTime.Zero + 60.Minutes;

    [Theory]
    [InlineData(0, 0, 0)]
    [InlineData(1, 0, 1)]
    [InlineData(4, 0, 2)] // two 1.5-core pods fit on a node
    [InlineData(4, 1, 1)]
    [InlineData(4, 2, 0)] // the nodes being provisioned are enough
    [InlineData(40, 0, 7)] // the maximum is 10, and 3 exist
    public void Scale_up_adds_enough_nodes_for_the_pending_pods(int pods, int provisioning, int expected) =>
        Assert.Equal(
            expected,
            new NodeScaler(new NodeScalingGoal(Min: 1, Max: 10)).CountNodesToAdd(
                Start,
                [.. Enumerable.Repeat(new NodeResources(1_500, Gibibyte), pods)],
                NodeCapacity,
                provisioning,
                3 + provisioning
            )
        );

    [Fact]
    public void Scale_up_packs_pods_and_ignores_a_pod_that_fits_no_node()
    {
        var scaler = new NodeScaler(new NodeScalingGoal(Min: 1, Max: 10));
        NodeResources[] pending =
        [
            new(1_000, Gibibyte),
            new(1_000, Gibibyte),
            new(3_000, Gibibyte),
            new(3_000, Gibibyte),
            new(5_000, Gibibyte),
        ];

        Assert.Equal(2, scaler.CountNodesToAdd(Start, pending, NodeCapacity, provisioningCount: 0, count: 1));
    }

    [Fact]
    public void Node_is_removed_after_being_unneeded_for_ten_minutes()
    {
        var scaler = new NodeScaler(new NodeScalingGoal(Min: 1, Max: 10));
        NodeUse[] nodes = [Node("a", 3_000), Node("b", 1_000), Node("c", 1_500)];

        Assert.Empty(scaler.SelectNodesToRemove(Start, nodes));
        Assert.Empty(scaler.SelectNodesToRemove(Start + 599.Seconds, nodes));
        Assert.Equal(["b"], scaler.SelectNodesToRemove(Start + 600.Seconds, nodes));
    }

    [Fact]
    public void Unneeded_timer_resets_when_the_node_is_needed_again()
    {
        var scaler = new NodeScaler(new NodeScalingGoal(Min: 1, Max: 10));

        scaler.SelectNodesToRemove(Start, [Node("a", 3_000), Node("b", 1_000)]);
        scaler.SelectNodesToRemove(Start + 5.Minutes, [Node("a", 3_000), Node("b", 3_000)]);
        scaler.SelectNodesToRemove(Start + 6.Minutes, [Node("a", 3_000), Node("b", 1_000)]);

        Assert.Empty(scaler.SelectNodesToRemove(Start + 12.Minutes, [Node("a", 3_000), Node("b", 1_000)]));
        Assert.Equal(
            ["b"],
            scaler.SelectNodesToRemove(Start + 16.Minutes, [Node("a", 3_000), Node("b", 1_000)])
        );
    }

    [Fact]
    public void Scale_down_is_delayed_after_a_scale_up()
    {
        var scaler = new NodeScaler(new NodeScalingGoal(Min: 1, Max: 10));
        NodeUse[] nodes = [Node("a", 3_000), Node("b", 1_000)];

        scaler.SelectNodesToRemove(Start, nodes);
        scaler.CountNodesToAdd(
            Start + 5.Minutes,
            [new NodeResources(4_000, Gibibyte)],
            NodeCapacity,
            provisioningCount: 0,
            count: 2
        );

        Assert.Empty(scaler.SelectNodesToRemove(Start + 14.Minutes, nodes));
        Assert.Equal(["b"], scaler.SelectNodesToRemove(Start + 15.Minutes, nodes));
    }

    [Fact]
    public void Node_is_kept_if_it_is_protected_or_its_pods_fit_nowhere_else()
    {
        var scaler = new NodeScaler(new NodeScalingGoal(Min: 1, Max: 10));
        NodeUse[] nodes = [Node("a", 3_500), Node("b", 3_500), Node("c", 1_000)];
        NodeUse[] held = [Node("a", 3_500), Node("b", 3_500), Node("d", 0) with { IsPinned = true }];

        scaler.SelectNodesToRemove(Start, nodes);
        Assert.Empty(scaler.SelectNodesToRemove(Start + 20.Minutes, nodes));
        scaler.SelectNodesToRemove(Start + 30.Minutes, held);
        Assert.Empty(scaler.SelectNodesToRemove(Start + 50.Minutes, held));
    }

    [Fact]
    public void Empty_nodes_are_removed_together_down_to_the_minimum()
    {
        var scaler = new NodeScaler(new NodeScalingGoal(Min: 2, Max: 10));
        NodeUse[] nodes = [Node("a", 0), Node("b", 0), Node("c", 0), Node("d", 1_000)];

        scaler.SelectNodesToRemove(Start, nodes);

        Assert.Equal(["a", "b"], scaler.SelectNodesToRemove(Start + 10.Minutes, nodes));
    }

    private static NodeUse Node(string name, long processor) =>
        new(name, NodeCapacity, processor == 0 ? [] : [new NodeResources(processor, Gibibyte)]);
}
