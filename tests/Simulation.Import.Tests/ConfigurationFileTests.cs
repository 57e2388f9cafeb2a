using Simulation.Import.Model;

namespace Simulation.Import.Tests;

/// <summary>Checks the import of servers' own configuration files, and the list of unused settings.</summary>
public sealed class ConfigurationFileTests : ImportTestBase
{
    private const string Patroni = "scope: orders\nbootstrap: {dcs: {ttl: 45}}\n";
    private const string Sentinel =
        "sentinel monitor carts ::1 6379 2\nsentinel down-after-milliseconds carts 4000\n";
    private const string Cluster =
        "apiVersion: postgresql.cnpg.io/v1\nkind: Cluster\nspec: {instances: 3, postgresql: {synchronous: "
        + "{method: first, number: 1, failoverQuorum: true, standbyNamesPre: [far]}}}\n";

    [Theory]
    [InlineData(Patroni, "product: patroni", "ttl: 45 ", "factor: 3", "assumed: A8")]
    [InlineData(
        "loop_wait: 5\nsynchronous_mode: on\nsynchronous_node_count: 3",
        "synchronous_node_count: 3",
        "factor: 4"
    )]
    [InlineData(
        Patroni + "postgresql: {synchronous_mode: true}",
        "settings of orders: synchronous_mode",
        "assumed: S2"
    )]
    [InlineData(
        Sentinel + "SENTINEL failover-timeout carts 9000\nsentinel parallel-syncs carts 2",
        "milliseconds: 4000",
        "failover-timeout: 9000",
        "settings of carts: parallel-syncs"
    )]
    [InlineData(Sentinel + "sentinel monitor users h 6379 3", "quorum: 2", "quorum: 3", "factor: 5")]
    [InlineData(
        "appendonly no\nsave 9 9\nsave \"\"\nsave 60 1\nsave 5 100",
        "save: \"60 1 5 100\"",
        "by-hand: true"
    )]
    [InlineData(
        "appendonly no\nappendonly yes\nappendfsync always",
        "appendonly: true",
        "appendfsync: always"
    )]
    [InlineData(
        "cluster-enabled yes\ncluster-node-timeout 5000",
        "product: redis-cluster",
        "timeout: 5000",
        "shards: 3"
    )]
    [InlineData(
        "election-timeout: 2500\ninitial-cluster: a=http://a,a=http://c,b=http://b",
        "timeout: 2500",
        "[dc-1, dc-2]"
    )]
    [InlineData("ETCD_ELECTION_TIMEOUT=\"2500\"", "product: etcd", "election-timeout: 2500")]
    [InlineData(
        "num_tokens: 4\nmax_hint_window: 2h\nread_request_timeout_in_ms: 70",
        "window: 7200000",
        "timeout: 70 "
    )]
    [InlineData(
        Cluster + "metadata: {name: db}",
        "promotion: {from: quorum}",
        "settings of db: method, standbyNamesPre"
    )]
    public void A_setting_is_used_or_listed(string text, params string[] expected)
    {
        string output = OutputOf(Import("settings", text));

        Assert.All(expected, one => Assert.Contains(one, output, StringComparison.Ordinal));
        Assert.DoesNotContain("in no manifest", output, StringComparison.Ordinal);
    }

    /// <summary>The defaults are those of Patroni's rewind.py and Cassandra's Config.java.</summary>
    [Theory]
    [InlineData(Patroni, "use_pg_rewind is off", true)]
    [InlineData("loop_wait: 5\npostgresql: {use_pg_rewind: false}", "use_pg_rewind is off", true)]
    [InlineData("loop_wait: 5\npostgresql: {use_pg_rewind: true}", "use_pg_rewind is off", false)]
    [InlineData(
        "scope: a\nbootstrap: {dcs: {postgresql: {use_pg_rewind: on}}}",
        "use_pg_rewind is off",
        false
    )]
    [InlineData(Patroni + "postgresql: {use_pg_rewind: true}", "use_pg_rewind is off", false)]
    [InlineData(
        Patroni + "postgresql: {remove_data_directory_on_diverged_timelines: true}",
        "use_pg_rewind is off",
        false
    )]
    [InlineData("num_tokens: 4", "tokens are random", true)]
    [InlineData("num_tokens: 4\nallocate_tokens_for_local_replication_factor: 3", "tokens are random", false)]
    [InlineData("num_tokens: 4\nallocate_tokens_for_keyspace: shop", "tokens are random", false)]
    [InlineData("num_tokens: 1\ninitial_token: 0", "tokens are random", false)]
    public void A_default_that_the_model_lacks_is_listed(string text, string omission, bool isListed) =>
        Assert.Equal(
            isListed,
            Import("settings", text)
                .Log.NotModelled.Any(one => one.Contains(omission, StringComparison.Ordinal))
        );

