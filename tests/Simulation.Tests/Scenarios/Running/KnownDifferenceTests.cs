using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Running;

/// <summary>
/// Runs the smallest scenario in which each difference from a vendor decides a result, and its neighbours that do not
/// meet the difference.
/// </summary>
public sealed class KnownDifferenceTests
{
    private const string Zones = "dc: {zones: [a, b, c]}";
    private const string TwoRegions = "east: {nodes: 3}, west: {nodes: 3}";
    private const string ThreeRegions = TwoRegions + ", north: {nodes: 3}";
    private const string Light = "rate: 5/s";
    private const string InEast = Light + ", clients: {east: 1}";
    private const string InBoth = "rate: 40/s, keys: {count: 2}, clients: {east: 1, west: 1}";
    private const string NearestReads = ", reads: {from: nearest}";
    private const string ReplicaReads = Light + ", reads: {from: replica}";
    private const string EastDown = "at: 2s, inject: crash, service: db, regions: [east]";
    private const string OneLinkCut = "at: 8s, for: 8s, inject: partition, groups: [[a], [b]]";
    private const string PrimaryIsolated = "at: 2s, for: 17s, inject: partition, groups: [[a], [b, c]]";
    private const string LongIsolation = "at: 2s, for: 25s, inject: partition, groups: [[a], [b, c]]";
    private const string Handover = "inject: move-leaders, component: db";
    private const string Dynamo = "product: dynamodb-global-tables";
    private const string Strong = Dynamo + ", MultiRegionConsistency: STRONG";
    private const string Queued = ", capacity: 20/s, queue: {limit: off}";
    private const string Burst = "rate: 40/s, clients: 1, starts: 15s, mix: {write: 100%}";
    private const string Moved = "a region other than their nearest";
    private const string Lag = "depend on an assumed lag";
    private const string Proxy = "through a follower";
    private const string Covered = "That would have covered";

