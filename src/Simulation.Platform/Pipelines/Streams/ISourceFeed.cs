using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>A record in the source log.</summary>
/// <param name="Position">The offset in its partition.</param>
/// <param name="AppendTime">The time at which it was appended, in nanoseconds.</param>
/// <param name="EventTime">The event time, in nanoseconds.</param>
/// <param name="Key">The record's key.</param>
/// <param name="Name">Its id in the history, or null if no history is recorded.</param>
internal readonly record struct SourceRecord(
    long Position,
    long AppendTime,
    long EventTime,
    long Key,
    Value? Name
);

/// <summary>Receives a record.</summary>
internal delegate void RecordHandler(in SourceRecord record);

/// <summary>A source log that can be replayed from any position.</summary>
internal interface ISourceFeed
{
    /// <summary>The poll interval, or null if the source signals new records itself.</summary>
    SimDuration? PollInterval { get; }

    /// <summary>Starts reading a partition at a position. Position 0 is the start.</summary>
    void Seek(int partition, long position);

    /// <summary>Returns the next position to read in a partition.</summary>
    long PositionOf(int partition);

    /// <summary>
    /// Passes up to <paramref name="maxCount"/> available records to the callback and returns their number.
    /// </summary>
    int Poll(int partition, int maxCount, RecordHandler take);
}
