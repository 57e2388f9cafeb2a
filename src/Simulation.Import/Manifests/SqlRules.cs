using System.Globalization;
using System.Text.RegularExpressions;
using Simulation.Import.Model;
using static Simulation.Import.Manifests.DeployedStore;

namespace Simulation.Import.Manifests;

/// <summary>Reads a replicated PostgreSQL or MySQL, and finds what manages its failover.</summary>
internal static partial class SqlRules
{
    public static void ApplyPostgres(DeployedStore store)
    {
        StoreSettings settings = store.Settings;
        if (CitusRules.ReadShards(store))
        {
            ReadPatroni(store);
            store.Product = StoreProduct.Citus;
            return;
        }

        if (settings.Has("citus-group") || store.Members[0].Image.Contains("citus", StringComparison.Ordinal))
        {
            store.Doubt("no manifest shows the worker groups of Citus", "product", "shards");
        }

        if (
            store.Product.Name == "patroni"
            || Mentions(store, "PATRONI_")
            || settings.Has("loop_wait|patroni.yml|patroni.yaml")
        )
        {
            ReadPatroni(store);
            return;
        }

        store.Model = store.Model with { SyncStandbys = SyncStandbysOf(store) };
        if (
            store.Product.Name == "repmgr"
            || Mentions(store, "REPMGR_")
            || settings.Has("repmgrd|reconnect_attempts")
        )
        {
            ReadRepmgr(store);
        }
        else if (store.Product.Name == "stolon")
        {
            // The default is DefaultFailInterval in Stolon's cluster.go.
            Detect(store, settings.Number("failInterval", 1, SecondsMax) ?? store.Implied(20L));
            if (!settings.Has("stolonctl|initMode"))
            {
                settings.Undecided.Add("its cluster specification is in no manifest");
            }

            if (settings.IsOn("synchronousReplication"))
            {
                store.Model = store.Model with
                {
                    SyncStandbys = store.Count("minSynchronousStandbys") ?? store.Implied(1),
                };
            }
        }
        else
        {
            ReadStandbys(store, "pg_basebackup|primary_conninfo|standby.signal|pg_autoctl");
        }
    }

    public static void ApplyMySql(DeployedStore store)
    {
        StoreSettings settings = store.Settings;
        if (
            store.Product == StoreProduct.Galera
            || settings.Has("gcomm")
            || settings.IsOn("wsrep_on|galera-enabled")
        )
        {
            // Galera logs its default at start-up as "evs.suspect_timeout = PT5S".
            store.Product = StoreProduct.Galera;
            Detect(store, settings.Number("evs.suspect_timeout", 1, SecondsMax) ?? store.Implied(5L));
            store.Model = store.Model with
            {
                Members =
                [
                    .. store.Members.SelectMany(one =>
                        Enumerable.Repeat(new StoreMember(one.Role), one.Count.Value)
                    ),
                ],
            };
        }
        else if (
            store.Product == StoreProduct.GroupReplication
            || settings.Has(
                "group-replication|group_replication_group_name|group_replication.so|dba.createCluster"
            )
            || store.Parts.Any(one => one.Image.Contains("mysql-router", StringComparison.Ordinal))
        )
        {
            // MySQL Reference Manual, "Expel Timeout": it follows a detection period of 5 s, and is 5 s by default.
            store.Product = StoreProduct.GroupReplication;
            Sourced<long> expel = settings.Number("group_replication_member_expel_timeout", 0, 3600)
                ?? store.Implied(5L);
            Detect(store, expel with { Value = expel.Value + 5 });
        }
        else
        {
            ReadSemiSync(store);
            ReadStandbys(store, "source_host");
        }
    }

