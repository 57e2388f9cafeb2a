using Simulation.Components.Products;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;
using Simulation.Stores.PrimaryBackup;
using static Simulation.Components.Products.ModelGap;
using static Simulation.Components.Products.ModelSetting;

namespace Simulation.Stores.Products;

/// <summary>PostgreSQL under Patroni.</summary>
internal static class Patroni
{
    /// <summary>A standby gives up after <c>wal_receiver_timeout</c>, and a dial ends at Linux's limit.</summary>
    private static readonly PeerLink Streaming = new(GiveUp: 60.Seconds, Redial: 131.Seconds);

    public static ProductModel Model { get; } =
        new(
            "patroni",
            "Patroni",
            "PostgreSQL with streaming replication. The primary renews a leader key in a DCS such as etcd and "
                + "demotes itself if it cannot. A standby is promoted when the key expires or is released."
        )
        {
            Version = "4.1",
            Engines = ["PostgreSQL"],
            Source =
                "Patroni documentation, \"Dynamic Configuration Settings\", \"Replication modes\", \"DCS Failsafe "
                + "Mode\" and the tags in \"YAML Configuration Settings\"",
            Kinds = StoreKeys.SqlKinds,
            Cpu = TypicalCpu.Postgres,
            Order = CommitOrders.Postgres,
            KeyRules = StoreKeyRules.Sql,
            Promotion = new("patronictl failover"),
            Features = StoreFeatures.Postgres,
            Transactions = StoreTransactions.PostgreSql,
            Example = "synchronous_mode: true",
            MainSettings = ["synchronous_mode", "ttl"],
            Settings = Settings,
            Refused = Refused,
            Assumptions =
            [
                Approximation(
                    "The DCS has three to five members on the data nodes, with added nodes if there are fewer than "
                        + "three. Set 'primary-backup.arbiter.runs-on' to place it."
                ),
                Approximation(
                    "With failsafe_mode, each standby must answer within 2 s in every loop. The model misses a "
                        + "standby's outage of less than 4 s, which a real call can hit."
                ),
                Approximation(
                    "The leader race and the promotion take 1 to 3 s, and a switchover takes 1 to 2 s."
                ),
                Approximation(
                    "Patroni makes the most advanced standby synchronous. The model takes the nearest, and the seed "
                        + "decides among equally near ones."
                ),
                Approximation(
                    "A demotion does not wait for the connections to the standbys, which can double a real outage "
                        + "after a partition."
                ),
                Approximation(
                    "A failed synchronous standby is silent, so commits wait until its member key expires. If "
                        + "only its process dies, Patroni drops it within loop_wait."
                ),
            ],
            LeftOut =
            [
                Unreachable("Patroni and PostgreSQL are one process, so they fail together."),
                Approximation("A replaced primary always rejoins as a standby, as with use_pg_rewind."),
                Conditional("Standby clusters.", RoutingGaps.SharedDcs),
                Unreachable("Cascading replication and replication slots."),
                RoutingGaps.PatroniWatchdog,
                RoutingGaps.SynchronousPatroniWatchdog,
                VisibilityGaps.RestartedPatroniStandby,
                VisibilityGaps.DemotedPatroniPrimary,
                StoreGaps.PredicateLocks,
                StoreGaps.Connections,
            ],
            // A transaction can set synchronous_commit to local.
            Offer = _ => PrimaryBackupOffer.StandbyReads with { WriteLevels = ["1"] },
            Validate = Validate,
            Expand = Expand,
        };

