using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;
using Simulation.Language.Format;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Reports placements and replica counts that have no effect or that the topology cannot satisfy.</summary>
internal sealed class PlacementCheck(TopologyOptions topology, ProblemList problems)
{
    private const int NamesMax = 6;

    private readonly NodeIndex _nodes = new(topology);

    /// <summary>Checks every <c>placement</c> key and replica count in the <c>components</c> block.</summary>
    public void Check(IReadOnlyList<PlannedComponent> components, YamlNode? block)
    {
        NodeSite[] servers =
        [
            .. TopologyBuilder.NodesOf(topology).Select(node => new NodeSite(node.Name, node.Place)),
        ];
        foreach (PlannedComponent component in components)
        {
            if (
                component.Kind.CheckTopology(component.Options, servers) is { } problem
                && problem
                    .Path.Prepend(component.Name)
                    .Aggregate(block, (node, key) => (node as YamlMap)?[key] ?? node)
                    is { } value
            )
            {
                Report(problem, value.Span);
            }

            CheckCores(component, (block as YamlMap)?[component.Name] as YamlMap);
            foreach (PlacementNeed need in component.Kind.Placements(component.Options))
            {
                YamlNode? owner = need
                    .Path.Prepend(component.Name)
                    .Aggregate(block, (node, key) => (node as YamlMap)?[key]);
                string name = string.Join('.', need.Path.Skip(1).Prepend(component.Name));
                int errorsBefore = problems.ErrorCount;
                if ((owner as YamlMap)?.EntryOf("placement") is { } entry)
                {
                    Check(name, need, entry);
                }

                if (problems.ErrorCount == errorsBefore)
                {
                    CheckCounts(name, need, owner);
                    CheckUnusedNodes(name, need, owner as YamlMap);
                }
            }
        }
    }

    private void Report(TopologyProblem problem, SourceSpan where)
    {
        if (problem.NeedsEveryCell)
        {
            problems.PerCell.Add(
                new Problem(
                    where,
                    ProblemCode.DoesNotFit,
                    ProblemSeverity.Warning,
                    problem.Message,
                    problem.Suggestion
                )
            );
        }
        else if (problem.IsWarning)
        {
            problems.Warning(ProblemCode.DoesNotFit, where, problem.Message, problem.Suggestion);
        }
        else
        {
            problems.Error(ProblemCode.DoesNotFit, where, problem.Message, problem.Suggestion);
        }
    }

    /// <summary>Reports a <c>cpu</c> whose servers would have unlimited cores, or fewer than its threads.</summary>
    private void CheckCores(PlannedComponent component, YamlMap? written)
    {
        if (
            component.Options is not ICpuOptions { CpuPlan: { } plan }
            || written?.EntryOf("cpu") is not { } entry
        )
        {
            return;
        }

        (string Node, int? Cores)[] servers =
        [
            .. from node in _nodes.In(plan.Places)
            join region in topology.Regions on node.Place.Region equals region.Key
            select (node.Name, region.Value.SettingsOf(node.Name).Cores),
        ];
        if (plan.Threads is null && Array.Find(servers, server => server.Cores is null).Node is { } unlimited)
        {
            string costs = plan.Written is { Read: null, Write: null }
                ? "costs: typical"
                : $"read: {plan.Read}, write: {plan.Write}";
            problems.Error(
                ProblemCode.DoesNotFit,
                entry.Key.Span,
                $"'cpu' cannot limit '{component.Name}', because node '{unlimited}' has unlimited cores",
                $"set 'cores' on its region, or write 'cpu: {{{costs}, threads: 8}}'"
            );
        }
        else if (
            servers.Length > 0
            && Array.TrueForAll(servers, server => server.Cores < plan.Written.Threads)
        )
        {
            problems.Warning(
                ProblemCode.DoesNotFit,
                entry.Key.Span,
                $"'threads: {plan.Threads}' has no effect, because the nodes of '{component.Name}' have fewer cores",
                "raise 'cores', or lower 'threads'"
            );
        }
    }

    /// <summary>Warns about each replica count in the file that a run reduces to the number of nodes.</summary>
    private void CheckCounts(string name, PlacementNeed need, YamlNode? owner)
    {
        foreach (ReplicaCount count in need.Counts)
        {
            if (
                count.Key.Split('.').Aggregate(owner, (node, key) => (node as YamlMap)?[key]) is not { } value
            )
            {
                continue;
            }

            int candidates = NodesOf(need).Length;
            int nodes = Math.Min(candidates, count.Within?.Count ?? candidates);
            if (nodes > 0 && count.Count > nodes)
            {
                string remedy =
                    nodes < candidates ? $"increase '{count.Within?.Key}'"
                    : need.Places.Count > 0 ? "add nodes to 'runs-on'"
                    : "add nodes to the topology";
                problems.Warning(
                    ProblemCode.DoesNotFit,
                    value.Span,
                    $"'{count.Key}' is reduced from {count.Count} to {nodes}, because '{name}' has only "
                        + $"{nodes} {(nodes == 1 ? "node" : "nodes")} for its replicas",
                    $"set '{count.Key}' to {nodes}, or {remedy}"
                );
            }
        }
    }

