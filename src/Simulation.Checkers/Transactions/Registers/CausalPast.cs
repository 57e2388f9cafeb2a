using System.Numerics;
using Simulation.Checkers.Transactions.Graphs;
using Simulation.Kernel;

namespace Simulation.Checkers.Transactions.Registers;

/// <summary>
/// Finds, for each read, the writers of its key in the transaction's causal past. Only the last writer of
/// each session is needed, because it follows the earlier ones.
/// </summary>
/// <remarks>
/// Each transaction has a vector clock with one entry per chain. A chain is normally a session. A transaction
/// forms its own chain if it is indeterminate or the model ignores session order.
/// </remarks>
internal sealed class CausalPast
{
    /// <summary>The limit on the total number of 4-byte clock entries.</summary>
    private const long MaxClockEntries = 150_000_000;

    private readonly RegisterFacts _facts;
    private readonly DependencyGraph _reversedGraph;
    private readonly int[] _chainByTransaction;
    private readonly int[] _positionInChain;
    private readonly int _chainCount;

    /// <summary>Assigns the transactions to chains.</summary>
    /// <param name="facts">The resolved reads and writes.</param>
    /// <param name="known">The acyclic graph of write-read edges and any session edges.</param>
    /// <param name="keepsSessions">Whether the session order is part of the causal order.</param>
    public CausalPast(RegisterFacts facts, DependencyGraph known, bool keepsSessions)
    {
        _facts = facts;
        _reversedGraph = known.Reversed((EdgeKinds)byte.MaxValue);
        int count = known.NodeCount;
        _chainByTransaction = new int[count];
        _positionInChain = new int[count];
        int[] chainOfSession = new int[facts.Log.SessionCount];
        Array.Fill(chainOfSession, -1);
        int[] lengths = new int[count + facts.Log.SessionCount];
        for (int transaction = 0; transaction < count; transaction++)
        {
            _chainByTransaction[transaction] = -1;
            if (!facts.IsPresent[transaction])
            {
                continue;
            }

            if (!keepsSessions || facts.Log.CompletedOrderOf(transaction) == int.MaxValue)
            {
                // Only writers need a clock entry.
                _chainByTransaction[transaction] =
                    facts.WriteKeysOf(transaction).Length > 0 ? _chainCount++ : -1;
            }
            else
            {
                ref int chain = ref chainOfSession[facts.Log.SessionOf(transaction)];
                chain = chain < 0 ? _chainCount++ : chain;
                _chainByTransaction[transaction] = chain;
            }

            if (_chainByTransaction[transaction] >= 0)
            {
                _positionInChain[transaction] = ++lengths[_chainByTransaction[transaction]];
            }
        }
    }

    /// <summary>
    /// Receives a writer in the causal past, the reader, the key, and the writer that the read observed.
    /// </summary>
    public delegate void VisibleWriterCallback(int writer, int reader, int key, int readFrom);

    /// <summary>
    /// Invokes a callback for each read and chain. Returns false if the memory or step limit is exceeded.
    /// </summary>
    public bool ForEachVisibleWriter(VisibleWriterCallback callback, long stepsMax)
    {
        if ((long)_reversedGraph.NodeCount * Math.Max(_chainCount, 1) > MaxClockEntries)
        {
            return false;
        }

        int[]?[] clocks = new int[]?[_reversedGraph.NodeCount];
        WriterIndex groups = new(_facts, _chainByTransaction, _positionInChain);
        long steps = stepsMax;
        for (int reader = 0; reader < _reversedGraph.NodeCount && steps > 0; reader++)
        {
            RunCancellation.ThrowIfRequested();
            ReadOnlySpan<int> keys = _facts.ReadKeysOf(reader);
            ReadOnlySpan<int> writers = _facts.ReadWritersOf(reader);
            ReadOnlySpan<int> clock = ClockOf(reader, clocks);
            for (int i = 0; i < keys.Length; i++)
            {
                steps -= groups.ForEach(keys[i], clock, reader, writers[i], callback);
            }
        }

        return steps > 0;
    }