    private static readonly Dictionary<string, Case> Cases = new(StringComparer.Ordinal)
    {
        ["cassandra region"] = new(Moved, "product: cassandra", TwoRegions, InEast + ", roam: 0%", EastDown),
        ["transaction proxy"] = new(
            Proxy,
            "product: cockroachdb, kind: database",
            Zones,
            Light + ", clients: {b: 1}",
            OneLinkCut
        ),
        ["chaining"] = new(
            "through another secondary",
            "product: mongodb",
            Zones,
            ReplicaReads + ", clients: {b: 1}",
            OneLinkCut
        ),
        ["lagging tablet"] = new(
            "VTGate avoids",
            "product: vitess, shards: 1, replication: {factor: 4}",
            "dc: {zones: [a, b, c, d]}",
            ReplicaReads + ", clients: {b: 1}",
            "at: 1s, inject: partition, groups: [[a], [b]]"
        )
        {
            Seconds = 40,
        },
        ["watchdog"] = new(
            "Without a watchdog",
            "product: patroni",
            Zones,
            Light,
            "at: 1s, for: 45s, inject: pause, roles: [primary]"
        )
        {
            Seconds = 50,
        },
        ["writable source"] = new(
            "stays writable",
            "product: mysql-orchestrator",
            Zones,
            Light,
            LongIsolation
        )
        {
            Seconds = 35,
        },
        ["safe time"] = new(
            "Spanner recommends",
            "product: spanner, config: multi-region",
            ThreeRegions,
            InEast + ", reads: {from: nearest, max-staleness: 2s}"
        ),
        ["rebuild"] = new(
            "until they are rebuilt",
            "product: aurora-global, primary-backup: {regions: {decision: 1s}}",
            ThreeRegions,
            "rate: 2/s, clients: {west: 1, north: 1}" + NearestReads,
            EastDown
        )
        {
            Seconds = 100,
        },
        ["hints"] = new(
            "MiB of hints",
            "product: cassandra",
            Zones,
            "rate: 20/s, value: 100KB, keys: {count: 1000}, clients: {a: 1}",
            "at: 1s, for: 6s, inject: crash, zones: [b]"
        )
        {
            Seconds = 30,
        },
        ["repair"] = new(
            "repair fails",
            "product: cassandra",
            Zones,
            Light,
            "at: 1s, for: 6s, inject: crash, zones: [b]",
            "at: 5s, inject: repair, component: db"
        ),
        ["hybrid clock"] = new(
            "whose clocks differ",
            Dynamo,
            TwoRegions,
            InEast,
            "at: 1s, inject: clock-skew, offset: 1s, regions: [west]"
        ),
        ["dynamodb lag"] = new(Lag, Dynamo, TwoRegions, InBoth),
        ["cosmos lag"] = new(
            Lag,
            "product: cosmos-db, defaultConsistencyLevel: Eventual",
            TwoRegions,
            InBoth
        ),
        ["region lag"] = new(Lag, "product: aurora-global", TwoRegions, InBoth + NearestReads),
        ["reader lag"] = new(
            Lag,
            "product: aurora",
            Zones,
            "rate: 50/s, keys: {count: 1}, reads: {from: replica}"
        ),
        ["burst"] = new(Covered, Dynamo + Queued, Zones, Burst),
        ["throttled burst"] = new(
            Covered,
            Dynamo + ", capacity: 20/s, partition: {automatic: {split-load: 99/s}}",
            Zones,
            Burst
        ),
        ["long burst"] = new("would have delayed", Dynamo + Queued, Zones, Burst) { Seconds = 45 },
        ["early burst"] = new(
            "spare capacity before the run",
            Dynamo + Queued,
            Zones,
            "rate: 40/s, clients: 1, starts: 0s, mix: {write: 100%}"
        ),
        ["conflict"] = new("writing the same item", Strong, ThreeRegions, InBoth),
        ["split"] = new(
            "divides its throughput",
            "product: cosmos-db, capacity: 99/s, partition: {automatic: {split-keys: 20, check-every: 5s}}",
            Zones,
            "rate: 20/s, keys: {count: 1000}"
        ),
        ["quota"] = new(
            "exceed 2 GiB",
            "product: etcd",
            Zones,
            Light + ", keys: {count: 300000, preload: true}, value: 10KB"
        ),
        ["voters"] = new("at most 7 voters", "product: mongodb", "dc: {nodes: 9}", Light),
        ["flow control"] = new(
            "throttles even w: 1",
            "product: mongodb, arbiterOnly: [c]",
            Zones,
            Light,
            "at: 1s, inject: crash, zones: [b]"
        ),
        ["reader backlog"] = new(
            "RDS throttles",
            "product: rds-multi-az-cluster",
            Zones,
            "rate: 1/s",
            "at: 1s, for: 140s, inject: disk-stall, zones: [c]"
        )
        {
            Seconds = 145,
        },
        ["sync lag"] = new(
            "1.5 periods",
            "product: cassandra",
            Zones,
            Light,
            "at: 1s, for: 18s, inject: disk-stall, zones: [a]"
        ),
        ["second handover"] = new(
            "second failover",
            "product: vitess, enable_buffer: true",
            "dc: {nodes: 6}",
            Light,
            "at: 2s, " + Handover,
            "at: 12s, " + Handover
        ),
        ["buffer size"] = new(
            "1,000 statements",
            "product: vitess, enable_buffer: true",
            "dc: {nodes: 6}",
            "rate: 1200/s, timeout: 5s, keys: {count: 99999}",
            "at: 100ms, " + Handover
        )
        {
            Seconds = 4,
        },
        ["linkerd"] = new("Linkerd first queues", "kind: service, replicas: 1, errors: 100%", Zones, Light)
        {
            Front =
                "kind: service, calls: [db]}, mesh: {kind: mesh, like: linkerd, of: [front, db], breaker: {}",
        },
        ["success rate"] = new(
            "ejects by success rate",
            "kind: service, replicas: 6",
            "dc: {nodes: 6}",
            "rate: 100/s",
            "at: 1s, inject: latency, add: 1ms, jitter: 60ms, nodes: [dc-6]"
        )
        {
            Seconds = 12,
            Front =
                "kind: service, calls: [db], runs-on: [dc-1]}, mesh: {kind: mesh, like: envoy, of: [front, db], "
                + "outliers: {failures: 99}, retries: {max: 1, retry-on: [5xx], per-try-timeout: 50ms}",
        },
        ["inbound limit"] = new(
            "receiving sidecar",
            "kind: service, replicas: 1, workers: 99, service-time: 200ms",
            Zones,
            "rate: 50/s, clients: 3"
        )
        {
            Seconds = 5,
            Front =
                "kind: service, replicas: 3, calls: [db]}, mesh: {kind: mesh, of: [front, db], requests: 8",
        },
    };

