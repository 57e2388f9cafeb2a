using Simulation.Checkers.Transactions.Graphs;

namespace Simulation.Checkers.Transactions.Lists;

/// <summary>Builds the dependency graph of a list-append history.</summary>
/// <remarks>Source: Elle, VLDB 2020, section 4.2; Adya, MIT 1999, section 3.1.</remarks>
internal static class ListGraph
{
    /// <summary>
    /// Returns the dependencies between adjacent versions, plus session edges and, if recorded, real-time
    /// edges.
    /// </summary>
    public static DependencyGraph Build(TransactionLog log, VersionOrders orders) =>
        DependencyGraph.Build(log.Count, edges => AddEdges(log, orders, edges, log.History.HasRealTime));

    /// <summary>Returns the cyclic core of the dependency graph.</summary>
    public static CyclicCore CoreOf(TransactionLog log, VersionOrders orders) =>
        CyclicCore.Of(log, orders.IsPresent, (edges, hasRealtime) =>
            AddEdges(log, orders, edges, hasRealtime)
        );

    /// <summary>
    /// Returns the length of a list read, excluding the transaction's own earlier appends if the list ends
    /// with them.
    /// </summary>
    public static int ExternalLength(TransactionLog log, ReadOnlySpan<Step> steps, int index)
    {
        Step read = steps[index];
        ReadOnlySpan<int> elements = log.ElementsOf(read);
        int length = elements.Length;
        for (int i = index - 1; i >= 0; i--)
        {
            if (steps[i].Kind == StepKind.Append && steps[i].Key == read.Key)
            {
                if (length == 0 || elements[length - 1] != steps[i].Value)
                {
                    return elements.Length;
                }

                length--;
            }
        }

        return length;
    }

    /// <summary>
    /// Adds write-write edges between adjacent versions, and from the last version read to each unread
    /// append.
    /// </summary>
    public static void AddWriteEdges(TransactionLog log, VersionOrders orders, IEdgeSink edges)
    {
        for (int key = 0; key < log.KeyCount; key++)
        {
            AddKeyWriteEdges(key, orders, edges);
        }
    }

    private static void AddEdges(TransactionLog log, VersionOrders orders, IEdgeSink edges, bool hasRealtime)
    {
        AddWriteEdges(log, orders, edges);
        for (int transaction = 0; transaction < log.Count; transaction++)
        {
            ReadOnlySpan<Step> steps = log.StepsOf(transaction);
            for (int i = 0; i < steps.Length; i++)
            {
                if (steps[i].Kind == StepKind.ReadList)
                {
                    AddReadEdges(log, orders, transaction, i, edges);
                }
            }
        }

        OrderEdges.AddSessions(log, orders.IsPresent, edges);
        if (hasRealtime)
        {
            OrderEdges.AddRealtime(log, orders.IsPresent, edges);
        }
    }

    private static void AddKeyWriteEdges(int key, VersionOrders orders, IEdgeSink edges)
    {
        int last = -1;
        foreach (int writer in orders.WritersOf(key))
        {
            if (writer >= 0 && orders.IsPresent[writer])
            {
                if (last >= 0)
                {
                    edges.Add(last, writer, EdgeKinds.WriteWrite);
                }

                last = writer;
            }
        }

        foreach (int writer in orders.UnreadWritersOf(key))
        {
            if (last >= 0)
            {
                edges.Add(last, writer, EdgeKinds.WriteWrite);
            }
        }
    }

    private static void AddReadEdges(
        TransactionLog log,
        VersionOrders orders,
        int transaction,
        int index,
        IEdgeSink edges
    )
    {
        ReadOnlySpan<Step> steps = log.StepsOf(transaction);
        Step read = steps[index];
        int key = read.Key;
        if (!orders.ElementsOf(key).StartsWith(log.ElementsOf(read)))
        {
            return;
        }

        ReadOnlySpan<int> writers = orders.WritersOf(key);
        int position = ExternalLength(log, steps, index);
        if (position > 0 && writers[position - 1] >= 0 && orders.IsPresent[writers[position - 1]])
        {
            edges.Add(writers[position - 1], transaction, EdgeKinds.WriteRead);
        }

        while (position < writers.Length && (writers[position] < 0 || !orders.IsPresent[writers[position]]))
        {
            position++;
        }

        if (position < writers.Length)
        {
            // If the reader wrote the next version itself, its write-write edges lead to the later ones.
            edges.Add(transaction, writers[position], EdgeKinds.ReadWrite);
            return;
        }

        foreach (int writer in orders.UnreadWritersOf(key))
        {
            edges.Add(transaction, writer, EdgeKinds.ReadWrite);
        }
    }
}
