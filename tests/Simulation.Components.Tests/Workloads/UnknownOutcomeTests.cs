using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Tests.Workloads;

public sealed class UnknownOutcomeTests
{
    [Fact]
    public void Unknown_reply_ends_the_operation_as_indeterminate_without_failover()
    {
        int[] requestCounts = new int[2];
        using var world = new StoreWorld(
            deployment =>
                [
                    .. deployment.Nodes.Select(
                        (node, index) =>
                            deployment.World.Deploy(node, $"store@{node.Name}", () =>
                                new UnknownOutcomeReplica(() => requestCounts[index]++)
                            )
                    ),
                ],
            nodes: 2
        );
        world.Load(StoreWorld.Plan(stop: StoreWorld.At(1_000), clients: 1));

        world.RunFor(1_500);

        Assert.NotEmpty(world.Operations);
        Assert.All(world.Operations, operation => Assert.Equal(Outcome.Lost, operation.Outcome));
        Assert.All(world.Operations, operation =>
            Assert.True(operation.Completed - operation.Invoked < 50.Milliseconds)
        );
        Assert.Equal([world.Operations.Count, 0], requestCounts);
    }

    /// <summary>Replies to every request with an unknown outcome.</summary>
    private sealed class UnknownOutcomeReplica(Action onRequest) : Process
    {
        protected override void OnStart()
        {
            // No setup is needed.
        }

        protected override void OnMessage(ProcessRef source, object message)
        {
            onRequest();
            Send(source, KvReply.Unknown(((KvRequest)message).Operation, "nobody told me"));
        }
    }
}