    /// <summary>Warns if <c>runs-on</c> names more nodes than the default replica count can use.</summary>
    private void CheckUnusedNodes(string name, PlacementNeed need, YamlMap? owner)
    {
        int named =
            need.Places.Count == 0
                ? 0
                : _nodes.In(need.Places).Count(node => need.Places.Contains(node.Name));
        if (
            need is { HasSeveralGroups: false, Unused: null, Replicas: int count }
            && need.Counts.All(other => other.Key == need.ReplicasKey)
            && count < named
            && owner?.EntryOf("runs-on") is { } entry
            && owner[need.ReplicasKey.Split('.')[0]] is null
        )
        {
            problems.Warning(
                ProblemCode.DoesNotFit,
                entry.Key.Span,
                $"'{name}' places its {need.ReplicasKey} on only {count} of the {named} nodes in 'runs-on', "
                    + $"because '{need.ReplicasKey}' is {count} by default",
                $"set '{need.ReplicasKey}: {named}', or list fewer nodes"
            );
        }
    }

    private (string Name, Place Place)[] NodesOf(PlacementNeed need) =>
        [.. _nodes.In(need.Places).Where(node => !IsIn(node, need.Excluded))];

    private void Check(string name, PlacementNeed need, YamlEntry entry)
    {
        if (WhyUnused(need) is (string reason, string suggestion))
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                entry.Key.Span,
                $"'placement' has no effect on '{name}': {reason}",
                suggestion
            );
        }
        else if (need.Placement.Across is { } level)
        {
            CheckDomains(name, need, level, ((entry.Value as YamlMap)?["across"] ?? entry.Value).Span);
        }
    }

    private static (string Reason, string Suggestion)? WhyUnused(PlacementNeed need)
    {
        bool isRequired = need.Placement.Across is not null;
        return need switch
        {
            { Placement.Rule: PlacementRule.Dedicated, HasShards: false } => (
                "'dedicated' separates the shards of a database, and it has none",
                "use a database with 'shards', or choose its nodes with 'runs-on'"
            ),
            { Unused: { } reason } => (reason, "remove 'placement'"),
            { Replicas: 1 } when isRequired || !need.HasSeveralGroups => (
                "a single replica cannot be spread",
                $"set '{need.ReplicasKey}' to 2 or more, or remove 'placement'"
            ),
            { Replicas: null, HasSeveralGroups: false } when !isRequired => (
                "it has a replica on every node",
                $"set '{need.ReplicasKey}', or remove 'placement'"
            ),
            _ => null,
        };
    }

    private void CheckDomains(string name, PlacementNeed need, FailureDomain level, SourceSpan where)
    {
        (string Name, Place Place)[] nodes = NodesOf(need);
        string[] domains =
        [
            .. nodes
                .Select(node => FailureDomains.NameOf(node.Name, node.Place, level))
                .Distinct(StringComparer.Ordinal),
        ];
        int replicas = need.Replicas ?? nodes.Length;
        int available =
            level == FailureDomain.Node ? Math.Max(domains.Length, need.NodesMax) : domains.Length;
        if (available >= Math.Max(replicas, 2))
        {
            return;
        }

        string noun = KebabCase.Of(level.ToString());
        int missing = Math.Max(replicas, 2) - available;
        string more = missing == 1 ? $"1 more {noun}" : $"{missing} more {noun}s";
        string add = level == FailureDomain.Node ? $"add {more}" : $"add nodes in {more}";
        string fewer = available > 1 ? $", set '{need.ReplicasKey}' to {available}," : ",";
        string each = need.Replicas is null ? " (one on each node)" : "";
        problems.Error(
            ProblemCode.DoesNotFit,
            where,
            $"'{name}' needs {available + missing} {noun}s to keep its replicas{each} apart, "
                + $"but has only {available}{FormatDomains(domains)}",
            $"{add}{fewer} or use 'placement: spread' to let replicas share a {noun}"
        );
    }

    private static string FormatDomains(string[] domains)
    {
        IEnumerable<string> names = domains.Select(name =>
            name.Length == 0 ? "regions without 'cloud'" : name
        );
        return domains.Length is 0 or > NamesMax ? "" : $" ({string.Join(", ", names)})";
    }

    private static bool IsIn((string Name, Place Place) node, IReadOnlyList<string> places) =>
        places.Any(place => place == node.Name || node.Place.IsIn(place));
}
