using Simulation.Checkers.Causal;
using Simulation.Checkers.Sessions;
using Simulation.Checkers.Transactions.Graphs;

namespace Simulation.Checkers.Sequential;

/// <summary>
/// A fast path that tries one version order per key: completion order, adjusted to respect causality. Stores
/// with a single log order their writes this way. Checking one order takes linear time apart from sorting.
/// </summary>
internal sealed class CompletionOrderCheck(SessionLog log)
{
    /// <summary>
    /// Returns true if this version order yields a sequentially consistent total order. False is
    /// inconclusive.
    /// </summary>
    /// <param name="log">The steps, with the write that each read observed.</param>
    /// <param name="order">The order of the writes, or null if the causal order has a cycle.</param>
    public static bool IsSequential(SessionLog log, CandidateOrder? order)
    {
        if (order is null)
        {
            return false;
        }

        CompletionOrderCheck check = new(log);
        var graph = DependencyGraph.Build(log.Count, edges =>
        {
            check.AddKnownEdges(edges);
            check.AddVersionEdges(order, edges);
        });
        return StrongComponents.Find(graph, (EdgeKinds)byte.MaxValue).IsAcyclic;
    }

    /// <summary>Returns a step's graph node. The read and write of a compare-and-set share one.</summary>
    private int NodeOf(int step) => log.IsAtomicCasWrite(step) ? step - 1 : step;

    private void AddEdge(int before, int after, EdgeKinds kind, IEdgeSink edges)
    {
        (int first, int second) = (NodeOf(before), NodeOf(after));
        if (first != second)
        {
            edges.Add(first, second, kind);
        }
    }

    private void AddKnownEdges(IEdgeSink edges)
    {
        for (int step = 0; step < log.Count; step++)
        {
            if (log.PreviousStep[step] >= 0)
            {
                AddEdge(log.PreviousStep[step], step, EdgeKinds.Session, edges);
            }

            if (log.IsCasWrite(step))
            {
                AddEdge(step - 1, step, EdgeKinds.Session, edges);
            }

            if (log.SourceWrites[step] >= 0)
            {
                AddEdge(log.SourceWrites[step], step, EdgeKinds.WriteRead, edges);
            }
        }
    }

    /// <summary>
    /// Orders each write after the previous version of its key and after all reads of that version.
    /// </summary>
    private void AddVersionEdges(CandidateOrder order, IEdgeSink edges)
    {
        for (int step = 0; step < log.Count; step++)
        {
            int next = order.OverwriterOf(step);
            if (next >= 0)
            {
                AddEdge(step, next, log.IsWrite(step) ? EdgeKinds.WriteWrite : EdgeKinds.ReadWrite, edges);
            }
        }
    }
}
