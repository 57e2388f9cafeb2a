using System.Text.Json;
using Simulation.Tests.Cli;
using static Simulation.Testing.TestManifests;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Surveys;

/// <summary>Tests the verdicts of gates on stores that are imported from manifests and from batch spans.</summary>
public sealed class ImportedStoreTests : IDisposable
{
    private const int Passes = 0;
    private const int Fails = 1;
    private const int Unknown = 2;
    private const string OneShard =
        "partitionings: [{equal: {parts: 1, shardTemplate: {tabletPools: [{type: replica, replicas: 3}]}}}]";

    private readonly OutputFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    // The outage lasts about down-after-milliseconds, of a fault of 40 s.
    [SlowTheory]
    [InlineData("5000", Passes)]
    [InlineData("60000", Fails)]
    [InlineData("$UNSET", Unknown)]
    public void A_gate_follows_the_mounted_settings_of_Sentinels_behind_a_proxy(string downAfter, int verdict)
    {
        Import(
            "redis",
            Pods("db", 2, "image: haproxy", "server a data-0.data:6379", "Deployment")
                + Pods("data", 2, "image: redis")
                + Pods(
                    "watch",
                    3,
                    "image: redis-sentinel",
                    $"sentinel monitor a data 6379 2\nsentinel down-after-milliseconds a {downAfter}"
                )
        );

        AssertGate(verdict, "redis:primary-down", "errors > 90%");
    }

    [SlowTheory]
    [InlineData("mongodb", "image: mongo, args: [--replSet=a]")]
    [InlineData("mysql", "image: mariadb-galera")]
    public void Two_members_and_an_arbiter_survive_one_failure_but_may_share_a_zone(
        string system,
        string container
    )
    {
        Import(system, Pods("db", 2, container) + Pods("db-arbiter", 1, container));

        AssertGate(Passes, $"{system}:primary-down", "errors > 90%");
        Assert.Contains("-100%", AssertGate(Unknown, "zone:eu-c:lost", "errors > 90%"));
    }

    [SlowTheory]
    [InlineData("--cluster-replicas 1", Passes)]
    [InlineData("--cluster-replicas 0", Fails)]
    [InlineData("", Unknown)]
    public void A_Redis_Cluster_fails_over_only_with_replicas(string creation, int verdict)
    {
        Import(
            "redis",
            Pods("db", 6, "image: redis", $"cluster-enabled yes\ncluster-node-timeout 2000\n{creation}")
        );

        AssertGate(verdict, "redis:primary-down", "errors > 50%");
    }

    [SlowTheory]
    [InlineData(4, Passes)]
    [InlineData(2, Unknown)]
    public void Kafka_keeps_the_messages_of_batches_and_a_partial_delivery_has_unknown_losses(
        int links,
        int verdict
    )
    {
        Import("kafka", Resource("Namespace", "shop", "spec: {}"), links);

        AssertGate(verdict, "indexer:down", "lost_work > 0");
    }

    [SlowTheory]
    [InlineData("redis", "cluster-enabled yes", "shards: 3, failover: 4s, replication: sync")]
    [InlineData("redis", "cluster-enabled yes", "shards: 3, failover: none, workers: 4")]
    [InlineData("redis", "cluster-enabled yes", "product: redis-sentinel, replicas: 3")]
    [InlineData("mysql", "wsrep_on=ON", "failover: 4s, lag: 1s")]
    [InlineData("postgresql", "loop_wait: 5\nsynchronous_mode: true", "failover: 40s, lag: 1s, replicas: 2")]
    public void Facts_that_override_mounted_settings_give_a_store_that_runs(
        string system,
        string file,
        string facts
    )
    {
        Import(
            system,
            Pods("db", 2, "image: haproxy", "server a data:1", "Deployment")
                + Pods("data", 6, $"image: {system}", file),
            facts: facts
        );

        AssertGate(Fails, $"{system}:down", "errors > 50%");
    }

    [SlowFact]
    public void A_skeleton_selects_a_store_by_the_name_of_any_of_its_workloads()
    {
        File.WriteAllText(
            _folder["k8s.yaml"],
            Pods("a", 1, "image: redis") + Pods("b", 2, "image: redis", "replicaof a 1")
        );
        Simlab("", "import", _folder["k8s.yaml"], "--name", "shop", "--out", _folder[""]);

        Assert.Contains(
            "a:down",
            Simlab("", "survey", _folder["shop.yaml"], "--list", "--fault", "k8s.b:down").Output
        );
    }

