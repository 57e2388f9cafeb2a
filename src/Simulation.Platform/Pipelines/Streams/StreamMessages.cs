using Simulation.Kernel.Networking;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// The first message on a connection between workers. It identifies the attempt and the sender.
/// </summary>
internal sealed record ChannelOpened(long Attempt, int Source);

/// <summary>
/// A buffer of records for which the sender had credit, with the sender's backlog in buffers.
/// </summary>
internal sealed record BufferSent(RecordBuffer Records, int Backlog) : ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Records.PayloadBytes;
}

/// <summary>A source's new watermark, sent after the records that produced it.</summary>
internal sealed record WatermarkMoved(long Watermark);

/// <summary>Separates the records before a checkpoint from those after it.</summary>
internal sealed record Barrier(long Checkpoint);

/// <summary>Grants the sender credit for more buffers.</summary>
internal sealed record CreditGiven(int Count);

/// <summary>
/// Identifies a checkpoint by job attempt and number, starting from 1. Zero means the initial state.
/// </summary>
internal readonly record struct CheckpointId(long Attempt, long Number);

/// <summary>
/// The master's desired state for all workers. It is sent on each change and resent until acknowledged.
/// </summary>
/// <param name="Attempt">The job attempt. A higher one cancels all earlier attempts.</param>
/// <param name="From">The checkpoint to restore.</param>
/// <param name="IsRunning">Whether all workers are ready, so that records may flow.</param>
/// <param name="Checkpoint">The checkpoint to take, or 0 for none.</param>
/// <param name="Complete">The last completed checkpoint.</param>
internal sealed record JobCommand(
    long Attempt,
    CheckpointId From,
    bool IsRunning,
    long Checkpoint,
    CheckpointId Complete
);

/// <summary>A worker's status report to the master.</summary>
/// <param name="Worker">The worker's index.</param>
/// <param name="Incarnation">The worker's incarnation.</param>
/// <param name="Attempt">The job attempt that it knows, or 0 just after a start.</param>
/// <param name="IsReady">Whether it has restored its state.</param>
/// <param name="IsRunning">Whether it is processing records.</param>
/// <param name="FailureReason">Why its tasks have failed, or null if they have not.</param>
/// <param name="Stored">The last checkpoint for which it has stored its snapshot.</param>
/// <param name="VisibleCheckpoint">The last checkpoint whose results are all visible in the sink.</param>
internal sealed record StreamReport(
    int Worker,
    int Incarnation,
    long Attempt,
    bool IsReady,
    bool IsRunning,
    string? FailureReason,
    long Stored,
    long VisibleCheckpoint
);
