using Simulation.Components.Placement;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Stores;

/// <summary>Checks that <c>replication.ack-across</c> has an effect and that the topology can satisfy it.</summary>
internal static class RemoteAcknowledgement
{
    /// <summary>Returns the problem with the option, or null if it is valid or not set.</summary>
    /// <param name="store">The resolved options of the store, or of each shard.</param>
    /// <param name="nodes">All servers of the topology.</param>
    /// <param name="isSharded">Whether replica groups start at different nodes.</param>
    public static TopologyProblem? Check(KvStoreOptions store, IReadOnlyList<NodeSite> nodes, bool isSharded)
    {
        PrimaryBackupOptions settings = store.PrimaryBackup;
        if (settings.AckAcross is not { } level)
        {
            return null;
        }

        if (store.Protocol != PrimaryBackupStore.Name || settings.Mode != ReplicationMode.SemiSync)
        {
            return CreateProblem(
                "'ack-across' has no effect without semi-synchronous primary-backup replication",
                "set 'replication.mode' to semi-sync, or remove 'ack-across'"
            );
        }

        if (level == FailureDomain.Node)
        {
            return CreateProblem(
                "'ack-across: node' has no effect, because every standby is on another node",
                "use zone, region or cloud"
            );
        }

        NodeSite[] servers = [.. nodes.Where(node => store.RunsOn.Count == 0 || store.RunsOn.Any(node.IsIn))];
        return CheckDomains(store, servers, level, isSharded);
    }

    /// <summary>Returns two data nodes in different failure domains, which a group must include.</summary>
    public static IEnumerable<Node> RequiredNodes(PrimaryBackupOptions settings, IReadOnlyList<Node> nodes) =>
        settings.AckAcross is { } level
            ? settings
                .DataNodes(nodes)
                .DistinctBy(node => node.DomainOf(level), StringComparer.Ordinal)
                .Take(2)
            : [];

    private static TopologyProblem? CheckDomains(
        KvStoreOptions store,
        NodeSite[] servers,
        FailureDomain level,
        bool isSharded
    )
    {
        bool HoldsData(NodeSite node) => !store.PrimaryBackup.Witnesses.Any(node.IsIn);
        string DomainOf(NodeSite node) => FailureDomains.NameOf(node.Name, node.Place, level);
        bool IsInOneDomain(IEnumerable<NodeSite> group) =>
            group.Where(HoldsData).DistinctBy(DomainOf, StringComparer.Ordinal).Count() < 2;

        string noun = KebabCase.Of(level.ToString());
        string need = $"'ack-across: {noun}' needs a standby in a second {noun}";
        NodeSite[] holders = [.. servers.Where(HoldsData)];
        if (IsInOneDomain(holders))
        {
            string only = holders.Select(DomainOf).FirstOrDefault("");
            return CreateProblem(
                $"{need}, but all nodes that hold data are in {(only.Length == 0 ? $"one {noun}" : $"'{only}'")}",
                $"run the store on a node in another {noun}, or remove 'ack-across'"
            );
        }

        int factor = store.Replication.Factor ?? servers.Length;
        if (factor - (isSharded ? 0 : servers.Take(factor).Count(node => !HoldsData(node))) < 2)
        {
            return CreateProblem($"{need}, but only one replica holds data", "increase 'replication.factor'");
        }

        IEnumerable<IEnumerable<NodeSite>> inOrder = isSharded
            ? holders.Select((_, first) => holders.Concat(holders).Skip(first).Take(factor))
            : [servers.Take(factor)];
        return
            store.Placement.Rule == PlacementRule.InOrder
            && inOrder.FirstOrDefault(IsInOneDomain) is { } group
            ? CreateProblem(
                $"{need}, but in-order placement groups {string.Join(", ", group.Select(node => node.Name))} in one",
                "use 'placement: spread'"
            )
            : null;
    }

    private static TopologyProblem CreateProblem(string message, string suggestion) =>
        new(["replication", "ack-across"], message, suggestion);
}