    [SlowTheory]
    [InlineData("acid.zalan.do", "postgresql", "numberOfInstances: 3", "primary-down")]
    [InlineData("postgresql.cnpg.io", "Cluster", "instances: 3", "primary-down")]
    [InlineData("mongodbcommunity.mongodb.com", "MongoDBCommunity", "members: 3", "primary-down")]
    [InlineData("redis.redis.opstreelabs.in", "RedisCluster", "clusterSize: 3", "primary-down")]
    [InlineData("cassandra.datastax.com", "CassandraDatacenter", "size: 3", "one-down")]
    [InlineData("kafka.strimzi.io", "Kafka", "kafka: {replicas: 3}", "down")]
    [InlineData("rabbitmq.com", "RabbitmqCluster", "replicas: 3", "down")]
    [InlineData("planetscale.com", "VitessCluster", "keyspaces: [{" + OneShard + "}]", "primary-down")]
    [InlineData(
        "planetscale.com",
        "VitessCluster",
        "keyspaces: [{durabilityPolicy: semi_sync, " + OneShard + "}]",
        "primary-down"
    )]
    public void A_store_without_a_caller_runs_with_its_faults(
        string group,
        string kind,
        string spec,
        string fault
    )
    {
        File.WriteAllText(_folder["k8s.yaml"], Resource(kind, "db", $"spec: {{{spec}}}", group + "/v1"));
        (int exit, string output, string error) = Simlab(
            "",
            "import",
            _folder["k8s.yaml"],
            "--name",
            "shop",
            "--out",
            _folder[""]
        );
        Assert.True(exit == 0, output + error);
        Assert.DoesNotContain("the data of", output, StringComparison.Ordinal);

        (exit, output, error) = Simlab(
            "",
            "run",
            _folder["shop.yaml"],
            "--fault",
            $"db:{fault}",
            "--no-report"
        );

        Assert.True(exit == 0, output + error);
    }

    private static object[] Attributes(params string[] pairs) =>
        [
            .. pairs.Select(pair => new
            {
                key = pair.Split('=')[0],
                value = new { stringValue = pair.Split('=')[1] },
            }),
        ];

    private static string Span(string service, int trace, int id, string kind, string[] tags, int links = 0)
    {
        long start = (1_700_000_000_000 + (trace * 200) + id) * 1_000_000;
        var span = new
        {
            traceId = $"{(links > 0 ? trace + 1000 : trace):x32}",
            spanId = $"{id:x16}",
            parentSpanId = id == 2 ? $"{1:x16}" : "",
            name = "SET",
            kind = "SPAN_KIND_" + kind,
            startTimeUnixNano = start,
            endTimeUnixNano = start + (60_000_000 / id),
            attributes = Attributes(tags),
            links = Enumerable
                .Range(0, links)
                .Select(back => new { traceId = $"{trace - back:x32}", spanId = $"{2:x16}" }),
        };
        var resource = new
        {
            attributes = Attributes(
                $"service.name={service}",
                $"service.instance.id={trace % 3}",
                $"cloud.availability_zone=eu-{"abc"[trace % 3]}"
            ),
        };
        return JsonSerializer.Serialize(
            new
            {
                resourceSpans = new[]
                {
                    new { resource, scopeSpans = new[] { new { spans = new[] { span } } } },
                },
            }
        );
    }

    /// <summary>Imports 120 requests. With links, a consumer handles that many of each four messages at once.</summary>
    private void Import(string system, string manifests, int links = 0, string facts = "kind: database")
    {
        string[] tags =
        [
            links > 0 ? $"messaging.system={system}" : $"db.system={system}",
            "server.address=db",
        ];
        File.WriteAllLines(
            _folder["traces.json"],
            Enumerable
                .Range(1, 120)
                .SelectMany(trace =>
                    new[]
                    {
                        Span("web", trace, 1, "SERVER", []),
                        Span("web", trace, 2, links > 0 ? "PRODUCER" : "CLIENT", tags),
                        links > 0 && trace % 4 == 0
                            ? Span("indexer", trace, 40, "CONSUMER", tags, links)
                            : "",
                    }
                )
        );
        File.WriteAllText(_folder["k8s.yaml"], manifests);
        File.WriteAllText(
            _folder["shop.facts.yaml"],
            links > 0
                ? ""
                : $"services: {{web: {{workers: unlimited}}, {system}: {{{facts}}}}}\n"
                    + $"calls: {{web -> {system}: {{optional: false, timeout: 1s}}}}"
        );
        (int exit, _, string error) = Simlab(
            "",
            "import",
            _folder["traces.json"],
            _folder["k8s.yaml"],
            "--name",
            "shop",
            "--out",
            _folder[""]
        );
        Assert.True(exit == 0, error);
    }

    private string AssertGate(int verdict, string fault, string rule)
    {
        string[] options = "--fault-for 40s --recover-for 90s --no-report --jobs 1".Split(' ');
        (int exit, string output, string error) = Simlab(
            "",
            ["survey", _folder["shop.yaml"], "--fault", fault, "--fail-on", rule, .. options]
        );
        Assert.True(exit == verdict, $"exit {exit}: {output}{error}");
        return output;
    }
}
