using Simulation.Checkers.Causal;
using Simulation.Checkers.Transactions.Graphs;

namespace Simulation.Checkers.Sessions;

/// <summary>
/// Checks whether a session has a valid view under a guarantee that orders its reads. Each step is assigned a
/// batch: the index of the first read that it must precede. If a write falls in the interval during which
/// another write to its key is read, it moves to an earlier batch. At the fixed point, the batches form a
/// view if no two writes to a key are read in overlapping intervals and no batch contains a cycle.
/// </summary>
/// <remarks>
/// Visiting the whole past of every session would cost steps times sessions. The check therefore first assumes that
/// each read sees all steps before its horizon in the <see cref="CandidateOrder"/>. Those that have no batch yet get
/// none, and precede the read's batch in that order. A view that is found this way is valid, but a conflict may be
/// due to the assumption. The horizons then move back, until they are all zero and the check is exact.
/// Source: Bouajjani, Enea, Guerraoui and Hamza, "On verifying causal consistency", POPL 2017, section 5
/// (causal memory). Batches compute that paper's saturation in near-linear time.
/// </remarks>
internal sealed class ViewCheck
{
    private const int NoBatch = int.MaxValue;
    private const int MarginGrowth = 8;

    /// <summary>The size above which a conflict is reduced to one cycle before it is shrunk.</summary>
    private const int MaxConflictSteps = 1_000;

    private readonly SessionLog _log;
    private readonly Guarantee _guarantee;
    private readonly CandidateOrder? _order;
    private readonly WorkBudget _budget;

    /// <summary>The last session that read each key.</summary>
    private readonly int[] _readerByKey;
    private readonly int[] _batchByStep;
    private readonly int[] _entryByStep;
    private readonly int[] _nodeByStep;
    private readonly int[] _initialRead;
    private readonly List<(int Step, int Cause, int Earlier, int Read)> _entries = [];
    private readonly List<int> _batchedSteps = [];
    private readonly List<int> _batchedWrites = [];
    private readonly Stack<(int Step, int Cause)> _pendingSteps = new();
    private readonly List<(int Before, int After)> _edges = [];
    private int _session;
    private int[] _reads = [];
    private int[] _horizons = [];

    public ViewCheck(SessionLog log, Guarantee guarantee, CandidateOrder? order, WorkBudget budget)
    {
        _log = log;
        _guarantee = guarantee;
        _order = order;
        _budget = budget;
        _readerByKey = new int[log.KeyCount];
        _batchByStep = new int[log.Count];
        _entryByStep = new int[log.Count];
        _nodeByStep = new int[log.Count];
        _initialRead = new int[log.KeyCount];
        Array.Fill(_readerByKey, -1);
        Array.Fill(_initialRead, -1);
        Array.Fill(_batchByStep, NoBatch);
    }

    private bool IsExact => _horizons is [] or [.., 0];

    /// <summary>
    /// Returns distinct steps, in ascending order, that rule out every view for the session. Returns null if
    /// it has a valid view or the budget runs out.
    /// </summary>
    public List<int>? FindConflict(int session)
    {
        ClearInitialReads();
        _session = session;
        _reads = _log.CompletedReadsOf(session);
        if (_order is not null && !Array.Exists(_reads, _order.IsStale))
        {
            return null;
        }

        Array.ForEach(_reads, read => _readerByKey[_log.Keys[read]] = session);
        _horizons = _order?.HorizonsOf(_reads) ?? new int[_reads.Length];
        List<int>? conflict = Saturate();
        for (long margin = MarginGrowth; conflict is not null && !IsExact; margin *= MarginGrowth)
        {
            // A margin below the number of visited steps would repeat nearly the same work.
            margin = Math.Max(margin, _batchedSteps.Count);
            for (int i = 0; i < _horizons.Length; i++)
            {
                _horizons[i] = (int)Math.Max(0, _horizons[i] - margin);
            }

            conflict = Saturate();
        }

        return conflict is null ? null : BuildWitness(conflict);
    }

