using System.Runtime.InteropServices;
using Simulation.Checkers.Transactions.Lists;
using Simulation.Histories;

namespace Simulation.Checkers.Transactions.Truth;

/// <summary>A read of a version that another transaction wrote, or of none.</summary>
/// <param name="Step">The place of the step in the reader.</param>
/// <param name="Key">The key's number.</param>
/// <param name="Writer">Whose version it is, or <see cref="Applied.Nothing"/>.</param>
internal readonly record struct TrueRead(int Step, int Key, int Writer);

/// <summary>
/// Which versions the steps of committed transactions were given. Where the lab did not see it, a value that
/// one transaction alone wrote tells it; reads of which neither is known are left out.
/// </summary>
internal sealed class TrueReads
{
    private const int None = -1;
    private const int Several = -2;

    private readonly TransactionLog _log;

    /// <summary>The observation that was made last of each step, by <see cref="TransactionLog.IndexOf"/>.</summary>
    private readonly int[] _lastObserved;
    private readonly List<(int Write, int Before)> _observed;
    private readonly List<TrueRead> _reads;
    private readonly int[] _readStarts;
    private Dictionary<(int Key, int Value), int>? _writers;

    /// <summary>Resolves all reads. Linear in steps, and in how often they were done.</summary>
    public TrueReads(TransactionLog log, GroundTruth truth)
    {
        _log = log;
        _lastObserved = new int[log.StepCount];
        Array.Fill(_lastObserved, None);
        _observed = new(truth.Observations.Count);
        foreach ((int transaction, int step, int write) in truth.Observations)
        {
            if (IsTransaction(transaction) && step >= 0 && step < log.StepsOf(transaction).Length)
            {
                ref int last = ref _lastObserved[log.IndexOf(transaction, step)];
                _observed.Add((write, last));
                last = _observed.Count - 1;
            }
        }

        _reads = new(log.Count);
        _readStarts = new int[log.Count + 1];
        for (int transaction = 0; transaction < log.Count; transaction++)
        {
            if (log.StatusOf(transaction) == TransactionStatus.Committed)
            {
                Resolve(transaction);
            }

            _readStarts[transaction + 1] = _reads.Count;
        }
    }

    /// <summary>How many reads returned what cannot be told apart.</summary>
    public int UnknownCount { get; private set; }

    /// <summary>What a transaction read of others, in the order of its steps.</summary>
    public ReadOnlySpan<TrueRead> Of(int transaction) =>
        CollectionsMarshal.AsSpan(_reads)[_readStarts[transaction].._readStarts[transaction + 1]];

    /// <summary>
    /// Whose version a step was given to append to; null where the lab did not see it, or where attempts at
    /// the transaction saw different ones.
    /// </summary>
    public int? BaseOf(int transaction, int step)
    {
        int? source = null;
        for (int at = _lastObserved[_log.IndexOf(transaction, step)]; at != None; at = _observed[at].Before)
        {
            if ((source ??= _observed[at].Write) != _observed[at].Write)
            {
                return null;
            }
        }

        return source;
    }

    private bool IsTransaction(int number) => number >= 0 && number < _log.Count;

    private void Resolve(int transaction)
    {
        ReadOnlySpan<Step> steps = _log.StepsOf(transaction);
        for (int i = 0; i < steps.Length; i++)
        {
            bool isRead =
                steps[i].Kind == StepKind.ReadList || (steps[i].Kind == StepKind.Read && !IsOwn(steps, i));
            if (!isRead)
            {
                continue;
            }

            if (WriterOf(transaction, i) is not { } writer)
            {
                UnknownCount++;
            }
            else if (writer != transaction)
            {
                _reads.Add(new TrueRead(i, steps[i].Key, writer));
            }
        }
    }

    /// <summary>Whether a read returned what its own transaction had written before.</summary>
    private static bool IsOwn(ReadOnlySpan<Step> steps, int index) =>
        steps[..index].Contains(steps[index] with { Kind = StepKind.Write });

    private int? WriterOf(int transaction, int index)
    {
        ReadOnlySpan<Step> steps = _log.StepsOf(transaction);
        Step step = steps[index];
        int value = step.Value;
        if (step.Kind == StepKind.ReadList)
        {
            int length = ListGraph.ExternalLength(_log, steps, index);
            value = length == 0 ? 0 : _log.ElementsOf(step)[length - 1];
        }

        // Of several attempts at it the one counts that saw what the client was told.
        for (int at = _lastObserved[_log.IndexOf(transaction, index)]; at != None; at = _observed[at].Before)
        {
            int source = _observed[at].Write;
            bool isIt =
                source == Applied.Nothing ? value == 0
                : source == transaction ? value == 0 || SoleWriterOf(step.Key, value) == None
                : value != 0 && HasWritten(source, step.Key, value);
            if (isIt)
            {
                return source;
            }
        }

        return value == 0 ? Applied.Nothing
            : SoleWriterOf(step.Key, value) is >= 0 and int writer ? writer
            : null;
    }

    private bool HasWritten(int transaction, int key, int value)
    {
        foreach (Step step in IsTransaction(transaction) ? _log.StepsOf(transaction) : [])
        {
            if (step.Kind is StepKind.Write or StepKind.Append && step.Key == key && step.Value == value)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Who wrote a value to a key: a transaction, <see cref="None"/> or <see cref="Several"/>.</summary>
    private int SoleWriterOf(int key, int value) =>
        (_writers ??= FindWriters()).GetValueOrDefault((key, value), None);

    private Dictionary<(int Key, int Value), int> FindWriters()
    {
        Dictionary<(int Key, int Value), int> writers = [];
        for (int transaction = 0; transaction < _log.Count; transaction++)
        {
            foreach (Step step in _log.StepsOf(transaction))
            {
                bool isWrite = step.Kind is StepKind.Write or StepKind.Append;
                if (isWrite && !writers.TryAdd((step.Key, step.Value), transaction))
                {
                    writers[(step.Key, step.Value)] = Several;
                }
            }
        }

        return writers;
    }
}
