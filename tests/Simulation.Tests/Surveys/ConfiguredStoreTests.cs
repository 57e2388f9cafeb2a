using Simulation.Tests.Cli;
using static Simulation.Testing.TestManifests;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Surveys;

/// <summary>Tests that what import guesses from configuration files reaches the verdict of a gate.</summary>
public sealed class ConfiguredStoreTests : IDisposable
{
    private const int Passes = 0;
    private const int Fails = 1;
    private const int Unknown = 2;

    /// <summary>Separates the files of a case.</summary>
    private const string And = "\f";

    // A failover takes about 30 s of the fault's 100 s.
    private const string Outage = "errors > 70%";

    private const string Patroni = "scope: db\nname: pg1\npostgresql: {data_dir: /data}\n";
    private const string Async = Patroni + "bootstrap: {dcs: {ttl: 30}}\n";
    private const string Sync = Patroni + "bootstrap: {dcs: {ttl: 30, synchronous_mode: true}}\n";
    private const string Strict =
        Patroni + "bootstrap: {dcs: {synchronous_mode: true, synchronous_mode_strict: true}}\n";
    private const string Second = "scope: db\nname: pg2\npostgresql: {data_dir: /data}\n";
    private const string OneDcsHost = "etcd3: {host: \"192.0.2.10:2379\"}\n";
    private const string OneEtcd = "ETCD_INITIAL_CLUSTER=\"a=http://192.0.2.10:2380\"";
    private const string ThreeEtcds =
        "ETCD_INITIAL_CLUSTER=\"a=http://a:2380,\\\nb=http://b:2380,\\\nc=http://c:2380\"";
    private const string DiscoveredEtcd = "ETCD_DISCOVERY_SRV=example.test\nETCD_ELECTION_TIMEOUT=1000";
    private const string Sentinel = "sentinel monitor db 192.0.2.1 6379 2\n";
    private const string KnownReplica = "sentinel known-replica db 192.0.2.2 6379\n";
    private const string KnownSentinels =
        "sentinel known-sentinel db 192.0.2.2 26379 a\nsentinel known-sentinel db 192.0.2.3 26379 b\n";
    private const string Replica = "replicaof 192.0.2.1 6379\n";
    private const string Durable = "appendonly yes\nappendfsync always\n";
    private const string Volatile = "save \"\"\n";
    private const string Cassandra = "cluster_name: db\nnum_tokens: 16\n";
    private const string Zones = "db: {zones: [a, b, c]}";

    private readonly OutputFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    // etcd, "Configuration options": the default of initial-cluster is the server itself.
    [SlowTheory]
    [InlineData("name: solo\nelection-timeout: 1000", "*:leader-down", "", Fails)]
    [InlineData("name: solo\nelection-timeout: 1000", "etcd:one-down", "", Fails)]
    [InlineData("name: solo\nelection-timeout: 1000", "etcd:leader-hung", "", Fails)]
    [InlineData("name: solo\nelection-timeout: 1000", "*:leader-down", "etcd: {replicas: 3}", Passes)]
    [InlineData(DiscoveredEtcd, "*:leader-down", "", Unknown)]
    [InlineData(DiscoveredEtcd, "*:one-down", "", Unknown)]
    [InlineData(ThreeEtcds, "*:leader-down", "", Passes)]
    [InlineData(Async, "*:primary-down", "", Unknown)]
    [InlineData(Async, "*:one-down", "", Unknown)]
    [InlineData(Async, "*:primary-down", "db: {replicas: 3}", Passes)]
    [InlineData(Async + And + Second, "*:primary-down", "", Passes)]
    [InlineData(Sync, "*:primary-down", "", Unknown)]
    [InlineData(Sentinel, "*:primary-down", "", Unknown)]
    [InlineData(Sentinel, "*:primary-down", "db: {replicas: 3}", Passes)]
    [InlineData(Sentinel + KnownReplica + KnownSentinels, "*:primary-down", "", Passes)]
    [InlineData(Sentinel + KnownSentinels, "*:primary-down", "", Fails)]
    [InlineData(Sentinel + KnownReplica, "*:primary-down", "", Unknown)]
    [InlineData(Sentinel + KnownReplica, "*:primary-down", "db: {arbiters: 3}", Passes)]
    [InlineData(Cassandra, "*:one-down", "", Unknown)]
    [InlineData(Cassandra + "seed_provider: [{parameters: [{seeds: \"a,b\"}]}]", "*:one-down", "", Passes)]
    [InlineData("cluster-enabled yes", "*:primary-down", "redis: {shards: 3}", Unknown)]
    [InlineData("cluster-enabled yes", "*:primary-down", "redis: {shards: 3, replicas: 6}", Passes)]
    public void A_store_survives_a_failure_only_with_members_that_an_input_shows(
        string files,
        string fault,
        string facts,
        int verdict
    )
    {
        Import(files, facts);

        AssertGate(verdict, fault, Outage);
    }

