using Simulation.Import.Model;
using Simulation.Import.Writing;
using Simulation.Reports.Files;
using static Simulation.Import.Tests.TestSpan;

namespace Simulation.Import.Tests;

/// <summary>Tests the locations and stores that manifests and facts give.</summary>
public sealed class LayoutTests : ImportTestBase
{
    private const string Zone = "topology.kubernetes.io/zone";
    private const string Spread = "topologySpreadConstraints: [{maxSkew: 1, topologyKey: " + Zone;
    private const string Affinity =
        "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: "
        + "{nodeSelectorTerms: [{matchExpressions: [{key: "
        + Zone;

    private const string Nodes = """
        {apiVersion: v1, kind: Node, metadata: {name: n1, labels: {topology.kubernetes.io/zone: a}}}
        ---
        {apiVersion: v1, kind: Node, metadata: {name: n2, labels: {topology.kubernetes.io/zone: b}}}

        """;

    [Theory]
    [InlineData("nodeSelector: {" + Zone + ": b}", "b b", false)]
    [InlineData(Affinity + ", operator: NotIn, values: [b]}]}]}}}", "a a", false)]
    [InlineData(Affinity + ", operator: In, values: [b, c]}]}]}}}", "b c", true)]
    [InlineData(Spread + ", labelSelector: {matchLabels: {app: web}}}]", "a b", false)]
    [InlineData(Spread + ", labelSelector: {matchLabels: {app: other}}}]", "a b", true)]
    [InlineData(
        Spread + ", whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}]",
        "a b",
        true
    )]
    public void Zones_are_assumed_unless_the_scheduler_must_choose_them(
        string rule,
        string zones,
        bool isAssumed
    )
    {
        var locations = Service(Import("k8s.yaml", Nodes + Workload("web", rule)), "web").Locations;

        Assert.Equal(
            (zones, isAssumed),
            (string.Join(' ', locations.Value.Select(one => one.Zone)), locations.IsAssumed)
        );
    }

    [Fact]
    public void A_stated_zone_gets_its_region_and_cloud_from_its_name_and_the_other_inputs()
    {
        ImportedSystem system = Import(
            Queries("pg"),
            "services: {web: {zones: [aws/eu-west-1/eu-west-1a, eu-west-1b]}}"
        );

        Assert.Equal(
            [new("aws", "eu-west-1", "eu-west-1a"), new Location("aws", "eu-west-1", "eu-west-1b")],
            Service(system, "web").Locations.Value
        );
    }

    [Theory]
    [InlineData("{image: 'registry:5000/bitnami/postgresql:16'}", "postgresql")]
    [InlineData("{image: ghcr.io/zalando/spilo-16}", "patroni")]
    [InlineData("{image: redis}, {name: sentinel, image: redis}", "redis-sentinel")]
    [InlineData("{image: postgres-exporter}", null)]
    [InlineData("{image: shop}, {image: redis}", null)]
    public void The_first_image_names_the_product(string containers, string? product) =>
        Assert.Equal(
            product,
            Service(
                Import("k8s.yaml", Workload("web") + Workload("db", $"containers: [{containers}]")),
                "db"
            ).Store?.Product.Value.Name
        );

    [Fact]
    public void All_services_of_a_CloudNativePG_cluster_lead_to_one_store_even_if_an_application_has_its_name()
    {
        ImportedSystem system = Import(
            Queries("web-rw", "web-ro"),
            manifests: """
            apiVersion: postgresql.cnpg.io/v1
            kind: Cluster
            metadata: {name: web}
            spec: {instances: 3, postgresql: {synchronous: {method: any, number: 2}}}
            """
        );

        ServiceModel store = Assert.Single(system.Model.Services, one => one.Store is not null);
        Assert.Equal(
            ("postgresql-web-rw", 3, 2, false),
            (
                store.Name,
                store.Replicas.Value,
                store.Store!.SyncStandbys!.Value,
                store.Store.PrefersAvailability
            )
        );
        Assert.Contains("reads: {from: replica}", OutputOf(system), StringComparison.Ordinal);
    }