    /// <summary>Assigns the batches under the current horizons. Returns the steps that conflict, if any.</summary>
    private List<int>? Saturate()
    {
        foreach (int step in _batchedSteps)
        {
            _batchByStep[step] = NoBatch;
        }

        _batchedSteps.Clear();
        _batchedWrites.Clear();
        _entries.Clear();
        for (int i = 0; i < _reads.Length; i++)
        {
            MoveToBatch(_reads[i], i, cause: -1, read: -1);
        }

        Dictionary<int, int> lastRead = FindLastReads();
        while (!_budget.IsExhausted)
        {
            int moves = _entries.Count;
            MoveAssumedWrites(lastRead);
            int[] writes = SortWritesByKeyAndBatch(lastRead, out ulong[] ranks);
            _budget.Spend(_reads.Length + writes.Length);
            if (MoveInterveningWrites(writes, lastRead) is { } conflict)
            {
                return conflict;
            }

            if (_entries.Count == moves)
            {
                return FindReplacedSource(writes, ranks) ?? FindCycle();
            }
        }

        return null;
    }

    private bool IsBeforeHorizon(int step, int batch) => _order?.PositionOf(step) < _horizons[batch];

    /// <summary>
    /// Moves the writes that the horizons pass while the session still reads another write to the same key.
    /// </summary>
    private void MoveAssumedWrites(Dictionary<int, int> lastRead)
    {
        for (int i = 0; i < _reads.Length && !IsExact; i++)
        {
            int source = _log.SourceWrites[_reads[i]];
            if (source >= 0 && _batchByStep[source] < i && lastRead[source] == i)
            {
                int batch = _batchByStep[source];
                foreach (
                    int write in _order!.WritesBetween(_log.Keys[source], _horizons[batch], _horizons[i])
                )
                {
                    MoveToBatch(write, batch, cause: -1, read: -1);
                }
            }
        }
    }

    /// <summary>Finds a write that falls between a read and its source, if the source has no batch.</summary>
    private List<int>? FindReplacedSource(int[] writes, ulong[] ranks)
    {
        for (int i = 0; i < _reads.Length; i++)
        {
            int source = _log.SourceWrites[_reads[i]];
            if (source < 0 || _batchByStep[source] != NoBatch)
            {
                continue;
            }

            int found = Array.BinarySearch(ranks, RankOf(_log.Keys[source], i, isRead: false));
            int latest = found >= 0 ? found : ~found - 1;
            if (
                latest >= 0
                && _log.Keys[writes[latest]] == _log.Keys[source]
                && IsBeforeHorizon(source, _batchByStep[writes[latest]])
            )
            {
                return [writes[latest], _reads[i]];
            }
        }

        return null;
    }

    /// <summary>
    /// Moves a step and all its predecessors to the given batch, unless they are already earlier.
    /// </summary>
    private void MoveToBatch(int step, int batch, int cause, int read)
    {
        int moves = _entries.Count;
        Push(step, batch, cause);
        while (_pendingSteps.TryPop(out (int Step, int Cause) top))
        {
            if (_batchByStep[top.Step] <= batch)
            {
                continue;
            }

            bool isNew = _batchByStep[top.Step] == NoBatch;
            if (isNew)
            {
                _batchedSteps.Add(top.Step);
                if (_log.IsWrite(top.Step) && (IsExact || _readerByKey[_log.Keys[top.Step]] == _session))
                {
                    _batchedWrites.Add(top.Step);
                }
            }

            _batchByStep[top.Step] = batch;
            _entries.Add((top.Step, top.Cause, isNew ? -1 : _entryByStep[top.Step], read));
            int entry = _entries.Count - 1;
            _entryByStep[top.Step] = entry;
            read = -1;
            (int first, int second, int source) = PredecessorsOf(top.Step);
            Push(first, batch, entry);
            Push(second, batch, entry);
            Push(source, batch, entry);
        }

        _budget.Spend(Math.Max(1, _entries.Count - moves));
    }

