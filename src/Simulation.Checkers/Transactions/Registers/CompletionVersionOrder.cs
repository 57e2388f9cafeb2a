using Simulation.Checkers.Transactions.Graphs;

namespace Simulation.Checkers.Transactions.Registers;

/// <summary>
/// Checks the version order in which writers completed. An indeterminate writer is ordered by the completion
/// of its first reader.
/// </summary>
internal static class CompletionVersionOrder
{
    /// <summary>
    /// Returns true if this order proves that the history is strictly serializable. False is inconclusive.
    /// Takes linear time apart from sorting.
    /// </summary>
    public static bool IsStrictlySerializable(RegisterFacts facts)
    {
        int[] rank = ComputeRanks(facts);
        (int[] starts, int[] writers) = WritersByRank(facts, rank);
        DependencyGraph graph = DependencyGraph.Build(facts.Log.Count, edges =>
        {
            OrderEdges.AddRealtime(facts.Log, facts.IsPresent, edges);
            AddWriteEdges(starts, writers, edges);
            AddReadEdges(facts, rank, starts, writers, edges);
        });
        return StrongComponents.Find(graph, (EdgeKinds)byte.MaxValue).IsAcyclic;
    }

    /// <summary>
    /// Returns the writers grouped by key and sorted by rank, with each key's start offset.
    /// </summary>
    private static (int[] Starts, int[] Writers) WritersByRank(RegisterFacts facts, int[] rank)
    {
        int[] starts = new int[facts.Log.KeyCount + 1];
        for (int key = 0; key < facts.Log.KeyCount; key++)
        {
            starts[key + 1] = starts[key] + facts.WritersOf(key).Length;
        }

        int[] writers = new int[starts[^1]];
        for (int key = 0; key < facts.Log.KeyCount; key++)
        {
            Span<int> keyWriters = writers.AsSpan(starts[key]..starts[key + 1]);
            facts.WritersOf(key).CopyTo(keyWriters);
            keyWriters.Sort((left, right) => rank[left].CompareTo(rank[right]));
        }

        return (starts, writers);
    }

    private static void AddWriteEdges(int[] starts, int[] writers, IEdgeSink edges)
    {
        for (int key = 0; key < starts.Length - 1; key++)
        {
            for (int i = starts[key] + 1; i < starts[key + 1]; i++)
            {
                edges.Add(writers[i - 1], writers[i], EdgeKinds.WriteWrite);
            }
        }
    }

    private static void AddReadEdges(
        RegisterFacts facts,
        int[] rank,
        int[] starts,
        int[] writers,
        IEdgeSink edges
    )
    {
        for (int reader = 0; reader < facts.Log.Count; reader++)
        {
            ReadOnlySpan<int> keys = facts.ReadKeysOf(reader);
            ReadOnlySpan<int> readFrom = facts.ReadWritersOf(reader);
            for (int i = 0; i < keys.Length; i++)
            {
                ReadOnlySpan<int> keyWriters = writers.AsSpan(starts[keys[i]]..starts[keys[i] + 1]);
                int next = 0;
                if (readFrom[i] != RegisterFacts.InitialWriter)
                {
                    edges.Add(readFrom[i], reader, EdgeKinds.WriteRead);
                    next = LowerBound(keyWriters, rank, rank[readFrom[i]]) + 1;
                }

                // If the reader is the next writer, its write-write edge leads to the later versions.
                if (next < keyWriters.Length)
                {
                    edges.Add(reader, keyWriters[next], EdgeKinds.ReadWrite);
                }
            }
        }
    }

    private static int[] ComputeRanks(RegisterFacts facts)
    {
        int[] rank = new int[facts.Log.Count];
        for (int transaction = 0; transaction < rank.Length; transaction++)
        {
            rank[transaction] = facts.Log.CompletedOrderOf(transaction);
        }

        for (int reader = 0; reader < rank.Length; reader++)
        {
            foreach (int writer in facts.ReadWritersOf(reader))
            {
                if (writer >= 0 && facts.Log.CompletedOrderOf(writer) == int.MaxValue)
                {
                    rank[writer] = Math.Min(rank[writer], facts.Log.CompletedOrderOf(reader));
                }
            }
        }

        // Make the ranks distinct by placing an indeterminate writer just before its first reader.
        int[] byRank = [.. Enumerable.Range(0, rank.Length)];
        bool[] isIndeterminate = [.. byRank.Select(t => facts.Log.CompletedOrderOf(t) == int.MaxValue)];
        Array.Sort(byRank, (left, right) =>
        {
            int order = rank[left].CompareTo(rank[right]);
            order = order == 0 ? isIndeterminate[right].CompareTo(isIndeterminate[left]) : order;
            return order == 0 ? left.CompareTo(right) : order;
        });
        int[] position = new int[rank.Length];
        for (int i = 0; i < byRank.Length; i++)
        {
            position[byRank[i]] = i;
        }

        return position;
    }

    private static int LowerBound(ReadOnlySpan<int> writers, int[] rank, int wanted)
    {
        int low = 0;
        int high = writers.Length;
        while (low < high)
        {
            int middle = (low + high) / 2;
            (low, high) = rank[writers[middle]] < wanted ? (middle + 1, high) : (low, middle);
        }

        return low;
    }
}
