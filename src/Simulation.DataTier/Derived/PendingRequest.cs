using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Derived;

/// <summary>A client request that a derived store has not answered yet.</summary>
internal sealed class PendingRequest(ProcessRef client, KvRequest request, CallIdAllocator callIds)
{
    public ProcessRef Client => client;

    public KvRequest Request => request;

    /// <summary>
    /// The client id of the transaction. A coordinator needs increasing operation ids from each client, and repeats
    /// its reply to a known one. Other components call in any order and resend aborted writes, so each of their
    /// calls is its own client. The retry of a closed attempt also gets a new client id.
    /// </summary>
    public int SourceClient { get; private set; } =
        IsFromComponent(request) || request.ReplacesEarlierTries ? callIds.Next() : request.Client;

    /// <summary>The operation id of the transaction. A retry keeps it, so that a shard commits it only once.</summary>
    public int SourceOperation { get; private set; } = request.Operation;

    /// <summary>The number of in-flight calls for this request.</summary>
    public int CallsInFlight { get; set; }

    /// <summary>
    /// Whether either store has applied the write, so that it can no longer be refused.
    /// </summary>
    public bool IsPartlyApplied { get; set; }

    /// <summary>Whether the outcome in either store is unknown.</summary>
    public bool IsOutcomeUnknown { get; set; }

    /// <summary>The reason for a failure, or null if nothing has failed.</summary>
    public string? FailureReason { get; set; }

    /// <summary>The value that was read.</summary>
    public Value Result { get; set; }

    /// <inheritdoc cref="KvReply.Write"/>
    public int? Write { get; set; }

    /// <summary>The log position of the write. Null for reads, or if tokens are disabled.</summary>
    public LogToken? Token { get; set; }

    /// <summary>Whether a commit was sent to the database.</summary>
    public bool IsCommitRequested { get; set; }

    /// <summary>The number of attempts that the database aborted.</summary>
    public int AbortCount { get; set; }

    /// <summary>
    /// Gives another component's aborted call a new transaction, once. The database remembers the abort of an
    /// operation id, so a relay that resends its write could otherwise never succeed.
    /// </summary>
    public bool TryRenumber()
    {
        if (!IsFromComponent(request) || SourceOperation != request.Operation)
        {
            return false;
        }

        SourceClient = SourceOperation = callIds.Next();
        return true;
    }

    /// <summary>Records the end of a key-value call, and returns whether it succeeded.</summary>
    public bool EndCall(CallResult end, string reasonWithoutReply)
    {
        CallsInFlight--;
        if (end.Reply.Status == KvStatus.Done)
        {
            return true;
        }

        IsOutcomeUnknown |= end.DefiniteReply is null;
        FailureReason = end.DefiniteReply?.Reason ?? reasonWithoutReply;
        return false;
    }

    private static bool IsFromComponent(KvRequest request) => request.Operation < 0 || request.Client < 0;
}
