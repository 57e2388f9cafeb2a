using Simulation.Components.Placement;
using Simulation.Components.Stores.PrimaryBackup;
using Simulation.Kernel;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Failover;

/// <summary>How a store's data is replicated.</summary>
public record ReplicationOptions
{
    /// <summary>How many replicas; null is one on each node.</summary>
    [Option(
        "How many replicas there are, of each shard where there are several; off: one on each node.",
        Min = "1",
        SuggestedFor = "replicas"
    )]
    public int? Factor { get; init; }

    /// <summary>What a write waits for.</summary>
    [Option(
        "auto: as the consistency or protocol needs it; async, semi-sync or sync: a primary ships its log, and a write "
            + "waits for no standby, for one (at most 10s), or for every one that answers. Beside a failover it "
            + "changes what that system's writes wait for: async is MongoDB's w: 1, semi-sync Patroni's synchronous "
            + "mode."
    )]
    public ReplicationWay Mode { get; init; } = ReplicationWay.Auto;

    /// <summary>How far standbys are behind.</summary>
    [Option(
        "With async: how long the primary gathers writes before it ships them, drawn each time; off: not at all."
    )]
    public Distribution? Lag { get; init; }

    /// <summary>The kind of failure domain that a write must leave before it is acknowledged; null for none.</summary>
    [Option(
        "With semi-sync: zone, region or cloud. A write waits for a standby outside the primary's, and failover "
            + "promotes only a standby that has all acknowledged writes. Writes wait indefinitely, as with Patroni's "
            + "synchronous_mode_strict, unless primary-backup.go-alone-after is set. off: any standby will do."
    )]
    public FailureDomain? AckAcross { get; init; }

    /// <summary>Whether a primary ships its log.</summary>
    internal bool IsShipped => Mode != ReplicationWay.Auto;

    /// <summary>The settings of a primary-backup store with these in them.</summary>
    internal PrimaryBackupOptions Over(PrimaryBackupOptions own) =>
        WithMode(own) with
        {
            AckAcross = AckAcross,
        };

    private PrimaryBackupOptions WithMode(PrimaryBackupOptions own) =>
        Mode switch
        {
            ReplicationWay.Auto => Lag is null ? own : own with { Lag = Lag },
            ReplicationWay.SemiSync when own is { Preset: not null, Mode: ReplicationMode.SemiSync } => own,
            ReplicationWay.Async => own with { Mode = ReplicationMode.Async, Lag = Lag ?? own.Lag },
            ReplicationWay.SemiSync => own with
            {
                Mode = ReplicationMode.SemiSync,
                Lag = null,
                GoAloneAfter = own.GoAloneAfter ?? (AckAcross is null ? 10.Seconds : null),
            },
            ReplicationWay.Sync => own with { Mode = ReplicationMode.Sync, Lag = null },
            _ => throw new InvariantViolation("every way has a case"),
        };

    /// <summary>What does not fit beside a protocol and a consistency; null when all does.</summary>
    /// <param name="protocol">The protocol's name; null for none.</param>
    /// <param name="consistency">The level's name; null for none.</param>
    /// <param name="failover">The failover preset, which knows what writes wait for; null for none.</param>
    internal string? Misfit(string? protocol, string? consistency, string? failover) =>
        Lag is not null && !IsShipped && failover is null ? "a 'lag' goes with 'mode: async'"
        : IsShipped && consistency is not null
            ? $"'mode' and 'consistency: {consistency}' both choose how writes are replicated: "
                + "remove 'mode' or 'consistency'"
        : IsShipped && protocol is not (null or "primary-backup")
            ? $"'mode' requires protocol 'primary-backup', not '{protocol}': remove 'mode' or 'protocol'"
        : null;
}

/// <summary>What a write waits for, where a primary ships its log.</summary>
public enum ReplicationWay
{
    /// <summary>Whatever the consistency or the protocol asks for.</summary>
    Auto,

    /// <summary>No standby.</summary>
    Async,

    /// <summary>One standby.</summary>
    SemiSync,

    /// <summary>Every standby in view.</summary>
    Sync,
}
