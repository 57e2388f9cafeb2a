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
        Sentinel + "SENTINEL failover-timeout carts 9",
        "milliseconds: 4000",
        "settings of carts: failover-timeout"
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

    [Theory]
    [InlineData("loop_wait: soon", "its loop_wait (settings:1) has a value")]
    [InlineData("election-timeout: 5,000", "its election-timeout (settings:1) has a value")]
    [InlineData(Patroni + "tags: {nosync: true}", "does not model its nosync")]
    [InlineData(Patroni + "citus: {group: 1}", "worker groups of Citus")]
    [InlineData("scope: a\npostgresql: {listen: b}", "patronictl show-config")]
    [InlineData("appendonly yes\ninclude other.conf", "an included file (settings:2)")]
    public void An_unclear_or_risky_setting_keeps_gates_from_passing(string text, string reason) =>
        Assert.Contains(
            Import("settings", text).Model.Services[0].Doubts,
            doubt => doubt.Reason.Contains(reason, StringComparison.Ordinal)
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

        ImportedSystem placed = Importer.Import(
            new()
            {
                Paths = [Write("settings", Patroni)],
                FactsPath = Write("facts.yaml", "services: {orders: {zones: [a, b, c]}}"),
            }
        );

        Assert.DoesNotContain(Note, OutputOf(placed), StringComparison.Ordinal);
    }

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
        string OnlyService() =>
            Assert.Single(Importer.Import(new() { Paths = [Folder] }).Model.Services).Name;
        Write("redis.conf", "appendonly yes");
        Write("sentinel.conf", Sentinel);
        Assert.Equal("carts", OnlyService());

        Write("db.yaml", Cluster + "metadata: {name: db}");
        Assert.Equal("db", OnlyService());
    }
}