    [SlowTheory]
    [InlineData(Sync, "*:primary-down", "lost_writes > 0")]
    [InlineData(DiscoveredEtcd, "*:leader-down", "lost_writes > 0")]
    [InlineData(Sentinel + And + Durable, "*:down", "lost_writes > 0")]
    [InlineData(Cassandra, "*:slow", "errors > 1%")]
    public void A_rule_that_holds_for_any_number_of_members_passes(string files, string fault, string rule)
    {
        Import(files);

        AssertGate(Passes, fault, rule);
    }

    // Strict mode proves one standby. Without a second, its failure blocks the writes, which are half of the load.
    [SlowFact]
    public void A_strictly_synchronous_store_may_have_no_spare_standby()
    {
        Import(Strict);

        AssertGate(Unknown, "*:one-down", "errors > 30%");
    }

    // A lag of 2 s at 5 writes per second loses about 10 writes. A single server has no failover and loses none.
    [SlowFact]
    public void Fewer_members_do_not_excuse_a_failure()
    {
        Import(Async);
        string scenario = File.ReadAllText(_folder["db.yaml"]);
        File.WriteAllText(_folder["db.yaml"], scenario.Replace(": 100ms", ": 2s", StringComparison.Ordinal));

        AssertGate(Fails, "*:primary-down", "lost_writes > 0");
    }

    // Patroni, "DCS Failsafe Mode": without that mode, a primary that cannot reach the DCS demotes itself.
    [SlowTheory]
    [InlineData(Async + OneDcsHost + And + OneEtcd, "etcd:down", "", Fails)]
    [InlineData(Async + OneDcsHost + And + OneEtcd, "etcd:hung", "", Fails)]
    [InlineData(Async + And + OneEtcd, "etcd:down", "db: {replicas: 1}", Fails)]
    [InlineData(Async + And + ThreeEtcds, "etcd:down", "", Fails)]
    [InlineData(Async + And + ThreeEtcds, "etcd:leader-down", "", Passes)]
    [InlineData(Async + And + DiscoveredEtcd, "etcd:one-down", "", Unknown)]
    [InlineData(Patroni + "bootstrap: {dcs: {failsafe_mode: true}}" + And + OneEtcd, "etcd:down", "", Passes)]
    [InlineData(Async + "consul: {host: a}" + And + OneEtcd, "etcd:down", "", Passes)]
    [InlineData(Async + OneDcsHost, "zone:b:lost", Zones, Unknown)]
    [InlineData(Async + OneDcsHost, "zone:b:lost", "db: {zones: [a, b, c], arbiters: 3}", Passes)]
    [InlineData(Async + "etcd3: {hosts: \"a:1,b:1,c:1\"}", "zone:b:lost", Zones, Passes)]
    public void Patroni_fails_with_its_DCS(string files, string fault, string facts, int verdict)
    {
        Import(files, facts);

        AssertGate(verdict, fault, "errors(db) > 10%");
    }

    [SlowFact]
    public void Patroni_in_manifests_fails_with_the_etcd_that_it_names()
    {
        Import(
            Pods("db", 2, "image: patroni", "ttl: 30\netcd3:\n  host: dcs:2379")
                + Pods("dcs", 1, "image: etcd")
        );

        AssertGate(Fails, "dcs:down", "errors(db) > 10%");
    }

    // Redis, "Safety of replication when master has persistence turned off": replicas copy the empty master.
    [SlowTheory]
    [InlineData(Sentinel + And + Volatile + And + Replica + Durable, Fails)]
    [InlineData(Sentinel + And + Durable + And + Replica + Durable, Passes)]
    [InlineData(Sentinel + And + Durable + And + Replica + Volatile, Unknown)]
    [InlineData(Sentinel + And + Replica + Durable, Unknown)]
    [InlineData(Sentinel + And + Replica + "appendonly yes", Unknown)]
    [InlineData(Sentinel + And + Replica + "save 1 1", Unknown)]
    public void A_Redis_master_has_only_its_own_persistence(string files, int verdict)
    {
        Import(files);

        AssertGate(verdict, "*:down", "lost_writes > 20");
    }

