using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>The ranges that one node copies to another during a move.</summary>
internal sealed class RangeStream(ProcessRef source, ProcessRef target)
{
    private readonly (int Source, int Target) _incarnations = (source.Incarnation, target.Incarnation);
    private long _sentBytes;
    private int _sentKeys;

    public ProcessRef Source => source;

    public ProcessRef Target => target;

    /// <summary>The keys in the ranges that the run had written when the move began.</summary>
    public List<string> Keys { get; } = [];

    /// <summary>The size of the ranges. It is at least 1, so that even an empty stream needs both nodes.</summary>
    public long Bytes { get; set; } = 1;

    /// <summary>Whether the source leaves the ring, and passes its hints to the target.</summary>
    public bool CarriesHints { get; set; }

    public long UnsentBytes => Bytes - _sentBytes;

    /// <summary>A node of the stream that is down or has restarted since the move began, or null.</summary>
    public ProcessRef? FailedNode =>
        !source.IsAlive || source.Incarnation != _incarnations.Source ? source
        : !target.IsAlive || target.Incarnation != _incarnations.Target ? target
        : null;

    /// <summary>Returns the next bytes, with the same fraction of the written keys.</summary>
    public StreamSlice TakeSlice(long bytes)
    {
        _sentBytes += bytes;
        int first = _sentKeys;
        _sentKeys = (int)((Int128)Keys.Count * _sentBytes / Bytes);
        return new StreamSlice(this, Keys[first.._sentKeys], bytes, CarriesHints && UnsentBytes == 0);
    }
}

/// <summary>The part of a stream that travels in one message. It is resent until the target has synced it.</summary>
internal sealed class StreamSlice(
    RangeStream stream,
    IReadOnlyList<string> keys,
    long bytes,
    bool carriesHints
)
{
    public RangeStream Stream => stream;

    public IReadOnlyList<string> Keys => keys;

    public long Bytes => bytes;

    public bool CarriesHints => carriesHints;

    public int Attempts { get; set; }

    public SimTime ResendAt { get; set; }
}
