using Simulation.Scenarios.Settings;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Settings;

public sealed class ControlTests
{
    private const string Scenario = """
        scenario: v1
        name: controls
        duration: 3s
        params: {life: 5s, wait: 2s}
        topology: {regions: {West Europe: {nodes: [a, b, c]}}}
        components:
          orders.db: {product: patroni}
          cache: {kind: cache, of: orders.db, ttl: "${life}", negative-ttl: "${life}", store-timeout: "${wait}"}
          api: {kind: service, calls: [cache], workers: 3}
          log: {kind: message-broker, replicas: 3, min.insync.replicas: 1}
        workload:
          - {name: users, target: api, rate: 10/s, timeout: "${wait}", retry: {max: 1}}
          - {name: events, kind: messages, target: log, rate: 10/s}
        """;

    private static readonly IReadOnlyList<Control> All = Controls.Of(TestScenario.Load(Scenario)[0]);

    [Theory]
    [InlineData("params.life", true, "500ms 2.5s 10s 50s 1m")]
    [InlineData("params.wait", false, "200ms 1s 4s 20s")]
    [InlineData("components.orders.db.ttl", true, "20 60 300")]
    [InlineData("components.orders.db.synchronous_mode", true, "true quorum")]
    [InlineData("components.orders.db.primary-backup.election-timeout", false, "2s 10s 40s 200s")]
    [InlineData("components.cache.store-timeout", true, "200ms 1s 4s 20s")]
    [InlineData("components.api.workers", true, "2 4 5 6")]
    [InlineData("components.api.queue.limit", true, "10 100")]
    [InlineData("components.api.policy.retry.max", true, "2")]
    [InlineData("components.log.min.insync.replicas", true, "2 3")]
    [InlineData("workload.users.retry", true, "off")]
    [InlineData("workload.users.rate", false, "1/s 5/s 20/s 100/s")]
    public void A_control_has_its_role_and_alternatives(string path, bool isDecision, string alternatives)
    {
        Control control = Assert.Single(All, one => one.Path == path);

        Assert.Equal(
            (isDecision, alternatives),
            (control.IsDecision, string.Join(' ', control.Alternatives))
        );
    }

    // The values are those of redis.conf and of PostgreSQL's manual. Kafka loads an assignor by its full class name,
    // and the VerticalPodAutoscaler API deprecates Auto.
    [Theory]
    [InlineData(
        "db: {kind: cache, of: store, maxmemory-policy: allkeys-random}, store: {product: etcd}",
        "maxmemory-policy",
        "allkeys-lru,allkeys-lfu"
    )]
    [InlineData(
        "db: {kind: database, default_transaction_isolation: repeatable read}",
        "default_transaction_isolation",
        "read committed,serializable"
    )]
    [InlineData(
        "db: {product: etcd}, log: {kind: message-broker}, "
            + "billing: {kind: consumers, of: log, partition.assignment.strategy: RangeAssignor}",
        "partition.assignment.strategy",
        "org.apache.kafka.clients.consumer.CooperativeStickyAssignor"
    )]
    [InlineData(
        "db: {product: etcd}, shop: {kind: cluster, deployments: "
            + "{web: {replicas: 1, requests: {cpu: 100m}, updateMode: Initial}}}",
        "deployments.web.updateMode",
        "Recreate,Off"
    )]
    public void A_vendors_key_offers_only_the_vendors_values(string components, string key, string values)
    {
        Control control = Assert.Single(OfTwoRegions(components), one => one.Label == key);

        Assert.Equal(values.Split(','), control.Alternatives);
    }

    [Theory]
    [InlineData("components.db.replication.factor", "3")]
    [InlineData("components.db.consistency", "linearizable")]
    public void An_unset_option_does_not_offer_the_value_in_force(string path, string value)
    {
        Control control = Assert.Single(OfTwoRegions("db: {kind: kv-store, protocol: raft}"), one =>
            one.Path == path
        );

        Assert.Equal(value, control.InForce);
        Assert.Contains(value, control.Domain.Listed);
        Assert.DoesNotContain(value, control.Alternatives);
    }

    [Fact]
    public void The_menu_offers_the_other_regions_with_nodes_as_the_home()
    {
        Control home = Assert.Single(OfTwoRegions("db: {product: etcd}"), one => one.Path == "topology.home");

        Assert.Equal(
            (true, false, "eu"),
            (home.IsMain, home.IsDecision, string.Join(' ', home.Alternatives))
        );
    }

    [Theory]
    [InlineData("kind: service, workers: 2", "queue.limit=100 while-waiting=held")]
    [InlineData("kind: service, workers: 2, while-waiting: free, queue: {limit: 5}", "")]
    [InlineData("kind: service", "")]
    [InlineData("kind: database, capacity: 10/s", "queue.limit=100")]
    [InlineData("kind: database", "")]
    public void Only_an_unset_default_of_a_limited_component_has_an_alternative(string keys, string expected)
    {
        string calls = keys.Contains("service") ? ", calls: [store]}, store: {product: etcd" : "";

        Assert.Equal(
            expected,
            string.Join(
                ' ',
                OfTwoRegions($"db: {{{keys}{calls}}}")
                    .Where(one => one.InsteadOfDefault is not null)
                    .Select(one => $"{one.Label}={one.InsteadOfDefault}")
            )
        );
    }

    [Fact]
    public void A_parameter_replaces_its_uses() =>
        Assert.DoesNotContain(All, one => one.Path == "components.cache.ttl");

    [Fact]
    public void The_main_settings_of_each_product_exist() =>
        Assert.All(TestScenario.Load(Scenario)[0].Kinds.Models, model =>
            Assert.Empty(model.MainSettings.Except(model.Settings.Select(one => one.Name)))
        );

    private static IReadOnlyList<Control> OfTwoRegions(string components) =>
        Controls.Of(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: a
                duration: 1s
                topology: {regions: {users: {}, us: {nodes: 2}, eu: {nodes: 1} } }
                components: { {{components}} }
                workload: [{name: users, target: db, rate: 1/s}]
                """
            )[0]
        );
}
