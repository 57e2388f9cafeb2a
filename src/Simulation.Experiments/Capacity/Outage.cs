using Simulation.Experiments.Surveys;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Language.Yaml;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using static Simulation.Scenarios.Yaml.ScenarioDocument;

namespace Simulation.Experiments.Capacity;

/// <summary>Lists the losses of one node, zone or region. Clients keep running.</summary>
internal static class Outage
{
    /// <summary>The values of <c>--survive</c>.</summary>
    public static IReadOnlyList<string> Domains { get; } = ["node", "zone", "region"];

    /// <summary>Returns the loss of each member of a failure domain that runs a process, the busiest first.</summary>
    /// <remarks>
    /// The busiest one need not be the worst: an idle node may be the only standby, or complete a quorum.
    /// </remarks>
    /// <param name="healthy">A run without faults.</param>
    public static IEnumerable<CapacityFault> AllOf(
        string domain,
        TopologyOptions topology,
        LoadOutcome healthy
    )
    {
        ILookup<string?, double> busy = healthy.Resources.ToLookup(
            one => one.Node,
            one => one.Utilization,
            StringComparer.Ordinal
        );
        (string Name, Place Place)[] hosts =
        [
            .. TopologyBuilder
                .NodesOf(topology)
                .Where(node => healthy.Hosts.Contains(node.Name, StringComparer.Ordinal))
                .OrderByDescending(node => busy[node.Name].DefaultIfEmpty().Max()),
        ];
        return domain == "zone" && topology.Regions.All(region => region.Value.Zones.Count == 0)
            ? []
            : hosts
                .Select(node => LossOf(FailingPlace.Of(domain, node.Name, node.Place)))
                .DistinctBy(one => one.Id, StringComparer.Ordinal);
    }

    private static CapacityFault LossOf(FailingPlace domain) =>
        new(
            domain.Name,
            () => [(YamlMap)ParseValue($"{{id: outage, {domain.Loss}}}")],
            LoadScenario.FailoverTimeMax
        );
}
