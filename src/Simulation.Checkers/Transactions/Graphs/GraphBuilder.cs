namespace Simulation.Checkers.Transactions.Graphs;

/// <summary>Collects edges and groups them by source.</summary>
/// <param name="nodeCount">The number of nodes.</param>
/// <param name="capacity">The initial edge capacity.</param>
internal sealed class GraphBuilder(int nodeCount, int capacity = 16) : IEdgeSink
{
    private int[] _sources = new int[Math.Max(capacity, 16)];
    private int[] _targets = new int[Math.Max(capacity, 16)];
    private EdgeKinds[] _kinds = new EdgeKinds[Math.Max(capacity, 16)];

    /// <summary>The number of edges.</summary>
    public int Count { get; private set; }

    /// <inheritdoc/>
    public void Add(int source, int target, EdgeKinds kind)
    {
        if (source == target)
        {
            return;
        }

        if (Count == _sources.Length)
        {
            Array.Resize(ref _sources, Count + (Count / 2));
            Array.Resize(ref _targets, Count + (Count / 2));
            Array.Resize(ref _kinds, Count + (Count / 2));
        }

        _sources[Count] = source;
        _targets[Count] = target;
        _kinds[Count++] = kind;
    }

    /// <summary>Builds the graph, keeping each node's edges in insertion order.</summary>
    public DependencyGraph Build() => DependencyGraph.Build(nodeCount, edges =>
        {
            for (int i = 0; i < Count; i++)
            {
                edges.Add(_sources[i], _targets[i], _kinds[i]);
            }
        });
}
