using Simulation.Checkers.Transactions.Graphs;

namespace Simulation.Checkers.Transactions.Registers;

/// <summary>An edge that the history implies or pruning inferred.</summary>
/// <param name="Source">The source node.</param>
/// <param name="Target">The target node.</param>
/// <param name="Kind">The edge's kind, or <see cref="EdgeKinds.None"/> for the edge from a transaction's
/// begin to its commit.</param>
/// <param name="Key">The key that the edge concerns, or -1.</param>
/// <param name="Round">The pruning round that inferred the edge, or 0 if it comes from the history.</param>
/// <param name="Pair">The index of the writer pair that forced the edge, or -1.</param>
internal readonly record struct KnownEdge(
    int Source,
    int Target,
    EdgeKinds Kind,
    int Key,
    int Round,
    int Pair
);

/// <summary>Two writers of a key whose order the history does not reveal.</summary>
/// <param name="Key">The key's id.</param>
/// <param name="First">The polygraph index of one writer.</param>
/// <param name="Second">The polygraph index of a writer that was invoked later.</param>
internal readonly record struct WriterPair(int Key, int First, int Second);

/// <summary>
/// The known ordering edges between transactions, plus a choice for each pair of writers to a key: which one
/// comes first, together with its readers.
/// </summary>
/// <remarks>Source: Papadimitriou, "The Serializability of Concurrent Database Updates", JACM 1979.</remarks>
internal sealed class Polygraph
{
    private readonly List<KnownEdge> _knownEdges = [];
    private readonly Dictionary<(int Key, int Writer), List<int>> _readersByWrite = [];
    private readonly List<(int Key, int Reader)> _initialReaders = [];
    private readonly List<int> _keys = [];
    private readonly Dictionary<int, List<int>> _writersByKey = [];

    /// <summary>Builds the polygraph of a set of transactions.</summary>
    /// <param name="facts">The resolved reads and writes.</param>
    /// <param name="model">The model that determines the edges.</param>
    /// <param name="transactions">The transactions, in ascending order. Reads from other transactions are
    /// ignored.</param>
    public Polygraph(RegisterFacts facts, OrderModel model, IReadOnlyList<int> transactions)
    {
        Facts = facts;
        Model = model;
        Transactions = transactions;
        NodeCount = transactions.Count * (model.HasSnapshots ? 2 : 1);
        int[] indexes = new int[facts.Log.Count];
        Array.Fill(indexes, -1);
        for (int index = 0; index < transactions.Count; index++)
        {
            indexes[transactions[index]] = index;
        }

        AddOrderEdges(indexes);
        CollectReadsAndWriters(indexes);
        AddInitialReads();
        foreach ((int key, int first, int second) in facts.KnownOrders)
        {
            if (indexes[first] >= 0 && indexes[second] >= 0)
            {
                AddWriterOrder(key, indexes[first], indexes[second], round: 0, pair: -1);
            }
        }
    }

    public RegisterFacts Facts { get; }

    public OrderModel Model { get; }

    /// <summary>The transactions. Other members refer to them by their index in this list.</summary>
    public IReadOnlyList<int> Transactions { get; }

    public int NodeCount { get; }

    /// <summary>All edges known so far.</summary>
    public IReadOnlyList<KnownEdge> KnownEdges => _knownEdges;

    /// <summary>The written keys, in order of first write.</summary>
    public IReadOnlyList<int> Keys => _keys;

    /// <summary>The reads of each key's initial value.</summary>
    public IReadOnlyList<(int Key, int Reader)> InitialReaders => _initialReaders;

    /// <summary>Returns the indexes of a key's writers, in ascending order.</summary>
    public IReadOnlyList<int> WritersOf(int key) =>
        _writersByKey.TryGetValue(key, out List<int>? list) ? list : [];

    /// <summary>
    /// Returns the indexes of the transactions that read a key from a writer, in ascending order.
    /// </summary>
    public IReadOnlyList<int> ReadersOf(int key, int writer) =>
        _readersByWrite.TryGetValue((key, writer), out List<int>? list) ? list : [];

    /// <summary>Returns whether the transaction at an index writes a key.</summary>
    public bool Writes(int index, int key) => Facts.Writes(Transactions[index], key);

    /// <summary>Adds the edges implied by ordering one writer of a key before another.</summary>
    public void AddWriterOrder(int key, int first, int second, int round, int pair) =>
        ForEachEdge(key, first, second, (source, target, kind) =>
            _knownEdges.Add(new KnownEdge(source, target, kind, key, round, pair))
        );

    /// <summary>Adds an inferred edge.</summary>
    public void AddKnownEdge(in KnownEdge edge) => _knownEdges.Add(edge);

