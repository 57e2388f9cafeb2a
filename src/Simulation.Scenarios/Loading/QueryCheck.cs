using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Language.Format;
using Simulation.Language.Names;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Checks the components' queries against a scenario that has no other errors.</summary>
internal sealed class QueryCheck(ScenarioOptions options, ProblemList problems)
{
    /// <summary>Reports the errors at their positions in the <c>components</c> block.</summary>
    public void Check(
        IReadOnlyList<PlannedComponent> components,
        IReadOnlyList<PlannedFault> faults,
        IReadOnlyList<WorkloadOptions> workloads,
        YamlNode block
    )
    {
        var outline = new ScenarioOutline(
            components.ToDictionary(one => one.Name, one => one.Options, StringComparer.Ordinal),
            [.. faults.Select(fault => fault.Options)],
            [.. TopologyBuilder.NodesOf(options.Topology).Select(node => new NodeSite(node.Name, node.Place))]
        )
        {
            Duration = options.Duration,
            HasPrograms = components.Any(one => one.Kind.Programs is not null),
            Workloads = [.. workloads.Select(workload => workload.Name)],
            PlacesOf = name =>
                [
                    .. DeclaredNames
                        .ScalarsOf(((block as YamlMap)?[name] as YamlMap)?["runs-on"])
                        .Select(place => place.Text),
                ],
        };
        problems.PerCell.BeginCell();
        foreach (PlannedComponent component in components)
        {
            foreach (TextMistake mistake in component.Kind.CheckQueries(component.Options, outline))
            {
                TextMistakes.Report(
                    problems,
                    block,
                    mistake with
                    {
                        Path = [component.Name, .. mistake.Path],
                    }
                );
            }
        }
    }
}