    // Patroni, "YAML Configuration Settings": bootstrap.dcs has no effect once the cluster exists.
    [SlowTheory]
    [InlineData(Sync + And + "ttl: 30\nloop_wait: 10", Fails)]
    [InlineData(Async + And + "ttl: 30\nsynchronous_mode: true", Passes)]
    public void The_running_configuration_decides_whether_a_failover_loses_writes(string files, int verdict)
    {
        Import(files, verdict == Fails ? "db: {lag: 2s}" : "");

        AssertGate(verdict, "*:primary-down", "lost_writes > 0");
    }

    [SlowTheory]
    [InlineData(3, "db:primary-down", Passes)]
    [InlineData(1, "db:down", Fails)]
    public void A_manifest_with_only_a_store_is_simulated(int instances, string fault, int verdict)
    {
        Import(Resource("Cluster", "db", $"spec: {{instances: {instances}}}", "postgresql.cnpg.io/v1"));

        AssertGate(verdict, fault, Outage);
    }

    // Kubernetes, "Volumes": a pod's own files are deleted with it. Cassandra syncs its commit log every 10 s.
    [SlowTheory]
    [InlineData("postgres", 1, Unknown, Passes)]
    [InlineData("etcd", 1, Unknown, Passes)]
    [InlineData("etcd, args: [--initial-cluster=a]", 3, Unknown, Passes)]
    [InlineData("cockroach", 3, Unknown, Passes)]
    [InlineData("mongo, args: [--replSet=a]", 3, Unknown, Passes)]
    [InlineData("mariadb-galera", 3, Unknown, Passes)]
    [InlineData("rabbitmq", 3, Unknown, Passes)]
    [InlineData("cassandra", 1, Fails, Fails)]
    public void A_store_keeps_its_writes_through_an_outage_only_with_a_volume(
        string image,
        int count,
        int withoutVolume,
        int withVolume
    )
    {
        string pods = Pods("db", count, $"image: {image}");

        Import(pods);
        (int exit, string output, string error) = Simlab(
            "",
            "survey",
            _folder["db.yaml"],
            "--fault=*:down",
            "--fail-on=lost_writes > 0",
            "--no-report"
        );
        Assert.True(exit == withoutVolume, $"exit {exit}: {output}{error}");
        Assert.Matches("S2[12]: Pods without a persistent volume", output);

        Import(WithVolume(pods));
        AssertGate(withVolume, "*:down", "lost_writes > 0");
    }

    [SlowFact]
    public void Run_repeats_the_case_with_fewer_members()
    {
        Import(Async);

        (int exit, string output, string error) = Simlab(
            "",
            "run",
            _folder["db.yaml"],
            "--fault=db:one-down",
            "--alternatives=fewer",
            "--no-report"
        );

        Assert.True(exit == 0, output + error);
        Assert.Contains("dc-1", output, StringComparison.Ordinal);
        Assert.DoesNotContain("dc-2", output, StringComparison.Ordinal);
    }

    private void Import(string files, string facts = "")
    {
        List<string> paths = [];
        foreach (string text in files.Split(And))
        {
            paths.Add(_folder[$"file-{paths.Count}"]);
            File.WriteAllText(paths[^1], text);
        }

        File.WriteAllText(_folder["db.facts.yaml"], $"services: {{{facts}}}");
        (int exit, string output, string error) = Simlab(
            "",
            ["import", .. paths, "--name", "db", "--out", _folder[""]]
        );
        Assert.True(exit == 0, output + error);
    }

    private void AssertGate(int verdict, string fault, string rule)
    {
        (int exit, string output, string error) = Simlab(
            "",
            "survey",
            _folder["db.yaml"],
            "--fault",
            fault,
            "--fail-on",
            rule,
            "--fault-for",
            "100s",
            "--all",
            "--no-report"
        );

        Assert.True(exit == verdict, $"exit code {exit}\n{output}{error}");

        // A run that cannot start, or that fails without a fault, would also make a verdict unknown.
        Assert.DoesNotContain("cannot run", output, StringComparison.Ordinal);
        Assert.Matches(@"none +pass", output);
    }
}
