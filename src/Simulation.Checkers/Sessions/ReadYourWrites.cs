namespace Simulation.Checkers.Sessions;

/// <summary>
/// Checks read-your-writes, which does not order reads, in linear time. A session has a valid view if and
/// only if it never reads a key's initial value after writing the key, and no two of its writes to a key are
/// each read after the other was made. <see cref="CasReadYourWrites"/> checks the additional constraints of
/// compare-and-set.
/// </summary>
/// <remarks>
/// If a session writes v and later reads w from the same key, v must precede w. Other clients' writes are
/// unconstrained relative to each other, so only the session's own writes can form a cycle.
/// </remarks>
internal static class ReadYourWrites
{
    /// <summary>
    /// Returns steps that rule out every view for the session, or null if it has a valid view or the budget runs out.
    /// </summary>
    public static List<int>? FindConflict(SessionLog log, int session, WorkBudget budget)
    {
        Dictionary<int, int> lastRead = [];
        Dictionary<int, List<int>> ownByKey = [];
        foreach (int step in log.StepsBySession[session])
        {
            int key = log.Keys[step];
            if (log.IsWrite(step))
            {
                ownByKey.TryAdd(key, []);
                ownByKey[key].Add(step);
                continue;
            }

            if (log.IsIndeterminate(step))
            {
                continue;
            }

            int source = log.SourceWrites[step];
            int known = ownByKey.TryGetValue(key, out List<int>? own) ? LastCompleted(log, own) : -1;
            if (source == SessionLog.InitialWrite && known >= 0)
            {
                return [known, step];
            }

            if (source >= 0)
            {
                lastRead[source] = step;
            }
        }

        foreach (int write in log.StepsBySession[session].Where(log.IsWrite))
        {
            if (FindConflictingWrite(log, ownByKey[log.Keys[write]], write, lastRead, budget) is { } conflict)
            {
                return conflict;
            }
        }

        return log.StepsBySession[session]
            .Where(step => ownByKey.ContainsKey(log.Keys[step]))
            .GroupBy(step => log.Keys[step])
            .Where(own => own.Any(log.IsCasWrite))
            .OrderBy(own => own.Key)
            .Select(own => CasReadYourWrites.FindConflict(log, [.. own], budget))
            .FirstOrDefault(conflict => conflict is not null);
    }

    private static int LastCompleted(SessionLog log, List<int> own)
    {
        for (int i = own.Count - 1; i >= 0; i--)
        {
            if (!log.IsIndeterminate(own[i]))
            {
                return own[i];
            }
        }

        return -1;
    }

    /// <summary>
    /// Finds a later write of the session that must both precede and follow the given write.
    /// </summary>
    private static List<int>? FindConflictingWrite(
        SessionLog log,
        List<int> own,
        int write,
        Dictionary<int, int> lastRead,
        WorkBudget budget
    )
    {
        if (log.IsIndeterminate(write) || !lastRead.TryGetValue(write, out int read))
        {
            return null;
        }

        for (int i = own.BinarySearch(write) + 1; i < own.Count && own[i] < read && !budget.IsExhausted; i++)
        {
            budget.Spend(1);
            bool isConflict =
                !log.IsIndeterminate(own[i]) && lastRead.TryGetValue(own[i], out int other) && other > write;
            if (isConflict)
            {
                return [write, own[i], read, lastRead[own[i]]];
            }
        }

        return null;
    }
}