    private static void ReadSemiSync(DeployedStore store)
    {
        StoreSettings settings = store.Settings;
        if (
            settings.Choice("rpl_semi_sync_source_enabled|rpl_semi_sync_master_enabled|semiSyncEnabled") is
            { Value: "true" } enabled
        )
        {
            store.Model = store.Model with
            {
                SyncStandbys = store.Count(
                    "rpl_semi_sync_source_wait_for_replica_count|rpl_semi_sync_master_wait_for_slave_count"
                ) ?? new(1, enabled.Source, enabled.Evidence),
                SyncTimeout =
                    (
                        settings
                            .Number(
                                "rpl_semi_sync_source_timeout|rpl_semi_sync_master_timeout",
                                10,
                                uint.MaxValue
                            )
                            ?.Value
                        ?? 10_000
                    ) * (Second / 1000),
            };
        }
    }

    private static bool Mentions(DeployedStore store, string text) =>
        store.Settings.Texts.Any(one => one.Text.StartsWith(text, StringComparison.Ordinal));

    private static void Detect(DeployedStore store, Sourced<long> seconds) =>
        store.Model = store.Model with { Detection = seconds with { Value = seconds.Value * Second } };

    private static void ReadStandbys(DeployedStore store, string signsOfReplication)
    {
        store.RequireReplication(signsOfReplication);
        StoreSettings all = new(store.Parts.SelectMany(one => one.Settings.Texts));
        Sourced<string>? automatic = all.Choice("auto_failover|automaticFailover");
        if (automatic?.Value == "false")
        {
            store.Model = store.Model with { Failover = new(null, automatic.Source, automatic.Evidence) };
        }
        else if (store.IsOperated)
        {
            store.FailOverByUnknown("its operator");
        }
        else if (
            automatic is not null
            || store.Parts.Any(one => one.Role == StoreRole.Monitor)
            || all.After("failover_command|pg_autoctl").Any(value => value.Count > 0)
        )
        {
            store.FailOverByUnknown("a monitor or proxy");
        }
    }

    private static Sourced<int>? SyncStandbysOf(DeployedStore store)
    {
        Sourced<int>[] named =
        [
            .. from text in store.Settings.Texts
            from match in StandbyNames().Matches(text.Text)
            let count = match.Groups["count"]
            select new Sourced<int>(
                count.Success ? int.Parse(count.Value, CultureInfo.InvariantCulture) : 1,
                Source.Declared,
                text.Location
            ),
        ];
        if (
            named.DistinctBy(one => one.Value).Count() > 1
            || store
                .Settings.After("synchronous_standby_names")
                .Any(words => words.Take(2).Any(word => word[0] == '$'))
        )
        {
            store.Doubt("its synchronous_standby_names is decided at run time", "replication");
        }

        if (
            named.Length > 0
            && store.IsFromFiles
            && store.Settings.After("synchronous_standby_names").Any(words => words.Count == 0)
        )
        {
            store.Doubt("its synchronous_standby_names is set in only some of its files", "replication");
        }

        return CommitsLocally(store)
            ? null
            : store.Count("num-synchronous-replicas", min: 0) ?? named.FirstOrDefault();
    }

    private static bool CommitsLocally(DeployedStore store)
    {
        string? level = store
            .Settings.Choice(
                "synchronous_commit|synchronous-commit-mode",
                "local",
                "remote_write",
                "remote_apply"
            )
            ?.Value;
        if (level is "false" or "remote_write" or "remote_apply")
        {
            // The model always waits for the disk of each server that takes part in a commit, and for no more.
            store.UnusedSettings.Add("synchronous_commit");
        }

        if (level == "false" && store.IsFromFiles)
        {
            store.Settings.Undecided.Add("import does not model commits that skip the disk");
        }

        return level is "false" or "local";
    }

