using System.Text.Json;
using Simulation.Testing;
using static Simulation.Tests.Surveys.SurveyScenarios;

namespace Simulation.Tests.Scenarios;

/// <summary>The files in <c>tests/data/sites</c> expect what their timers and prices imply.</summary>
public sealed class OwnServersTests
{
    private const string Sites = """
        name: sites
        duration: 10s
        topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, c]}, internet: {}}}
        workload: {target: web, clients: {internet: 4}, rate: 20/s}

        """;

    [Theory]
    [InlineData("aws-backup")]
    [InlineData("two-stacks")]
    public void A_standby_site_takes_over(string name) => AssertPasses(name, "--seed=1");

    [SlowTheory]
    [InlineData("aws-cells")]
    [InlineData("aws-pilot-light")]
    [InlineData("azure-stamps")]
    [InlineData("google-warm")]
    [InlineData("keycloak")]
    [InlineData("remote-standby")]
    public void An_architecture_gives_its_answers(string name) => AssertPasses(name, "--seeds=2");

    [SlowFact]
    public void A_survey_waits_for_cold_servers()
    {
        string output = Simlab(
            File.ReadAllText(PathOf("aws-pilot-light")),
            "survey",
            "-",
            "--no-report",
            "-o",
            "json",
            "--set=design=region-lost",
            "--fault=region:east:lost"
        ).Output;
        JsonElement row = JsonElement.Parse(output).GetProperty("variants")[0].GetProperty("rows")[1];

        Assert.InRange(row.GetProperty("outage_ns").GetDouble() / 1e9, 200, 265);
    }

    [Theory]
    [InlineData("{at: 10s, inject: crash, node: web-east-1}", "never cold-servers-started")]
    [InlineData("{at: 10s, inject: region-outage, region: west}", "never cold-servers-started")]
    [InlineData("{at: 10s, inject: region-outage, region: east}", "30s < rto < 75s")]
    public void Only_the_loss_of_a_running_site_starts_cold_servers(string fault, string claim) =>
        AssertHolds(
            Sites.MustReplace("10s", "100s").MustReplace("target: web", "target: dns")
                + $$"""
                components:
                  dns: {kind: traffic-router, order: [east, west], ttl: 5s}
                  web: {kind: service, servers: {east: 2}, cold: {servers: {west: 2}, takes: 10s} }
                faults: {{fault}}
                expect: {{claim}}
                """
        );

    /// <summary>A request needs 100 ms of a core, so one core serves half of the load.</summary>
    [Theory]
    [InlineData(1, "availability < 60%")]
    [InlineData(8, "availability > 99%")]
    public void A_tier_has_its_own_cores(int cores, string claim) =>
        AssertHolds(
            Sites
                + $"components: {{web: {{kind: service, servers: {{east: 1}}, cores: {cores}, "
                + "workers: 50, service-time: 100ms}}\n"
                + $"expect: {claim}"
        );

    [Fact]
    public void Only_the_servers_are_billed_and_at_their_own_prices() =>
        AssertHolds(
            Sites
                + """
                components:
                  web:
                    kind: service
                    servers: {east: 2, west/a: 1}
                    node-hour: {east: $1, west/a: $73/month}
                    calls: [app]
                  app: {kind: service, runs-on: [web]}
                expect: cost == $1533
                """
        );

    [Theory]
    [InlineData("servers: 2", "must say where")]
    [InlineData("servers: {a: 1}", "east/a")]
    [InlineData("servers: {north: 1}", "unknown region or zone")]
    [InlineData("servers: {east: 0}", "at least one server")]
    [InlineData("servers: {east: 2000000000000}", "exceed the limit")]
    [InlineData("servers: [web1]", "needs a count")]
    [InlineData("servers: {east: 1}, runs-on: [east]", "both place")]
    [InlineData("servers: {east: 1}, cores: {west: 2}", "not a key of 'servers'")]
    [InlineData("cores: 2", "requires 'servers'")]
    [InlineData("servers: {east: 1}, cold: {takes: 1m}", "'cold' needs")]
    [InlineData("servers: {east: 1}, cold: {servers: {west: 1}, runs-on: [west], takes: 1m}", "both place")]
    [InlineData("servers: {east: 1}, cold: {servers: {west: 1}, takes: 1m}", "nothing starts")]
    [InlineData(
        "servers: {east: 1}, replicas: 2, cold: {servers: {west: 1}, takes: 1m}",
        "remove 'replicas'"
    )]
    public void Servers_that_cannot_be_placed_are_refused(string keys, string message) =>
        AssertRefused($"components: {{web: {{kind: service, {keys}}}}}", message);

