using Simulation.Kernel.Time;

namespace Simulation.Components.Products;

/// <summary>The order in which a product syncs, ships, acknowledges and applies a write.</summary>
/// <remarks>
/// The defaults are Raft's order. The primary ships a record while it syncs it, and a standby acknowledges the record
/// after its own sync, and applies it when it learns of the commit.
/// </remarks>
internal sealed record CommitOrder
{
    /// <summary>The order of a generic synchronous standby, which has applied what it acknowledges.</summary>
    public static CommitOrder Synchronous { get; } = new() { AppliesAfterSync = true };

    /// <summary>Whether the primary ships only the records that it has synced.</summary>
    public bool ShipsAfterSync { get; init; }

    /// <summary>Whether a server syncs two logs, one after the other, before a record counts as synced.</summary>
    public bool SyncsTwice { get; init; }

    /// <summary>
    /// Whether a standby acknowledges a record on receipt, so that a power failure can still lose it.
    /// </summary>
    public bool AcksBeforeSync { get; init; }

    /// <summary>Whether a standby applies a record when it has synced it, even if the primary still waits.</summary>
    public bool AppliesAfterSync { get; init; }

    /// <summary>The limit on the records that a standby applies at once, or null if there is none.</summary>
    public ApplyWidth? Width { get; init; }

    /// <summary>Whether a standby that serves reads applies some batches a moment late.</summary>
    public bool HasReplayDelay { get; init; }

    /// <summary>The time in which a standby that serves reads applies each batch, or null if it takes none.</summary>
    public (SimDuration Min, SimDuration Max)? ApplyTime { get; init; }

    /// <summary>
    /// Whether a write that asks for a number of replicas, and not for a majority, also waits for their replay delay.
    /// </summary>
    public bool CountsAppliedCopies { get; init; }
}

/// <summary>The threads of a standby that each commit one replicated record at a time.</summary>
/// <param name="Setting">The vendor's setting for their number.</param>
internal sealed record ApplyWidth(int Workers, string Setting);
