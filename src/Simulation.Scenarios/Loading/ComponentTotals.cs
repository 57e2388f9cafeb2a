using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Language.Format;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Checks the sizes of components against the topology and against <see cref="ScenarioLimits"/>.</summary>
/// <param name="block">The value of <c>components</c>.</param>
/// <param name="problems">The list that receives errors.</param>
internal sealed class ComponentTotals(TopologyOptions topology, YamlMap block, ProblemList problems)
{
    private readonly Totals _totals = new(problems);
    private readonly NodeIndex _nodes = new(topology);
    private readonly Dictionary<string, int> _nodeCounts = new(StringComparer.Ordinal);

    /// <summary>Returns false at the first component that takes a total past its limit.</summary>
    public bool Check(IReadOnlyList<PlannedComponent> components) =>
        _totals.Add(ScenarioLimits.Components, components.Count, block.Span)
        && components.All(component =>
            block.EntryOf(component.Name) is not { } entry || Check(component, entry)
        );

    private static ScenarioLimits LimitOf(CountedResource resource) =>
        resource switch
        {
            CountedResource.Processes => ScenarioLimits.Processes,
            CountedResource.PodSlots => ScenarioLimits.PodSlots,
            CountedResource.PartitionReplicas => ScenarioLimits.PartitionReplicas,
            CountedResource.ShardReplicas => ScenarioLimits.ShardReplicas,
            CountedResource.Steps => ScenarioLimits.Steps,
            CountedResource.StreamChannels => ScenarioLimits.StreamChannels,
            CountedResource.VirtualNodes => ScenarioLimits.VirtualNodes,
            CountedResource.MembershipEntries => ScenarioLimits.MembershipEntries,
        };

    /// <summary>Returns the position of a nested key, or of its innermost parent if the key is omitted.</summary>
    private static SourceSpan SpanOf(YamlEntry component, string key)
    {
        YamlEntry found = key.Split('.')
            .Aggregate(component, (entry, step) => (entry.Value as YamlMap)?.EntryOf(step) ?? entry);
        return found.Value is YamlScalar ? found.Value.Span : found.Key.Span;
    }

    private bool Check(PlannedComponent component, YamlEntry entry)
    {
        YamlNode? runsOn = (entry.Value as YamlMap)?["runs-on"];
        int nodes = NodesIn([.. DeclaredNames.ScalarsOf(runsOn).Select(place => place.Text)]);
        if (nodes == 0)
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                SpanOf(entry, "runs-on"),
                $"'{component.Name}' has no node to run on",
                "add nodes to the topology, as in topology: {regions: {eu: {nodes: 3}}}"
            );
        }
        else if (
            component.Kind.MinimumNodes(component.Options) is { } need
            && NodesIn(need.Places) is var available
            && available < need.Count
        )
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                entry.Key.Span,
                $"{need.What} of '{component.Name}' need one node each, but the component has only "
                    + $"{available}"
            );
        }

        (IReadOnlyList<string> places, int? factor) = component.Kind.Replicas(component.Options);
        int copies = Math.Min(factor ?? int.MaxValue, NodesIn(places));
        return _totals.Fits(
                ScenarioLimits.Replicas,
                copies,
                $"replicas of '{component.Name}'",
                entry.Key.Span
            )
            && CountsOf(component, nodes)
                .All(count => _totals.Add(LimitOf(count.Resource), count.Count, SpanOf(entry, count.Key)));
    }

    private IEnumerable<ComponentCount> CountsOf(PlannedComponent component, int nodes)
    {
        IReadOnlyList<PlacementNeed> needs = component.Kind.Placements(component.Options);

        // A component without a replica count is assumed to have a process on each of its nodes.
        IEnumerable<ComponentCount> processes =
            needs.Count == 0
                ? [new(CountedResource.Processes, "runs-on", nodes)]
                : needs.Where(need => need.Unused is null).Select(ProcessesOf);
        return processes.Concat(component.Kind.ResourceCounts(component.Options, nodes));
    }

    private ComponentCount ProcessesOf(PlacementNeed need)
    {
        int nodes = NodesIn(need.Places);
        int replicas = need.Replicas ?? nodes;
        return new(
            CountedResource.Processes,
            string.Join('.', [.. need.Path, need.ReplicasKey]),
            need.Counts.Count > 0 ? Math.Min(replicas, nodes) : replicas
        );
    }

    private int NodesIn(IReadOnlyList<string> places)
    {
        string key = string.Join('\n', places);
        if (!_nodeCounts.TryGetValue(key, out int count))
        {
            _nodeCounts[key] = count = _nodes.In(places).Count;
        }

        return count;
    }
}
