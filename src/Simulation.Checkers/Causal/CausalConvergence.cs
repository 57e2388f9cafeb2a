using Simulation.Checkers.Sessions;

namespace Simulation.Checkers.Causal;

/// <summary>
/// Checks causal convergence: there is one total order of writes that respects causality, and each read
/// returns the last write in its causal past. Any other write to the same key in a read's causal past must
/// precede the write that the read returned. The model holds if and only if these edges and the causal order
/// are acyclic.
/// </summary>
/// <remarks>
/// Listing all edges would cost steps times sessions. The check instead adds only the edges that a
/// <see cref="CandidateOrder"/> contradicts, and sorts again until it contradicts none.
/// Source: Bouajjani et al., "On verifying causal consistency", POPL 2017, section 3 (CCv) and the bad
/// patterns of section 5.
/// </remarks>
internal sealed class CausalConvergence
{
    /// <summary>The number of passes after which all edges are listed instead, which takes only one more.</summary>
    private const int MaxLazyPasses = 12;

    /// <summary>The cost of sorting, in visits per step.</summary>
    private const int SortCost = 8;

    private readonly SessionLog _log;
    private readonly WorkBudget _budget;
    private readonly List<int>?[] _earlierWrites;

    /// <summary>The read that requires each edge.</summary>
    private readonly Dictionary<(int Before, int Step), int> _reasons = [];

    /// <summary>The last walk that visited each step. A walk covers the causal past of one chain of reads.</summary>
    private readonly int[] _walkByStep;

    /// <summary>For each key, a linked list of the writes that a walk has visited since the key's last read.</summary>
    private readonly (int Walk, int First)[] _visibleByKey;
    private readonly int[] _nextVisible;
    private readonly Stack<int> _pending = new();
    private CandidateOrder _order;
    private int _walk;
    private bool _isContradicted;

    private CausalConvergence(SessionLog log, CandidateOrder order, WorkBudget budget)
    {
        _log = log;
        _order = order;
        _budget = budget;
        _earlierWrites = new List<int>?[log.Count];
        _walkByStep = new int[log.Count];
        _visibleByKey = new (int, int)[log.KeyCount];
        _nextVisible = new int[log.Count];
    }

    /// <summary>Checks a log. If the model holds, <paramref name="order"/> orders the writes as it requires.</summary>
    public static SessionDecision Decide(
        SessionLog log,
        WorkBudget budget,
        out CandidateOrder? order,
        int lazyPasses = MaxLazyPasses
    )
    {
        if (log.CandidateOrder is null)
        {
            order = CandidateOrder.Of(log, null, out List<int>? cycle);
            return new SessionDecision(cycle, -1);
        }

        CausalConvergence check = new(log, log.CandidateOrder, budget);
        SessionDecision decision = check.Run(lazyPasses);
        order = check._order;
        return decision;
    }

    private SessionDecision Run(int lazyPasses)
    {
        // No later read follows the read of an indeterminate compare-and-set, so it forms its own chain.
        int[][] chains =
        [
            .. Enumerable.Range(0, _log.SessionCount).Select(_log.CompletedReadsOf),
            .. Enumerable
                .Range(0, _log.Count)
                .Where(step => !_log.IsWrite(step) && _log.IsIndeterminate(step))
                .Select(read => (int[])[read]),
        ];
        for (int pass = 0; pass < lazyPasses; pass++)
        {
            CandidateOrder before = _order;
            SessionDecision decision = RunPass(chains, isLazy: true);
            if (!decision.Holds || _order == before)
            {
                return decision;
            }
        }

        return RunPass(chains, isLazy: false);
    }

    /// <summary>Walks each chain once. Sorts whenever the walks have cost as much, to find a cycle early.</summary>
    private SessionDecision RunPass(int[][] chains, bool isLazy)
    {
        long sortedAt = _budget.Visits;
        foreach (int[] reads in chains)
        {
            List<int>? conflict = Walk(isLazy ? Array.FindAll(reads, _order.IsStale) : reads, isLazy);
            if (_budget.Visits - sortedAt > (long)SortCost * _log.Count || _budget.IsExhausted)
            {
                conflict ??= SortAgain();
                sortedAt = _budget.Visits;
            }

            if (conflict is not null)
            {
                return new SessionDecision(conflict, -1);
            }

            if (_budget.IsExhausted)
            {
                return SessionDecision.Unknown(_budget.Reason);
            }
        }

        return new SessionDecision(SortAgain(), -1);
    }

