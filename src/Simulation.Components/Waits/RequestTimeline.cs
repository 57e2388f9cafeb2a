using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Waits;

/// <summary>What a request waits for.</summary>
internal enum WaitKind : byte
{
    /// <summary>A call to a component for which no replica is known.</summary>
    Call,

    /// <summary>A call that was sent to a process, and the backoff after it.</summary>
    Attempt,

    /// <summary>A free worker.</summary>
    Queue,

    /// <summary>Something that the waiting code has named, such as a lock.</summary>
    Named,
}

/// <summary>One wait of a request. All times are true simulated times.</summary>
internal record struct WaitEntry
{
    public WaitKind Kind { get; set; }

    /// <summary>The process that waits.</summary>
    public ProcessRef At { get; set; }

    /// <summary>The process that is waited for, or any process of its replica group.</summary>
    public ProcessRef Target { get; set; }

    /// <summary>The <see cref="QueueBacklog"/> of a queue, the text of a named wait, or null.</summary>
    public object? Detail { get; set; }

    /// <summary>The called partition of a topic, or null.</summary>
    public int? Partition { get; set; }

    /// <summary>The number of earlier entries of the same call.</summary>
    public byte EarlierAttempts { get; set; }

    public SimTime Start { get; set; }

    /// <summary>The end, or <see cref="SimTime.MaxValue"/> while the request waits.</summary>
    public SimTime End { get; set; }

    /// <summary>The error of a failed call, or null.</summary>
    public string? Failure { get; set; }

    public readonly bool IsOpen => End == SimTime.MaxValue;
}

/// <summary>The waits of one request in flight, in the order in which they started. Instances are pooled.</summary>
/// <param name="loop">The source of the time.</param>
internal sealed class RequestTimeline(EventLoop loop)
{
    /// <summary>The limit on the waits of one request. Later ones count as part of the enclosing call.</summary>
    private const int EntriesMax = 128;

    /// <summary>The limit on the entries of one call. The last entry covers all later attempts.</summary>
    private const int AttemptsMax = 5;

    private WaitEntry[] _entries = new WaitEntry[2];
    private int _count;

    /// <summary>
    /// A number that changes when the request ends, which invalidates its <see cref="RequestWaits"/>.
    /// </summary>
    public int Generation { get; private set; }

    /// <summary>The client, or null while the instance is in the pool.</summary>
    public ProcessRef? Client { get; private set; }

    /// <summary>The client's incarnation when it invoked the request.</summary>
    public int ClientIncarnation { get; private set; }

    /// <summary>The time at which the request was invoked.</summary>
    public SimTime Start { get; private set; }

    /// <summary>The operation's name in the history, such as <c>read</c>.</summary>
    public string? Function { get; set; }

    /// <summary>The number of retries by the client's policy. It is set when the request ends.</summary>
    public int RetryCount { get; set; }

    public ReadOnlySpan<WaitEntry> Entries => _entries.AsSpan(0, _count);

    public void Open(ProcessRef client)
    {
        Client = client;
        ClientIncarnation = client.Incarnation;
        Start = loop.Now;
        Function = null;
        RetryCount = 0;
        _count = 0;
    }

    public void Close()
    {
        Client = null;
        Generation = unchecked(Generation + 1);
    }

    /// <summary>Starts a wait and returns its index, or null if the timeline is full.</summary>
    public int? Add(WaitKind kind, ProcessRef at, ProcessRef target, object? detail, int? partition)
    {
        if (_count == _entries.Length)
        {
            if (_count == EntriesMax)
            {
                return null;
            }

            Array.Resize(ref _entries, _count * 2);
        }

        ref WaitEntry entry = ref _entries[_count];
        entry.Kind = kind;
        entry.At = at;
        entry.Target = target;
        entry.Detail = detail;
        entry.Partition = partition;
        entry.EarlierAttempts = 0;
        entry.Start = loop.Now;
        entry.End = SimTime.MaxValue;
        entry.Failure = null;
        return _count++;
    }

    /// <summary>Records an attempt of a call, and returns the index of the entry that covers it.</summary>
    public int Send(int index, ProcessRef target)
    {
        ref WaitEntry last = ref _entries[index];
        bool isSame =
            last.Kind == WaitKind.Call ? last.Start == loop.Now : ReferenceEquals(last.Target, target);
        int attempts = last.EarlierAttempts + 1;
        if (
            !isSame
            && attempts < AttemptsMax
            && Add(WaitKind.Attempt, last.At, target, detail: null, last.Partition) is { } next
        )
        {
            End(index, _entries[index].Kind == WaitKind.Call ? null : OpenWait.NoReply);
            _entries[next].EarlierAttempts = (byte)attempts;
            return next;
        }

        last.Kind = WaitKind.Attempt;
        last.Target = target;
        last.End = SimTime.MaxValue;
        last.Failure = null;
        return index;
    }

    /// <summary>Ends a wait, unless it has already ended.</summary>
    public void End(int index, string? failure)
    {
        ref WaitEntry entry = ref _entries[index];
        if (entry.IsOpen)
        {
            entry.End = loop.Now;
            entry.Failure = failure;
        }
    }
}
