using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>Reads a pipeline's built-in synthetic log.</summary>
internal sealed class GeneratedFeed(StreamLayout layout) : ISourceFeed
{
    private readonly SortedDictionary<int, Cursor> _cursors = [];

    /// <summary>
    /// Flink's <c>execution.buffer-timeout</c>: the time that a partly filled buffer waits.
    /// </summary>
    public SimDuration? PollInterval => 100.Milliseconds;

    /// <inheritdoc/>
    public void Seek(int partition, long position) =>
        _cursors[partition] = new Cursor(layout.CreateLog(partition)) { Position = position };

    /// <inheritdoc/>
    public long PositionOf(int partition) => _cursors[partition].Position;

    /// <inheritdoc/>
    public int Poll(int partition, int maxCount, RecordHandler take)
    {
        Cursor cursor = _cursors[partition];
        long position = cursor.Position;
        // Use true time, so that a reader with a fast clock cannot read future records.
        int count = cursor.Log.Read(ref position, layout.World.Loop.Now, maxCount, take);
        cursor.Position = position;
        return count;
    }

    private sealed class Cursor(GeneratedLog log)
    {
        public GeneratedLog Log => log;

        public long Position { get; set; }
    }
}
