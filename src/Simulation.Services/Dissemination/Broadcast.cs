using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;

namespace Simulation.Services.Dissemination;

/// <summary>
/// Grow-only sets that are replicated on every node. An element added at one node spreads to the others by
/// flooding or gossip. Use it with the <c>set</c> workload.
/// </summary>
internal static class Broadcast
{
    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new BroadcastDefinition();
}

/// <summary>Defines <c>kind: broadcast</c>.</summary>
internal sealed class BroadcastDefinition : ModelDefinition<BroadcastOptions>
{
    public override string Name => "broadcast";

    public override string Summary =>
        "Sets that are replicated on every node by flooding over an overlay or by gossip.";

    public override IReadOnlyList<string> Roles => ["replica"];

    internal override bool NeedsCaller => true;

    public override IReadOnlyList<ComponentMetric> Metrics => BroadcastTracker.Metrics;

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.SampleCount("deliveries", "propagation").Charted(),
            Headline.P99("p99 propagation delay", "propagation").Leading().Charted(),
            Headline.Total("messages", "messages").Leading(),
            Headline.Total("redundant deliveries", "redundant"),
        ];

    public override bool Supports(
        BroadcastOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => function is KvFunction.ReadSet or KvFunction.AddElement;

    public override Component Deploy(ComponentDeployment deployment, BroadcastOptions options)
    {
        Node[] nodes = deployment.World.Topology.ServersIn(options.RunsOn);
        var ledger = new BroadcastTracker(deployment.World, deployment.Name, deployment.Truth);
        var peers = new List<ProcessRef>(nodes.Length);
        for (int index = 0; index < nodes.Length; index++)
        {
            int nodeIndex = index;
            options.Disk.ApplyTo(nodes[nodeIndex].Device, deployment.Name);
            IReadOnlyList<int> neighbours = Overlay.Neighbours(
                options.Overlay,
                nodes.Length,
                nodeIndex,
                options.TreeDegree
            );
            peers.Add(
                deployment.World.Deploy(nodes[nodeIndex], $"{deployment.Name}@{nodes[nodeIndex].Name}", () =>
                    options.Spread == SpreadRule.Flood
                        ? new Flooder(options, neighbours, peers, ledger)
                        : new RumorMonger(options, nodeIndex, peers, ledger)
                )
            );
        }

        string strategy = options.Spread == SpreadRule.Flood ? $"flood over a {options.Overlay}" : "rumors";
        return new Component(
            deployment.Name,
            $"{strategy.ToLowerInvariant()} on {nodes.Length} nodes",
            peers,
            deployment.Truth
        );
    }
}
