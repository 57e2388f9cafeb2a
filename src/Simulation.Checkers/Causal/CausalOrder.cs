using System.Runtime.InteropServices;
using Simulation.Checkers.Sessions;
using Simulation.Histories;

namespace Simulation.Checkers.Causal;

/// <summary>
/// Sorts steps topologically by causal order, which is session order plus reads-from edges.
/// </summary>
internal static class CausalOrder
{
    /// <summary>
    /// Returns the steps in an order that respects the guarantee, the reads-from edges and any extra edges.
    /// Ties are broken by completion order. Returns null if the edges form a cycle.
    /// </summary>
    /// <param name="log">The steps.</param>
    /// <param name="guarantee">Determines which session-order edges apply.</param>
    /// <param name="extra">For each step, additional steps that must precede it, or null.</param>
    /// <param name="cycle">The cycle, if any. Each step precedes the next, and the last precedes the
    /// first.</param>
    public static int[]? Sort(SessionLog log, Guarantee guarantee, List<int>?[]? extra, out List<int>? cycle)
    {
        int[] inDegrees = new int[log.Count];
        int[] starts = new int[log.Count + 1];
        ForEachEdge(log, guarantee, extra, (before, step) => starts[before + 1]++);
        for (int step = 0; step < log.Count; step++)
        {
            starts[step + 1] += starts[step];
        }

        int[] next = new int[starts[^1]];
        int[] filled = starts[..^1];
        ForEachEdge(log, guarantee, extra, (before, step) =>
        {
            next[filled[before]++] = step;
            inDegrees[step]++;
        });
        int[] order = new int[log.Count];
        int count = 0;
        PriorityQueue<int, long> ready = new();
        for (int step = 0; step < log.Count; step++)
        {
            if (inDegrees[step] == 0)
            {
                ready.Enqueue(step, CompletionRank(log, step));
            }
        }

        while (ready.TryDequeue(out int done, out _))
        {
            order[count++] = done;
            for (int i = starts[done]; i < starts[done + 1]; i++)
            {
                if (--inDegrees[next[i]] == 0)
                {
                    ready.Enqueue(next[i], CompletionRank(log, next[i]));
                }
            }
        }

        cycle =
            count == log.Count
                ? null
                : FindCycle(inDegrees, visit => ForEachEdge(log, guarantee, extra, visit));
        return cycle is null ? order : null;
    }

    private static long CompletionRank(SessionLog log, int step)
    {
        Operation operation = log.Operations[step];
        long order = log.IsIndeterminate(step) ? operation.InvokedOrder : operation.CompletedOrder;
        return (order << 32) + step;
    }

    /// <summary>Walks backwards through the steps that could not be sorted until one repeats.</summary>
    /// <param name="inDegrees">The number of each step's predecessors that could not be sorted.</param>
    /// <param name="forEachEdge">Passes the source and target of each edge to its argument.</param>
    public static List<int> FindCycle(int[] inDegrees, Action<Action<int, int>> forEachEdge)
    {
        int[] from = new int[inDegrees.Length];
        forEachEdge((before, step) => from[step] = inDegrees[before] > 0 ? before : from[step]);
        int at = Array.FindIndex(inDegrees, count => count > 0);
        bool[] isSeen = new bool[inDegrees.Length];
        while (!isSeen[at])
        {
            isSeen[at] = true;
            at = from[at];
        }

        List<int> cycle = [at];
        for (int step = from[at]; step != at; step = from[step])
        {
            cycle.Add(step);
        }

        cycle.Reverse();
        return cycle;
    }

    private static void ForEachEdge(
        SessionLog log,
        Guarantee guarantee,
        List<int>?[]? extra,
        Action<int, int> visit
    )
    {
        for (int step = 0; step < log.Count; step++)
        {
            (int first, int second) = guarantee.PredecessorsOf(log, step, session: -1);
            if (first >= 0)
            {
                visit(first, step);
            }

            if (second >= 0 && second != first)
            {
                visit(second, step);
            }

            if (log.SourceWrites[step] >= 0)
            {
                visit(log.SourceWrites[step], step);
            }

            foreach (int before in CollectionsMarshal.AsSpan(extra?[step]))
            {
                visit(before, step);
            }
        }
    }
}
