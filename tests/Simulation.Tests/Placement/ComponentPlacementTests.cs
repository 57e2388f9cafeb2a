using Simulation.Components.Calls;
using Simulation.DataTier.Caches;
using Simulation.DataTier.Sharding;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.Tests.Placement.PlacementScenario;

namespace Simulation.Tests.Placement;

public sealed class ComponentPlacementTests
{
    private const string Store = "db: {kind: kv-store, protocol: raft, runs-on: [a]}, ";

    /// <summary>Components named <c>x</c> with groups of three. <c>RULE</c> is replaced by the placement.</summary>
    public static TheoryData<string> Components =>
        [
            "x: {kind: database, shards: 4, replication: {factor: 3}, RULE}",
            "x: {kind: database, shards: 4, isolation: serializable, replication: {factor: 3}, RULE}",
            "x: {kind: kv-store, protocol: raft, replication: {factor: 3}, RULE}",
            "x: {kind: kv-store, protocol: quorum, RULE}",
            "x: {kind: message-broker, partitions: 5, replicas: 3, min-in-sync: 2, RULE}",
            "x: {kind: message-broker, mode: quorum-queue, RULE}",
            "x: {kind: event-store, RULE}",
            "x: {kind: service, replicas: 3, RULE}",
            "x: {kind: cluster, control-plane: 3, deployments: {web: {replicas: 3, RULE}}}",
            "log: {kind: message-broker}, x: {kind: consumers, of: log, members: 3, RULE}",
            Store + "x: {kind: cache, of: db, replicas: 3, RULE}",
            Store + "x: {kind: cache, of: db, nodes: 3, replicas: 3, RULE}",
        ];

    [Theory]
    [MemberData(nameof(Components))]
    public void Spread_replicas_survive_the_loss_of_any_cloud(string components)
    {
        foreach (string rule in (string[])["spread", "{across: cloud}"])
        {
            PlacementOutcome[] placements = PlacementsOf(components, rule);

            Assert.NotEmpty(placements);
            Assert.All(placements, placement =>
                Assert.Equal(
                    Enumerable.Repeat((placement.Groups, 0, 0), 3),
                    placement.Domains.Select(cloud => (cloud.Replicas, cloud.QuorumsLost, cloud.GroupsLost))
                )
            );
        }
    }

    [Theory]
    [MemberData(nameof(Components))]
    public void In_order_puts_a_whole_group_in_the_first_cloud(string components) =>
        Assert.Contains(
            PlacementsOf(components, "in-order").SelectMany(placement => placement.Domains),
            cloud => cloud is { Name: "aws", GroupsLost: > 0 }
        );

    [Theory]
    [InlineData("spread", 0)]
    [InlineData("in-order", 1)]
    public void Chain_masters_follow_the_placement(string rule, int quorumsLost) =>
        Assert.Equal(
            quorumsLost,
            PlacementsOf("x: {kind: kv-store, protocol: chain, RULE}", rule)[0]
                .Domains.Sum(cloud => cloud.QuorumsLost)
        );

    [Fact]
    public void The_control_plane_is_spread_over_zones_that_alternate_in_the_node_list()
    {
        RunResult run = Run(
            Text(
                "x: {kind: cluster, control-plane: 3, deployments: {web: {}}}",
                "r: {zones: [a, b, c], nodes: 9}"
            )
        );

        Assert.Equal([1, 1, 1], run.Placements[0].Domains.Select(zone => zone.Replicas));
    }

    [Theory]
    [InlineData("spread", 3)]
    [InlineData("{across: zone}", 2)]
    public void Pods_stay_spread_in_a_rollout_and_share_a_zone_only_if_allowed(string rule, int readyAtEnd)
    {
        string cluster =
            "x: {kind: cluster, control-plane: 3, deployments: {web: {replicas: 3, placement: RULE}}}";
        foreach (string zone in (string[])["a", "b", "c"])
        {
            string rest = $$"""
                workload: []
                faults:
                  - {id: roll, at: 5s, inject: rollout, component: x.web, version: v2}
                  - {id: out, at: 1m, inject: zone-outage, zone: {{zone}}}
                expect:
                  - {that: "max(x.ready, deployment=web) == 2", during: 3m..4m}
                  - {that: "min(x.ready, deployment=web) == {{readyAtEnd}}", during: 470s..8m}
                """;
            string text = Text(
                cluster.Replace("RULE", rule, StringComparison.Ordinal),
                "r: {zones: [a, b, c], nodes: 6}",
                rest,
                "8m"
            );

            Assert.All(Run(text).Expectations, one => Assert.Equal(Judgement.Held, one.Judgement));
        }
    }

