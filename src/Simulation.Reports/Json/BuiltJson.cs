using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;
using Simulation.Results.Running;

namespace Simulation.Reports.Json;

/// <summary>Writes <c>built</c>, which describes the system that a run simulated.</summary>
internal static class BuiltJson
{
    public static JsonMap? Of(TopologyOutcome? topology)
    {
        if (topology is null)
        {
            return null;
        }

        ILookup<bool, (int Index, TopologyMember Item)> members = topology
            .Members.Index()
            .ToLookup(one => one.Item.Role == MemberRole.Clients);
        return new JsonMap()
            .With(
                "components",
                RunJson.ToJsonList(members[false], one =>
                    Of(one.Item)
                        .With("nodes", NodesOf(topology, one.Index))
                        .With("assurance", Of(one.Item.Assurance))
                )
            )
            .With("workloads", RunJson.ToJsonList(members[true], one => Of(one.Item)))
            .With(
                "faults",
                RunJson.ToJsonList(topology.Faults.Where(one => one.Roles is not null), one =>
                    Of(one.Id, one.Roles!)
                )
            )
            .With("busiest", topology.Busiest is { } busiest ? Of(busiest) : null);
    }

    private static string[] NodesOf(TopologyOutcome topology, int member) =>
        [
            .. topology
                .Units.Where(unit => unit.Member == member)
                .Select(unit => unit.Node)
                .Distinct()
                .Order()
                .Select(node => topology.Nodes[node].Name),
        ];

    private static JsonMap Of(TopologyMember member) =>
        new JsonMap()
            .With("name", member.Name)
            .With("kind", member.Kind)
            .With(
                "facts",
                RunJson.ToJsonList(
                    member.Facts.Where(one =>
                        one.Fact.Value is not null || one.Fact.Topic == FactTopic.Limit
                    ),
                    one =>
                        new JsonMap()
                            .With("path", one.Fact.Path)
                            .With("value", one.Fact.Value)
                            .With("source", KebabCase.Of(one.Source.ToString()))
                )
            );

    private static JsonMap? Of(Assurance? assurance) =>
        assurance is null
            ? null
            : new JsonMap()
                .With("models", assurance.Models)
                .With("can_lose_acknowledged_writes", assurance.CanLoseAcknowledgedWrites);

    private static JsonMap Of(string fault, FaultRoles roles) =>
        new JsonMap()
            .With("id", fault)
            .With("loses_unsynced", roles.LosesUnsynced)
            .With("components", RunJson.ToJsonList(roles.Components, Of))
            .With("workloads", RunJson.ToJsonList(roles.Workloads, Of));

    private static JsonMap Of(ComponentRoles roles) =>
        new JsonMap()
            .With("name", roles.Name)
            .With("replicas", roles.Replicas)
            .With("hit_replicas", roles.HitReplicas)
            .With("shards", roles.Shards)
            .With("hit_shards", roles.HitShards)
            .With("lost_shards", roles.LostShards)
            .With("shards_without_quorum", roles.ShardsWithoutQuorum)
            .With("leaders", roles.Leaders)
            .With("hit_leaders", roles.HitLeaders)
            .With("leaders_without_majority", roles.MinorityLeaders)
            .With("voters", roles.Voters)
            .With("hit_voters", roles.HitVoters);

    private static JsonMap Of(WorkloadRoles roles) =>
        new JsonMap()
            .With("name", roles.Name)
            .With("clients", roles.Clients)
            .With("hit_clients", roles.HitClients)
            .With("clients_losing_replica", roles.ClientsLosingReplica)
            .With("examined_keys", roles.Keys?.Examined)
            .With("hit_keys", roles.Keys?.Hit);

    private static JsonMap Of(BusiestResource busiest) =>
        new JsonMap()
            .With("component", busiest.Component)
            .With("kind", busiest.Kind)
            .With("location", busiest.Location)
            .With("setting", busiest.Setting)
            .With("utilization", Figures.Number(busiest.Utilization));
}
