using Simulation.Components;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.LogTransactions;

/// <summary>The error codes of the transaction coordinator.</summary>
internal enum TransactionError
{
    None,

    /// <summary>Another broker coordinates transactions.</summary>
    NotCoordinator,

    /// <summary>The producer's epoch is stale, because it restarted or its transaction timed out.</summary>
    Fenced,

    /// <summary>The previous transaction is still completing.</summary>
    Busy,
}

/// <summary>Identifies a partition of any component, because a transaction can span several logs.</summary>
internal readonly record struct PartitionName(string Component, int Partition);

/// <summary>A request from a producer to its transaction coordinator.</summary>
/// <param name="Id">The transactional ID, which is stable across restarts.</param>
internal closed record TransactionRequest(string Id)
{
    /// <summary>Matches the response to this request.</summary>
    public long Number { get; init; }
}

/// <summary>
/// Requests a producer ID and epoch (Kafka's InitProducerId), aborting any open transaction.
/// </summary>
internal sealed record BeginProducer(string Id, SimDuration Timeout) : TransactionRequest(Id);

/// <summary>Adds partitions to the transaction before the producer sends to them.</summary>
internal sealed record AddPartitions(
    string Id,
    long Producer,
    int Epoch,
    IReadOnlyList<PartitionName> Partitions
) : TransactionRequest(Id), ISized
{
    /// <inheritdoc/>
    public long PayloadBytes => Partitions.Count * Payload.Mark;
}

/// <summary>Commits or aborts the transaction.</summary>
internal sealed record EndTransaction(string Id, long Producer, int Epoch, bool IsCommit)
    : TransactionRequest(Id);

/// <summary>The coordinator's response.</summary>
/// <param name="Number">The request's number.</param>
/// <param name="Error">The error code.</param>
/// <param name="Producer">The producer ID.</param>
/// <param name="Epoch">The epoch to use from now on.</param>
internal sealed record TransactionAnswer(long Number, TransactionError Error, long Producer, int Epoch);

/// <summary>Asks a partition leader to append a commit or abort marker.</summary>
internal sealed record WriteMark(int Partition, long Producer, int Epoch, TransactionMarker Mark);

/// <summary>Reports whether a marker was replicated. If not, the coordinator retries.</summary>
internal sealed record MarkWritten(int Partition, long Producer, int Epoch, bool IsDone);
