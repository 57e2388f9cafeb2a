using Simulation.Checkers.Transactions.Graphs;
using Simulation.Kernel;

namespace Simulation.Checkers.Transactions.Registers;

/// <summary>The outcome of pruning.</summary>
internal enum PruningResult
{
    /// <summary>Every pair is ordered and there is no contradiction.</summary>
    Settled,

    /// <summary>Some pairs can still be ordered either way.</summary>
    Open,

    /// <summary>No valid order exists.</summary>
    Contradiction,

    /// <summary>The graph exceeds a size limit, or the budget ran out.</summary>
    TooLarge,
}

/// <summary>
/// Orders each pair of writers for which the opposite order would create a cycle, and repeats until nothing
/// changes.
/// </summary>
/// <remarks>
/// Source: Tan et al., "Cobra", OSDI 2020, section 4.3; Huang et al., "Efficient Black-Box Checking of
/// Snapshot Isolation in Databases", VLDB 2023, section 4.2.
/// </remarks>
internal sealed class Pruning(Polygraph polygraph)
{
    /// <summary>The reachability table of 45,000 nodes takes 127 MB.</summary>
    public const int MaxNodes = 45_000;

    private const int MaxPairs = 20_000_000;

    private readonly OrderModel _model = polygraph.Model;
    private List<WriterPair> _unorderedPairs = [];
    private Reachability? _reachability;

    /// <summary>The pairs that are still unordered.</summary>
    public IReadOnlyList<WriterPair> UnorderedPairs => _unorderedPairs;

    /// <summary>The graph of known edges as of the latest round.</summary>
    public DependencyGraph Graph { get; private set; } = polygraph.BuildGraph();

    /// <summary>The components of <see cref="Graph"/>.</summary>
    public StrongComponents? Components { get; private set; }

    /// <summary>
    /// The pair for which neither order is valid, or a writer and a reader if <see cref="IsBackPath"/> is
    /// true. Null if the known graph itself has a cycle.
    /// </summary>
    public WriterPair? Contradiction { get; private set; }

    /// <summary>Whether <see cref="Contradiction"/> is a forbidden path from a writer to a reader.</summary>
    public bool IsBackPath { get; private set; }

    /// <summary>The pairs that pruning ordered, indexed by <see cref="KnownEdge.Pair"/>.</summary>
    public List<WriterPair> ForcedPairs { get; } = [];

    /// <summary>The number of rounds so far.</summary>
    public int Round { get; private set; }

    /// <summary>Enumerates all writer pairs and prunes them.</summary>
    public PruningResult Run(ref long steps)
    {
        if (polygraph.NodeCount > MaxNodes)
        {
            return PruningResult.TooLarge;
        }

        long pairs = 0;
        foreach (int key in polygraph.Keys)
        {
            IReadOnlyList<int> writers = polygraph.WritersOf(key);
            pairs += (long)writers.Count * (writers.Count - 1) / 2;
        }

        if (pairs > MaxPairs)
        {
            return PruningResult.TooLarge;
        }

        _unorderedPairs = new List<WriterPair>((int)pairs);
        foreach (int key in polygraph.Keys)
        {
            IReadOnlyList<int> writers = polygraph.WritersOf(key);
            for (int second = 1; second < writers.Count; second++)
            {
                for (int first = 0; first < second; first++)
                {
                    _unorderedPairs.Add(new WriterPair(key, writers[first], writers[second]));
                }
            }
        }

        return Continue(ref steps);
    }

    /// <summary>Assumes an order for an unordered pair and continues pruning.</summary>
    public PruningResult Assume(WriterPair pair, ref long steps)
    {
        _unorderedPairs.Remove(pair);
        Round++;
        polygraph.AddWriterOrder(pair.Key, pair.First, pair.Second, Round, -1);
        return Continue(ref steps);
    }