    private void Push(int step, int batch, int cause)
    {
        if (step >= 0 && _batchByStep[step] > batch && !IsBeforeHorizon(step, batch))
        {
            _pendingSteps.Push((step, cause));
        }
    }

    /// <summary>Returns a step's distinct direct predecessors. A missing one is negative.</summary>
    private (int First, int Second, int Source) PredecessorsOf(int step)
    {
        (int first, int second) = _guarantee.PredecessorsOf(_log, step, _session);
        return (first, second == first ? SessionLog.NoStep : second, _log.SourceWrites[step]);
    }

    /// <summary>
    /// Moves writes out of the intervals in which another write to the same key is read. Returns a conflict
    /// if both writes are read, or if a write precedes a read of the initial value.
    /// </summary>
    private List<int>? MoveInterveningWrites(int[] writes, Dictionary<int, int> lastRead)
    {
        int owner = -1;
        foreach (int write in writes)
        {
            int key = _log.Keys[write];
            owner = owner >= 0 && _log.Keys[owner] == key ? owner : -1;
            if (_batchByStep[write] <= _initialRead[key])
            {
                return [write, _reads[_initialRead[key]]];
            }

            bool isRead = lastRead.TryGetValue(write, out int last);
            int lastOfOwner = owner >= 0 ? lastRead[owner] : -1;
            bool isInside = owner >= 0 && _batchByStep[write] <= lastOfOwner;
            if (isInside && isRead)
            {
                return [owner, write, _reads[lastOfOwner], _reads[last]];
            }

            if (isInside && _batchByStep[write] > _batchByStep[owner])
            {
                MoveToBatch(write, _batchByStep[owner], _entryByStep[owner], _reads[lastOfOwner]);
            }

            owner = isRead ? write : owner;
        }

        return null;
    }

    /// <summary>
    /// Returns the last read of each write, and records the last read of each key's initial value.
    /// </summary>
    private Dictionary<int, int> FindLastReads()
    {
        Dictionary<int, int> byWrite = [];
        for (int i = 0; i < _reads.Length; i++)
        {
            int source = _log.SourceWrites[_reads[i]];
            if (source >= 0)
            {
                byWrite[source] = i;
            }
            else
            {
                _initialRead[_log.Keys[_reads[i]]] = i;
            }
        }

        return byWrite;
    }

    /// <summary>
    /// Clears the array that all sessions share. With many keys and sessions, allocating one per session
    /// would cost more than the check.
    /// </summary>
    private void ClearInitialReads()
    {
        foreach (int read in _reads)
        {
            _initialRead[_log.Keys[read]] = -1;
        }
    }

    /// <summary>
    /// Returns the writes sorted by key and batch. Within a batch, the write that is read comes first.
    /// </summary>
    private int[] SortWritesByKeyAndBatch(Dictionary<int, int> lastRead, out ulong[] ranks)
    {
        int[] writes = [.. _batchedWrites];
        ranks = Array.ConvertAll(writes, write =>
            RankOf(_log.Keys[write], _batchByStep[write], lastRead.ContainsKey(write))
        );
        Array.Sort(ranks, writes);
        return writes;
    }

    private static ulong RankOf(int key, int batch, bool isRead) =>
        ((ulong)key << 32) | ((ulong)batch << 1) | (isRead ? 0UL : 1UL);

    /// <summary>
    /// Finds a cycle, given that a write that is read must follow the other writes to its key in its batch.
    /// </summary>
    private List<int>? FindCycle()
    {
        Dictionary<long, int> lastOf = [];
        foreach (int read in _reads)
        {
            int source = _log.SourceWrites[read];
            if (source >= 0 && _batchByStep[source] != NoBatch)
            {
                lastOf[KeyAndBatchOf(source)] = source;
            }
        }

        // All other edges agree with the candidate order, so a cycle needs one of these that does not.
        if (
            _order is not null
            && !_batchedWrites.Exists(write =>
                lastOf.TryGetValue(KeyAndBatchOf(write), out int last)
                && _order.PositionOf(write) > _order.PositionOf(last)
            )
        )
        {
            return null;
        }

        _budget.Spend(_batchedSteps.Count);
        return FindUnsortableSteps(lastOf);
    }