    /// <summary>Makes the order respect all edges. Returns a conflict if they form a cycle.</summary>
    private List<int>? SortAgain()
    {
        if (!_isContradicted)
        {
            return null;
        }

        _isContradicted = false;
        _budget.Spend(((long)SortCost * _log.Count) + _reasons.Count);
        _order = CandidateOrder.Of(_log, _earlierWrites, out List<int>? cycle) ?? _order;
        return cycle is null ? null : BuildWitness(cycle);
    }

    /// <summary>
    /// Adds the edges that a chain of reads requires. Returns a conflict if a write precedes a read of the initial
    /// value.
    /// </summary>
    private List<int>? Walk(int[] reads, bool isLazy)
    {
        _walk++;
        int[] horizons = isLazy ? _order.HorizonsOf(reads) : new int[reads.Length];
        for (int i = 0; i < reads.Length; i++)
        {
            int read = reads[i];
            int source = _log.SourceWrites[read];
            VisitPast(read, horizons[i]);
            for (int write = FirstVisible(_log.Keys[read]); write >= 0; write = _nextVisible[write])
            {
                if (source < 0)
                {
                    return [.. FindCausalPath(write, read).Order()];
                }

                bool isBackward = _order.PositionOf(write) > _order.PositionOf(source);
                if ((isLazy ? isBackward : write != source) && _reasons.TryAdd((write, source), read))
                {
                    (_earlierWrites[source] ??= []).Add(write);
                    _isContradicted |= isBackward;
                    _budget.Spend(visits: 0, edges: 1);
                }
            }

            // The source follows all these writes, so it represents them for the key's next read.
            if (source >= 0)
            {
                _visibleByKey[_log.Keys[read]] = (_walk, source);
                _nextVisible[source] = SessionLog.NoStep;
            }
        }

        return null;
    }

    private int FirstVisible(int key) =>
        _visibleByKey[key].Walk == _walk ? _visibleByKey[key].First : SessionLog.NoStep;

    /// <summary>Collects the writes in a read's causal past, back to a position in the order.</summary>
    private void VisitPast(int read, int horizon)
    {
        int visits = 0;
        Push(read, horizon);
        while (_pending.TryPop(out int step))
        {
            visits++;
            if (_log.IsWrite(step))
            {
                _nextVisible[step] = FirstVisible(_log.Keys[step]);
                _visibleByKey[_log.Keys[step]] = (_walk, step);
            }

            Push(_log.PreviousStep[step], horizon);
            Push(_log.IsCasWrite(step) ? step - 1 : _log.SourceWrites[step], horizon);
        }

        _budget.Spend(visits);
    }

    private void Push(int step, int horizon)
    {
        if (step >= 0 && _walkByStep[step] != _walk && _order.PositionOf(step) >= horizon)
        {
            _walkByStep[step] = _walk;
            _pending.Push(step);
        }
    }

    private List<int> BuildWitness(List<int> cycle)
    {
        SortedSet<int> all = [.. cycle];
        for (int i = 0; i < cycle.Count; i++)
        {
            if (_reasons.TryGetValue((cycle[i], cycle[(i + 1) % cycle.Count]), out int read))
            {
                all.UnionWith(FindCausalPath(cycle[i], read));
            }
        }

        return [.. all];
    }

    /// <summary>Returns a causal path between two steps, including both ends.</summary>
    private List<int> FindCausalPath(int from, int to)
    {
        Dictionary<int, int> successors = new() { [to] = -1 };
        Queue<int> queue = new([to]);
        while (queue.TryDequeue(out int step) && step != from)
        {
            (int first, int second) = Guarantee.CausalConvergence.PredecessorsOf(_log, step, session: -1);
            foreach (int before in (int[])[first, second, _log.SourceWrites[step]])
            {
                if (
                    before >= 0
                    && _order.PositionOf(before) >= _order.PositionOf(from)
                    && successors.TryAdd(before, step)
                )
                {
                    queue.Enqueue(before);
                }
            }
        }

        List<int> path = [];
        for (int step = from; step >= 0; step = successors[step])
        {
            path.Add(step);
            if (_log.SourceWrites[step] >= 0)
            {
                path.Add(_log.SourceWrites[step]);
            }
        }

        return path;
    }
}
