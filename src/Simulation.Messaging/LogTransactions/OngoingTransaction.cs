using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs.Records;

namespace Simulation.Messaging.LogTransactions;

/// <summary>The state of a producer's transaction.</summary>
internal enum TransactionPhase
{
    /// <summary>No transaction has started in this epoch.</summary>
    Empty,

    /// <summary>The transaction has partitions and no outcome yet (Kafka's Ongoing).</summary>
    Open,

    /// <summary>The commit is decided (Kafka's PrepareCommit).</summary>
    Committing,

    /// <summary>The abort is decided (Kafka's PrepareAbort).</summary>
    Aborting,

    /// <summary>All partitions have the commit marker.</summary>
    Committed,

    /// <summary>All partitions have the abort marker.</summary>
    Aborted,
}

/// <summary>The immutable transaction state that the coordinator logs for a producer.</summary>
/// <remarks>
/// Source: KIP-890. Ending a transaction increments the epoch, so a late marker cannot end the next
/// transaction.
/// </remarks>
internal sealed record OngoingTransaction(
    string Id,
    long Producer,
    int Epoch,
    TransactionPhase Phase,
    SimTime Since,
    SimDuration Timeout,
    IReadOnlyList<PartitionName> Partitions
)
{
    /// <summary>Whether the outcome is decided but not all partitions have the marker.</summary>
    public bool IsPrepared => Phase is TransactionPhase.Committing or TransactionPhase.Aborting;

    /// <summary>The state after all partitions have the marker.</summary>
    public OngoingTransaction Completed =>
        this with
        {
            Phase =
                Phase == TransactionPhase.Committing ? TransactionPhase.Committed : TransactionPhase.Aborted,
            Partitions = [],
        };

    /// <summary>Returns the state with the outcome decided and the epoch incremented.</summary>
    public OngoingTransaction WithDecision(bool isCommit) =>
        this with
        {
            Phase = isCommit ? TransactionPhase.Committing : TransactionPhase.Aborting,
            Epoch = Epoch + 1,
        };

    /// <summary>
    /// Returns whether an end request from the previous epoch has already been applied with the same outcome.
    /// </summary>
    public bool HasEnded(long producer, int epoch, bool isCommit) =>
        Producer == producer
        && Epoch == epoch + 1
        && (
            isCommit
                ? Phase is TransactionPhase.Committing or TransactionPhase.Committed
                : Phase is TransactionPhase.Aborting or TransactionPhase.Aborted
        );

    public TransactionMarker Marker =>
        Phase == TransactionPhase.Committing ? TransactionMarker.Committed : TransactionMarker.Aborted;

    /// <summary>Parses a record written by <see cref="ToRecord"/>.</summary>
    public static OngoingTransaction From(in LogRecord record)
    {
        IReadOnlyList<Value> parts = record.Value.AsList!;
        return new OngoingTransaction(
            record.Key,
            parts[0].AsNumber,
            (int)parts[1].AsNumber,
            (TransactionPhase)parts[2].AsNumber,
            new SimTime(parts[3].AsNumber),
            new SimDuration(parts[4].AsNumber),
            [
                .. parts[5]
                    .AsList!.Select(one => one.AsList!)
                    .Select(one => new PartitionName(one[0].AsText!, (int)one[1].AsNumber)),
            ]
        );
    }

    public LogRecord ToRecord() =>
        new(
            Id,
            Value.Of(
                Value.Of(Producer),
                Value.Of(Epoch),
                Value.Of((long)Phase),
                Value.Of(Since.Nanoseconds),
                Value.Of(Timeout.Nanoseconds),
                Value.Of([
                    .. Partitions.Select(one => Value.Of(Value.Of(one.Component), Value.Of(one.Partition))),
                ])
            ),
            Applied.Nothing
        );
}