    [SlowTheory]
    [InlineData("cassandra region", "regions: [east]", "regions: [west]")]
    [InlineData("cassandra region", "regions: [east]", "nodes: [east-1]")]
    [InlineData("cassandra region", "product: cassandra", "product: cosmos-db")]
    [InlineData("cassandra region", "product: cassandra", "product: cassandra, runs-on: [west]")]
    [InlineData("cassandra region", "product: cassandra", "product: cassandra, dc-failover: true")]
    [InlineData("transaction proxy", "[[a], [b]]", "[[c], [b]]")]
    [InlineData("transaction proxy", "[[a], [b]]", "[[a, c], [b]]")]
    [InlineData("chaining", "[[a], [b]]", "[[a, c], [b]]")]
    [InlineData("chaining", "mongodb", "mongodb, chainingAllowed: false")]
    [InlineData("lagging tablet", "factor: 4", "factor: 3")]
    [InlineData("lagging tablet", "at: 1s", "at: 15s")]
    [InlineData("watchdog", "for: 45s", "for: 5s")]
    [InlineData("watchdog", "pause", "crash")]
    [InlineData("writable source", "partition, groups: [[a], [b, c]]", "crash, zones: [a]")]
    [InlineData("writable source", "orchestrator", "orchestrator, primary-backup: {demoted-after: 1s}")]
    [InlineData("safe time", "max-staleness: 2s", "max-staleness: 10s")]
    [InlineData("rebuild", NearestReads, "")]
    [InlineData("hints", "100KB", "1KB")]
    [InlineData("repair", "at: 5s", "at: 9s")]
    [InlineData("hybrid clock", Light, Light + ", mix: {read: 100%}")]
    [InlineData("dynamodb lag", ", west: 1", "")]
    [InlineData("dynamodb lag", Dynamo, Dynamo + ", multi-leader: {regional: {lag: 1s}}")]
    [InlineData("cosmos lag", "Eventual", "Strong")]
    [InlineData("cosmos lag", "Eventual", "Eventual, primary-backup: {regions: {lag: 1s}}")]
    [InlineData("region lag", NearestReads, "")]
    [InlineData("reader lag", "from: replica", "from: primary")]
    [InlineData("reader lag", "aurora", "aurora, replication: {lag: 50ms}")]
    [InlineData("burst", "starts: 15s", "starts: 0s")]
    [InlineData("burst", "rate: 40/s", "rate: 10/s")]
    [InlineData("burst", Dynamo, "product: cosmos-db")]
    [InlineData("throttled burst", "starts: 15s", "starts: 0s")]
    [InlineData("long burst", "starts: 15s", "starts: 0s")]
    [InlineData("early burst", "rate: 40/s", "rate: 10/s")]
    [InlineData("early burst", "starts: 0s", "starts: 15s")]
    [InlineData("conflict", ", west: 1", "")]
    [InlineData("split", "split-keys: 20", "split-keys: 2000")]
    [InlineData("quota", "300000", "200000")]
    [InlineData("voters", "nodes: 9", "nodes: 7")]
    [InlineData("flow control", "at: 1s", "at: 1s, for: 5s")]
    [InlineData("flow control", "mongodb", "mongodb, enableFlowControl: false")]
    [InlineData("reader backlog", "for: 140s", "for: 100s")]
    [InlineData("sync lag", "for: 18s", "for: 4s")]
    [InlineData("sync lag", "disk-stall", "pause")]
    [InlineData("second handover", "true", "false")]
    [InlineData("buffer size", "1200/s", "120/s")]
    [InlineData("success rate", "like: envoy", "like: istio")]
    [InlineData("success rate", "replicas: 6", "replicas: 4, runs-on: [dc-3, dc-4, dc-5, dc-6]")]
    [InlineData("inbound limit", "requests: 8", "requests: 40")]
    [InlineData("inbound limit", "replicas: 3", "replicas: 1")]
    [InlineData("linkerd", "errors: 100%", "errors: 0%")]
    public void A_difference_is_printed_only_by_a_run_that_meets_it(string name, string old, string neighbour)
    {
        Case met = Cases[name];
        string yaml = met.ToYaml(met.Phrase == Lag ? "stale_reads >= 0" : "availability >= 0%");

        Assert.Contains(WarningsOf(Run(yaml)), met.IsIn);
        Assert.DoesNotContain(WarningsOf(Run(yaml.MustReplace(old, neighbour))), met.IsIn);
    }

    [Theory]
    [InlineData("burst", "availability < 90%", Judgement.Unknown)]
    [InlineData("burst", "availability > 1%", Judgement.Held)]
    [InlineData("early burst", "availability < 90%", Judgement.Held)]
    [InlineData("long burst", "availability < 90%", Judgement.Unknown)]
    [InlineData("transaction proxy", "availability < 100%", Judgement.Unknown)]
    [InlineData("transaction proxy", "lost_writes == 0", Judgement.Held)]
    [InlineData("dynamodb lag", "stale_reads > 0", Judgement.Held)]
    public void A_pass_is_unknown_only_if_the_vendors_default_reverses_it(
        string name,
        string claim,
        Judgement expected
    ) => Assert.Equal(expected, Run(Cases[name].ToYaml(claim)).Expectations[0].Judgement);

