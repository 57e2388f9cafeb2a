using Simulation.Components.Placement;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Quorum;

/// <summary>The preference list of each key: its replicas, then the fallbacks of a sloppy quorum.</summary>
/// <param name="nodes">The nodes of the store. A list holds indexes into them.</param>
/// <param name="settings">The number of replicas of each key.</param>
/// <param name="options">The placement rule.</param>
/// <param name="members">The indexes of the nodes on the ring, or null for all.</param>
/// <param name="spacing">The spacing of the tokens, or null to leave them random.</param>
internal sealed class PreferenceLists(
    IReadOnlyList<Node> nodes,
    QuorumOptions settings,
    PlacementOptions options,
    IReadOnlyList<int>? members = null,
    TokenSpacing? spacing = null
)
{
    private readonly HashRing _ring = new([.. OnRing(nodes, members).Select(node => node.Name)], spacing);
    private readonly Dictionary<string, int[]> _listsByKey = new(StringComparer.Ordinal);
    private readonly int[]?[] _listsByToken = new int[]?[
        (members?.Count ?? nodes.Count) * HashRing.TokensPerNode
    ];

    /// <summary>The number of replicas of each key.</summary>
    public int Copies { get; } =
        settings.IsRegional
            ? OnRing(nodes, members)
                .CountBy(node => node.Place.Region, StringComparer.Ordinal)
                .Sum(region => Math.Min(settings.CopiesIn(region.Key), region.Value))
            : Math.Min(settings.Copies, members?.Count ?? nodes.Count);

    /// <summary>The number of each node's region, starting at 0.</summary>
    public IReadOnlyList<int> RegionOf { get; } = NumberRegions(nodes);

    /// <summary>The rule that spreads replicas and fallbacks.</summary>
    public ReplicaPlacement Placement { get; } = new(nodes, options);

    /// <summary>The replicas of each token range of the ring.</summary>
    public IEnumerable<IEnumerable<int>> ReplicaGroups =>
        Enumerable.Range(0, _listsByToken.Length).Select(token => ForToken(token).Take(Copies));

    /// <summary>Returns the lists of a new store, whose tokens are spaced evenly if its product does that.</summary>
    public static PreferenceLists CreateInitial(
        IReadOnlyList<Node> nodes,
        QuorumOptions settings,
        PlacementOptions options,
        IReadOnlyList<int>? members = null
    )
    {
        var random = new PreferenceLists(nodes, settings, options, members);
        return settings.Rules.BalancesTokens && random.Copies < (members?.Count ?? nodes.Count)
            ? new(nodes, settings, options, members, new TokenSpacing(random))
            : random;
    }

    /// <summary>Returns the lists for other members. The nodes that stay keep their tokens.</summary>
    public PreferenceLists WithMembers(IReadOnlyList<int> next) =>
        new(nodes, settings, options, next, spacing);

    /// <summary>Returns all nodes, starting with the replicas of <paramref name="key"/>.</summary>
    public IReadOnlyList<int> ForKey(string key) => ListOf(key);

    /// <summary>Returns <see cref="OwnersOf"/> without allocating.</summary>
    public ReadOnlySpan<int> OwnerSpanOf(string key) => ListOf(key).AsSpan(0, Copies);

    private int[] ListOf(string key)
    {
        if (!_listsByKey.TryGetValue(key, out int[]? list))
        {
            list = ForToken(_ring.TokenIndexOf(key));
            _listsByKey.Add(key, list);
        }

        return list;
    }

    /// <summary>Returns the replicas of a key, in preference order.</summary>
    public IEnumerable<int> OwnersOf(string key) => ForKey(key).Take(Copies);

    /// <summary>Returns the replicas of a position on the ring.</summary>
    public IEnumerable<int> OwnersAt(ulong position) => ForToken(_ring.TokenIndexAt(position)).Take(Copies);

    /// <inheritdoc cref="HashRing.Ranges"/>
    public IEnumerable<(ulong Token, double Fraction)> Ranges() => _ring.Ranges();

    private static IEnumerable<Node> OnRing(IReadOnlyList<Node> nodes, IReadOnlyList<int>? members) =>
        members?.Select(member => nodes[member]) ?? nodes;

    private static int[] NumberRegions(IReadOnlyList<Node> nodes)
    {
        string[] regions = [.. nodes.Select(node => node.Place.Region).Distinct(StringComparer.Ordinal)];
        return [.. nodes.Select(node => Array.IndexOf(regions, node.Place.Region))];
    }

    private int[] ForToken(int token)
    {
        if (_listsByToken[token] is not { } list)
        {
            int[] walk = Array.ConvertAll(_ring.NodesInRingOrder(token), node => members?[node] ?? node);
            IEnumerable<int> owners = settings.IsRegional
                ? walk.GroupBy(node => nodes[node].Place.Region, StringComparer.Ordinal)
                    .SelectMany(region => Placement.ChooseGroup([.. region], settings.CopiesIn(region.Key)))
                : Placement.ChooseGroup(walk, Copies);
            _listsByToken[token] = list = [.. owners.Union(walk)];
        }

        return list;
    }
}
