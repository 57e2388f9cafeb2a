namespace Simulation.DataTier.Transactions;

/// <summary>The names of a transactional database's timeline events.</summary>
internal static class TransactionEvents
{
    /// <summary>
    /// An older transaction aborted a younger one to take its locks. The detail is the younger transaction.
    /// </summary>
    public const string TransactionWounded = "transaction-wounded";

    /// <summary>An open transaction was aborted because its client was idle for too long.</summary>
    public const string LeaseExpired = "lease-expired";

    /// <summary>A prepared shard timed out waiting for the commit decision.</summary>
    public const string TransactionInDoubt = "transaction-in-doubt";

    /// <summary>
    /// The home shard aborted a transaction that had no decision and no responsive coordinator.
    /// </summary>
    public const string PresumedAborted = "presumed-aborted";

    /// <summary>
    /// The home shard decided from the Paxos Commit votes because the coordinator did not respond.
    /// </summary>
    public const string VotesCounted = "votes-counted";

    /// <summary>A restarted coordinator found unfinished decisions on its disk and resumed them.</summary>
    public const string CoordinatorRecovered = "coordinator-recovered";

    /// <summary>A best-effort commit failed on one shard after it had succeeded on another.</summary>
    public const string CommitInterrupted = "commit-interrupted";
}
