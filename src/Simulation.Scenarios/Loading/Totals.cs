using System.Globalization;
using Simulation.Language.Format;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>Enforces <see cref="ScenarioLimits"/> before anything is allocated for the scenario.</summary>
internal sealed class Totals(ProblemList problems)
{
    private readonly Dictionary<ScenarioLimits, Int128> _totals = [];

    /// <summary>
    /// Checks the counts of clients, regions and nodes. If the topology is too large, returns the scenario
    /// without its nodes, so that other problems can still be reported.
    /// </summary>
    public YamlMap Check(YamlMap root)
    {
        CheckClients(root);
        if (root["topology"] is not YamlMap topology || topology["regions"] is not YamlMap regions)
        {
            return root;
        }

        Int128 nodes = 0;
        foreach (YamlEntry region in regions.Entries)
        {
            nodes += CountOf((region.Value as YamlMap)?["nodes"]);
        }

        bool areRegions = IsAbove(ScenarioLimits.Regions, regions.Entries.Count, "regions", regions.Span);
        bool areNodes = IsAbove(ScenarioLimits.Nodes, nodes, "nodes", regions.Span);
        if (!areRegions && !areNodes)
        {
            return root;
        }

        YamlMap emptied = regions with
        {
            Entries = [.. regions.Entries.Take(areRegions ? 1 : regions.Entries.Count).Select(WithoutNodes)],
        };
        return root.With(
            root.EntryOf("topology")!.Key,
            topology.With(topology.EntryOf("regions")!.Key, emptied)
        );
    }

    /// <summary>Checks the lengths of blocks and step lists before they are bound. Returns whether they fit.</summary>
    public bool CheckBlocks(YamlMap root) =>
        Fits(ScenarioLimits.Components, root, "components")
        && Fits(ScenarioLimits.Workloads, root, "workload")
        && Fits(ScenarioLimits.Faults, root, "faults")
        && Fits(ScenarioLimits.Expectations, root, "expect", "stop", "check", "slo")
        && ((root["components"] as YamlMap)?.Entries ?? [])
            .Select(component => component.Value)
            .OfType<YamlMap>()
            .All(component => Fits(ScenarioLimits.Steps, component, "steps"));

    /// <summary>Adds to a total. Returns false and reports an error if the total is too high.</summary>
    public bool Add(ScenarioLimits limit, long count, SourceSpan where)
    {
        Int128 total = _totals[limit] = _totals.GetValueOrDefault(limit) + count;
        return !IsAbove(limit, total, limit.What, where);
    }

    /// <summary>Returns false and reports an error if a count is above a limit.</summary>
    public bool Fits(ScenarioLimits limit, long count, string noun, SourceSpan where) =>
        !IsAbove(limit, count, noun, where);

    private bool Fits(ScenarioLimits limit, YamlMap owner, params string[] blocks) =>
        blocks
            .Select(owner.EntryOf)
            .OfType<YamlEntry>()
            .All(block =>
                Add(
                    limit,
                    (block.Value as YamlMap)?.Entries.Count ?? (block.Value as YamlList)?.Items.Count ?? 0,
                    block.Key.Span
                )
            );

    private void CheckClients(YamlMap root)
    {
        Int128 clients = 0;
        foreach (YamlMap workload in ((root["workload"] as YamlList)?.Items ?? []).OfType<YamlMap>())
        {
            clients += workload["clients"] is YamlScalar total ? CountOf(total) : 0;
            foreach (YamlEntry group in (workload["clients"] as YamlMap)?.Entries ?? [])
            {
                clients += CountOf(group.Value);
            }
        }

        IsAbove(ScenarioLimits.Clients, clients, "clients", root.EntryOf("workload")?.Key.Span ?? root.Span);
    }

    private bool IsAbove(ScenarioLimits limit, Int128 count, string noun, SourceSpan where)
    {
        if (count <= limit.Most)
        {
            return false;
        }

        problems.IsPastLimit = true;
        problems.Error(
            ProblemCode.OutOfRange,
            where,
            $"{count} {noun} exceed the limit of {limit.Most}",
            limit.Instead
        );
        return true;
    }

    /// <summary>
    /// Returns a number's value or a list's length. Other values count as 1 and are reported elsewhere.
    /// </summary>
    private static Int128 CountOf(YamlNode? node) =>
        node switch
        {
            YamlList list => list.Items.Count,
            YamlScalar text
                when Int128.TryParse(
                    text.Text,
                    NumberStyles.None,
                    CultureInfo.InvariantCulture,
                    out Int128 count
                ) => Int128.Min(count, long.MaxValue),
            _ => 1,
        };

    private static YamlEntry WithoutNodes(YamlEntry region) =>
        region.Value is YamlMap map && map.EntryOf("nodes") is { } nodes
            ? region with
            {
                Value = map.With(nodes.Key, new YamlList(nodes.Value.Span, [])),
            }
            : region;
}
