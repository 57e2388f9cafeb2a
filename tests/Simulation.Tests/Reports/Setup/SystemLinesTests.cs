using System.Text.Json;
using Simulation.Reports.Designs;
using Simulation.Reports.Html;
using Simulation.Scenarios.Running;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Reports.Setup;

public sealed class SystemLinesTests
{
    private const string Users = "workload: [{name: users, target: db, rate: 20/s}]\n";

    private const string Pool = """
        duration: 6s
        topology: {regions: {a: {nodes: 3}, b: {nodes: 2}}, links: [{between: [a, b], latency: 1ms}]}
        params: {pool: 4}
        matrix: {pool: [4, 40]}
        components:
          db: {kind: kv-store, protocol: raft}
          api: {kind: service, runs-on: [a], service-time: 50ms, calls: [db], pools: {db: {size: "${pool}"}}}
        workload: [{name: users, target: api, rate: 5/s}]

        """;

    [SlowFact, Landing]
    public void A_saturated_default_worker_is_named()
    {
        Report report = SetupScreen.RunCase("default-worker", "duration=3s");

        SetupScreen
            .Of(report)
            .Shows(
                "by default: 1 replica, 1 non-blocking worker of 1 ms, unlimited queue, 1 s call timeout\n"
            );
        Assert.Matches(@"\nBusiest workers of api, (9\d|100)% busy\n", SetupScreen.Of(report));
    }

    /// <summary>The utilization is the arrival rate times the service time, divided by the workers.</summary>
    [Theory]
    [InlineData(80, 0.8)]
    [InlineData(110, 1.0)]
    [InlineData(60, null)]
    public void The_busiest_resource_follows_the_utilization_law(int rate, double? expected)
    {
        RunResult run = SetupScreen
            .Run(
                $$"""
                duration: 10s
                components: {db: {kind: service, workers: 2, service-time: 20ms} }
                workload: [{name: users, target: db, rate: {{rate}}/s, arrival: constant, timeout: 5s}]
                """
            )
            .Runs[0];

        Assert.Equal(
            expected,
            run.Topology!.Busiest is { } busiest ? Math.Round(busiest.Utilization, 1) : null
        );
    }

    [Theory]
    [InlineData(
        "{product: cassandra}",
        "db: cassandra; by default: 3 nodes, 3 copies of a key, level LOCAL_ONE, version 5.0, unlimited CPU"
    )]
    [InlineData(
        "{product: cassandra, consistency_level: QUORUM}",
        "db: cassandra, level QUORUM; by default: 3 nodes, 3 copies"
    )]
    [InlineData(
        "{product: cassandra, replication_factor: 3}",
        "db: cassandra, 3 copies of a key; by default: 3 nodes, level"
    )]
    [InlineData(
        "{product: patroni, synchronous_mode: true}",
        "db: patroni, semi-sync replication; by default"
    )]
    [InlineData("{product: patroni, ttl: 60}", "db: patroni; by default")]
    [InlineData(
        "{kind: kv-store, consistency: causal}",
        "db: kv-store, lazy-replication, causal; by default: 3 replicas"
    )]
    [InlineData(
        "{kind: database, shards: 4}",
        "4 shards; by default: 3 replicas per shard, sharing 4 nodes, raft, linearizable"
    )]
    [InlineData(
        "{kind: database, workers: 8, service-time: 2ms}",
        "db: database, 8 workers of 2 ms; by default"
    )]
    [InlineData(
        "{kind: service, workers: 32}",
        "32 workers; by default: 1 replica, 1 ms a request, unlimited queue"
    )]
    [InlineData(
        "{product: cosmos-db, defaultConsistencyLevel: Strong}",
        "db: cosmos-db, strong consistency across regions"
    )]
    [InlineData("{product: aurora}", "shared storage")]
    [InlineData("{product: redis-cluster}", "a lost shard stops all")]
    public void Written_values_and_defaults_are_told_apart(string component, string expected) =>
        SetupScreen.Of($"duration: 1s\ncomponents: {{db: {component}}}\n{Users}").Shows(expected);

    [Theory]
    [InlineData("db: {kind: kv-store, protocol: raft, replication: {factor: 1}}", "raft")]
    [InlineData("db: {product: mysql-orchestrator}", "repeatable-read")]
    [InlineData("db: {kind: cache, of: data}, data: {product: etcd}", "entries")]
    [InlineData("db: {kind: service}", "keys")]
    public void What_limits_nothing_is_left_out(string components, string word) =>
        SetupScreen.Of($"duration: 1s\ncomponents: {{{components}}}\n{Users}").Split("\n\n")[0].Lacks(word);