    [Theory]
    [InlineData("loop_wait: soon", "its loop_wait (settings:1) has a value")]
    [InlineData("election-timeout: 5,000", "its election-timeout (settings:1) has a value")]
    [InlineData(
        "loop_wait: 10\nsynchronous_cross_site: local_only",
        "does not model its synchronous_cross_site"
    )]
    [InlineData(Patroni + "tags: {nosync: true}", "does not model its nosync")]
    [InlineData(Patroni + "citus: {group: 1}", "worker groups of Citus")]
    [InlineData("scope: a\npostgresql: {listen: b}", "patronictl show-config")]
    [InlineData("appendonly yes\ninclude other.conf", "an included file (settings:2)")]
    [InlineData("{% if safe %}\nappendonly yes\n{% endif %}", "the conditions of a template (settings:1)")]
    [InlineData("election-timeout: 1000\nunsafe-no-fsync: true", "does not model its unsafe-no-fsync")]
    public void An_unclear_or_risky_setting_keeps_gates_from_passing(string text, string reason) =>
        Assert.Contains(Import("settings", text).Model.Services[0].Doubts, doubt =>
            doubt.Reason.Contains(reason, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData(Patroni + "postgresql: {authentication: {replication: {password: ttl 7654}}}")]
    [InlineData(Sentinel + "sentinel auth-pass carts 7654")]
    [InlineData(Sentinel + "sentinel sentinel-pass \"my 7654 phrase\"")]
    [InlineData(Sentinel + "sentinel sentinel-pass 'my 7654 phrase #1'")]
    [InlineData("requirepass 7654\nmasterauth \"save 7654 1\"")]
    public void No_password_is_copied(string text) =>
        Assert.DoesNotContain("7654", OutputOf(Import("settings", text)), StringComparison.Ordinal);

    [Theory]
    [InlineData("my.cnf", "[mysqld]\nserver-id = 1")]
    [InlineData("postgresql.conf", "port = 5432 # a: b\nfsync = on")]
    [InlineData("mongod.conf", "replication:\n  replSetName: a")]
    public void An_unknown_file_gets_the_list_of_known_ones(string name, string text) =>
        Assert.Contains(
            "Patroni, Redis, Sentinel, etcd or Cassandra",
            ErrorOf(() => Import(name, text)),
            StringComparison.Ordinal
        );

    [Fact]
    public void The_lack_of_partitions_is_an_assumption_until_the_zones_are_stated()
    {
        const string Note = "a survey tries no partition";
        Assert.Contains(Note, OutputOf(Import("settings", Patroni)), StringComparison.Ordinal);

        ImportedSystem placed = Import(
            new()
            {
                Paths = [Write("settings", Patroni)],
                FactsPath = Write("facts.yaml", "services: {orders: {zones: [a, b, c]}}"),
            }
        );

        Assert.DoesNotContain(Note, OutputOf(placed), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ETCD_INITIAL_CLUSTER=\"a=http://a:1,\\\nb=http://b:1,\\\r\nc=http://c:1\"", 3, null)]
    [InlineData("export ETCD_INITIAL_CLUSTER='a=http://a:1,\n  b=http://b:1'\nETCD_NAME=a", 2, null)]
    [InlineData("ETCD_INITIAL_CLUSTER=a=http://a:1,\\\nb=http://b:1", 2, null)]
    [InlineData("initial-cluster: >-\n  a=http://a:1,\n  b=http://b:1", 2, null)]
    [InlineData("ETCD_INITIAL_CLUSTER=a=http://a:1,b=http://b:1,${OTHERS}", 3, 2)]
    [InlineData("ETCD_INITIAL_CLUSTER=\"{% for h in all %}{{ h }}=http://{{ h }}:1{% endfor %}\"", 3, 1)]
    [InlineData("election-timeout: 1000\ninitial-cluster:\ndiscovery:\ninitial-cluster-state: new", 1, 1)]
    [InlineData("election-timeout: 1000\ninitial-cluster-state: existing", 3, 1)]
    [InlineData(Sentinel + "sentinel known-replica carts a 1\nsentinel known-slave carts a 2", 3, null)]
    [InlineData(Sentinel + "sentinel known-replica carts a 1\nsentinel known-replica carts a 1", 2, null)]
    [InlineData("appendonly yes\nmin-replicas-to-write 1", 3, 2)]
    [InlineData("loop_wait: 5\nsynchronous_mode: on\nsynchronous_node_count: 2", 3, 1)]
    [InlineData("loop_wait: 5\nsynchronous_mode: on\nsynchronous_mode_strict: on", 3, 2)]
    [InlineData("seed_provider: [{parameters: [{seeds: 'a:7000, b:7000, c:7000, d:7000'}]}]", 4, 4)]
    public void Members_are_listed_or_have_a_proven_minimum(string text, int count, int? fewest)
    {
        ServiceModel store = Assert.Single(Import("settings", text).Model.Services);

        Assert.Equal(
            (count, fewest),
            (store.Replicas.Value, store.Replicas.IsAssumed ? store.Store!.FewestReplicas : null)
        );
    }

    [Theory]
    [InlineData("192.0.2.2", "[dc-1, dc-2, dc-3]")]
    [InlineData("192.0.2.8", "[dc-3, dc-4, dc-5]")]
    public void Listed_Sentinels_run_beside_the_servers_only_if_they_share_a_host(
        string host,
        string nodes
    ) =>
        Assert.Contains(
            $"arbiter: {{runs-on: {nodes}}}",
            OutputOf(
                Import(
                    "settings",
                    Sentinel
                        + "sentinel known-replica carts 192.0.2.2 6379\n"
                        + $"sentinel known-sentinel carts {host} 26379 a\nsentinel known-sentinel carts "
                        + "192.0.2.9 26379 b"
                )
            ),
            StringComparison.Ordinal
        );

    // The defaults are those of each product's sample file or reference.
    [Theory]
    [InlineData("appendonly no\n", "min-slaves-to-write ", "0", "1")]
    [InlineData("cluster-enabled yes\n", "cluster-node-timeout ", "15000", "5000")]
    [InlineData("cluster-enabled yes\n", "cluster-require-full-coverage ", "yes", "no")]
    [InlineData("sentinel monitor a h 1 2\n", "sentinel down-after-milliseconds a ", "30000", "5000")]
    [InlineData("initial-cluster: a=http://a,b=http://b\n", "election-timeout: ", "1000", "500")]
    [InlineData("num_tokens: 4\n", "commitlog_sync: ", "periodic", "batch")]
    [InlineData("num_tokens: 4\n", "max_hint_window_in_ms: ", "10800000", "1000")]
    [InlineData("scope: a\nbootstrap:\n dcs:\n  loop_wait: 10\n", "  synchronous_mode: ", "off", "on")]
    [InlineData(Patroni + "postgresql:\n parameters:\n", "  synchronous_standby_names: ", "''", "'*'")]
    public void A_missing_line_means_the_default(string common, string key, string usual, string other)
    {
        bool Differs(string value) =>
            ImportAll(common, common + key + value)
                .Model.Services[0]
                .Doubts.Exists(doubt =>
                    doubt.Reason.Contains("different values", StringComparison.Ordinal)
                    || doubt.Reason.Contains("only some", StringComparison.Ordinal)
                );

        Assert.Equal((false, true), (Differs(usual), Differs(other)));
    }

    [Fact]
    public void The_running_configuration_replaces_all_of_bootstrap_dcs()
    {
        ImportedSystem system = ImportAll(
            "scope: a\nbootstrap: {dcs: {ttl: 45, synchronous_mode: true, pause: true}}",
            "ttl: 60\nloop_wait: 10"
        );

        ServiceModel store = Assert.Single(system.Model.Services);
        Assert.Equal(
            ["loop_wait 10", "ttl 60"],
            store.Store!.Settings.Select(one => $"{one.Key} {one.Value.Value}")
        );
        Assert.Empty(store.Doubts);
        Assert.DoesNotContain("bootstrap.dcs", OutputOf(system), StringComparison.Ordinal);
    }

    [Fact]
    public void A_running_configuration_is_in_doubt_if_it_may_belong_to_several_clusters() =>
        Assert.All(
            ImportAll(
                Patroni,
                "scope: b\nbootstrap: {dcs: {ttl: 45}}",
                "synchronous_mode: true"
            ).Model.Services,
            store =>
                Assert.Contains(
                    "another cluster",
                    Assert.Single(store.Doubts).Reason,
                    StringComparison.Ordinal
                )
        );

    [Theory]
    [InlineData("any.conf", "bind 127.0.0.1\nsave 60 1")]
    [InlineData("any.conf", "save \"\"")]
    [InlineData("any.conf", "# A comment\rsave 60 1\r")]
    [InlineData("master.conf", "port 6379")]
    [InlineData("redis-6380.conf", "port 6380")]
    public void A_short_Redis_file_is_recognized(string name, string text) =>
        Assert.Equal("redis", Assert.Single(Import(name, text).Model.Services).Name);

    [Theory]
    [InlineData("patroni.yml.j2", "scope: a\n{% for h in all %}\n- {{ h }}\n{% endfor %}")]
    [InlineData("patroni.yml", "scope: a\nname: {{ inventory_hostname }}")]
    public void A_template_that_is_no_chart_must_be_rendered(string name, string text) =>
        Assert.StartsWith(
            $"{name}:2: a template is not imported. Render this template",
            ErrorOf(() => Import(name, text)),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_file_with_only_comments_is_skipped_with_a_warning() =>
        Assert.Contains(ImportAll("# save 60 1\r\n\r\n", Sentinel).Log.Warnings, warning =>
            warning.Contains("file-0:1: skipped", StringComparison.Ordinal)
        );

    [Fact]
    public void A_folder_gives_the_variables_of_etcd_but_not_of_other_programs()
    {
        Write("etcd.env", "ETCD_ELECTION_TIMEOUT=2500");
        Write("web.env", "MAXMEMORY=1gb");

        Assert.Equal("etcd", Assert.Single(Import(new() { Paths = [Folder] }).Model.Services).Name);
    }

    [Fact]
    public void Only_assumptions_about_the_store_are_listed_and_its_members_come_first() =>
        Assert.Equal(
            ["A8", "A5", "A6", "A13", "A19", "S2", "S16", "S18"],
            DraftOf(Import("settings", Patroni + "etcd3: {host: a}"))
                .Assumed.Select(one => one.Assumption.Id)
                .Distinct(StringComparer.Ordinal)
        );

    [Theory]
    [InlineData(Sentinel, "carts: {arbiters: 1}", "its quorum needs 2 Sentinels")]
    [InlineData("num_tokens: 4", "cassandra: {arbiters: 3}", "only patroni and redis-sentinel")]
    public void Arbiters_that_do_not_fit_are_an_error(string text, string fact, string reason) =>
        Assert.Contains(
            reason,
            ErrorOf(() =>
                Import(
                    new()
                    {
                        Paths = [Write("settings", text)],
                        FactsPath = Write("facts.yaml", $"services: {{{fact}}}"),
                    }
                )
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_misspelled_master_is_an_error() =>
        Assert.StartsWith(
            "s.conf:3:1: no 'sentinel monitor'",
            ErrorOf(() => Import("s.conf", Sentinel + "sentinel parallel-syncs cart 1")),
            StringComparison.Ordinal
        );

    [Fact]
    public void The_annotation_turns_the_failover_quorum_off() =>
        Assert.False(
            Import(
                "a.yaml",
                Cluster + "metadata: {name: db, annotations: {alpha.cnpg.io/failoverQuorum: 'false'}}"
            )
                .Model.Services[0]
                .Store!.PromotesByQuorum
        );

    [Fact]
    public void Files_in_a_folder_form_one_store_unless_it_has_manifests()
    {
        string OnlyService() => Assert.Single(Import(new() { Paths = [Folder] }).Model.Services).Name;
        Write("redis.conf", "appendonly yes");
        Write("sentinel.conf", Sentinel);
        Assert.Equal("carts", OnlyService());

        Write("db.yaml", Cluster + "metadata: {name: db}");
        Assert.Equal("db", OnlyService());
    }

    private ImportedSystem ImportAll(params string[] texts) =>
        Import(new() { Paths = [.. texts.Select((text, index) => Write($"file-{index}", text))] });
}
