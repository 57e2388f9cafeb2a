namespace Simulation.Checkers.Transactions.Registers;

/// <summary>
/// Collects the transactions involved in a contradiction: those on its cycles and, recursively, those that
/// forced the cycles' edges. This subset violates the model by itself.
/// </summary>
internal sealed class ConflictSet(Polygraph polygraph, Pruning pruning)
{
    private readonly SortedSet<int> _transactionIndexes = [];
    private readonly SortedSet<int> _explainedPairs = [];
    private readonly Dictionary<(int Source, int Target), int> _edgeIndexByPair = IndexEdges(polygraph);
    private readonly LabelledGraph _graph = BuildGraphByRound(polygraph);

    /// <summary>The collected transactions, in ascending order.</summary>
    public IReadOnlyList<int> Transactions =>
        [.. _transactionIndexes.Select(index => polygraph.Transactions[index])];

    /// <summary>Collects the transactions involved in a contradiction found by pruning.</summary>
    public static ConflictSet Of(Polygraph polygraph, Pruning pruning)
    {
        ConflictSet conflict = new(polygraph, pruning);
        if (pruning.Contradiction is not { } pair)
        {
            conflict.AddKnownCycle();
        }
        else if (pruning.IsBackPath)
        {
            conflict.AddBackPath(pair);
        }
        else
        {
            conflict.AddRefutation(pair.Key, pair.First, pair.Second, int.MaxValue);
            conflict.AddRefutation(pair.Key, pair.Second, pair.First, int.MaxValue);
        }

        return conflict;
    }

    /// <summary>Adds the nodes of a path or cycle and the reasons for its edges.</summary>
    public void AddPath(IReadOnlyList<int> nodes)
    {
        for (int i = 0; i < nodes.Count; i++)
        {
            _transactionIndexes.Add(polygraph.Model.IndexOf(nodes[i]));
            if (i > 0)
            {
                AddReasonOf(nodes[i - 1], nodes[i]);
            }
        }
    }

    public void AddCycle(IReadOnlyList<int> nodes, IReadOnlyList<int> labels) => AddPath(nodes);

    private static Dictionary<(int Source, int Target), int> IndexEdges(Polygraph polygraph)
    {
        Dictionary<(int Source, int Target), int> edges = new(polygraph.KnownEdges.Count);
        for (int i = 0; i < polygraph.KnownEdges.Count; i++)
        {
            edges.TryAdd((polygraph.KnownEdges[i].Source, polygraph.KnownEdges[i].Target), i);
        }

        return edges;
    }

    private void AddKnownCycle()
    {
        foreach (KnownEdge edge in polygraph.KnownEdges)
        {
            bool isInside =
                pruning.Components!.ComponentByNode[edge.Source]
                    == pruning.Components.ComponentByNode[edge.Target]
                && edge.Source != edge.Target;
            if (isInside)
            {
                AddPath(_graph.GetPath(edge.Source, edge.Source).Nodes);
                return;
            }
        }
    }

    private void AddBackPath(WriterPair pair)
    {
        AddPath(_graph.GetPath(pair.First, pair.Second).Nodes);
        int reader = pair.Second;
        foreach (int writer in polygraph.WritersOf(pair.Key))
        {
            if (polygraph.ReadersOf(pair.Key, writer).Contains(reader))
            {
                _transactionIndexes.Add(writer);
                if (_graph.FindPath(writer, pair.First) is { } path)
                {
                    AddPath(path.Nodes);
                }
            }
        }
    }

    /// <summary>Adds the transactions that justify a known edge.</summary>
    private void AddReasonOf(int source, int target)
    {
        if (!_edgeIndexByPair.TryGetValue((source, target), out int index))
        {
            return;
        }

        KnownEdge edge = polygraph.KnownEdges[index];
        if (edge.Key >= 0)
        {
            AddWriterRead(edge.Key, polygraph.Model.IndexOf(source));
        }

        if (edge.Pair >= 0 && _explainedPairs.Add(edge.Pair))
        {
            WriterPair forced = pruning.ForcedPairs[edge.Pair];
            AddRefutation(forced.Key, forced.Second, forced.First, edge.Round);
        }
    }

    /// <summary>
    /// Adds the writer that a reader observed, because the reader's anti-dependencies rely on it.
    /// </summary>
    private void AddWriterRead(int key, int reader)
    {
        foreach (int writer in polygraph.WritersOf(key))
        {
            if (polygraph.ReadersOf(key, writer).Contains(reader))
            {
                _transactionIndexes.Add(writer);
            }
        }
    }

    /// <summary>
    /// Adds a cycle that rules out one order of two writers, using only edges known before a given round.
    /// </summary>
    private void AddRefutation(int key, int first, int second, int round)
    {
        _transactionIndexes.Add(first);
        _transactionIndexes.Add(second);
        OrderModel model = polygraph.Model;
        (List<int> Nodes, List<int> Labels)? best = _graph.FindPath(
            model.NextWriterOf(second),
            model.CommitOf(first),
            round
        ) ?? _graph.FindPath(model.CommitOf(second), model.CommitOf(first), round);
        foreach (int reader in polygraph.ReadersOf(key, first))
        {
            if (reader == second || best is not null)
            {
                continue;
            }

            bool counts = model.AntiDependencyRule switch
            {
                AntiDependency.OrdersUpdates => polygraph.Writes(reader, key),
                _ => true,
            };
            best = counts ? _graph.FindPath(model.CommitOf(second), model.BeginOf(reader), round) : null;
            if (best is not null)
            {
                _transactionIndexes.Add(reader);
            }
        }

        if (best is { } path)
        {
            AddPath(path.Nodes);
        }
    }

    private static LabelledGraph BuildGraphByRound(Polygraph polygraph)
    {
        LabelledGraph graph = new(polygraph.NodeCount);
        foreach (KnownEdge edge in polygraph.KnownEdges)
        {
            graph.Add(edge.Source, edge.Target, edge.Round);
        }

        return graph;
    }
}