    private PruningResult Continue(ref long steps)
    {
        while (steps > 0)
        {
            RunCancellation.ThrowIfRequested();
            Graph = polygraph.BuildGraph();
            Components = StrongComponents.Find(Graph, (EdgeKinds)byte.MaxValue);
            if (!Components.IsAcyclic)
            {
                return PruningResult.Contradiction;
            }

            _reachability = new Reachability(Graph, Components);
            steps -= Graph.EdgeCount + _unorderedPairs.Count;
            int before = _unorderedPairs.Count;
            if (!PruneOnce())
            {
                return PruningResult.Contradiction;
            }

            if (_unorderedPairs.Count == before)
            {
                return FindBackPath() ? PruningResult.Contradiction
                    : before == 0 ? PruningResult.Settled
                    : PruningResult.Open;
            }
        }

        return PruningResult.TooLarge;
    }

    private bool PruneOnce()
    {
        Round++;
        int kept = 0;
        for (int i = 0; i < _unorderedPairs.Count; i++)
        {
            WriterPair pair = _unorderedPairs[i];
            bool canFirst = IsPossible(pair.Key, pair.First, pair.Second);
            bool canSecond = IsPossible(pair.Key, pair.Second, pair.First);
            if (!canFirst && !canSecond)
            {
                Contradiction = pair;
                return false;
            }

            if (canFirst && canSecond)
            {
                _unorderedPairs[kept++] = pair;
            }
            else
            {
                (int first, int second) = canFirst ? (pair.First, pair.Second) : (pair.Second, pair.First);
                ForcedPairs.Add(new WriterPair(pair.Key, first, second));
                AddMissingEdges(pair.Key, first, second);
            }
        }

        _unorderedPairs.RemoveRange(kept, _unorderedPairs.Count - kept);
        return true;
    }

    private void AddMissingEdges(int key, int first, int second)
    {
        int pair = ForcedPairs.Count - 1;
        polygraph.ForEachEdge(key, first, second, (source, target, kind) =>
        {
            if (!_reachability!.HasPath(source, target))
            {
                polygraph.AddKnownEdge(new KnownEdge(source, target, kind, key, Round, pair));
            }
        });
    }

    /// <summary>Returns whether an order of two writers creates no cycle with the known edges.</summary>
    private bool IsPossible(int key, int first, int second)
    {
        int target = _model.CommitOf(second);
        if (_reachability!.HasPath(_model.NextWriterOf(second), _model.CommitOf(first)))
        {
            return false;
        }

        if (_model.ExcludesWriters && _reachability.HasPath(target, _model.CommitOf(first)))
        {
            return false;
        }

        foreach (int reader in polygraph.ReadersOf(key, first))
        {
            if (reader != second && HasBackPath(key, first, second, reader))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>
    /// Returns whether a forbidden path leads from a writer to a reader that missed its write.
    /// </summary>
    private bool HasBackPath(int key, int seen, int writer, int reader) =>
        ForbiddenPath.Find(polygraph, _reachability!, key, seen, writer, reader) >= 0;

    /// <summary>
    /// Looks for a forbidden path from a writer to a reader that missed its write. Applies only to models
    /// without anti-dependency edges.
    /// </summary>
    private bool FindBackPath()
    {
        if (_model.HasAntiEdges)
        {
            return false;
        }

        foreach ((int key, int reader) in polygraph.InitialReaders)
        {
            foreach (int writer in polygraph.WritersOf(key))
            {
                if (writer != reader && HasBackPath(key, -1, writer, reader))
                {
                    (Contradiction, IsBackPath) = (new WriterPair(key, writer, reader), true);
                    return true;
                }
            }
        }

        foreach (int key in polygraph.Keys)
        {
            foreach (int first in polygraph.WritersOf(key))
            {
                foreach (int reader in polygraph.ReadersOf(key, first))
                {
                    if (FindOverwriter(key, first, reader) is var second and >= 0)
                    {
                        (Contradiction, IsBackPath) = (new WriterPair(key, second, reader), true);
                        return true;
                    }
                }
            }
        }

        return false;
    }

    private int FindOverwriter(int key, int first, int reader)
    {
        foreach (int second in polygraph.WritersOf(key))
        {
            if (
                second != reader
                && second != first
                && _reachability!.HasPath(first, second)
                && HasBackPath(key, first, second, reader)
            )
            {
                return second;
            }
        }

        return -1;
    }
}
