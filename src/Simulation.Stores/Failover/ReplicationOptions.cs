using System.ComponentModel;
using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Stores.Failover;

/// <summary>The replication options of a store.</summary>
[DefaultProperty(nameof(Mode))]
internal record ReplicationOptions
{
    [Option(
        "The number of replicas including the primary, per shard if the store is sharded. "
            + "A count in 'replicas' sets it too.",
        Min = "1",
        SuggestedFor = "replicas",
        Default = "the number of nodes, or 3 for several shards on more than five"
    )]
    [Decision("2", "3", "5", IsMain = true, IsOfProducts = true)]
    public int? Factor { get; init; }

    [Option(
        "The replication mode. With auto, the consistency level or protocol decides. The other modes use "
            + "a primary and standbys: a write waits for no standby (async), for one standby for up to 10s "
            + "(semi-sync), or for every responsive standby (sync). With a product, async models "
            + "MongoDB's w: 1, and semi-sync models Patroni's synchronous mode."
    )]
    [Decision("async", "semi-sync", "sync", IsMain = true)]
    public ReplicationWay Mode { get; init; } = ReplicationWay.Auto;

    [Option(
        "How long the primary buffers writes before it ships them in async mode, sampled for each batch. "
            + "The standbys catch up with every batch. To keep them a fixed time behind, set "
            + "primary-backup.shipping-delay. With remote standbys, and in aurora-global, it applies only "
            + "to the other regions. "
            + "Without a product, it implies 'mode: async'. As the period of backups, it goes with the time "
            + "of a restore in 'promote.takes'.",
        SuggestedFor = "backup"
    )]
    public Distribution? Lag { get; init; }

    [Option(
        "With semi-sync, makes a write wait for a standby outside the primary's zone, region or cloud. "
            + "Failover then promotes only a standby that has all acknowledged writes. Writes wait "
            + "indefinitely, as with Patroni's synchronous_mode_strict, unless primary-backup.go-alone-after "
            + "is set. If off, any standby can acknowledge a write."
    )]
    [Decision("zone", "region")]
    public FailureDomain? AckAcross { get; init; }

    /// <summary>Whether the mode selects primary-backup log shipping.</summary>
    internal bool UsesLogShipping => Mode != ReplicationWay.Auto;

    /// <summary>Applies these options to primary-backup settings.</summary>
    internal PrimaryBackupOptions ApplyTo(PrimaryBackupOptions own) =>
        (Lag, own) switch
        {
            ({ } lag, { Remote: { } remote }) => (this with { Lag = null }).ApplyTo(
                own with
                {
                    Remote = remote with { Lag = lag },
                }
            ),
            ({ } lag, { SharedStorage: true, Regions: { } regions }) => (this with { Lag = null }).ApplyTo(
                own with
                {
                    Regions = regions with { Lag = lag },
                }
            ),
            _ => WithMode(own) with { AckAcross = AckAcross },
        };

    /// <summary>Adds a note to the run if <see cref="Lag"/> looks as if it were meant as a fixed delay.</summary>
    internal void NoteConstantLag(ComponentDeployment deployment, PrimaryBackupOptions own)
    {
        if (
            Lag is { IsConstant: true }
            && own is { ShippingDelay.Nanoseconds: 0, Remote: null, Regions: null, Promotion.Operator: false }
            && WithMode(own).Mode == ReplicationMode.Async
        )
        {
            RunNotes
                .Of(deployment.World)
                .Add(
                    "batch-interval",
                    $"'replication.lag' of '{deployment.Name}' is the interval between batches.",
                    "To keep the standbys that far behind, set 'primary-backup.shipping-delay'."
                );
        }
    }

    private PrimaryBackupOptions WithMode(PrimaryBackupOptions own) =>
        Mode switch
        {
            ReplicationWay.Auto => Lag is null ? own : own with { Lag = Lag },
            ReplicationWay.SemiSync when own is { ProductName: not null, Mode: ReplicationMode.SemiSync } =>
                own,
            ReplicationWay.Async => own with { Mode = ReplicationMode.Async, Lag = Lag ?? own.Lag },
            ReplicationWay.SemiSync => own with
            {
                Mode = ReplicationMode.SemiSync,
                Lag = null,
                GoAloneAfter = own.GoAloneAfter ?? (AckAcross is null ? 10.Seconds : null),
            },
            ReplicationWay.Sync => own with { Mode = ReplicationMode.Sync, Lag = null },
        };

    /// <summary>
    /// Describes a conflict with the protocol or consistency level, or returns null if there is none.
    /// </summary>
    /// <param name="protocol">The protocol name, or null.</param>
    /// <param name="consistency">The consistency level, or null.</param>
    /// <param name="product">The product, which implies a mode, or null.</param>
    internal string? FindConflict(string? protocol, string? consistency, string? product) =>
        Lag is not null && !UsesLogShipping && product is null ? "'lag' requires 'mode: async'"
        : UsesLogShipping && consistency is not null
            ? $"'mode' and 'consistency: {consistency}' both choose how writes are replicated: "
                + $"remove {(Lag is null ? "'mode'" : "'mode' and 'lag',")} or 'consistency'"
        : UsesLogShipping && product is null && protocol is not (null or "primary-backup")
            ? $"'mode' requires protocol 'primary-backup', not '{protocol}': remove 'mode' or 'protocol'"
        : null;
}

/// <summary>The replication mode, which determines the standbys that a write waits for.</summary>
internal enum ReplicationWay
{
    /// <summary>The consistency level or protocol decides.</summary>
    Auto,

    /// <summary>A write waits for no standby.</summary>
    Async,

    /// <summary>A write waits for one standby.</summary>
    SemiSync,

    /// <summary>A write waits for every standby in the current view.</summary>
    Sync,
}
