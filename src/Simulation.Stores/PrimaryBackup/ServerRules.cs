using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>A product's rules for failover and replication that have no generic key.</summary>
internal sealed record ServerRules
{
    /// <summary>The rules of the generic protocol.</summary>
    public static ServerRules None { get; } = new();

    /// <summary>Redis Sentinel's <c>failover-timeout</c>, or null if the monitors are not Sentinels.</summary>
    public SimDuration? FailoverTimeout { get; init; }

    /// <summary>How long a backup that needs a full copy waits for it, or null if it does not wait.</summary>
    public SimDuration? FullSyncDelay { get; init; }

    /// <summary>Whether a backup stops counting for <c>min-replicas</c> as soon as its connection is closed.</summary>
    public bool CountsOnlyConnected { get; init; }

    /// <summary>
    /// Whether <c>step-down-after</c> counts from the start of a failing renewal, and not from when it was due.
    /// </summary>
    public bool TimesEachRenewal { get; init; }

    /// <summary>Whether a race decides which of several equally near backups become synchronous.</summary>
    public bool DrawsSyncBackups { get; init; }

    /// <summary>Whether a backup waits for a silent former primary. See <see cref="SyncSource"/>.</summary>
    public bool WaitsForOldSource { get; init; }

    /// <summary>Whether a restarted member votes at once, and not only after an election timeout.</summary>
    public bool VotesAfterRestart { get; init; }

    /// <summary>Whether timeouts use the wall clock, so that a clock jump shortens or extends them.</summary>
    public bool UsesWallClock { get; init; }

    /// <summary>Returns the time on the clock with which a server measures its timeouts.</summary>
    public SimTime TimeAt(ProcessRef server) =>
        UsesWallClock ? server.Node.Clock.Now : server.Node.Clock.Monotonic;
}
