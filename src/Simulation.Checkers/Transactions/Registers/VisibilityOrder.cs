using Simulation.Checkers.Transactions.Graphs;

namespace Simulation.Checkers.Transactions.Registers;

/// <summary>
/// The edges that a <see cref="VisibilityModel"/> forces: write-read edges, session or real-time edges, and
/// write-write edges inferred from what readers observed.
/// </summary>
/// <remarks>
/// Source: Møldrup and Pavlogiannis, "AWDIT: An Optimal Weak Database Isolation Tester", PLDI 2025. Edges
/// that a path of other edges implies are omitted.
/// </remarks>
internal sealed class VisibilityOrder
{
    private readonly RegisterFacts _facts;
    private readonly VisibilityModel _model;
    private readonly GraphBuilder _builder;
    private readonly int[] _lastReaderByWriter;
    private readonly int[] _firstRead;
    private readonly int[] _lastReaderByKey;
    private readonly int[] _firstWriter;
    private readonly int[] _secondWriter;
    private readonly List<int> _keysRead = [];

    private VisibilityOrder(RegisterFacts facts, VisibilityModel model)
    {
        _facts = facts;
        _model = model;
        _builder = new GraphBuilder(facts.Log.Count, facts.Log.StepCount);
        _lastReaderByWriter = CreateUnsetArray(facts.Log.Count);
        _firstRead = new int[facts.Log.Count];
        _lastReaderByKey = CreateUnsetArray(facts.Log.KeyCount);
        _firstWriter = new int[facts.Log.KeyCount];
        _secondWriter = new int[facts.Log.KeyCount];
    }

    /// <summary>
    /// A read of a key's initial value by a transaction that should have seen a write, or null.
    /// </summary>
    public StaleInitialRead? StaleRead { get; private set; }

    /// <summary>The graph of forced edges. Not meaningful if there is a <see cref="StaleRead"/> read.</summary>
    public DependencyGraph Graph { get; private set; } = new([0], [], []);

    /// <summary>Whether a budget ran out before all edges were found.</summary>
    public bool IsIncomplete { get; private set; }

    /// <summary>Computes the forced edges.</summary>
    /// <param name="facts">The resolved reads and writes.</param>
    /// <param name="model">The model to check.</param>
    /// <param name="stepsMax">The budget for computing causal visibility.</param>
    public static VisibilityOrder Of(RegisterFacts facts, VisibilityModel model, long stepsMax)
    {
        VisibilityOrder order = new(facts, model);
        order.AddReadEdges();
        order.AddOrderEdges();
        switch (model.Visibility)
        {
            case Visibility.None:
                break;
            case Visibility.EarlierReads:
                order.AddEarlierReadEdges();
                break;
            case Visibility.Direct:
                order.AddDirectEdges();
                break;
            case Visibility.Causal:
                order.AddCausalEdges(stepsMax);
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(model), model.Visibility, "no such visibility");
        }

        if (model.Visibility != Visibility.Causal)
        {
            order.Graph = order._builder.Build();
        }

