using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Placement;
using Simulation.Kernel.Quantities;
using Simulation.Language.Format;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Checks the routers that have several targets, and that a router can start the cold servers.</summary>
internal sealed class RouterCheck(ScenarioCell cell, YamlMap root, ProblemList problems)
{
    private static readonly string[] PlaceKeys = [OwnServers.RunsOn, "primary", "replicas"];

    public void Check()
    {
        foreach (PlannedComponent component in cell.Components)
        {
            YamlMap? written = (root["components"] as YamlMap)?[component.Name] as YamlMap;
            if (written?.EntryOf(OwnServers.Cold) is { Value: YamlMap } cold)
            {
                CheckCold(component, cold);
            }

            if (component.Options is ITrafficRouterOptions { Target: [_, _, ..] targets })
            {
                CheckTargets(targets, written!["target"]!);
            }
        }
    }

    private void CheckCold(PlannedComponent service, YamlEntry cold)
    {
        IReadOnlyList<YamlScalar> places = DeclaredNames.ScalarsOf(((YamlMap)cold.Value)[OwnServers.RunsOn]);
        ILookup<bool, NodeSite> isCold = NodesOf(service)
            .ToLookup(node => places.Any(place => node.IsIn(place.Text)));
        IEnumerable<string> sites = cell.Components.SelectMany(one =>
            (one.Options as ITrafficRouterOptions)?.Order ?? []
        );
        if (!isCold[false].Any(node => sites.Any(node.IsIn)))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                cold.Key.Span,
                $"nothing starts the cold servers of '{service.Name}', because no router checks a site where it runs",
                "add a traffic-router, or use 'autoscale'"
            );
        }

        NodeSite[] unbilled = [.. isCold[true].Where(node => !SettingsOf(node).Billed)];
        if (
            cell.Components.FirstOrDefault(one =>
                one.Name != service.Name && NodesOf(one).Intersect(unbilled).Any()
            ) is
            { } guest
        )
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                cold.Key.Span,
                $"'{guest.Name}' would run on the cold servers of '{service.Name}', which are switched off",
                $"give '{guest.Name}' its own 'servers'"
            );
        }
    }

    private NodeSettings SettingsOf(NodeSite node) =>
        cell.Options.Topology.Regions.First(one => one.Key == node.Place.Region).Value.SettingsOf(node.Name);

    /// <summary>Returns the nodes on which a component may run. One that names no place can use any.</summary>
    private IEnumerable<NodeSite> NodesOf(PlannedComponent component)
    {
        var written = (root["components"] as YamlMap)?[component.Name] as YamlMap;
        YamlScalar[] places =
        [
            .. PlaceKeys
                .SelectMany(key => DeclaredNames.ScalarsOf(written?[key]))
                .Where(one => !one.IsCount()),
        ];
        bool isAnywhere =
            places is [] && written is not null && DefaultTopology.NeedsNodes(written, component.Kind);
        return TopologyBuilder
            .NodesOf(cell.Options.Topology)
            .Select(one => new NodeSite(one.Name, one.Place))
            .Where(node => isAnywhere || places.Any(place => node.IsIn(place.Text)));
    }

    private void CheckTargets(IReadOnlyList<string> targets, YamlNode written)
    {
        foreach (YamlScalar name in DeclaredNames.ScalarsOf(written))
        {
            if (
                ComponentGraph.Find(cell.Components, name.Text)
                is { Kind.HoldsData: true }
                    or { Options: ITrafficRouterOptions }
            )
            {
                problems.Error(
                    ProblemCode.DoesNotFit,
                    name.Span,
                    $"several targets must be services or gateways, which '{name.Text}' is not",
                    "put a service in front of it"
                );
                return;
            }
        }

        // The reads are checked against one store, which is right for several only while all are unchanged.
        IEnumerable<string?> sources = targets.Select(target =>
            ComponentGraph
                .RequestPathOf(cell.Components, target)
                .FirstOrDefault(name =>
                    ComponentGraph.Find(cell.Components, name)
                        is { Kind.HoldsData: true }
                            or { Options: IKeyRoutes }
                )
        );
        if (
            sources.Distinct(StringComparer.Ordinal).Skip(1).Any()
            && cell.Workloads.FirstOrDefault(one =>
                one.Run is not null
                || (
                    one.Mix?.Read != Ratio.One
                    && sources.OfType<string>().Any(store => WorkloadReach.Includes(cell, one, store))
                )
            )
                is { } writer
        )
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                written.Span,
                $"the targets serve the data of different stores, although '{writer.Name}' writes",
                "give the targets the same last call, or route by key with a gateway"
            );
        }
    }
}