    [Fact]
    public void An_assumed_lag_is_stated_and_is_no_warning()
    {
        RunResult run = Run(Cases["dynamodb lag"].ToYaml("availability >= 0%"));

        Assert.Contains(run.Assumptions, one => one.Phrase == "a lag of 500 ms between regions");
        Assert.Empty(run.Notes);
    }

    [Theory]
    [InlineData(", queue: {limit: off}", 26, Judgement.Unknown)]
    [InlineData(", queue: {limit: off}", 40, Judgement.Held)]
    [InlineData(", partition: {automatic: {split-load: 99/s}}", 22, Judgement.Unknown)]
    [InlineData(", partition: {automatic: {split-load: 99/s}}", 28, Judgement.Held)]
    public void The_doubt_about_a_burst_ends_with_its_backlog(
        string keys,
        int crashSecond,
        Judgement expected
    )
    {
        string scenario = $$"""
            scenario: v1
            name: it
            duration: 50s
            topology: {regions: { {{Zones}} } }
            components: {db: { {{Dynamo}}, capacity: 20/s{{keys}} } }
            workload:
              - {name: w, target: db, rate: 5/s, clients: 1, mix: {write: 100%} }
              - {name: b, target: db, rate: 40/s, clients: 1, mix: {write: 100%}, starts: 20s, lasts: 5s}
            faults: [{id: f, at: {{crashSecond}}s, for: 8s, inject: crash, service: db, zones: [a, b, c]}]
            expect: [{that: availability < 50%, during: f}]
            """;

        Assert.Equal(expected, Run(scenario).Expectations[0].Judgement);
    }

    /// <summary>Source: MongoDB Manual, "Default MongoDB Read Concerns/Write Concerns".</summary>
    [Theory]
    [InlineData("product: mongodb", "", null, Judgement.Failed)]
    [InlineData("product: mongodb, kind: database", "", null, Judgement.Failed)]
    [InlineData("product: mongodb", "", "kind: service, calls: [db], runs-on: [a]", Judgement.Failed)]
    [InlineData("product: mongodb", ", reads: {level: linearizable}", null, Judgement.Held)]
    public void An_isolated_MongoDB_primary_shows_uncommitted_writes_by_default(
        string database,
        string reads,
        string? front,
        Judgement expected
    )
    {
        var isolated = new Case(
            "",
            database,
            Zones,
            "rate: 20/s, keys: {count: 5}, clients: {a: 4}" + reads,
            LongIsolation
        )
        {
            Seconds = 35,
            Front = front,
        };

        Assert.Equal(expected, Run(isolated.ToYaml("history(w) is linearizable")).Expectations[0].Judgement);
    }

    [Theory]
    [InlineData("product: mongodb, w: 3", "from: replica")]
    [InlineData("product: mongodb, shards: 2", "from: primary")]
    public void MongoDB_without_a_read_level_runs_as_with_local(string database, string source)
    {
        string yaml = new Case(
            "",
            database,
            Zones,
            $"rate: 50/s, reads: {{{source}}}",
            PrimaryIsolated
        ).ToYaml("stale_reads == 0");

        Assert.Equal(
            Run(yaml.MustReplace(source, source + ", level: local")).EventCount,
            Run(yaml).EventCount
        );
    }

    private static IEnumerable<string> WarningsOf(RunResult run) =>
        run.Notes.Concat(run.Assumptions.Select(one => one.Reason));

    private static RunResult Run(string yaml) =>
        TestScenario.RunWithNamedModels(TestScenario.Load(yaml).Single());

    /// <summary>A phrase of a warning, and the scenario that prints it as the contents of YAML flow maps.</summary>
    private sealed record Case(
        string Phrase,
        string Database,
        string Regions,
        string Load,
        params string[] Faults
    )
    {
        public int Seconds { get; init; } = 20;

        /// <summary>The component that the workload calls instead of the database, or null.</summary>
        public string? Front { get; init; }

        public bool IsIn(string warning) => warning.Contains(Phrase, StringComparison.Ordinal);

        public string ToYaml(string claim) =>
            $$"""
                scenario: v1
                name: it
                duration: {{Seconds}}s
                topology: {regions: { {{Regions}} } }
                components: {db: { {{Database}} }, {{(Front is null ? "" : $"front: {{{Front}}}")}} }
                workload: [{name: w, target: {{(Front is null ? "db" : "front")}}, {{Load}} }]
                faults: [{{string.Join(", ", Faults.Select((fault, index) => $"{{id: f{index}, {fault}}}"))}}]
                expect: [{that: {{claim}} }]
                """;
    }
}
