namespace Simulation.Checkers.Transactions.Graphs;

/// <summary>
/// An immutable directed graph with typed edges, in compressed sparse row form. Each node's edges keep their
/// insertion order, and parallel edges are allowed.
/// </summary>
internal sealed class DependencyGraph
{
    private readonly int[] _edgeStarts;
    private readonly int[] _targets;
    private readonly EdgeKinds[] _kinds;

    /// <summary>Takes ownership of the arrays.</summary>
    /// <param name="starts">The index of each node's first edge, followed by the total number of
    /// edges.</param>
    /// <param name="targets">The target of each edge.</param>
    /// <param name="kinds">The kind of each edge.</param>
    public DependencyGraph(int[] starts, int[] targets, EdgeKinds[] kinds)
    {
        _edgeStarts = starts;
        _targets = targets;
        _kinds = kinds;
    }

    /// <summary>
    /// Builds a graph in two passes, counting and then placing the edges, so that no temporary edge list is
    /// needed.
    /// </summary>
    /// <param name="nodeCount">The number of nodes.</param>
    /// <param name="addEdges">Adds the edges. It is called twice and must add the same edges in the same
    /// order.</param>
    public static DependencyGraph Build(int nodeCount, Action<IEdgeSink> addEdges)
    {
        EdgeCounter counter = new(nodeCount);
        addEdges(counter);
        EdgePlacer placer = new(counter);
        addEdges(placer);
        return placer.Graph;
    }

    public int NodeCount => _edgeStarts.Length - 1;

    public int EdgeCount => _edgeStarts[^1];

    /// <summary>Returns the index of a node's first edge in <see cref="Targets"/>.</summary>
    public int EdgeStartOf(int node) => _edgeStarts[node];

    /// <summary>Returns the index after a node's last edge.</summary>
    public int EdgeEndOf(int node) => _edgeStarts[node + 1];

    /// <summary>The targets of all edges, grouped by source.</summary>
    public ReadOnlySpan<int> Targets => _targets.AsSpan(0, EdgeCount);

    /// <summary>The kinds of all edges, grouped by source. Each is a single flag.</summary>
    public ReadOnlySpan<EdgeKinds> Kinds => _kinds.AsSpan(0, EdgeCount);

    /// <summary>Returns the reversed graph, keeping only edges of the given kinds.</summary>
    public DependencyGraph Reversed(EdgeKinds kinds) => Build(NodeCount, edges => AddReversed(kinds, edges));

    /// <summary>Returns a copy with additional edges, placed after each node's existing ones.</summary>
    public DependencyGraph WithEdges(IReadOnlyList<DependencyEdge> more) => Build(NodeCount, edges =>
        {
            AddTo(edges);
            foreach (DependencyEdge edge in more)
            {
                edges.Add(edge.Source, edge.Target, edge.Kind);
            }
        });

    private void AddTo(IEdgeSink edges)
    {
        for (int source = 0; source < NodeCount; source++)
        {
            for (int edge = _edgeStarts[source]; edge < _edgeStarts[source + 1]; edge++)
            {
                edges.Add(source, _targets[edge], _kinds[edge]);
            }
        }
    }

    private void AddReversed(EdgeKinds kinds, IEdgeSink edges)
    {
        for (int source = 0; source < NodeCount; source++)
        {
            for (int edge = _edgeStarts[source]; edge < _edgeStarts[source + 1]; edge++)
            {
                if ((_kinds[edge] & kinds) != 0)
                {
                    edges.Add(_targets[edge], source, _kinds[edge]);
                }
            }
        }
    }
}
