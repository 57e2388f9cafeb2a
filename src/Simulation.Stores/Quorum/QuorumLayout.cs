using Simulation.Components.Placement;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Nodes;
using Simulation.Stores.Protocols;

namespace Simulation.Stores.Quorum;

/// <summary>Checks the copies and the levels of a quorum store against its nodes.</summary>
internal sealed class QuorumLayout(QuorumOptions settings, GroupTopology topology)
{
    private static readonly string[] Levels =
    [
        ConsistencyOffer.AnyCount,
        "local-one",
        "local-majority",
        "majority",
        "each-majority",
        "all",
    ];

    private readonly KeyValuePair<string, int>[] _nodesByRegion =
    [
        .. topology.Nodes.CountBy(node => node.Place.Region, StringComparer.Ordinal),
    ];

    /// <summary>The levels that callers may request.</summary>
    public ConsistencyOffer Offer =>
        new()
        {
            ReadLevels = Levels,
            WriteLevels = Levels,
            Check = requested =>
                (requested.ReadLevel ?? requested.WriteLevel) is { } level && CheckLevel(level) is { } problem
                    ? (
                        requested.ReadLevel is null ? "writes.ack" : "reads.level",
                        $"{problem.Message}: {problem.Suggestion}"
                    )
                    : null,
        };

    private int Copies =>
        settings.IsRegional
            ? _nodesByRegion.Sum(region => settings.CopiesIn(region.Key))
            : Math.Min(settings.Copies, topology.Replicas);

    /// <summary>Returns the replicas of a key range, with the fewest that the default levels need.</summary>
    public static ReplicaGroup GroupOf(QuorumOptions settings, Node[] owners)
    {
        int[] byRegion =
        [
            .. owners
                .CountBy(node => node.Place.Region, StringComparer.Ordinal)
                .Select(region => region.Value),
        ];

        // With each-majority, losing the majority of the smallest region is enough to lose the quorum.
        int QuorumOf(OperationLevel level) =>
            level.Kind == LevelKind.EachMajority
                ? owners.Length - (byRegion.Min() - 1) / 2
                : QuorumRule.RepliesFor(level, QuorumRule.IsByRegion(level) ? byRegion.Min() : owners.Length);

        int quorum = Math.Max(QuorumOf(settings.DefaultReadLevel), QuorumOf(settings.DefaultWriteLevel));
        return new ReplicaGroup(
            owners,
            settings.Quorum == QuorumKind.Sloppy ? 0 : Math.Min(quorum, owners.Length)
        );
    }

    /// <summary>Returns the first error or warning, or null.</summary>
    public TopologyProblem? Check() =>
        (settings.IsRegional ? CheckRegions() : null)
        ?? (settings is { IsRegional: false, ReadLevel: null } ? null : CheckLevel(settings.DefaultReadLevel))
        ?? (
            settings is { IsRegional: false, WriteLevel: null }
                ? null
                : CheckLevel(settings.DefaultWriteLevel)
        )
        ?? CheckFaultTolerance("write", settings.DefaultWriteLevel)
        ?? CheckFaultTolerance("read", settings.DefaultReadLevel);

    private TopologyProblem? CheckRegions()
    {
        string[] path = ["quorum", settings.Regions.Count > 0 ? "regions" : "copies-per-region"];
        string[] regions = [.. _nodesByRegion.Select(region => region.Key)];
        string choices = $"choose among the regions with its nodes: {string.Join(", ", regions)}";
        if (topology.Shards is not null || topology.Replicas < topology.Nodes.Length)
        {
            return new(
                path,
                "copies per region cannot be combined with shards or 'replication.factor'",
                "use a kv-store, which spreads its keys over all nodes in 'runs-on'"
            );
        }

        if (
            settings
                .Regions.Select(region => region.Key)
                .Except(regions, StringComparer.Ordinal)
                .FirstOrDefault() is
            { } unknown
        )
        {
            return new(path, $"the store has no nodes in a region named '{unknown}'", choices);
        }

        if (
            Array.Find(_nodesByRegion, one => settings.CopiesIn(one.Key) > one.Value) is
            ({ } small, int nodes)
        )
        {
            return new(
                path,
                $"the store needs {settings.CopiesIn(small)} nodes for its copies in region '{small}', but has {nodes}",
                $"add nodes, lower the number of copies there to {nodes}, or leave the region out"
            );
        }

        return Copies == 0 ? new(path, "no region has a copy", choices) : null;
    }

    private TopologyProblem? CheckLevel(OperationLevel level) =>
        level.Count > Copies
            ? new(
                ["quorum"],
                $"the level needs {level} replicas, but a key has only {Copies}",
                "add copies, or lower the level"
            )
        : !QuorumRule.IsByRegion(level) || settings.IsRegional ? null
        : settings.Quorum == QuorumKind.Sloppy
            ? new(["quorum"], $"a sloppy quorum has no level '{level}'", "use a number, majority or all")
        : _nodesByRegion.Length > 1 && Copies < topology.Replicas
            ? new(
                ["quorum"],
                $"'{level}' needs a fixed number of copies in each region",
                "set 'quorum.regions' or 'quorum.copies-per-region'"
            )
        : null;

    private TopologyProblem? CheckFaultTolerance(string operation, OperationLevel level)
    {
        IEnumerable<(string Where, int Copies)> scopes =
            settings.IsRegional && QuorumRule.IsByRegion(level)
                ? _nodesByRegion.Select(region =>
                    ($" in region '{region.Key}'", settings.CopiesIn(region.Key))
                )
                : [("", Copies)];
        return
            settings.Quorum != QuorumKind.Sloppy
            && scopes.FirstOrDefault(scope =>
                scope.Copies > 1 && QuorumRule.RepliesFor(level, scope.Copies) >= scope.Copies
            )
                is ({ } where, int copies)
            ? GroupTopology.Fragile(
                ["quorum"],
                $"a {operation} needs all {copies} copies{where}",
                "use more copies or a smaller quorum"
            ) with
            {
                NeedsEveryCell = true,
            }
            : null;
    }
}
