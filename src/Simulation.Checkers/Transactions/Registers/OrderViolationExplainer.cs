using Simulation.Checkers.Transactions.Anomalies;
using Simulation.Checkers.Transactions.Graphs;

namespace Simulation.Checkers.Transactions.Registers;

/// <summary>Explains why a small set of transactions violates an <see cref="OrderModel"/>.</summary>
internal sealed class OrderViolationExplainer
{
    private const long MaxSteps = 10_000_000;

    private readonly RegisterFacts _facts;
    private readonly OrderModel _model;
    private readonly RegisterExplainer _explainer;
    private readonly Polygraph _polygraph;
    private readonly Pruning _pruning;
    private readonly List<string> _assumptions = [];
    private LabelledGraph _graph = new(0);

    private OrderViolationExplainer(RegisterFacts facts, OrderModel model, IReadOnlyList<int> transactions)
    {
        _facts = facts;
        _model = model;
        _explainer = new RegisterExplainer(facts);
        _polygraph = new Polygraph(facts, model, transactions);
        _pruning = new Pruning(_polygraph);
    }

    /// <summary>Returns the violation for the given transactions.</summary>
    public static Verdict.Violated Explain(
        RegisterFacts facts,
        OrderModel model,
        IReadOnlyList<int> transactions
    ) => new OrderViolationExplainer(facts, model, transactions).Explain();

    private Verdict.Violated Explain()
    {
        long steps = MaxSteps;
        PruningResult end = _pruning.Run(ref steps);
        while (end == PruningResult.Open)
        {
            WriterPair pair = _pruning.UnorderedPairs[0];
            _assumptions.Add(
                $"T{TransactionAt(pair.First)} wrote "
                    + $"{_explainer.FormatKey(pair.Key)} before T{TransactionAt(pair.Second)}"
            );
            end = _pruning.Assume(pair, ref steps);
        }

        Kernel.Invariant.That(end == PruningResult.Contradiction || _assumptions.Count > 0);
        _graph = new LabelledGraph(_polygraph.NodeCount);
        for (int i = 0; i < _polygraph.KnownEdges.Count; i++)
        {
            _graph.Add(
                _polygraph.KnownEdges[i].Source,
                _polygraph.KnownEdges[i].Target,
                _polygraph.KnownEdges[i].Round
            );
        }

        List<KnownEdge> cycle = end == PruningResult.Contradiction ? FindCycle() : [];
        KnownEdge[] edges = [.. cycle.Where(edge => edge.Kind != EdgeKinds.None)];
        Anomaly anomaly = Anomaly.OfCycle([.. edges.Select(ToDependencyEdge)]);
        string assumptions =
            _assumptions.Count == 0
                ? ""
                : $" (if {string.Join(" and ", _assumptions)}; every other order also creates a cycle)";
        return _explainer.ToViolation(
            anomaly.Name,
            anomaly.Kind.Summary + assumptions,
            [.. edges.Select(ExplainEdge)],
            _polygraph.Transactions
        );
    }

    private List<KnownEdge> FindCycle()
    {
        if (_pruning.Contradiction is not { } pair)
        {
            return ShortestKnownCycle();
        }

        if (_pruning.IsBackPath)
        {
            KnownEdge miss = new(pair.Second, pair.First, EdgeKinds.ReadWrite, pair.Key, 0, -1);
            return [miss, .. EdgesAlong(_graph.GetPath(pair.First, pair.Second).Nodes)];
        }

        List<KnownEdge> one = ShortestCycleFor(pair.Key, pair.First, pair.Second);
        List<KnownEdge> other = ShortestCycleFor(pair.Key, pair.Second, pair.First);
        bool isFirst = one.Count <= other.Count;
        (int first, int second) = isFirst ? (pair.First, pair.Second) : (pair.Second, pair.First);
        List<KnownEdge> edges = isFirst ? other : one;
        _assumptions.Add(
            $"T{TransactionAt(first)} wrote {_explainer.FormatKey(pair.Key)} "
                + $"before T{TransactionAt(second)}; otherwise "
                + FormatPath([.. edges.Select(edge => edge.Source), edges[0].Source])
        );
        return isFirst ? one : other;
    }

    /// <summary>Returns the shortest cycle created by one order of two writers.</summary>
    private List<KnownEdge> ShortestCycleFor(int key, int first, int second)
    {
        List<KnownEdge>? best = null;
        _polygraph.ForEachEdge(key, first, second, (source, target, kind) =>
        {
            if (_graph.FindPath(target, source) is { } path && !(best?.Count <= path.Nodes.Count))
            {
                best =
                [
                    new KnownEdge(source, target, kind, key, int.MaxValue, -1),
                    .. EdgesAlong(path.Nodes),
                ];
            }
        });
        if (best is null)
        {
            // The only violation is a path from the second writer to a reader of the first.
            foreach (int reader in _polygraph.ReadersOf(key, first))
            {
                if (reader != second && _graph.FindPath(second, reader) is { } path)
                {
                    KnownEdge miss = new(reader, second, EdgeKinds.ReadWrite, key, int.MaxValue, -1);
                    return [miss, .. EdgesAlong(path.Nodes)];
                }
            }
        }

        return best ?? throw new Kernel.InvariantViolation("an impossible order closes a cycle");
    }