    private static ModelSetting[] Settings =>
        [
            Duration("ttl", "30", "s", "The lifetime of the leader key.") with
            {
                Min = 20,
            },
            Duration("loop_wait", "10", "s", "The time between two renewals of the leader key.") with
            {
                Min = 1,
            },
            Duration(
                "retry_timeout",
                "10",
                "s",
                "How long the primary retries a renewal before it demotes itself."
            ) with
            {
                Min = 3,
            },
            Size(
                "maximum_lag_on_failover",
                "1048576",
                "How far a standby may be behind the position in the DCS and still be promoted."
            ),
            Choice(
                "synchronous_mode",
                "false",
                "With true, commits wait for the standbys that the DCS records, and only those are promoted. With "
                    + "quorum, they wait for any of the standbys.",
                "true",
                "false",
                "quorum"
            ),
            Flag(
                "synchronous_mode_strict",
                "false",
                "Whether commits keep waiting in synchronous mode when no standby is left."
            ),
            Count(
                "synchronous_node_count",
                "1",
                "The number of standbys that a commit waits for in synchronous mode."
            ) with
            {
                Min = 1,
            },
            Flag(
                "failsafe_mode",
                "false",
                "Whether the primary continues without the DCS while all standbys respond."
            ),
            StoreKeys.MaxConnections,
            Places("nofailover", "The members that are never promoted."),
            Places("nosync", "The members that are never synchronous standbys."),
            CountsByPlace(
                "failover_priority",
                "1",
                "Among equally advanced standbys, the highest priority is promoted, and 0 never. Values above 0 "
                    + "are ignored in quorum mode."
            ),
        ];

    private static RefusedSetting[] Refused =>
        [
            new("primary_start_timeout", "a primary that is down for ttl is always replaced"),
            new("primary_stop_timeout", "a graceful stop lasts as long as the fault's 'drain' allows"),
            new("primary_race_backoff", "standbys race as soon as the key expires") { Default = "0" },
            new("maximum_lag_on_syncnode", "a synchronous standby is replaced only if it is unresponsive")
            {
                Default = "-1",
            },
            new("sync_priority", "use nosync to keep a standby asynchronous"),
            new("check_timeline", "a standby on an older timeline ranks lower, but may be promoted")
            {
                Default = "false",
            },
            new("use_pg_rewind", "a replaced primary always discards its unreplicated writes and rejoins")
            {
                Default = "true",
            },
            new("pause", "write 'primary-backup: {promotion: {by-hand: true}, step-down-after: off}'")
            {
                Default = "false",
            },
            new("watchdog", "a primary that was paused beyond ttl serves only after it has renewed its key"),
            new("noloadbalance", "write 'primary-backup: {members: [{at: NODE, reads: false}]}'"),
            new("replicatefrom", "every standby streams from the primary"),
            new("nostream", "every standby streams from the primary"),
            new("standby_cluster", "the cluster has no upstream cluster"),
            new(
                "synchronous_commit",
                "commits wait for the local disk, and in synchronous mode for a standby's"
            )
            {
                Default = "on",
            },
            new(
                "synchronous_standby_names",
                "Patroni manages it; use synchronous_mode and synchronous_node_count"
            ),
        ];

    private static IEnumerable<(string Key, string Message)> Validate(ProductValues values)
    {
        (SimDuration ttl, SimDuration loop, SimDuration retry) = (
            values.Duration("ttl"),
            values.Duration("loop_wait"),
            values.Duration("retry_timeout")
        );
        if (loop + retry * 2 > ttl)
        {
            yield return (
                Array.Find(["ttl", "loop_wait", "retry_timeout"], values.IsSet)!,
                $"Patroni requires loop_wait + 2 * retry_timeout <= ttl, but {loop} + 2 * {retry} > {ttl}: "
                    + "raise ttl, or lower the other two"
            );
        }

        foreach (
            string place in values
                .Places("nofailover")
                .Intersect(values.CountsByPlace("failover_priority").Select(one => one.Place))
        )
        {
            yield return (
                "nofailover",
                $"Patroni takes only one of nofailover and failover_priority: remove one of them for '{place}'"
            );
        }
    }

