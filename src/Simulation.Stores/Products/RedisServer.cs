using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using static Simulation.Components.Products.ModelSetting;

namespace Simulation.Stores.Products;

/// <summary>The replication settings of redis.conf, which apply with Sentinel and in a cluster.</summary>
internal static class RedisServer
{
    public const string Restarts =
        "Loading data takes no time, and a failed sync restarts the server. A master that was replaced while it was "
        + "down accepts no writes when it returns, because reconnecting clients look up the current master.";

    public const string LockTokens =
        "SET NX PX returns no fencing token, so a lock's token is a counter that the same script increments. A "
        + "failover can lose both. Redlock is not modelled.";

    /// <summary>How often Linux syncs a file by itself, according to redis.conf.</summary>
    private static readonly SimDuration KernelSyncInterval = 30.Seconds;

    /// <summary>The rules with the defaults of <c>repl-diskless-sync-delay</c> and <c>repl-timeout</c>.</summary>
    public static ServerRules Rules { get; } =
        new()
        {
            FullSyncDelay = 5.Seconds,
            CountsOnlyConnected = true,
            ReplicationLink = new(GiveUp: 60.Seconds, Redial: 60.Seconds),
            UsesWallClock = true,
        };

    /// <summary>Reads from replicas, and the WAIT command after a write.</summary>
    public static ConsistencyOffer Offer =>
        PrimaryBackupOffer.StandbyReads with
        {
            WriteLevels = [ConsistencyOffer.AnyCount],
        };

    public static ModelSetting[] Settings =>
        [
            Count(
                "min-replicas-to-write",
                "0",
                "The number of replicas that must be in contact for the master to accept writes."
            ),
            Duration(
                "min-replicas-max-lag",
                "10",
                "s",
                "How long a replica may be silent and still count for min-replicas-to-write. 0 turns the check off."
            ),
            Duration(
                "shutdown-timeout",
                "10",
                "s",
                "How long a stopping master waits for its replicas to catch up. A stop does not hand over."
            ),
            Flag(
                "appendonly",
                "no",
                "Whether a restart loads a log of all writes instead of the last snapshot. Unlike in redis.conf, "
                    + "setting appendfsync changes the default to yes."
            ) with
            {
                ImpliedBy = "appendfsync",
            },
            Choice(
                "appendfsync",
                "everysec",
                "When the log is synced: before each reply (always), every second (everysec) or every 30 s (no). A "
                    + "power failure loses the unsynced writes, and a process kill does not.",
                "always",
                "everysec",
                "no"
            ),
            CountPairs(
                "save",
                "3600 1 300 100 60 10000",
                "Pairs of seconds and writes. Without appendonly, a server saves a snapshot once more than the "
                    + "seconds of a pair have passed with its writes, and on a graceful stop. "
                    + "With \"\", it always restarts empty."
            ),
        ];

    public static RefusedSetting[] Refused =>
        [
            new(
                "repl-backlog-size",
                "write a number of log records, such as 'primary-backup: {log-kept: 10000}'"
            ),
            new("repl-diskless-sync-delay", "a replica that needs a full copy waits 5 s for it")
            {
                Default = "5",
            },
            new("repl-timeout", "a replica gives up a silent connection after 60 s") { Default = "60" },
            new("repl-ping-replica-period", "the master's pings are not separate from its heartbeats")
            {
                Default = "10",
            },
            new("replica-serve-stale-data", "with 'reads: any', a disconnected replica still serves reads")
            {
                Default = "yes",
            },
            new("replica-read-only", "replicas accept no writes") { Default = "yes" },
            new("WAIT", "write 'writes: {ack: 2}' on a workload or step to wait for one replica"),
        ];

    /// <summary>Returns the options of a master that is found down after a timeout.</summary>
    public static PrimaryBackupOptions Options(ProductValues values, SimDuration timeout)
    {
        SimDuration maxLag = values.Duration("min-replicas-max-lag");
        SimDuration shutdown = values.Duration("shutdown-timeout");
        int minReplicas = values.Count("min-replicas-to-write");
        return PersistenceOptions(values) with
        {
            KeepsRole = true,
            HeartbeatInterval = Timing.Fraction(timeout, 2, max: 1.Seconds),
            ElectionTimeout = timeout,
            ElectionSpread = Timing.Spread(SimDuration.Zero, timeout),
            MinReplicas =
                minReplicas > 0 && maxLag > SimDuration.Zero
                    ? new MinReplicasOptions { Count = minReplicas, MaxLag = maxLag }
                    : null,
            Handover =
                shutdown > SimDuration.Zero
                    ? new HandoverOptions { OnStop = StopAction.Flush, Timeout = shutdown }
                    : new HandoverOptions(),
        };
    }

    private static PrimaryBackupOptions PersistenceOptions(ProductValues values)
    {
        string? written = values.Written("primary-backup.persistence");
        if (values.Flag("appendonly") && written is null or "log")
        {
            return new PrimaryBackupOptions
            {
                SyncInterval = values.Choice("appendfsync") switch
                {
                    "always" => null,
                    "everysec" => 1.Seconds,
                    _ => KernelSyncInterval,
                },
            };
        }

        SavePointOptions[] points =
        [
            .. values
                .CountPairs("save")
                .Select(pair => new SavePointOptions { After = pair.First.Seconds, Writes = pair.Second }),
        ];
        return new PrimaryBackupOptions
        {
            Persistence = points.Length == 0 ? Persistence.None : Persistence.Snapshots,
            SavePoints = written is null or "snapshots" ? points : [],
        };
    }
}
