using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;
using Simulation.Stores.Protocols;
using static Simulation.Components.OptionCondition;

namespace Simulation.Stores.Quorum;

/// <summary>Defines <c>protocol: quorum</c>.</summary>
internal sealed class QuorumProtocol : ProtocolDefinition<QuorumOptions>
{
    public override string Name => "quorum";

    public override string Summary =>
        "Dynamo-style quorums with N replicas per key, R reads, W writes and background repair.";

    public override IReadOnlyList<string> Events => QuorumStore.Happenings;

    public override IReadOnlyList<string> Sections => ["quorum"];

    public override StoreAbilities Abilities(QuorumOptions settings) => StoreAbilities.Repair;

    public override bool Supports(QuorumOptions settings, KvFunction function) =>
        settings.Rules.Supports(function);

    public override IReadOnlyList<ProcessRef> Deploy(StoreDeployment deployment, QuorumOptions settings) =>
        QuorumStore.Deploy(deployment, settings);

    /// <summary>Returns a group for each key range, or one group if every node holds every key.</summary>
    public override IEnumerable<ReplicaGroup> Groups(
        QuorumOptions settings,
        IReadOnlyList<Node> nodes,
        PlacementOptions placement
    )
    {
        var lists = new PreferenceLists(nodes, settings, placement);
        return nodes.Count == lists.Copies
            ? [QuorumLayout.GroupOf(settings, [.. nodes])]
            : lists.ReplicaGroups.Select(range =>
                QuorumLayout.GroupOf(settings, [.. range.Select(node => nodes[node])])
            );
    }

    public override PlacementNeed AdjustPlacement(QuorumOptions settings, PlacementNeed need)
    {
        if (settings.IsRegional)
        {
            return need with
            {
                Unused = "the copies in each region are always spread across its zones",
                CountCopies = nodes =>
                    nodes
                        .Select(node => node.Place.Region)
                        .Distinct(StringComparer.Ordinal)
                        .Sum(settings.CopiesIn),
            };
        }

        var copies = new ReplicaCount("quorum.copies", settings.Copies) { Within = need.Counts[0] };
        need = need with { Counts = [.. need.Counts, copies] };
        return need.Replicas <= settings.Copies
            ? need
            : need with
            {
                Replicas = settings.Copies,
                ReplicasKey = copies.Key,
                HasSeveralGroups = need.Replicas is not null,
            };
    }

    public override TopologyProblem? CheckTopology(QuorumOptions settings, GroupTopology topology) =>
        new QuorumLayout(settings, topology).Check();

    public override Assurance? Assures(QuorumOptions settings, RequestConsistency? requested) =>
        new([], null) { HealthyReads = QuorumOverlap.Of(settings, requested) };

    public override ConsistencyOffer Offer(QuorumOptions settings, GroupTopology topology) =>
        new QuorumLayout(settings, topology).Offer;

    public override IEnumerable<OptionCondition> Conditions(QuorumOptions written, QuorumOptions effective) =>
        [
            Excludes("'regions' or 'copies-per-region'", effective.IsRegional, "quorum.copies"),
            Excludes("'read-level'", effective.ReadLevel is not null, "quorum.read-quorum"),
            Excludes("'write-level'", effective.WriteLevel is not null, "quorum.write-quorum"),
            Requires("'quorum: sloppy'", effective.Quorum == QuorumKind.Sloppy, "quorum.fallback-after"),
            Requires("'read-repair: true'", effective.ReadRepair, "quorum.read-repair-waits"),
            Requires("'hinted-handoff: true'", effective.HintedHandoff, "quorum.hint-window"),
        ];
}
