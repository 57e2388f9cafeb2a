using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>How far the copy of a batch has come, over all attempts to move it.</summary>
internal sealed class CopyCheckpoint
{
    public SortedDictionary<int, SourceCopy> Sources { get; } = [];

    /// <summary>The bytes that a restart would discard.</summary>
    public long CopiedBytes { get; set; }

    /// <summary>The exported bytes that did not exist before the run.</summary>
    public long WrittenBytes { get; set; }

    public int Restarts { get; init; }

    /// <summary>When the current attempt sent its first fence, or null if it has not.</summary>
    public SimTime? FencedAt { get; set; }
}

/// <summary>The copy from one source shard.</summary>
/// <param name="InitialBytes">The size of the first round.</param>
internal sealed record SourceCopy(long InitialBytes)
{
    /// <summary>The write of each row in the last export.</summary>
    public Dictionary<string, int> Writes { get; } = new(StringComparer.Ordinal);

    /// <summary>The exported bytes that each target has not stored yet.</summary>
    public Dictionary<int, long> PendingBytes { get; } = [];

    /// <summary>The number of keys that change their owner.</summary>
    public long KeyCount { get; set; }
}