    /// <summary>
    /// Returns a transaction's vector clock, which holds the position of its last strict predecessor in each chain.
    /// Clocks are computed on demand, so that a check with a small budget allocates only those that it reaches.
    /// </summary>
    private int[] ClockOf(int reader, int[]?[] clocks)
    {
        Stack<int> pending = new([reader]);
        while (pending.TryPeek(out int transaction))
        {
            ReadOnlySpan<int> predecessors = _reversedGraph.Targets[
                _reversedGraph.EdgeStartOf(transaction).._reversedGraph.EdgeEndOf(transaction)
            ];
            foreach (int before in predecessors)
            {
                if (clocks[before] is null)
                {
                    pending.Push(before);
                }
            }

            if (pending.Peek() == transaction)
            {
                clocks[pending.Pop()] ??= ClockAfter(predecessors, clocks);
            }
        }

        return clocks[reader]!;
    }

    private int[] ClockAfter(ReadOnlySpan<int> predecessors, int[]?[] clocks)
    {
        int[] clock = new int[_chainCount];
        foreach (int before in predecessors)
        {
            MergeClock(clock, clocks[before]);
            if (_chainByTransaction[before] is >= 0 and int chain)
            {
                clock[chain] = Math.Max(clock[chain], _positionInChain[before]);
            }
        }

        return clock;
    }

    /// <summary>Merges another vector clock into a clock by taking the element-wise maximum.</summary>
    private static void MergeClock(Span<int> clock, ReadOnlySpan<int> to)
    {
        int i = 0;
        for (; i <= clock.Length - Vector<int>.Count; i += Vector<int>.Count)
        {
            Vector.Max(new Vector<int>(clock[i..]), new Vector<int>(to[i..])).CopyTo(clock[i..]);
        }

        for (; i < clock.Length; i++)
        {
            clock[i] = Math.Max(clock[i], to[i]);
        }
    }

    /// <summary>The writers of each key, sorted by chain and position.</summary>
    private sealed class WriterIndex
    {
        private readonly RegisterFacts _facts;
        private readonly int[] _startByKey;
        private readonly int[] _chains;
        private readonly int[] _positions;
        private readonly int[] _writers;

        public WriterIndex(RegisterFacts facts, int[] chain, int[] position)
        {
            _facts = facts;
            int keys = facts.Log.KeyCount;
            _startByKey = new int[keys + 1];
            for (int key = 0; key < keys; key++)
            {
                _startByKey[key + 1] = _startByKey[key] + facts.WritersOf(key).Length;
            }

            _chains = new int[_startByKey[^1]];
            _positions = new int[_startByKey[^1]];
            _writers = new int[_startByKey[^1]];
            long[] sortKeys = new long[_startByKey[^1]];
            for (int key = 0; key < keys; key++)
            {
                int start = _startByKey[key];
                ReadOnlySpan<int> writers = facts.WritersOf(key);
                for (int i = 0; i < writers.Length; i++)
                {
                    _writers[start + i] = writers[i];
                    sortKeys[start + i] = ((long)chain[writers[i]] << 32) | (uint)position[writers[i]];
                }

                Array.Sort(sortKeys, _writers, start, writers.Length);
                for (int i = start; i < _startByKey[key + 1]; i++)
                {
                    _chains[i] = chain[_writers[i]];
                    _positions[i] = position[_writers[i]];
                }
            }
        }

        /// <summary>
        /// Invokes a callback for the last writer of each chain that a clock covers. Returns the number of
        /// steps used.
        /// </summary>
        public int ForEach(
            int key,
            ReadOnlySpan<int> clock,
            int reader,
            int readFrom,
            VisibleWriterCallback callback
        )
        {
            int work = 1;
            int end = _startByKey[key + 1];
            for (int i = _startByKey[key]; i < end; work++)
            {
                int chain = _chains[i];
                int next = EndOfChain(i, end);
                int limit = clock[chain];
                if (_positions[i] <= limit)
                {
                    int found = _positions.AsSpan(i, next - i).BinarySearch(limit);
                    int last = i + (found >= 0 ? found : ~found - 1);
                    if (_writers[last] != reader)
                    {
                        callback(_writers[last], reader, key, readFrom);
                    }
                }

                i = next;
            }

            return work;
        }

        private int EndOfChain(int from, int end)
        {
            int chain = _chains[from];
            int step = 1;
            int low = from;
            while (low + step < end && _chains[low + step] == chain)
            {
                low += step;
                step *= 2;
            }

            int high = Math.Min(low + step, end);
            while (high - low > 1)
            {
                int middle = (low + high) / 2;
                (low, high) = _chains[middle] == chain ? (middle, high) : (low, middle);
            }

            return high;
        }
    }
}
