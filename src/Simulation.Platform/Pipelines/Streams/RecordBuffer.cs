using Simulation.Histories;
using Simulation.Kernel.Networking;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>A batch of records for an operator, in the order in which they were read.</summary>
/// <param name="times">The event times, in nanoseconds.</param>
/// <param name="keys">The keys, or unique record ids if there are no windows.</param>
/// <param name="names">The ids in the history, or null if no history is recorded.</param>
/// <param name="count">The number of records.</param>
internal sealed class RecordBuffer(long[] times, long[] keys, Value[]? names, int count) : ISized
{
    /// <summary>The maximum number of records in a buffer.</summary>
    public const int CountMax = 1_024;

    /// <summary>The size of a record, so that a full buffer is 32 KiB.</summary>
    private const int RecordBytes = 32;

    public int Count => count;

    public ReadOnlySpan<long> Times => times.AsSpan(0, count);

    public ReadOnlySpan<long> Keys => keys.AsSpan(0, count);

    public Value[]? Names => names;

    /// <inheritdoc/>
    public long PayloadBytes => (long)count * RecordBytes;
}
