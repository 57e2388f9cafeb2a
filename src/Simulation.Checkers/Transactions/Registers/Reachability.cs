using System.Numerics;
using Simulation.Checkers.Transactions.Graphs;

namespace Simulation.Checkers.Transactions.Registers;

/// <summary>The transitive closure of an acyclic graph, stored as one bit per pair of nodes.</summary>
/// <remarks>Bits are indexed by component. A node reaches only lower components, so the table is triangular.</remarks>
internal sealed class Reachability
{
    private readonly ulong[] _bits;
    private readonly int[] _componentByNode;
    private readonly int[] _rowStarts;

    /// <summary>Computes the closure in O(edges * nodes / 64).</summary>
    /// <param name="graph">An acyclic graph.</param>
    /// <param name="components">The graph's components, numbered in reverse topological order.</param>
    public Reachability(DependencyGraph graph, StrongComponents components)
    {
        int count = graph.NodeCount;
        _componentByNode = [.. components.ComponentByNode];
        _rowStarts = new int[count + 1];
        int[] byComponent = new int[count];
        for (int node = 0; node < count; node++)
        {
            byComponent[components.ComponentByNode[node]] = node;
            _rowStarts[node + 1] = _rowStarts[node] + (_componentByNode[node] / 64) + 1;
        }

        _bits = new ulong[_rowStarts[^1]];
        ReadOnlySpan<int> targets = graph.Targets;
        foreach (int node in byComponent)
        {
            Span<ulong> row = Row(node);
            for (int edge = graph.EdgeStartOf(node); edge < graph.EdgeEndOf(node); edge++)
            {
                int target = _componentByNode[targets[edge]];
                if ((row[target >> 6] >> (target & 63) & 1) == 0)
                {
                    UnionWith(row, Row(targets[edge]));
                    row[target >> 6] |= 1UL << (target & 63);
                }
            }
        }
    }

    /// <summary>Returns whether there is a non-empty path from one node to another.</summary>
    public bool HasPath(int source, int target)
    {
        int bit = _componentByNode[target];
        return bit < _componentByNode[source]
            && (_bits[_rowStarts[source] + (bit >> 6)] >> (bit & 63) & 1) != 0;
    }

    private Span<ulong> Row(int node) => _bits.AsSpan(_rowStarts[node].._rowStarts[node + 1]);

    private static void UnionWith(Span<ulong> row, ReadOnlySpan<ulong> other)
    {
        int i = 0;
        for (; i <= other.Length - Vector<ulong>.Count; i += Vector<ulong>.Count)
        {
            (new Vector<ulong>(row[i..]) | new Vector<ulong>(other[i..])).CopyTo(row[i..]);
        }

        for (; i < other.Length; i++)
        {
            row[i] |= other[i];
        }
    }
}
