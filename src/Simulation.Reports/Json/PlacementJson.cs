using Simulation.Results.Running;

namespace Simulation.Reports.Json;

/// <summary>Writes an entry of a run's placement table as a JSON object.</summary>
internal static class PlacementJson
{
    public static JsonMap Of(PlacementOutcome placement) =>
        new JsonMap()
            .With("component", placement.Component)
            .With("domains", RunJson.ToJsonList(placement.Domains, ToJson))
            .With("groups", placement.Groups)
            .With("nodes", placement.Nodes.Select(nodes => (object?)nodes))
            .With("replicas", placement.Replicas)
            .With("unit", placement.Unit);

    private static JsonMap ToJson(DomainOutcome domain) =>
        new JsonMap()
            .With("groups_lost", domain.GroupsLost)
            .With("level", domain.Level)
            .With("name", domain.Name)
            .With("node_count", domain.NodeCount)
            .With("quorums_lost", domain.QuorumsLost)
            .With("replicas", domain.Replicas)
            .With("writes_stopped", domain.WritesStopped);
}
