using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Networking;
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

    /// <summary>The connection from a backup to its primary, or null if it resumes as soon as a cut ends.</summary>
    public PeerLink? ReplicationLink { get; init; }

    /// <summary>The connections from a monitor to the servers and the other monitors, or null.</summary>
    public PeerLink? MonitorLink { get; init; }

    /// <summary>The longest time until a backup follows another primary. The delay is uniform.</summary>
    public SimDuration FollowDelayMax { get; init; }

    /// <summary>How long a restarted backup serves reads before it replicates.</summary>
    public SimDuration RestartDelay { get; init; }

    /// <summary>
    /// How often a primary syncs the writes that wait for no other replica, or null if each waits for its sync.
    /// </summary>
    public SimDuration? JournalInterval { get; init; }

    /// <summary>Whether a backup that a failover promotes discards the records that it has not applied.</summary>
    public bool DiscardsBacklog { get; init; }

    /// <summary>How long a candidate with too few votes waits at least before it tries again.</summary>
    public SimDuration ElectionRetry { get; init; }

    /// <summary>The replicas that serve a read which names none, or null for those of <c>reads</c>.</summary>
    public ReadFrom? PreferredSource { get; init; }

    /// <summary>Whether any replica serves such a read while the <see cref="PreferredSource"/> is missing.</summary>
    public bool ReadsFallBack { get; init; }

    /// <inheritdoc cref="ProductCpu.Connections"/>
    public int? MaxConnections { get; init; }

    /// <summary>Returns the time on the clock with which a server measures its timeouts.</summary>
    public SimTime TimeAt(ProcessRef server) =>
        UsesWallClock ? server.Node.Clock.Now : server.Node.Clock.Monotonic;
}