    [Fact]
    public void A_server_that_the_product_leaves_idle_is_refused() =>
        AssertRefused(
            "components: {web: {product: rds-multi-az, servers: {east: 3, west: 1}}}",
            "uses 2 servers"
        );

    [Theory]
    [InlineData("product: rds-multi-az, runs-on: [east/a, west/a]", "has 1 in 'east'")]
    [InlineData("product: aurora, promote: {decision: 5m}", "may describe every failover")]
    [InlineData(
        "product: redis-cluster, replicas: 3, promote: {decision: 5m}",
        "may describe every failover"
    )]
    [InlineData("product: vitess, shards: 2, promote: {decision: 5m}", "may describe every failover")]
    [InlineData("kind: service, price: $1", "write 'node-hour: $1'")]
    [InlineData("kind: database, backup: 10m", "'replication:")]
    public void A_layout_that_the_product_cannot_have_is_refused(string keys, string message) =>
        AssertRefused($"components: {{web: {{{keys}}}}}", message);

    /// <summary>Both regions have a zone <c>a</c>, and only the eastern one serves.</summary>
    [Theory]
    [InlineData("west/a", "availability == 100%")]
    [InlineData("east/a", "availability < 60%")]
    public void A_zone_can_be_named_with_its_region(string zone, string claim) =>
        AssertHolds(
            Sites
                + $$"""
                components: {web: {kind: service, runs-on: [east/a]} }
                faults: {at: 5s, inject: zone-outage, zone: {{zone}}}
                expect: {{claim}}
                """
        );

    [Theory]
    [InlineData("other", "availability == 100%")]
    [InlineData("web", "availability < 85%")]
    public void A_restart_selects_the_nodes_of_a_component(string target, string claim) =>
        AssertHolds(
            Sites
                + $$"""
                components: {web: {kind: service, servers: {east: 1} }, other: {kind: service, servers: {east: 1} } }
                faults: {at: 3s, inject: restart, target: {{target}}, takes: 4s}
                expect: {{claim}}
                """
        );

    /// <summary>West's clients retry, and the old primary's region returns after the promotion at 70 s.</summary>
    [SlowFact]
    public void A_promoted_remote_standby_keeps_serving_when_the_old_region_returns() =>
        AssertHolds(
            Sites.MustReplace("10s", "5m").MustReplace("rate: 20/s", "rate: 5/s, retry: {max: 2}")
                + """
                components:
                  web: {product: patroni, servers: {east: 3, west: 1}, promote: {decision: 30s, takes: 10s}}
                faults: {id: out, at: 30s, for: 2m, inject: region-outage, region: east}
                expect:
                  - 40s < rto < 85s
                  - {that: availability > 99%, during: 200s..300s}
                  - {that: lost_writes == 0, during: 120s..300s}
                """
        );

    /// <summary>The servers are ordered at 60 s instead of 35 s, take 10 s, and need up to 25 s of checks.</summary>
    [SlowTheory]
    [InlineData(
        "{id: out, at: 10s, inject: region-outage, region: east}, {at: 5s, for: 55s, inject: control-plane-outage}",
        "60s < rto < 90s"
    )]
    [InlineData("{id: out, at: 10s, inject: region-isolated, region: east}", "30s < rto < 75s")]
    public void Cold_servers_follow_what_the_router_sees(string faults, string claim) =>
        AssertHolds(
            Sites.MustReplace("10s", "130s").MustReplace("target: web", "target: dns")
                + $$"""
                components:
                  dns: {kind: traffic-router, order: [east, west], ttl: 5s}
                  web: {kind: service, servers: {east: 2}, cold: {servers: {west: 2}, takes: 10s} }
                faults: [{{faults}}]
                expect: {that: {{claim}}, during: out}
                """
        );

