using Simulation.Kernel.Tracing;

namespace Simulation.Stores.Quorum;

/// <summary>
/// A consistent hash ring. Each node has several tokens, and a key belongs to the nodes whose tokens follow
/// it.
/// </summary>
/// <remarks>
/// Source: DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP 2007, sections 4.2 and
/// 4.3.
/// </remarks>
internal sealed class HashRing
{
    internal const int TokensPerNode = 32;

    private readonly List<(ulong Token, int Node)> _tokens = [];
    private readonly int _nodeCount;

    /// <summary>Places nodes on the ring.</summary>
    /// <param name="nodes">The node names in index order.</param>
    public HashRing(IReadOnlyList<string> nodes)
        : this(nodes, spacing: null) { }

    internal HashRing(IReadOnlyList<string> nodes, TokenSpacing? spacing)
    {
        _nodeCount = nodes.Count;
        for (int node = 0; node < nodes.Count; node++)
        {
            for (int token = 0; token < TokensPerNode; token++)
            {
                ulong position = PositionOf($"{nodes[node]}/{token}");
                _tokens.Add((spacing?.Move(position) ?? position, node));
            }
        }

        _tokens.Sort();
    }

    /// <summary>Returns the index of the first token at or after a key's position on the ring.</summary>
    internal int TokenIndexOf(string key) => TokenIndexAt(PositionOf(key));

    /// <summary>Returns the index of the first token at or after a position.</summary>
    internal int TokenIndexAt(ulong point) => Math.Max(_tokens.FindIndex(entry => entry.Token >= point), 0);

    /// <summary>Returns each token, with the fraction of the ring between the previous token and it.</summary>
    internal IEnumerable<(ulong Token, double Fraction)> Ranges() =>
        _tokens.Zip(_tokens.Prepend(_tokens[^1]), (own, previous) =>
            (own.Token, unchecked(own.Token - previous.Token) / (double)ulong.MaxValue)
        );

    /// <summary>Returns all nodes in ring order, starting at the token with index <paramref name="start"/>.</summary>
    internal int[] NodesInRingOrder(int start)
    {
        var nodes = new List<int>(_nodeCount);
        var seen = new HashSet<int>(_nodeCount);
        for (int step = 0; nodes.Count < _nodeCount; step++)
        {
            int node = _tokens[(start + step) % _tokens.Count].Node;
            if (seen.Add(node))
            {
                nodes.Add(node);
            }
        }

        return [.. nodes];
    }

    /// <summary>
    /// Returns a name's position on the ring. The hash is mixed again because similar names differ only in
    /// its low bits.
    /// </summary>
    private static ulong PositionOf(string name)
    {
        unchecked
        {
            ulong hash = Trace.Hash(name);
            hash = (hash ^ (hash >> 33)) * 0xFF51AFD7ED558CCD;
            hash = (hash ^ (hash >> 33)) * 0xC4CEB9FE1A85EC53;
            return hash ^ (hash >> 33);
        }
    }
}