        return order;
    }

    private static int[] CreateUnsetArray(int count)
    {
        int[] stamps = new int[count];
        Array.Fill(stamps, -1);
        return stamps;
    }

    private void AddReadEdges()
    {
        for (int reader = 0; reader < _facts.Log.Count; reader++)
        {
            int previous = RegisterFacts.InitialWriter;
            foreach (int writer in _facts.ReadWritersOf(reader))
            {
                if (writer != RegisterFacts.InitialWriter && writer != previous)
                {
                    _builder.Add(writer, reader, EdgeKinds.WriteRead);
                }

                previous = writer;
            }
        }
    }

    private void AddOrderEdges()
    {
        if (_model.Order == EdgeKinds.Session)
        {
            OrderEdges.AddSessions(_facts.Log, _facts.IsPresent, _builder);
        }
        else if (_model.Order == EdgeKinds.Realtime)
        {
            OrderEdges.AddRealtime(_facts.Log, _facts.IsPresent, _builder);
        }
    }

    /// <summary>
    /// Scans each transaction's reads backwards, keeping the next two writers observed for each key. Edges to
    /// later writers follow transitively.
    /// </summary>
    private void AddEarlierReadEdges()
    {
        for (int reader = 0; reader < _facts.Log.Count; reader++)
        {
            ReadOnlySpan<int> keys = _facts.ReadKeysOf(reader);
            ReadOnlySpan<int> writers = _facts.ReadWritersOf(reader);
            if (keys.Length < 2)
            {
                continue;
            }

            _keysRead.Clear();
            for (int i = 0; i < keys.Length; i++)
            {
                if (writers[i] != RegisterFacts.InitialWriter && _lastReaderByWriter[writers[i]] != reader)
                {
                    _lastReaderByWriter[writers[i]] = reader;
                    _firstRead[writers[i]] = i;
                }
            }

            for (int i = keys.Length - 1; i >= 0; i--)
            {
                if (writers[i] != RegisterFacts.InitialWriter && _firstRead[writers[i]] == i)
                {
                    OrderBefore(writers[i], reader);
                }

                RecordRead(reader, keys[i], writers[i]);
            }
        }
    }

    private void AddDirectEdges()
    {
        SessionWriters sessions = new(_facts);
        for (int reader = 0; reader < _facts.Log.Count; reader++)
        {
            ReadOnlySpan<int> keys = _facts.ReadKeysOf(reader);
            ReadOnlySpan<int> writers = _facts.ReadWritersOf(reader);
            _keysRead.Clear();
            for (int i = keys.Length - 1; i >= 0; i--)
            {
                RecordRead(reader, keys[i], writers[i]);
            }

            foreach (int writer in writers)
            {
                if (writer != RegisterFacts.InitialWriter && _lastReaderByWriter[writer] != reader)
                {
                    _lastReaderByWriter[writer] = reader;
                    OrderBefore(writer, reader);
                }
            }

            if (_model.Order == EdgeKinds.Session && _facts.IsPresent[reader])
            {
                foreach (int key in _keysRead)
                {
                    if (sessions.LastWriterBefore(reader, key) is var last and >= 0)
                    {
                        OrderBefore(last, reader, key);
                    }
                }

                sessions.Add(reader);
            }
        }
    }

    private void AddCausalEdges(long stepsMax)
    {
        DependencyGraph known = _builder.Build();
        StrongComponents components = StrongComponents.Find(known, (EdgeKinds)byte.MaxValue);
        Graph = known;
        if (!components.IsAcyclic)
        {
            return;
        }

        CausalPast past = new(_facts, known, _model.Order == EdgeKinds.Session);
        IsIncomplete = !past.ForEachVisibleWriter(AddVisibleWriter, stepsMax);
        Graph = _builder.Build();
    }

    private void AddVisibleWriter(int writer, int reader, int key, int readFrom)
    {
        if (writer == readFrom)
        {
            return;
        }

        if (readFrom == RegisterFacts.InitialWriter)
        {
            StaleRead ??= new StaleInitialRead(writer, reader, key);
        }
        else
        {
            _builder.Add(writer, readFrom, EdgeKinds.WriteWrite);
        }
    }

    private void RecordRead(int reader, int key, int writer)
    {
        if (_lastReaderByKey[key] != reader)
        {
            _lastReaderByKey[key] = reader;
            _firstWriter[key] = writer;
            _secondWriter[key] = writer;
            _keysRead.Add(key);
        }
        else if (_firstWriter[key] != writer)
        {
            _secondWriter[key] = _firstWriter[key];
            _firstWriter[key] = writer;
        }
    }

    /// <summary>
    /// Orders a visible transaction before the writers that the recorded reads observed. Iterates over the
    /// smaller key set.
    /// </summary>
    private void OrderBefore(int visible, int reader)
    {
        ReadOnlySpan<int> written = _facts.WriteKeysOf(visible);
        if (written.Length <= _keysRead.Count)
        {
            foreach (int key in written)
            {
                if (_lastReaderByKey[key] == reader)
                {
                    OrderBefore(visible, reader, key);
                }
            }
        }
        else
        {
            foreach (int key in _keysRead)
            {
                if (written.BinarySearch(key) >= 0)
                {
                    OrderBefore(visible, reader, key);
                }
            }
        }
    }

    private void OrderBefore(int visible, int reader, int key)
    {
        AddVisibleWriter(visible, reader, key, _firstWriter[key]);
        if (_secondWriter[key] != _firstWriter[key])
        {
            AddVisibleWriter(visible, reader, key, _secondWriter[key]);
        }
    }
}

/// <summary>A read of nil by a transaction to which a write of the key was visible.</summary>
/// <param name="Writer">The visible writer.</param>
/// <param name="Reader">The transaction that read nil.</param>
/// <param name="Key">The key's id.</param>
internal readonly record struct StaleInitialRead(int Writer, int Reader, int Key);