    private static ProductExpansion Expand(ProductValues values)
    {
        SimDuration loop = values.Duration("loop_wait");
        SimDuration timeout = values.Duration("ttl") - loop;

        // A primary that never demotes itself holds no lease.
        bool isLeased = values.Written("primary-backup.step-down-after") is not ("off" or "none");
        var options = new PrimaryBackupOptions
        {
            Mode = values.WrittenMode()
                ?? (
                    values.Choice("synchronous_mode") == "false"
                        ? ReplicationMode.Async
                        : ReplicationMode.SemiSync
                ),
            Arbiter = new ArbiterOptions
            {
                By = isLeased ? ArbiterKind.Lease : ArbiterKind.Monitors,
                Interval = loop,
                Failsafe = isLeased && values.Flag("failsafe_mode"),
            },
            HeartbeatInterval = 1.Seconds,
            ElectionTimeout = timeout,
            ElectionSpread = Timing.Spread(SimDuration.Zero, timeout),
            StepDownAfter = values.Duration("retry_timeout"),
            Promotion = new PromotionOptions
            {
                Decision = Timing.Between(1.Seconds, 3.Seconds),
                MaxLag = values.Size("maximum_lag_on_failover"),
            },
            // Patroni restarts PostgreSQL as the primary in its next loop.
            ResumesAfter = Timing.Between(SimDuration.Zero, loop),
            Handover = new HandoverOptions
            {
                OnStop = StopAction.Transfer,
                Takes = Timing.Between(1.Seconds, 2.Seconds),
            },
        };
        options = options with { Members = MembersOf(values, options.Mode) };
        return new(
            PrimaryBackupStore.Name,
            options.Mode == ReplicationMode.SemiSync ? WithSynchronousMode(options, values) : options
        )
        {
            Nodes = 2,
            ProtocolRules = new ServerRules
            {
                TimesEachRenewal = isLeased,
                DrawsSyncBackups = true,
                ReplicationLink = Streaming,
                FollowDelayMax = loop,
                MaxConnections = values.ConnectionLimit(),
            },
            Keys = values.PostgresKeys(),
        };
    }

    private static PrimaryBackupOptions WithSynchronousMode(
        PrimaryBackupOptions options,
        ProductValues values
    )
    {
        // Without 'go-alone-after', 'ack-across' and a mode under 'primary-backup' wait indefinitely.
        bool isStrict =
            values.Flag("synchronous_mode_strict")
            || values.IsSet("replication.ack-across")
            || (
                values.Choice("synchronous_mode") == "false"
                && !Array.Exists(
                    ["synchronous_mode", "replication.mode", "primary-backup.go-alone-after"],
                    values.IsSet
                )
            );

        // The standby's member key was renewed half a loop before the failure, on average.
        SimDuration expiry =
            options.ElectionTimeout + new SimDuration(options.Arbiter.Interval.Nanoseconds / 2);
        options = options with
        {
            SyncBackups = values.Count("synchronous_node_count"),
            Promotion = options.Promotion with
            {
                From =
                    values.Choice("synchronous_mode") == "quorum"
                        ? PromotionSource.Quorum
                        : PromotionSource.InSync,
            },
        };
        return isStrict ? options with { ViewTimeout = expiry } : options with { GoAloneAfter = expiry };
    }

    private static MemberOptions[] MembersOf(ProductValues values, ReplicationMode mode)
    {
        bool isQuorum = values.Choice("synchronous_mode") == "quorum";
        Dictionary<string, int> priorities = values
            .CountsByPlace("failover_priority")
            .Where(one => one.Value == 0 || !isQuorum)
            .Concat(values.Places("nofailover").Distinct().Select(place => (Place: place, Value: 0)))
            .ToDictionary(one => one.Place, one => one.Value, StringComparer.Ordinal);
        IReadOnlyList<string> asynchronous = mode == ReplicationMode.Async ? [] : values.Places("nosync");
        return
        [
            .. priorities
                .Keys.Union(asynchronous)
                // The first matching entry applies, so a ban on one node must precede its region's priority.
                .OrderBy(place => (priorities.GetValueOrDefault(place, 1) > 0, !asynchronous.Contains(place)))
                .ThenBy(place => place, StringComparer.Ordinal)
                .Select(place => new MemberOptions
                {
                    At = place,
                    Priority = priorities.GetValueOrDefault(place, 1),
                    Acks = !asynchronous.Contains(place),
                }),
        ];
    }
}
