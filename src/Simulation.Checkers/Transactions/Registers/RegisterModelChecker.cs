using Simulation.Checkers.Transactions.Graphs;

namespace Simulation.Checkers.Transactions.Registers;

/// <summary>
/// Checks one matching of reads to writes against several models. It checks single reads, then the
/// polynomial-time models from weakest to strongest, then the models that need a search from strongest to
/// weakest. It skips models whose verdict is already implied.
/// </summary>
internal sealed class RegisterModelChecker(RegisterFacts facts, Inquiry inquiry)
{
    private readonly Dictionary<string, Verdict> _verdicts = [];
    private readonly ConsistencyModel[] _requestedModels =
    [
        .. inquiry.Models.Select(name => ConsistencyModels.Find(name)!),
    ];

    private int[]? _presentTransactions;

    /// <summary>Returns one verdict per requested model, in the same order.</summary>
    public IReadOnlyList<Verdict> CheckAll()
    {
        TryCompletionOrder();
        foreach (VisibilityModel model in VisibilityModel.All)
        {
            VisibilityModel switched = model with { Order = ApplySwitches(model.Order) };
            if (IsWorthChecking(model.Model))
            {
                Decide(model.Model, switched.Order, () => CheckVisibility(switched));
            }
        }

        foreach (OrderModel model in OrderModel.All.Reverse())
        {
            OrderModel switched = model with { Order = ApplySwitches(model.Order) };
            if (IsRequested(model.Model))
            {
                Decide(model.Model, switched.Order, () => CheckOrder(switched));
            }
        }

        return
        [
            .. _requestedModels.Select(model =>
                CheckSingleReads(model.Name) ?? ImpliedVerdict(model) ?? FallbackVerdict(model)
            ),
        ];
    }

    /// <summary>Returns the violation caused by a single invalid read, or null.</summary>
    public Verdict? CheckSingleReads(string model)
    {
        ConsistencyModel requested = ConsistencyModels.Find(model)!;
        foreach (ReadAnomaly anomaly in facts.Anomalies)
        {
            bool isForbidden =
                !inquiry.Options.Axioms.Allows(anomaly.Name)
                && anomaly.ForbiddenBy.Any(name =>
                    ConsistencyModels.Implies(requested, ConsistencyModels.Find(name)!)
                );
            if (isForbidden)
            {
                SortedSet<int> transactions = [anomaly.Reader];
                if (anomaly.Writer >= 0)
                {
                    transactions.Add(anomaly.Writer);
                }

                return new Verdict.Violated(
                    anomaly.Name,
                    new RegisterExplainer(facts).Describe(anomaly),
                    [.. transactions.Select(transaction => facts.Log.History.Operations[transaction])]
                );
            }
        }

        return null;
    }

    private EdgeKinds ApplySwitches(EdgeKinds order)
    {
        // Real-time order includes session order, which remains if real time is removed.
        EdgeKinds had = order == EdgeKinds.Realtime ? EdgeKinds.Session | EdgeKinds.Realtime : order;
        EdgeKinds kept = inquiry.Options.Axioms.Apply(had);
        return (kept & EdgeKinds.Realtime) != 0 ? EdgeKinds.Realtime : kept;
    }

    private bool IsRequested(string model) => _requestedModels.Any(requested => requested.Name == model);

    /// <summary>
    /// Returns whether a cheap model is requested, or is implied by a requested model that has no verdict
    /// yet.
    /// </summary>
    private bool IsWorthChecking(string model)
    {
        ConsistencyModel weak = ConsistencyModels.Find(model)!;
        return _requestedModels.Any(requested =>
            ConsistencyModels.Implies(requested, weak) && ImpliedVerdict(requested) is null
        );
    }

    private void Decide(string model, EdgeKinds order, Func<Verdict> check)
    {
        ConsistencyModel known = ConsistencyModels.Find(model)!;
        if (CheckSingleReads(model) is { } violation)
        {
            _verdicts[model] = violation;
        }
        else if (ImpliedVerdict(known) is { } settled)
        {
            _verdicts[model] = settled;
        }
        else
        {
            _verdicts[model] =
                order == EdgeKinds.Realtime && !facts.Log.History.HasRealTime
                    ? new Verdict.Undecided("the history does not record the real-time order of events")
                    : check();
        }
    }

    /// <summary>Returns the verdict that earlier verdicts imply for a model, or null.</summary>
    private Verdict? ImpliedVerdict(ConsistencyModel model)
    {
        if (_verdicts.TryGetValue(model.Name, out Verdict? own) && own is not Verdict.Undecided)
        {
            return own;
        }

        foreach (ConsistencyModel other in ConsistencyModels.All)
        {
            if (_verdicts.TryGetValue(other.Name, out Verdict? verdict))
            {
                bool isSettled =
                    (verdict is Verdict.Holds && ConsistencyModels.Implies(other, model))
                    || (verdict is Verdict.Violated && ConsistencyModels.Implies(model, other));
                if (isSettled)
                {
                    return verdict;
                }
            }
        }

        return null;
    }

    private Verdict FallbackVerdict(ConsistencyModel model)
    {
        if (_verdicts.TryGetValue(model.Name, out Verdict? own))
        {
            return own;
        }

        // Without a known version order, some order of the writes always avoids G0.
        return model.Name == "read-uncommitted"
            ? new Verdict.Holds()
            : new Verdict.Undecided($"{model.Name} cannot be checked on registers without a version order");
    }

    /// <summary>
    /// A fast path that tries completion order, in which most databases commit. Checking one order takes
    /// linear time.
    /// </summary>
    private void TryCompletionOrder()
    {
        bool isWanted =
            facts.Log.History.HasRealTime
            && facts.Anomalies.Count == 0
            && _requestedModels.Any(requested => OrderModel.All.Any(model => model.Model == requested.Name));
        if (isWanted && CompletionVersionOrder.IsStrictlySerializable(facts))
        {
            _verdicts["strict-serializable"] = new Verdict.Holds();
        }
    }

    private Verdict CheckVisibility(VisibilityModel model) =>
        VisibilityCheck.Run(facts, model, inquiry.Options.ConfigurationsMax);

    private Verdict CheckOrder(OrderModel model)
    {
        long steps = inquiry.Options.ConfigurationsMax;
        _presentTransactions ??=
        [
            .. Enumerable.Range(0, facts.Log.Count).Where(transaction => facts.IsPresent[transaction]),
        ];
        return OrderCheck.Run(facts, model, _presentTransactions, ref steps) switch
        {
            OrderResult.Satisfiable => new Verdict.Holds(),
            OrderResult.Unknown unknown => new Verdict.Undecided(unknown.Reason),
            OrderResult.Unsatisfiable impossible => OrderViolationExplainer.Explain(
                facts,
                model,
                ConflictMinimizer.Run(facts, model, impossible.Conflict, _presentTransactions)
            ),
        };
    }
}
