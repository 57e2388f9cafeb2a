using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;

namespace Simulation.Services.Membership;

/// <summary>A group of nodes that use the SWIM protocol for membership and failure detection.</summary>
/// <remarks>
/// Source: Das, Gupta, Motivala, "SWIM: Scalable Weakly-Consistent Infection-Style Process Group Membership
/// Protocol", DSN 2002.
/// </remarks>
internal static class SwimGroup
{
    /// <summary>The event emitted when a member suspects another that failed a probe.</summary>
    public const string Suspected = "member-suspected";

    /// <summary>The event emitted when a member declares another dead.</summary>
    public const string DeclaredDead = "member-declared-dead";

    /// <summary>The event emitted when a member refutes a suspicion about itself.</summary>
    public const string Refuted = "suspicion-refuted";

    /// <summary>The event emitted when a member that was declared dead rejoins.</summary>
    public const string Rejoined = "member-rejoined";

    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new SwimGroupDefinition();
}

/// <summary>Defines <c>kind: membership</c>.</summary>
internal sealed class SwimGroupDefinition : ModelDefinition<SwimOptions>
{
    public override string Name => "membership";

    public override string Summary =>
        "SWIM group membership, in which members probe each other and gossip about failures.";

    public override IReadOnlyList<string> Events =>
        [SwimGroup.Suspected, SwimGroup.DeclaredDead, SwimGroup.Refuted, SwimGroup.Rejoined];

    public override IReadOnlyList<string> Roles => ["member"];

    public override IReadOnlyList<ComponentMetric> Metrics => SwimMeters.Metrics;

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Mean("mean detection time", "detection").Charted(),
            Headline.P99("p99 dissemination time", "dissemination"),
            Headline.Total("false suspicions", "false-suspicions"),
            Headline.Total("messages", "messages"),
        ];

    public override bool Supports(
        SwimOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => function == KvFunction.ReadSet;

    public override IReadOnlyList<ComponentCount> ResourceCounts(SwimOptions options, int nodes) =>
        [new(CountedResource.MembershipEntries, "runs-on", (long)nodes * nodes)];

    public override Component Deploy(ComponentDeployment deployment, SwimOptions options)
    {
        Node[] nodes = deployment.World.Topology.ServersIn(options.RunsOn);
        var meters = new SwimMeters(deployment.World, deployment.Name);
        var peers = new List<ProcessRef>(nodes.Length);
        for (int index = 0; index < nodes.Length; index++)
        {
            int memberIndex = index;
            peers.Add(
                deployment.World.Deploy(
                    nodes[memberIndex],
                    $"{deployment.Name}@{nodes[memberIndex].Name}",
                    () => new SwimMember(options, memberIndex, peers, meters)
                )
            );
        }

        return new Component(deployment.Name, $"{nodes.Length} members", peers, deployment.Truth);
    }
}
