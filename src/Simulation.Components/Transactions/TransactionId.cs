using Simulation.Components.Waits;

namespace Simulation.Components.Transactions;

/// <summary>
/// Identifies one attempt at a transaction. Sending a transaction to another node starts a new attempt. At most
/// one attempt of a <see cref="Submission"/> commits.
/// </summary>
/// <param name="Operation">The transaction's index in the history.</param>
/// <param name="Coordinator">The coordinator's index in the database.</param>
/// <param name="Incarnation">The coordinator's incarnation.</param>
internal readonly record struct TransactionId(int Operation, int Coordinator, int Incarnation)
{
    /// <summary>
    /// The number of times that this coordinator has rolled the transaction back for a client's retry.
    /// </summary>
    public int Restarts { get; init; }

    /// <inheritdoc cref="TransactionRequest.Run"/>
    public int Run { get; init; }

    /// <summary>The client's run of the operation. Each run is another transaction to the database.</summary>
    public (int Operation, int Run) Submission => (Operation, Run);

    /// <summary>Formats the id like <c>t7@2.1</c>, or like <c>t7@2.1+1</c> after a restart.</summary>
    public override string ToString() =>
        $"t{Operation}@{Coordinator}.{Incarnation}{(Run + Restarts == 0 ? "" : $"+{Run + Restarts}")}";
}

/// <summary>The transaction metadata in every request to a shard.</summary>
/// <param name="Id">The attempt.</param>
/// <param name="Age">The start time on the coordinator's clock. Older transactions win conflicts.</param>
/// <param name="Snapshot">The timestamp of its read snapshot, or 0 if it has none.</param>
/// <param name="IsReadOnly">Whether the transaction only reads its snapshot, without locks.</param>
internal sealed record TransactionStart(TransactionId Id, long Age, long Snapshot, bool IsReadOnly)
{
    /// <summary>Records where the client's request waits, for reports.</summary>
    public RequestWaits Waits { get; init; }

    /// <summary>The request to read from any replica, or null if the leaders execute the transaction.</summary>
    public ReplicaRead? ReplicaRead { get; init; }

    /// <summary>Whether this transaction began before another; ties are broken by identity.</summary>
    public bool IsOlderThan(TransactionStart other) =>
        (Age, Id.Coordinator, Id.Operation, Id.Incarnation).CompareTo(
            (other.Age, other.Id.Coordinator, other.Id.Operation, other.Id.Incarnation)
        ) < 0;
}
