using System.Globalization;
using Simulation.Components.Placement;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Yaml;

namespace Simulation.Experiments.Variations;

/// <summary>Lists the layouts that are one step away from the written one. The loader refuses unfit ones.</summary>
internal sealed class LayoutMoves
{
    /// <summary>Limits the layouts of a topology with many regions, whose moves grow with their square.</summary>
    private const int CountMax = 200;

    /// <summary>The size of a topology above which a step of a few nodes is not worth a run.</summary>
    private const int NodesMax = 1_000;

    private static readonly int[] ShardFactors = [2, 3];

    private readonly ScenarioCell _cell;
    private readonly ScenarioDocument _scenario;
    private readonly LayoutDraft _written;

    /// <summary>The regions that have nodes, with the home first.</summary>
    private readonly string[] _occupied;

    /// <summary>The regions that can have nodes.</summary>
    private readonly string[] _sites;

    private LayoutMoves(ScenarioCell cell)
    {
        (_cell, _scenario, _written) = (cell, new(cell.Stages!.Translated), new(cell));
        _sites = [.. Sites.Of(cell).Select(one => one.Key)];
        _occupied = Array.FindAll(_sites, region => _written.NodesIn(region).Length > 0);
    }

    /// <summary>Returns the layouts, with the most likely cures first in case they cannot all run.</summary>
    public static Candidate[] Of(ScenarioCell cell)
    {
        // A default topology already grows with the settings.
        if (
            cell.Stages!.Translated["topology"] is null
            || TopologyBuilder.NodesOf(cell.Options.Topology).Skip(NodesMax).Any()
        )
        {
            return [];
        }

        // The counts in 'servers' are settings.
        LayoutMoves moves = new(cell);
        if (OwnServers.AreIn(cell.Stages.Translated))
        {
            return [.. moves.OtherHomes(), .. moves.OtherWrittenPlaces()];
        }

        return
        [
            .. moves
                .OtherHomes()
                .Concat(moves.OtherWrittenPlaces())
                .Concat(moves.MoreShards())
                .Concat(moves.AddedNodes(count => count == 1))
                .Concat(moves.MovedNodes())
                .Concat(moves.AddedNodes(count => count > 1))
                .DistinctBy(one => one.Key, StringComparer.Ordinal)
                .Take(CountMax),
        ];
    }

    private IEnumerable<Candidate> OtherHomes() =>
        _occupied
            .Skip(1)
            .Select(region => new Candidate(Sites.MoveHome(_cell, region))
            {
                Layout = new($"home\n{region}"),
            });

    /// <summary>Offers the other regions to each setting that names one place, because it overrides the home.</summary>
    private IEnumerable<Candidate> OtherWrittenPlaces()
    {
        PlaceSetting[] settings =
        [
            .. Sites
                .SettingsOf(_cell)
                .Where(one => one.Setting.Path != LayoutDraft.RunsOnPath(one.Setting.Owner.Name)),
        ];
        foreach (PlaceSetting setting in settings.Where(one => one.Names.Length == 1))
        {
            foreach (string other in PlacesLike(setting.Names[0]))
            {
                // If a standby is in the new place, it takes the old one.
                IEnumerable<Edit> edits = settings
                    .Where(one => one.Setting.Owner == setting.Setting.Owner)
                    .SelectMany(one => one.Exchange(setting.Names[0], other));
                yield return new(edits) { Layout = new($"{setting.Setting.Path}\n{other}") };
            }
        }
    }

    /// <summary>Returns the other regions for a region, and the first node of each for a node.</summary>
    private IEnumerable<string> PlacesLike(string name)
    {
        if (_occupied.Contains(name))
        {
            return _occupied.Where(region => region != name);
        }

        NodeSite[][] others =
        [
            .. _occupied.Select(_written.NodesIn).Where(nodes => nodes.All(one => one.Name != name)),
        ];
        return others.Length < _occupied.Length ? others.Select(nodes => nodes[0].Name) : [];
    }

    /// <summary>Multiplies a written number of shards with their nodes. On the same nodes, they add nothing.</summary>
    private IEnumerable<Candidate> MoreShards()
    {
        foreach (string component in _written.Components)
        {
            string? written = _scenario.TextAt($"components.{component}.shards");
            if (!int.TryParse(written, CultureInfo.InvariantCulture, out int shards))
            {
                continue;
            }

            foreach (int factor in ShardFactors)
            {
                LayoutDraft draft = new(_cell);
                Array.ForEach(_occupied, region =>
                    draft.Add(region, (factor - 1) * CountIn(region, component), component)
                );
                yield return draft.ToCandidate(
                    $"shards\n{component}",
                    $", with {factor * shards} shards of {component}",
                    Edit.OfCount(component, "shards", shards, factor * shards)
                );
            }
        }
    }

    /// <summary>Adds nodes to each region, for each component that would not use them otherwise.</summary>
    private IEnumerable<Candidate> AddedNodes(Func<int, bool> isWanted)
    {
        foreach (string region in _sites)
        {
            NodeSite next = _written.NextIn(region);
            IEnumerable<string?> components = _written
                .Components.Select(one => _written.MayRunOn(one, next) ? null : one)
                .Distinct(StringComparer.Ordinal);
            foreach (string? component in components)
            {
                foreach (int count in StepsIn(region, component).Where(isWanted))
                {
                    LayoutDraft draft = new(_cell);
                    draft.Add(region, count, component);
                    yield return draft.ToCandidate(
                        $"add\n{region}\n{component}",
                        component is null ? "" : $", with {count} more for {component}"
                    );
                }
            }
        }
    }

    /// <summary>Returns 1, 2, as many again and twice as many. A new site gets 1, or as many as another.</summary>
    private IEnumerable<int> StepsIn(string region, string? component)
    {
        int own = CountIn(region, component);
        int[] steps =
            own > 0 ? [1, 2, own, 2 * own] : [1, .. _occupied.Select(one => CountIn(one, component))];
        return steps.Where(count => count > 0).Distinct().Order();
    }

    /// <summary>Returns the number of a component's nodes in a region, or that of all its nodes for null.</summary>
    private int CountIn(string region, string? component) =>
        _written.NodesIn(region).Count(node => component is null || _written.MayRunOn(component, node));

    private IEnumerable<Candidate> MovedNodes()
    {
        foreach (NodeSite node in _occupied.SelectMany(MovableIn))
        {
            foreach (string region in _sites.Where(one => one != node.Place.Region))
            {
                LayoutDraft draft = new(_cell);
                draft.Move(node, region);
                bool isEvident = MovableIn(node.Place.Region).Length == 1;
                yield return draft.ToCandidate(
                    $"move\n{node.Name}\n{region}",
                    isEvident ? "" : $", by moving {node.Name}"
                );
            }
        }
    }

    /// <summary>Returns the last node for each set of components.</summary>
    private NodeSite[] MovableIn(string region)
    {
        // Zones are assigned in turn, so a gap in the list would move the later nodes too.
        NodeSite[] nodes = _written.NodesIn(region);
        string TenantsOf(NodeSite node) =>
            string.Join('\n', _written.Components.Where(one => _written.MayRunOn(one, node)));
        return nodes.Any(one => one.Place != nodes[0].Place)
            ? [nodes[^1]]
            : [.. nodes.GroupBy(TenantsOf, (_, alike) => alike.Last(), StringComparer.Ordinal)];
    }
}