    [Fact]
    public void A_Strimzi_topic_takes_its_missing_settings_from_the_brokers()
    {
        TestSpan send = new TestSpan("", "send", "producer", 1, 2)
            .With("messaging.system", "kafka")
            .With("messaging.destination.name", "sold");
        ImportedSystem system = Import(
            Repeat(30, _ => Server("web", "GET /", 0, 9, send)),
            manifests: """
            apiVersion: kafka.strimzi.io/v1
            kind: Kafka
            metadata: {name: bus}
            spec: {kafka: {config: {default.replication.factor: 4, min.insync.replicas: 2, num.partitions: 9}}}
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaNodePool
            metadata: {name: main, labels: {strimzi.io/cluster: bus}}
            spec: {replicas: 5, roles: [broker, controller]}
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaTopic
            metadata: {name: sold, labels: {strimzi.io/cluster: bus}}
            spec: {partitions: 6}
            """
        );

        Assert.Matches(@"partitions: 6 .*\n +replicas: 4 .*\n +min-in-sync: 2 ", OutputOf(system));
    }

    [Theory]
    [InlineData("product: patrony", "1:34: unknown product 'patrony'; did you mean 'patroni'?")]
    [InlineData("lag: 1s", "it has no standby")]
    [InlineData("replicas: 2, replication: sync, lag: 1s", "its replication is synchronous")]
    [InlineData("product: rds-multi-az, replicas: 3", "has 2 replicas, not 3")]
    [InlineData("partitions: 3", "only Kafka has partitions")]
    [InlineData("zones: []", "'zones' must be a list")]
    [InlineData("zones: 'a, b'", "'zones' must be a list")]
    public void A_fact_that_cannot_apply_is_an_error(string facts, string message) =>
        Assert.Contains(
            message,
            ErrorOf(() => Import(Queries("pg"), $"services: {{postgresql: {{{facts}}}}}")),
            StringComparison.Ordinal
        );

    [Fact]
    public void Ignored_kinds_unreachable_services_and_a_misspelled_autoscaler_target_are_listed()
    {
        string output = OutputOf(
            Import(
                "k8s.yaml",
                Workload("web")
                    + Workload("baskets")
                    + """
                    ---
                    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {type: NodePort, selector: {app: web}}}
                    ---
                    {apiVersion: serving.knative.dev/v1, kind: Service, metadata: {name: fn}}
                    ---
                    {apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, spec: {scaleTargetRef: {name: basket}}}
                    """
            )
        );

        string[] expected =
        [
            "Service.serving.knative.dev (fn)",
            "no entry reaches baskets",
            "did you mean 'baskets'?",
        ];
        Assert.All(expected, text => Assert.Contains(text, output, StringComparison.Ordinal));
    }

    [Fact]
    public void Too_many_workloads_are_refused_before_the_rest_of_the_file_is_parsed()
    {
        string text =
            string.Concat(Enumerable.Range(0, 5002).Select(index => Workload($"s{index}"))) + "---\n]";

        Assert.Contains(
            "at most 5,000 workloads",
            ErrorOf(() => Import("k8s.yaml", text)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_failed_write_changes_no_file()
    {
        string table = Write("shop/a.csv", "1ms");
        ScenarioDraft draft = new("shop")
        {
            Tables = { ["shop/a.csv"] = "2ms", ["shop/missing/b.csv"] = "3ms" },
        };

        Assert.ThrowsAny<IOException>(() => new OutputFiles(Folder, "shop", AtomicFiles.Write).Write(draft));

        Assert.Single(Directory.GetFiles(Folder, "*", SearchOption.AllDirectories));
        Assert.Equal("1ms", File.ReadAllText(table));
    }

    private static IEnumerable<TestSpan> Queries(params string[] hosts) =>
        Repeat(30, index =>
            Server(
                "web",
                "GET /",
                0,
                9,
                Client("SELECT", 1, 5)
                    .With("db.system", "postgresql")
                    .With("server.address", hosts[index % hosts.Length])
            )
        );

    private static string Workload(string name, string pod = "") =>
        $$"""
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: {{name}} }
            spec: {replicas: 2, template: {metadata: {labels: {app: {{name}} } }, spec: { {{pod}} } } }

            """;
}