    /// <summary>Returns the steps on and after a cycle, or null if there is none.</summary>
    private List<int>? FindUnsortableSteps(Dictionary<long, int> lastOf)
    {
        // Build the graph from the marked steps only, because a session usually depends on few steps.
        for (int place = 0; place < _batchedSteps.Count; place++)
        {
            _nodeByStep[_batchedSteps[place]] = place;
        }

        List<(int Before, int After)> edges = ListEdges(lastOf);
        var graph = DependencyGraph.Build(_batchedSteps.Count, sink =>
            edges.ForEach(edge => sink.Add(edge.Before, edge.After, EdgeKinds.Session))
        );
        int[] inDegrees = new int[_batchedSteps.Count];
        foreach (int target in graph.Targets)
        {
            inDegrees[target]++;
        }

        Queue<int> ready = new(
            Enumerable.Range(0, _batchedSteps.Count).Where(place => inDegrees[place] == 0)
        );
        int done = 0;
        while (ready.TryDequeue(out int place))
        {
            done++;
            for (int edge = graph.EdgeStartOf(place); edge < graph.EdgeEndOf(place); edge++)
            {
                if (--inDegrees[graph.Targets[edge]] == 0)
                {
                    ready.Enqueue(graph.Targets[edge]);
                }
            }
        }

        return (_batchedSteps.Count - done) switch
        {
            0 => null,
            <= MaxConflictSteps => [.. _batchedSteps.Where((_, place) => inDegrees[place] > 0)],
            _ => OneCycleWithReads(inDegrees),
        };
    }

    private List<int> OneCycleWithReads(int[] inDegrees)
    {
        List<int> cycle = CausalOrder
            .FindCycle(inDegrees, visit => _edges.ForEach(edge => visit(edge.Before, edge.After)))
            .ConvertAll(place => _batchedSteps[place]);
        Dictionary<int, int> lastRead = FindLastReads();
        return [.. cycle, .. cycle.Where(lastRead.ContainsKey).Select(write => _reads[lastRead[write]])];
    }

    /// <summary>Returns the edges between graph nodes, in a list that the next call reuses.</summary>
    private List<(int Before, int After)> ListEdges(Dictionary<long, int> lastOf)
    {
        _edges.Clear();
        foreach (int step in _batchedSteps)
        {
            (int first, int second, int source) = PredecessorsOf(step);
            Add(first, step);
            Add(second, step);
            Add(source, step);
            if (_log.IsWrite(step) && lastOf.TryGetValue(KeyAndBatchOf(step), out int last))
            {
                Add(step, last);
            }
        }

        return _edges;

        void Add(int before, int after)
        {
            if (before >= 0 && before != after && _batchByStep[before] != NoBatch)
            {
                _edges.Add((_nodeByStep[before], _nodeByStep[after]));
            }
        }
    }

    private long KeyAndBatchOf(int write) => ((long)_batchByStep[write] * _log.KeyCount) + _log.Keys[write];

    /// <summary>Returns the given steps and every step that forced one of them to precede a read.</summary>
    private List<int> BuildWitness(List<int> steps)
    {
        SortedSet<int> all = [];
        HashSet<int> seen = [];
        Stack<int> pending = new();
        foreach (int step in steps)
        {
            all.Add(step);
            pending.Push(_entryByStep[step]);
        }

        while (pending.TryPop(out int entry))
        {
            if (entry < 0 || !seen.Add(entry))
            {
                continue;
            }

            (int step, int cause, int earlier, int read) = _entries[entry];
            all.Add(step);
            pending.Push(cause);
            pending.Push(earlier);
            if (read >= 0)
            {
                all.Add(read);
                pending.Push(_entryByStep[read]);
            }
        }

        return [.. all];
    }
}
