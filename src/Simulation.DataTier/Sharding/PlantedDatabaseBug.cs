namespace Simulation.DataTier.Sharding;

/// <summary>A deliberate bug that lets a scenario verify that its checker detects it.</summary>
internal enum PlantedDatabaseBug
{
    /// <summary>No bug.</summary>
    None,

    /// <summary>The write conflict check is skipped, so concurrent updates are lost.</summary>
    LostUpdate,

    /// <summary>Reads return uncommitted values.</summary>
    DirtyRead,

    /// <summary>
    /// Each shard chooses its own snapshot for a transaction, so the snapshots are inconsistent.
    /// </summary>
    LocalSnapshots,

    /// <summary>A prepared shard aborts on its own if the decision does not arrive in time.</summary>
    UnilateralAbort,

    /// <summary>A partition is copied before it is frozen, so writes made in between are lost.</summary>
    CopyBeforeFreeze,

    /// <summary>
    /// With client routing, a shard serves reads addressed to it even if it no longer owns the key.
    /// </summary>
    TrustStaleMaps,

    /// <summary>A shard discards a change before the global index has applied it.</summary>
    ForgetChanges,

    /// <summary>
    /// A coordinator rolls back the prepared shards if the home shard does not confirm the commit decision,
    /// although the decision may have been logged.
    /// </summary>
    AbortUndetermined,

    /// <summary>A new shard leader restores the prepared transactions without their locks.</summary>
    ForgetLocks,

    /// <summary>A restarted server uses the initial shard map until the controller announces another.</summary>
    ForgetOwnership,

    /// <summary>The source of a move keeps serving its keys to routers that have an older map.</summary>
    MoveWithoutFence,

    /// <summary>A move does not wait for the open and prepared transactions that hold its keys.</summary>
    MoveWithoutWaiting,

    /// <summary>A move leaves the client sessions behind, so the new owner applies a retry again.</summary>
    MoveWithoutSessions,
}