    /// <summary>
    /// Invokes a callback for each edge implied by ordering one writer of a key before another.
    /// </summary>
    public void ForEachEdge(int key, int first, int second, Action<int, int, EdgeKinds> visit)
    {
        visit(Model.CommitOf(first), Model.NextWriterOf(second), EdgeKinds.WriteWrite);
        if (!Model.HasAntiEdges)
        {
            return;
        }

        foreach (int reader in ReadersOf(key, first))
        {
            if (
                reader != second
                && (Model.AntiDependencyRule == AntiDependency.Ordered || Writes(reader, key))
            )
            {
                visit(Model.BeginOf(reader), Model.CommitOf(second), EdgeKinds.ReadWrite);
            }
        }
    }

    /// <summary>Builds the graph of all known edges.</summary>
    public DependencyGraph BuildGraph()
    {
        GraphBuilder builder = new(NodeCount, _knownEdges.Count);
        foreach (KnownEdge edge in _knownEdges)
        {
            // Represent the edge from a transaction's begin to its commit as a session edge.
            builder.Add(
                edge.Source,
                edge.Target,
                edge.Kind == EdgeKinds.None ? EdgeKinds.Session : edge.Kind
            );
        }

        return builder.Build();
    }

    private void AddOrderEdges(int[] indexes)
    {
        if (Model.HasSnapshots)
        {
            for (int index = 0; index < Transactions.Count; index++)
            {
                _knownEdges.Add(
                    new KnownEdge(Model.BeginOf(index), Model.CommitOf(index), EdgeKinds.None, -1, 0, -1)
                );
            }
        }

        if (Model.Order == EdgeKinds.None)
        {
            return;
        }

        bool[] isPresent = Array.ConvertAll(indexes, index => index >= 0);
        GraphBuilder builder = new(indexes.Length, indexes.Length * 2);
        if (Model.Order == EdgeKinds.Session)
        {
            OrderEdges.AddSessions(Facts.Log, isPresent, builder);
        }
        else
        {
            OrderEdges.AddRealtime(Facts.Log, isPresent, builder);
        }

        DependencyGraph order = builder.Build();
        foreach (int transaction in Transactions)
        {
            for (int edge = order.EdgeStartOf(transaction); edge < order.EdgeEndOf(transaction); edge++)
            {
                AddKnownEdge(indexes[transaction], indexes[order.Targets[edge]], Model.Order, -1);
            }
        }
    }

    private void AddKnownEdge(int source, int target, EdgeKinds kind, int key) =>
        _knownEdges.Add(new KnownEdge(Model.CommitOf(source), Model.BeginOf(target), kind, key, 0, -1));

    private void CollectReadsAndWriters(int[] indexes)
    {
        for (int index = 0; index < Transactions.Count; index++)
        {
            int transaction = Transactions[index];
            foreach (int key in Facts.WriteKeysOf(transaction))
            {
                if (!_writersByKey.TryGetValue(key, out List<int>? writers))
                {
                    _writersByKey.Add(key, writers = []);
                    _keys.Add(key);
                }

                writers.Add(index);
            }

            ReadOnlySpan<int> keys = Facts.ReadKeysOf(transaction);
            ReadOnlySpan<int> readFrom = Facts.ReadWritersOf(transaction);
            for (int i = 0; i < keys.Length; i++)
            {
                if (readFrom[i] == RegisterFacts.InitialWriter)
                {
                    _initialReaders.Add((keys[i], index));
                }
                else if (indexes[readFrom[i]] is var writer and >= 0)
                {
                    AddRead(keys[i], writer, index);
                }
            }
        }
    }

    private void AddRead(int key, int writer, int reader)
    {
        AddKnownEdge(writer, reader, EdgeKinds.WriteRead, key);
        (int, int) at = (key, writer);
        if (!_readersByWrite.TryGetValue(at, out List<int>? readers))
        {
            _readersByWrite.Add(at, readers = []);
        }

        if (readers.Count == 0 || readers[^1] != reader)
        {
            readers.Add(reader);
        }
    }

    /// <summary>Orders each reader of a key's initial value before all writers of the key.</summary>
    private void AddInitialReads()
    {
        if (!Model.HasAntiEdges)
        {
            return;
        }

        foreach ((int key, int reader) in _initialReaders)
        {
            if (Model.AntiDependencyRule == AntiDependency.OrdersUpdates && !Writes(reader, key))
            {
                continue;
            }

            foreach (int writer in WritersOf(key))
            {
                if (writer != reader)
                {
                    _knownEdges.Add(
                        new KnownEdge(
                            Model.BeginOf(reader),
                            Model.CommitOf(writer),
                            EdgeKinds.ReadWrite,
                            key,
                            0,
                            -1
                        )
                    );
                }
            }
        }
    }
}
