using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Kernel.Quantities;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Checks the routers that have several targets, and that a router can start the cold servers.</summary>
internal sealed class RouterCheck(ScenarioCell cell, YamlMap root, ProblemList problems)
{
    public void Check()
    {
        bool hasRouter = cell.Components.Any(one => one.Options is ITrafficRouterOptions);
        foreach (PlannedComponent component in cell.Components)
        {
            YamlMap? written = (root["components"] as YamlMap)?[component.Name] as YamlMap;
            if (!hasRouter && written?.EntryOf(OwnServers.Cold) is { Value: YamlMap } cold)
            {
                problems.Error(
                    ProblemCode.DoesNotFit,
                    cold.Key.Span,
                    $"nothing starts the cold servers of '{component.Name}', because no router finds a site unhealthy",
                    "add a traffic-router, or use 'autoscale'"
                );
            }

            if (component.Options is ITrafficRouterOptions { Target: [_, _, ..] targets })
            {
                CheckTargets(targets, written!["target"]!);
            }
        }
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
            && cell.Workloads.FirstOrDefault(one => one.Run is not null || one.Mix?.Read != Ratio.One)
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
