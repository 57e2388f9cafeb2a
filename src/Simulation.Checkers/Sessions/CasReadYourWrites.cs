namespace Simulation.Checkers.Sessions;

/// <summary>
/// Checks read-your-writes for a key on which a client used compare-and-set. Each write follows the version
/// that it replaced, and each read follows the client's earlier writes. A valid view exists if these
/// constraints are acyclic.
/// </summary>
internal static class CasReadYourWrites
{
    /// <summary>Returns the client's steps on the key if they conflict, and null otherwise.</summary>
    /// <param name="log">All steps.</param>
    /// <param name="own">The client's steps on the key, in order.</param>
    /// <param name="budget">If it runs out, the remaining steps are ignored.</param>
    public static List<int>? FindConflict(SessionLog log, List<int> own, WorkBudget budget)
    {
        // Auxiliary nodes represent prefixes of the client's writes, so a read needs one edge instead of one
        // per write.
        int nodes = log.Count;
        Dictionary<int, int> positionOf = [];
        List<int> written = [];
        List<(int Before, int After)> edges = [];
        foreach (int step in own.TakeWhile(_ => !budget.IsExhausted))
        {
            if (log.IsWrite(step))
            {
                if (log.IsCasWrite(step) && !log.IsIndeterminate(step) && log.SourceWrites[step - 1] >= 0)
                {
                    edges.Add((log.SourceWrites[step - 1], step));
                }

                if (!log.IsIndeterminate(step))
                {
                    positionOf[step] = written.Count;
                    edges.Add((step, nodes + written.Count));
                    edges.AddRange(
                        written.Count == 0 ? [] : [(nodes + written.Count - 1, nodes + written.Count)]
                    );
                    written.Add(step);
                }
            }
            else if (!log.IsIndeterminate(step) && log.SourceWrites[step] >= 0)
            {
                int source = log.SourceWrites[step];
                int before = positionOf.GetValueOrDefault(source, written.Count);
                edges.AddRange(before == 0 ? [] : [(nodes + before - 1, source)]);
                edges.AddRange(written.Skip(before + 1).Select(later => (later, source)));
                budget.Spend(visits: 1, edges: written.Count - before);
            }
        }

        return IsAcyclic(edges) ? null : own;
    }

    private static bool IsAcyclic(List<(int Before, int After)> edges)
    {
        Dictionary<int, int> inDegrees = [];
        Dictionary<int, List<int>> successors = [];
        foreach ((int before, int after) in edges)
        {
            inDegrees.TryAdd(before, 0);
            inDegrees[after] = inDegrees.GetValueOrDefault(after) + 1;
            successors.TryAdd(before, []);
            successors[before].Add(after);
        }

        Stack<int> ready = new(inDegrees.Where(node => node.Value == 0).Select(node => node.Key));
        int done = 0;
        while (ready.TryPop(out int node))
        {
            done++;
            foreach (int after in successors.GetValueOrDefault(node) ?? [])
            {
                if (--inDegrees[after] == 0)
                {
                    ready.Push(after);
                }
            }
        }

        return done == inDegrees.Count;
    }
}