    [Fact]
    public void No_other_component_runs_on_cold_servers() =>
        AssertRefused(
            """
            components:
              dns: {kind: traffic-router, order: [east, west]}
              web: {kind: service, servers: {east: 1}, cold: {servers: {west: 1}, takes: 1m}, calls: [db]}
              db: {kind: database, primary: east, replicas: [west]}
            """,
            "would run on the cold servers"
        );

    [Fact]
    public void A_promotion_by_hand_of_a_remote_standby_takes_the_written_time() =>
        AssertHolds(
            Sites.MustReplace("10s", "100s")
                + """
                components:
                  web: {product: rds-multi-az, servers: {east: 2, west: 1}, promote: {policy: manual, takes: 30s}}
                faults: [{at: 10s, inject: region-outage, region: east}, {at: 20s, inject: promote, region: west}]
                expect: 40s < rto < 45s
                """
        );

    [Fact]
    public void A_count_of_replicas_does_not_move_a_synchronous_standby_to_another_region() =>
        AssertRefused(
            "components: {web: {product: rds-multi-az, servers: {east: 2, west: 2}, replication: {factor: 2}}}",
            "no standby in another region"
        );

    /// <summary>The only replica is down for 5 of 10 s. Three other nodes have empty slots.</summary>
    [Fact]
    public void A_restart_of_a_component_hits_a_node_that_runs_it() =>
        AssertHolds(
            """
            name: slots
            duration: 10s
            topology: {regions: {eu: 4}}
            components: {web: {kind: service, autoscale: {kind: hpa, target: {cpu: 65%}, min: 1, max: 4}}}
            workload: {rate: 20/s}
            faults: {at: 2s, inject: restart, component: web, mode: one, takes: 5s}
            expect: availability < 70%
            """,
            "--seeds=4"
        );

    [Fact]
    public void A_witness_without_a_server_is_refused() =>
        AssertRefused(
            """
            components:
              web:
                kind: database
                servers: {east: 1, west: 1}
                primary: east
                replicas: [west]
                promote: {quorum: [east, west, internet]}
            """,
            "the witness in 'internet' has no node"
        );

    [Fact]
    public void A_router_never_answers_with_a_site_that_has_no_server() =>
        AssertHolds(
            Sites
                + """
                components:
                  web: {kind: traffic-router, target: db, strategy: latency, order: [west, east], dns-ttl: 1s, health: {every: 1s, timeout: 500ms}}
                  db: {product: rds-multi-az, kind: kv-store, runs-on: [east]}
                faults: {at: 2s, inject: region-outage, region: east}
                expect: availability < 30%
                """
        );

    [Fact]
    public void A_router_does_not_split_writes_between_stores() =>
        AssertRefused(
            """
            components:
              web: {kind: traffic-router, target: [one, two], order: [east, west]}
              one: {kind: service, servers: {east: 1}, calls: [db1]}
              two: {kind: service, servers: {west: 1}, calls: [db2]}
              db1: {kind: database}
              db2: {kind: database}
            """,
            "different stores"
        );

    private static string PathOf(string name) => Repository.PathOf("tests", "data", "sites", name + ".yaml");

    private static void AssertPasses(string name, string seeds) =>
        AssertHolds(File.ReadAllText(PathOf(name)), seeds);

    private static void AssertHolds(string scenario, string seeds = "--seed=1")
    {
        (int exit, string output, string error) = Simlab(scenario, "run", "-", seeds, "--no-report");
        Assert.True(exit == 0, output + error);
    }

    private static void AssertRefused(string components, string message)
    {
        (int exit, _, string error) = Simlab(Sites + components, "validate", "-");
        Assert.Equal(65, exit);
        Assert.Contains(message, error);
    }
}