    [Fact]
    public void A_cache_that_cannot_hold_every_key_shows_its_size() =>
        SetupScreen
            .Of(
                """
                duration: 1s
                components: {cache: {kind: cache, of: db}, db: {product: etcd}}
                workload: [{name: users, target: cache, rate: 20/s, keys: {count: 1001}}]
                """
            )
            .Shows("1,000 entries per node");

    [Fact]
    public void A_producer_shows_its_delivery_timeout() =>
        SetupScreen
            .Of(
                "duration: 1s\ncomponents: {topic: {kind: message-broker}}\nworkload: [{name: shop, kind: messages, target: topic, rate: 20/s}]"
            )
            .Shows("delivery timeout");

    [Fact]
    public void A_value_under_assumptions_is_marked() =>
        SetupScreen
            .Of(
                $$"""
                duration: 1s
                components: {db: {kind: service, workers: 4, replicas: 2} }
                {{Users}}assumptions: [{id: A1, reason: Not measured., path: components.db.workers, value: 4}]
                """
            )
            .Shows("db: service, 2 replicas; assumed: 4 workers; by default");

    [Fact]
    public void Designs_are_named_unless_the_value_is_their_name() =>
        SetupScreen
            .Of(
                $$"""
                duration: 1s
                components: {db: {kind: service} }
                {{Users}}designs: {small: {}, large: {components: {db: {workers: 8} } } }
                """
            )
            .Shows("1 worker [small, by default] or 8 workers [large]");

    [Theory]
    [InlineData("run", "--no-report")]
    [InlineData("compare", "--seeds=2")]
    public void A_command_prints_the_built_system(params string[] command) => AssertPrintsSystem(command);

    [SlowTheory, Landing]
    [InlineData("capacity", "--load=10/s")]
    [InlineData("survey", "--fault=api:down")]
    [InlineData("vary", "--max-runs=1")]
    public void A_search_prints_the_built_system(params string[] command) => AssertPrintsSystem(command);

    [SlowFact]
    public void Capacity_shows_the_replicas_that_multiply_a_pool() =>
        SetupScreen
            .Squeezed(
                InProcessCli
                    .Run("", "capacity", SetupScreen.CasePath("pool-capacity"), "--set", "params.pool=4")
                    .Output.ReplaceLineEndings(" ")
            )
            .Shows("pool of 4 to db per replica; by default: 3 replicas in a");

    [Fact]
    public void The_result_stores_values_with_their_sources()
    {
        string output = InProcessCli.Run(Pool, "run", "-", "--no-report", "-o", "json").Output;
        JsonElement built = JsonElement.Parse(output).GetProperty("runs")[0].GetProperty("built");
        JsonElement[] components = [.. built.GetProperty("components").EnumerateArray()];
        string[] facts =
        [
            .. components[0]
                .GetProperty("facts")
                .EnumerateArray()
                .Select(one =>
                    $"{one.GetProperty("path")}={one.GetProperty("value")} {one.GetProperty("source")}"
                ),
        ];

        Assert.Equal(
            [
                "replicas=3 default",
                "workers=1 default",
                "service-time=50ms written",
                "while-waiting=free default",
                "queue.limit= default",
                "pools.db.size=4 written",
                "call-timeout=1s default",
            ],
            facts
        );
        Assert.Equal(
            ["a-1", "a-2", "a-3"],
            components[0].GetProperty("nodes").EnumerateArray().Select(one => one.GetString())
        );
        Assert.Equal(
            "linearizable",
            components[1].GetProperty("assurance").GetProperty("models")[0].GetString()
        );
    }

    [Fact]
    public void The_report_and_the_player_have_the_facts()
    {
        string html = HtmlReport.Write(SetupScreen.Run(Pool));

        html.Shows("<dt>System</dt>");
        html.Shows("pool of 4 or 40 to db per replica");
        html.Shows("pool of 40 to db per replica; by default: 3 replicas in a");
    }

    private static void AssertPrintsSystem(string[] command)
    {
        (_, string output, string error) = InProcessCli.Run(Pool, [command[0], "-", .. command[1..]]);
        string screen = SetupScreen.Squeezed((output + error).ReplaceLineEndings(" "));

        screen.Shows(
            "System api: service, 50 ms a request, pool of 4 or 40 to db per replica; by default: 3 replicas in a, 1 non-blocking worker"
        );
        screen.Shows(
            "db: kv-store, raft, linearizable; by default: 5 replicas (3 in a, 2 in b), unlimited CPU"
        );
        screen.Shows("10 keys, 1 s timeout");
    }
}