    private List<KnownEdge> ShortestKnownCycle()
    {
        List<int>? best = null;
        for (int node = 0; node < _polygraph.NodeCount; node++)
        {
            if (_graph.FindPath(node, node) is { } path && !(best?.Count <= path.Nodes.Count))
            {
                best = path.Nodes;
            }
        }

        return EdgesAlong(best ?? throw new Kernel.InvariantViolation("the known graph has a cycle"));
    }

    private List<KnownEdge> EdgesAlong(List<int> nodes)
    {
        List<KnownEdge> edges = [];
        for (int i = 0; i + 1 < nodes.Count; i++)
        {
            KnownEdge? best = null;
            foreach (KnownEdge edge in _polygraph.KnownEdges)
            {
                bool isMatch = edge.Source == nodes[i] && edge.Target == nodes[i + 1];
                best = isMatch && (best is null || edge.Round < best.Value.Round) ? edge : best;
            }

            edges.Add(best!.Value);
        }

        return edges;
    }

    private DependencyEdge ToDependencyEdge(KnownEdge edge) =>
        new(
            TransactionAt(_model.IndexOf(edge.Source)),
            TransactionAt(_model.IndexOf(edge.Target)),
            edge.Kind
        );

    private int TransactionAt(int index) => _polygraph.Transactions[index];

    private OrderEdge ExplainEdge(KnownEdge edge)
    {
        int sourceIndex = _model.IndexOf(edge.Source);
        int targetIndex = _model.IndexOf(edge.Target);
        int source = TransactionAt(sourceIndex);
        int target = TransactionAt(targetIndex);
        string because = edge.Kind switch
        {
            EdgeKinds.WriteRead => _explainer.DescribeRead(target, edge.Key, source),
            EdgeKinds.ReadWrite =>
                $"{_explainer.DescribeRead(source, edge.Key, WriterReadBy(source, edge.Key, target))}, and "
                    + $"T{target} wrote {_explainer.FormatWrite(target, edge.Key)}"
                    + $"{AfterThatSuffix(source, edge.Key, target)}",
            EdgeKinds.WriteWrite => $"T{source} wrote {_explainer.FormatWrite(source, edge.Key)} before "
                + $"T{target} wrote {_explainer.FormatWrite(target, edge.Key)}",
            _ => _explainer.DescribeOrder(source, target, edge.Kind),
        };
        return new OrderEdge(
            source,
            target,
            RegisterExplainer.NameOf(edge.Kind),
            because + ExplainInference(edge)
        );
    }

    /// <summary>
    /// Returns the writer that a transaction read a key from, preferring one other than
    /// <paramref name="other"/>.
    /// </summary>
    private int WriterReadBy(int reader, int key, int other)
    {
        ReadOnlySpan<int> keys = _facts.ReadKeysOf(reader);
        for (int i = 0; i < keys.Length; i++)
        {
            if (keys[i] == key && _facts.ReadWritersOf(reader)[i] != other)
            {
                return _facts.ReadWritersOf(reader)[i];
            }
        }

        return other;
    }

    private string AfterThatSuffix(int reader, int key, int other) =>
        WriterReadBy(reader, key, other) == RegisterFacts.InitialWriter ? "" : " after that";

    /// <summary>
    /// Explains an inferred edge by the path that rules out the opposite order of its writers.
    /// </summary>
    private string ExplainInference(in KnownEdge edge)
    {
        if (edge.Pair < 0)
        {
            return "";
        }

        WriterPair forced = _pruning.ForcedPairs[edge.Pair];
        int round = edge.Round;
        List<int>? nodes = ShorterPath(
            _graph.FindPath(_model.NextWriterOf(forced.First), _model.CommitOf(forced.Second), round)?.Nodes,
            _graph.FindPath(_model.CommitOf(forced.First), _model.CommitOf(forced.Second), round)?.Nodes
        );
        foreach (int reader in _polygraph.ReadersOf(forced.Key, forced.Second))
        {
            nodes =
                reader == forced.First
                    ? nodes
                    : ShorterPath(
                        nodes,
                        _graph.FindPath(_model.CommitOf(forced.First), _model.BeginOf(reader), round)?.Nodes
                    );
        }

        return nodes is null ? "" : $" (since {FormatPath(nodes)})";
    }

    /// <summary>Formats a path as a chain of transactions, without consecutive duplicates.</summary>
    private string FormatPath(List<int> nodes)
    {
        List<string> names = [];
        foreach (int node in nodes)
        {
            string name = "T" + TransactionAt(_model.IndexOf(node));
            if (names.Count == 0 || names[^1] != name)
            {
                names.Add(name);
            }
        }

        return string.Join(" < ", names);
    }

    private static List<int>? ShorterPath(List<int>? one, List<int>? other) =>
        one is null ? other
        : other is null || one.Count <= other.Count ? one
        : other;
}
