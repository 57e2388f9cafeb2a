using Simulation.Checkers.Transactions.Graphs;

namespace Simulation.Checkers.Transactions.Lists;

/// <summary>
/// Checks read uncommitted if the longest reads of a list disagree. Only one of them can show the installed
/// order, and the history does not reveal which.
/// </summary>
internal sealed class ConflictingListOrders
{
    private readonly TransactionLog _log;
    private readonly CycleRule _rule;
    private readonly List<Step>[] _longestReads;

    private ConflictingListOrders(TransactionLog log, CycleRule rule)
    {
        _log = log;
        _rule = rule;
        _longestReads = new List<Step>[log.KeyCount];
        for (int transaction = 0; transaction < log.Count; transaction++)
        {
            foreach (Step step in log.StepsOf(transaction))
            {
                if (step.Kind == StepKind.ReadList)
                {
                    Add(step);
                }
            }
        }
    }

    /// <summary>
    /// Returns whether some choice among the longest reads satisfies a rule, or null if there are too many
    /// choices.
    /// </summary>
    /// <param name="rule">The forbidden cycles.</param>
    /// <param name="steps">The maximum number of transactions to visit.</param>
    public static bool? CanSatisfy(TransactionLog log, CycleRule rule, long steps)
    {
        ConflictingListOrders orders = new(log, rule);
        int[] disputed =
        [
            .. Enumerable.Range(0, log.KeyCount).Where(key => orders._longestReads[key]?.Count > 1),
        ];
        Dictionary<int, Step> chosen = disputed.ToDictionary(key => key, _ => default(Step));
        if (disputed.Length == 0 || !orders.IsSatisfiedBy(chosen))
        {
            // No choice can help if none exists or a cycle remains without the disputed keys.
            return false;
        }

        long combinations = disputed.Aggregate(1L, (combinations, key) =>
            Math.Min(ReadMatchings.MaxCount + 1L, combinations * orders._longestReads[key].Count)
        );
        if (combinations > ReadMatchings.MaxCount || combinations * log.Count > steps)
        {
            return null;
        }

        for (long combination = 0; combination < combinations; combination++)
        {
            long left = combination;
            foreach (int key in disputed)
            {
                (left, long index) = Math.DivRem(left, orders._longestReads[key].Count);
                chosen[key] = orders._longestReads[key][(int)index];
            }

            if (orders.IsSatisfiedBy(chosen))
            {
                return true;
            }
        }

        return false;
    }

    private void Add(Step read)
    {
        List<Step> longest = _longestReads[read.Key] ??= [read];
        if (read.Count > longest[0].Count)
        {
            longest.Clear();
        }

        bool isNew =
            longest.Count == 0
            || (
                read.Count == longest[0].Count
                && !longest.Exists(other => _log.ElementsOf(other).SequenceEqual(_log.ElementsOf(read)))
            );
        if (isNew)
        {
            longest.Add(read);
        }
    }

    private bool IsSatisfiedBy(Dictionary<int, Step> chosen)
    {
        VersionOrders orders = VersionOrders.Infer(_log, chosen);
        return _rule.IsSatisfiedBy(ListGraph.Build(_log, orders));
    }
}