    private static void ReadRepmgr(DeployedStore store)
    {
        store.Product = StoreProduct.Find("repmgr")!;

        // The defaults are those of Bitnami's image, from its librepmgr.sh. Other images have their own.
        bool isBitnami = store.Members[0].Image.Contains("postgresql-repmgr", StringComparison.Ordinal);
        Sourced<long>? Read(string name, long usual) =>
            store.Settings.Number(name, 1, 1000) ?? (isBitnami ? store.Implied(usual) : null);
        if (store.Settings.Choice("failover", "manual", "automatic") is { Value: "manual" } manual)
        {
            store.Model = store.Model with { Failover = new(null, manual.Source, manual.Evidence) };
        }
        else if (
            Read("reconnect_attempts", 3) is { } attempts
            && Read("reconnect_interval", 5) is { } interval
        )
        {
            Detect(store, attempts with { Value = attempts.Value * interval.Value });
        }
        else
        {
            store.FailOverByUnknown("repmgr");
        }
    }

    private static void ReadPatroni(DeployedStore store)
    {
        StoreSettings settings = store.Settings;
        store.Product = StoreProduct.Find("patroni")!;
        long ttl = store.CopyNumber("ttl|leaderLeaseDurationSeconds", 20, SecondsMax) ?? 30;
        long loop = store.CopyNumber("loop_wait|syncPeriodSeconds", 1, SecondsMax) ?? 10;
        long retry = store.CopyNumber("retry_timeout", 3, SecondsMax) ?? 10;
        if (loop + (2 * retry) > ttl)
        {
            // Patroni then lowers loop_wait, and if necessary retry_timeout (_validate_and_adjust_timeouts).
            store.Set("loop_wait", store.Implied(Math.Max(1, ttl - (2 * retry))));
            store.Set("retry_timeout", store.Implied(Math.Min(retry, (ttl - 1) / 2)));
        }

        store.CopyNumber("maximum_lag_on_failover", 0, 1L << 40);
        store.Set("failsafe_mode", settings.Choice("failsafe_mode"));
        ReadSynchronousMode(store);
        if (
            settings.IsOn("nofailover")
            || settings.Has("standby_cluster|standby_host|standby-enabled|syncInstances")
        )
        {
            settings.Undecided.Add("import does not read which of its members may be promoted");
        }

        if (
            !store.IsOperated
            && !store.IsFromFiles
            && !store.Members[0].Image.Contains("spilo", StringComparison.Ordinal)
            && !settings.Has("dcs|ttl")
        )
        {
            settings.Undecided.Add("its Patroni configuration is in no manifest");
        }

        store.Model = store.Model with
        {
            HasBootstrapSettings =
                store.Members[0].Files.Any(file => file.Bootstrap is not null)
                && !store.Members[0].Files.Any(file => file.IsDynamic),
            UsesControlPlane =
                store.IsOperated
                || settings.Has(
                    "kubernetes-labels|kubernetes-namespace|DCS_ENABLE_KUBERNETES_API|use_endpoints"
                ),
        };
    }

    private static void ReadSynchronousMode(DeployedStore store)
    {
        StoreSettings settings = store.Settings;
        if (
            settings.Choice("synchronous_mode", "quorum") is { Value: not "false" } mode
            && !CommitsLocally(store)
        )
        {
            Sourced<int> count = store.Count("synchronous_node_count") ?? store.Implied(1);
            store.Model = store.Model with { SyncStandbys = count };
            store.Set("synchronous_mode", mode);
            int standbys = Math.Max(1, (store.Replicas.Value / (store.Model.Shards?.Value ?? 1)) - 1);
            store.Set("synchronous_node_count", count with { Value = Math.Min(count.Value, standbys) });
            store.Set("synchronous_mode_strict", settings.Choice("synchronous_mode_strict"));
        }
        else
        {
            // Commits wait for the named standbys, so a working store has them.
            Sourced<int>? named = SyncStandbysOf(store);
            store.Model = store.Model with
            {
                SyncStandbys = named,
                FewestReplicas =
                    named?.Value >= store.Model.FewestReplicas
                        ? named!.Value + 1
                        : store.Model.FewestReplicas,
            };
        }
    }

    [GeneratedRegex(
        """synchronous_standby_names[ =:]+(?:TO )?\\?['"]{0,2}(?:(?:ANY |FIRST )?(?<count>[0-9]{1,3}) *\(|[\w*])""",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex StandbyNames();
}