    [Fact]
    public void Spreading_keeps_the_configured_primary()
    {
        const string Database =
            "x: {kind: kv-store, protocol: primary-backup, replication: {factor: 3}, primary-backup: {primary: a-2}}";

        Assert.Equal(["a-2", "g-1", "z-1"], Run(Text(Database)).Placements[0].Nodes[0]);
    }

    [Fact]
    public void Shards_that_are_added_or_split_off_are_spread()
    {
        const string Rest = """
            workload: []
            faults:
              - {id: add, at: 100ms, inject: add-shard, component: x}
              - {id: split, at: 200ms, inject: split-shard, component: x, shard: 0}
            """;
        string text = Text("x: {kind: database, replication: {factor: 3}}", rest: Rest);
        using var live = new LiveRun(TestScenario.Load(text)[0], new RunOptions());

        live.Run(new RunOptions());

        IReadOnlyList<ShardGroup> shards = live.World.Installed<ShardedStore>("x")!.Groups;
        Assert.Equal(
            [3, 3, 3],
            shards.Select(shard => shard.InitialNodes.DistinctBy(node => node.Place.Cloud).Count())
        );
        Assert.Equal(9, shards.SelectMany(shard => shard.InitialNodes).Distinct().Count());
    }

    [Fact]
    public void A_cache_reads_the_nearest_copy_that_has_not_timed_out()
    {
        const string Regions =
            "far: {cloud: gcp, nodes: [c3]}, r: {cloud: aws, zones: [a, b], nodes: [c1, c2]}";
        string text = Text(
            "db: {kind: kv-store, protocol: raft}, x: {kind: cache, of: db, replicas: 3}",
            Regions
        );
        ScenarioCell cell = TestScenario.Load(text)[0];
        using var live = new LiveRun(cell, new RunOptions());
        live.World.RunUntil(SimTime.Zero + 1.Milliseconds);
        var layout = new CacheLayout((CacheOptions)cell.Components[1].Options, null!, live.Components[0]);
        foreach (ProcessRef node in live.Components[1].Replicas)
        {
            layout.AddCacheNode(node);
        }

        foreach (string key in (string[])["k0", "k1", "k2", "k3"])
        {
            ProcessRef application = live.Components[1].Replicas.Single(one => one.Node.Name == "c2");
            var holders = new CacheNodeSelector(layout, application.Node, new HostMonitor(application));
            List<ProcessRef> asked = [holders.SelectNode(key)];
            while (holders.TryFailOver(asked[^1], key))
            {
                asked.Add(holders.SelectNode(key));
            }

            Assert.Equal(["c2", "c1", "c3"], asked.Select(holder => holder.Node.Name));
        }
    }

    [Fact]
    public void A_write_invalidates_the_cached_copy_in_every_region()
    {
        const string Cache =
            Store + "x: {kind: cache, of: db, runs-on: [a-1, g-1], replicas: 2, timeout: 200ms}";
        const string Rest = """
            workload:
              - {name: w, clients: {a: 1}, target: x, rate: 1/s, keys: {count: 1}, mix: {read: 0%, write: 100%}}
              - {name: r, clients: {g: 2}, target: x, rate: 50/s, keys: {count: 1}, mix: {read: 100%}}
            """;

        WorkloadOutcome reader = Run(Text(Cache, rest: Rest, duration: "10s")).Workloads[1];

        Assert.True(reader.Windows[0].LatencyP50 < 10.Milliseconds);
        Assert.InRange(reader.Windows[0].StaleReads, 0, reader.Windows[0].Reads / 4);
    }

    private static PlacementOutcome[] PlacementsOf(string components, string rule) =>
        [
            .. Run(Text(components.Replace("RULE", $"placement: {rule}", StringComparison.Ordinal)))
                .Placements.Where(placement => placement.Component.StartsWith('x')),
        ];
}
