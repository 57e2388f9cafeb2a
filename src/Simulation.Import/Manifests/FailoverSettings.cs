using System.Text.RegularExpressions;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Recognizes the settings about replication, failover and durability, read or not.</summary>
/// <remarks>The patterns match names in the form of <see cref="SettingsText.KeyOf"/>.</remarks>
internal static partial class FailoverSettings
{
    /// <summary>Returns whether a name is that of such a setting.</summary>
    public static bool Includes(StoreProduct product, string name)
    {
        Regex? pattern = product.System switch
        {
            "postgresql" => OfPostgres(),
            "redis" => OfRedis(),
            "etcd" => OfEtcd(),
            "cassandra" => OfCassandra(),
            "mysql" => OfMySql(),
            "mongodb" => OfMongoDb(),
            "kafka" => OfKafka(),
            _ => null,
        };
        string key = SettingsText.KeyOf(name);
        return pattern?.IsMatch(key) == true && !OfAccess().IsMatch(key);
    }

    /// <summary>
    /// Returns whether a value is the default, or is known neither to lose writes nor to delay a failover.
    /// </summary>
    public static bool IsHarmless(string name, string value) =>
        Tuning().IsMatch(SettingsText.KeyOf(name))
        || Defaults().IsMatch($"{SettingsText.KeyOf(name)} {value.ToLowerInvariant()}");

    /// <summary>Returns whether a value lets a server acknowledge a write that is not on its own disk.</summary>
    public static bool SkipsSync(string name, string value) =>
        Unsynced().IsMatch($"{SettingsText.KeyOf(name)} {value.ToLowerInvariant()}");

    [GeneratedRegex("pass|secret|token|user|announce|(?:file|dir|directory|filename|dirname|port|sh|conf)$")]
    private static partial Regex OfAccess();

    [GeneratedRegex(
        "^(?:ttl|loopwait|retrytimeout|pause|fsync|watchdog|checktimeline|no(?:sync|stream|loadbalance)|replicatefrom)$"
            + "|(?<!auto|automatic)failover|switchover|failsafe|synchronous|sync(?:node|priority|replica)"
            + "|standby|rewind.|pgrewind"
            + "|slots|diverged|^(?:primary|master)(?:start|stop|race)|wal(?:keep|sender|receiver)|applydelay"
    )]
    private static partial Regex OfPostgres();

    [GeneratedRegex(
        "^(?:repl(?!ica)|(?:replica|slave)(?:of|priority|serve|read|lazy|ignore)|min(?:replicas|slaves)"
            + "|cluster(?:enabled|node|replica.{2}|slave|require|allow|migration)|(?:no)?append|stopwrites|shutdown)"
            + "|^(?:save|quorum|parallelsyncs)$|failover|downafter|reconfigscript"
    )]
    private static partial Regex OfRedis();

    [GeneratedRegex(
        "heartbeat|election|prevote|snapshotc|fsync|forcenew|reconfig|learner|corrupt|quota|compaction"
    )]
    private static partial Regex OfEtcd();

    [GeneratedRegex(
        "hint|commitlogsync|requesttimeout|contention|failurepolicy|phiconvict|snitch"
            + "|paxos|repair|replica(?!s$)|consistency"
    )]
    private static partial Regex OfCassandra();

    [GeneratedRegex(
        "semisync|syncbinlog|flushlogattrx|(?:replica|slave)(?:parallel|nettimeout)"
            + "|^groupreplication.*(?:timeout|consistency|tries|action|mode)"
    )]
    private static partial Regex OfMySql();

    [GeneratedRegex("oplogsize|catchup|chainingallowed|heartbeattimeout|majorityreadconcern")]
    private static partial Regex OfMongoDb();

    [GeneratedRegex(
        "unclean|^replica(?:lag|fetch|selector)|leaderrebalance|controlledshutdown|flush|brokersession"
    )]
    private static partial Regex OfKafka();

    /// <summary>
    /// Matches the settings that concern reads, resources, catching up or rejoining, and those that are read wherever
    /// they have an effect. Each line is one product: Patroni, Redis, etcd, Cassandra, MySQL, MongoDB and Kafka.
    /// </summary>
    [GeneratedRegex(
        "rewind|slots|diverged|walkeep|^(?:hotstandby|maxstandby|noloadbalance|walreceiverstatus|watchdog$)"
            + "|^(?:primary|master)(?:start|stop)|^synchronous(?:modestrict|nodecount)$"
            + "|^(?:repl(?:diskless|backlog|ping|disable)|(?:replica|slave)(?:serve|read|lazy|ignore|priority))"
            + "|^(?:stopwrites|shutdown|parallelsyncs$|quorum$|failovertimeout$)|maxlag$|migration|reconfigscript"
            + "|^cluster(?:nodetimeout|require|allowreads|allowpubsub|(?:replica|slave)validity)"
            + "|snapshotc|strictreconfig|learner|corrupt|quota|compaction|tickadvance"
            + "|hint|snitch|paxos|repair|failurepolicy|commitlogsync|requesttimeout|replicafiltering|^allocatetokens"
            + "|consistency|transientreplication"
            + "|(?:replica|slave)parallel|^groupreplication(?:.*(?:tries|action)|flowcontrol|ssl)"
            + "|oplogsize|catchuptakeover|chainingallowed"
            + "|^replica(?:fetch|selector)|leaderrebalance|controlledshutdown(?:max|retry)|flush(?:interval|sched|off)"
    )]
    private static partial Regex Tuning();

    /// <summary>Matches a name and its default, or a value that is at least as safe.</summary>
    [GeneratedRegex(
        "^(?:(?:pause|no(?:sync|stream|failover|appendfsynconrewrite)|checktimeline|failsafemode|synchronousmode"
            + "|cluster(?:replica|slave)nofailover|masterrebootdownafterperiod|recoveryminapplydelay"
            + "|(?:primary|master)racebackoff|unsafenofsync|forcenewcluster|uncleanleaderelectionenable"
            + "|groupreplicationunreachablemajoritytimeout) (?:false|no|off|0)"
            + "|(?:fsync|synchronouscommit|syncbinlog|innodbflushlogattrxcommit|enablemajorityreadconcern"
            + "|controlledshutdownenable|groupreplicationsingleprimarymode) (?:true|yes|on|1|remote_apply)"
            + "|(?:(?:failover|sync)priority|maxwalsenders) [1-9][0-9]*"
            + "|(?:wal(?:sender|receiver)timeout|repltimeout|(?:replica|slave)nettimeout) (?:60s?|1min|60000)"
            + "|(?:maximumlagonsyncnode|catchuptimeoutmillis) -1"
            + "|replicalagtimemaxms 30000|brokersessiontimeoutms 9000)$"
    )]
    private static partial Regex Defaults();

    [GeneratedRegex(
        "^(?:(?:fsync|synchronouscommit) (?:false|no|off|0)|unsafenofsync (?:true|yes|on|1)"
            + "|innodbflushlogattrxcommit [02])$"
    )]
    private static partial Regex Unsynced();
}
