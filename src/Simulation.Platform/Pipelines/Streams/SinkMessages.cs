using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Streams;

/// <summary>
/// Identifies the sink transaction that holds a worker's results before a checkpoint, in one job attempt.
/// </summary>
internal readonly record struct SinkTransaction(long Attempt, int Worker, long Checkpoint)
{
    /// <summary>Deserializes a transaction from a snapshot.</summary>
    public static SinkTransaction FromValue(Value value) =>
        new(value.Items[0].AsNumber, (int)value.Items[1].AsNumber, value.Items[2].AsNumber);

    /// <summary>Serializes the transaction for a snapshot.</summary>
    public Value ToValue() => Value.Of(Value.Of(Attempt), Value.Of(Worker), Value.Of(Checkpoint));
}

/// <summary>A worker's request to the sink. Each worker numbers its requests.</summary>
internal closed record SinkRequest(long Number, int Worker) : ISized
{
    private const int ResultBytes = 32;

    /// <summary>The true time at which the sink logged the request, so that a replay has the same effect.</summary>
    internal SimTime LoggedAt { get; init; }

    /// <inheritdoc/>
    public virtual long PayloadBytes => 0;

    /// <summary>Makes results visible immediately.</summary>
    internal sealed record Publish(long Number, int Worker, WindowResult[] Results, long Watermark)
        : SinkRequest(Number, Worker)
    {
        /// <inheritdoc/>
        public override long PayloadBytes => (long)Results.Length * ResultBytes;
    }

    /// <summary>
    /// Pre-commits results, which stay invisible until the transaction commits. They are lost if that is after
    /// <c>ExpiresAt</c>, which is null for a transaction without results.
    /// </summary>
    internal sealed record Prepare(
        long Number,
        int Worker,
        SinkTransaction Transaction,
        WindowResult[] Results,
        long Watermark,
        SimTime? ExpiresAt
    ) : SinkRequest(Number, Worker)
    {
        /// <inheritdoc/>
        public override long PayloadBytes => (long)Results.Length * ResultBytes;
    }

    /// <summary>Makes the results of prepared transactions visible.</summary>
    internal sealed record Commit(long Number, int Worker, IReadOnlyList<SinkTransaction> Transactions)
        : SinkRequest(Number, Worker);

    /// <summary>
    /// Commits the transactions of a restored checkpoint, and aborts the worker's others from earlier
    /// attempts.
    /// </summary>
    internal sealed record Recover(
        long Number,
        int Worker,
        long Attempt,
        IReadOnlyList<SinkTransaction> Transactions
    ) : SinkRequest(Number, Worker);
}

/// <summary>Acknowledges that the sink has durably applied a request.</summary>
internal sealed record SinkAck(long Number);
