namespace Simulation.Checkers.Transactions.Graphs;

/// <summary>Whether a graph has no cycle even with the order of real time, whose edges need not be drawn.</summary>
/// <remarks>
/// Real time is an interval order: where a precedes b and c precedes d, a precedes d or c precedes b.
/// A cycle with two of its edges can therefore do with one. So it is enough that no path leads to a transaction
/// that had returned before its first one was invoked. Linear, however many transactions are concurrent.
/// </remarks>
internal static class RealtimeAgreement
{
    /// <summary>Whether there is no cycle; without real time where the history has none.</summary>
    /// <param name="log">The transactions.</param>
    /// <param name="isPresent">Which of them real time orders.</param>
    /// <param name="graph">All other edges between them.</param>
    public static bool Holds(TransactionLog log, ReadOnlySpan<bool> isPresent, DependencyGraph graph)
    {
        int[] waitingFor = new int[log.Count];
        foreach (int target in graph.Targets)
        {
            waitingFor[target]++;
        }

        // The latest invocation among all that lead to a transaction.
        int[] latest = new int[log.Count];
        Array.Fill(latest, int.MinValue);
        Stack<int> ready = new();
        int passed = 0;
        for (int next = 0; next < log.Count; next++)
        {
            if (waitingFor[next] == 0)
            {
                ready.Push(next);
            }

            for (; ready.TryPop(out int node); passed++)
            {
                bool isTimed = isPresent[node] && log.History.HasRealTime;
                if (isTimed && log.CompletedOf(node) < latest[node])
                {
                    return false;
                }

                int invoked = isTimed ? Math.Max(latest[node], log.InvokedOf(node)) : latest[node];
                foreach (int target in graph.Targets[graph.StartOf(node)..graph.EndOf(node)])
                {
                    latest[target] = Math.Max(latest[target], invoked);
                    if (--waitingFor[target] == 0 && target < next)
                    {
                        ready.Push(target);
                    }
                }
            }
        }

        return passed == log.Count;
    }
}
