using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Reports;

/// <summary>Each scenario plants one mechanism, so its times and amounts follow from the scenario's text.</summary>
public sealed class MechanismTests
{
    private const string Crash = "{id: down, inject: crash, nodes: [w], at: 8s, for: 1s}";
    private const string SlowBroker = "{id: slow, inject: pause, nodes: [a, b, c], at: 1s, for: 1s}";
    private const string Header =
        "scenario: v1\nname: mechanisms\ntopology: {regions: {dc: {nodes: [a, b, c, w]}}}\n";

    [Fact]
    public void Repeated_messages_are_those_since_the_last_automatic_commit()
    {
        RunResult run = RunConsumer("commit: auto", Crash);

        // The consumer commits at 5 s and crashes at 8 s, and 20 messages arrive per second.
        MechanismOutcome rewind = Assert.Single(run.Mechanisms, one => one.Name == "offset-rewind");
        Assert.InRange(rewind.Weight, 40, 80);
        Assert.Equal(run.Writes.Sum(row => row.Duplicates), rewind.Weight);
        Assert.Contains("processed but not committed", CausesOf(run), StringComparison.Ordinal);
    }

    [Fact]
    public void A_load_that_overlaps_a_write_and_returns_its_value_is_no_stale_set()
    {
        RunResult run = Run(
            """
            duration: 60s
            components:
              db: {kind: database, runs-on: [a]}
              cache: {kind: cache, of: db, runs-on: [w]}
            workload: [{name: users, target: cache, rate: 50/s, keys: {count: 1}, mix: {read: 98%, write: 2%}}]
            faults: [{id: far, at: 0s, inject: latency, nodes: [a], add: 100ms}]
            expect: [{that: stale_reads == 0}]
            """
        );

        // With a constant delay, an old value reaches the cache before the invalidation does.
        TestScenario.AssertHeld(run);
        Assert.DoesNotContain(run.Mechanisms, one => one.Name == "stale-set");
    }

    [Theory]
    [InlineData("50ms", false)]
    [InlineData("1s", true)]
    public void A_near_cache_is_not_blamed_for_serving_the_latest_value(string ttl, bool isStale)
    {
        // A write ends 100 ms after the store has applied it. By then, an entry with a shorter TTL has its value.
        RunResult run = TestScenario.Run(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: near
                duration: 10s
                topology:
                  regions: {dc: {nodes: [a, b]}, far: {nodes: [f]} }
                  links: [{between: [dc, far], latency: 100ms}]
                components:
                  db: {kind: database, runs-on: [a]}
                  cache: {kind: cache, of: db, runs-on: [b, f], ttl: 10ms, timeout: 1s,
                          near: {ttl: {{ttl}} }, invalidate: {by: none} }
                workload:
                  - {name: r, target: cache, clients: {dc: 1}, rate: 100/s, keys: {count: 1}, mix: {read: 100%} }
                  - {name: w, target: cache, clients: {far: 1}, rate: 1/s, arrival: constant, keys: {count: 1},
                     mix: {write: 100%} }
                expect: [{that: stale_reads {{(isStale ? ">" : "==")}} 0}]
                """
            )[0]
        );

        TestScenario.AssertHeld(run);
        Assert.Equal(isStale, run.Mechanisms.Any(one => one.Name == "stale-near-cache"));
    }

    [Fact]
    public void A_mechanism_without_its_result_is_not_shown()
    {
        RunResult run = RunConsumer("commit: auto, into: db, once: true", Crash);

        Assert.Contains(run.Mechanisms, one => one.Name == "offset-rewind");
        Assert.DoesNotContain("processed but not committed", CausesOf(run), StringComparison.Ordinal);
    }

    [Fact]
    public void The_fault_behind_a_mechanism_is_tested_before_one_that_only_delays_requests()
    {
        RunResult run = ScenarioRunner.Run(
            TestScenario.Load(
                Header
                    + ConsumerScenario("commit: auto", $"{Crash}, {SlowBroker}")
                    + "\nexpect: [{that: duplicates == 0}]"
            )[0],
            new RunOptions { Blame = BlameScope.Likeliest }
        );

        Assert.Contains(run.Causes, cause => cause.Fault == "slow");
        Assert.Equal(["down"], Assert.Single(run.Expectations[0].Blame!.Needs));
        Assert.Contains(run.Expectations[0].Blame!.Text, CausesOf(run), StringComparison.Ordinal);
    }

    [Fact]
    public void A_write_that_a_restart_lost_names_the_damage_to_its_disk()
    {
        RunResult run = Run(
            """
            duration: 10s
            components: {db: {kind: kv-store, protocol: raft, runs-on: [a]}}
            workload: [{name: app, target: db, rate: 50/s, keys: {count: 1000}, mix: {write: 100%}}]
            faults:
              - {id: rot, inject: bit-rot, share: 20%, nodes: [a], at: 3s, for: 1s}
              - {id: down, inject: crash, nodes: [a], at: 5s, for: 1s}
            """
        );

        Assert.Contains("bit-rot 'rot' had damaged", CausesOf(run), StringComparison.Ordinal);
    }

    [Fact]
    public void Errors_that_a_service_is_configured_to_return_are_named()
    {
        RunResult run = Run(
            """
            duration: 5s
            components: {api: {kind: service, errors: 10%}}
            workload: [{name: app, target: api, rate: 50/s}]
            """
        );

        Assert.Contains("api: it fails 10% of its requests", CausesOf(run), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a, b", true)]
    [InlineData("a", false)]
    public void A_lost_majority_is_named_only_if_enough_nodes_were_down(string nodes, bool isLost)
    {
        RunResult run = Run(
            $$$"""
            duration: 8s
            components: {db: {kind: kv-store, protocol: raft, runs-on: [a, b, c]}}
            workload: [{name: app, target: db, rate: 50/s, timeout: 200ms}]
            faults: [{id: down, inject: crash, nodes: [{{{nodes}}}], at: 3s, for: 3s}]
            """
        );

        Assert.Equal(isLost, CausesOf(run).Contains("2 of 3 nodes down at once", StringComparison.Ordinal));
    }

    [Fact]
    public void A_healthy_consumer_has_no_mechanism() =>
        Assert.DoesNotContain(RunConsumer("commit: auto", "").Mechanisms, one => one.Component == "billing");

    [Fact]
    public void Partitions_of_a_member_that_never_returns_have_no_consumer_until_the_end()
    {
        RunResult run = RunConsumer("commit: auto", "{id: down, inject: crash, nodes: [w], at: 8s}");

        MechanismOutcome outage = Assert.Single(run.Mechanisms, one => one.Name == "stopped-member");
        Assert.Equal(SimTime.Zero + 8.Seconds, outage.First);
        Assert.True(outage.Last >= SimTime.Zero + run.Duration);
    }

    [Theory]
    [InlineData("crash", "commit: auto", true)]
    [InlineData("crash", "instance-id: w", false)]
    [InlineData("pause", "commit: auto", false)]
    public void A_session_timeout_is_named_only_if_the_group_rebalanced(
        string fault,
        string options,
        bool isNamed
    )
    {
        RunResult run = RunConsumer(options, Crash.Replace("crash", fault, StringComparison.Ordinal));

        MechanismOutcome outage = Assert.Single(run.Mechanisms, one =>
            one.Name is "stopped-member" or "rebalance"
        );
        Assert.Equal(isNamed, outage.Text.Contains("session timed out", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("hot(1, 50%)", true)]
    [InlineData("uniform", false)]
    public void An_overloaded_shard_names_a_hot_key_only_if_there_is_one(string pick, bool isHot)
    {
        RunResult run = Run(
            $$$"""
            duration: 4s
            components: {db: {kind: database, shards: 2, capacity: 50/s}}
            workload: [{name: app, target: db, rate: 200/s, timeout: 1s, keys: {count: 100, pick: "{{{pick}}}"}}]
            """
        );

        string causes = CausesOf(run);
        Assert.Contains("overloaded", causes, StringComparison.Ordinal);
        Assert.Equal(isHot, causes.Contains("hot key", StringComparison.Ordinal));
        Assert.All(run.Mechanisms.Where(one => one.Name == "key-skew"), one =>
            Assert.Matches(@"got (4[4-9]|5[0-6])% of the requests", one.Text)
        );
    }

    [Fact]
    public void Each_failover_is_explained_by_its_own_detection_time()
    {
        RunResult run = Run(
            """
            duration: 100s
            components: {pg: {product: patroni, runs-on: [a, b, c]}}
            workload: [{name: app, target: pg, rate: 2/s, timeout: 1s, mix: {write: 100%}}]
            faults:
              - {id: first, inject: crash, roles: [primary], at: 5s, for: 40s}
              - {id: second, inject: crash, roles: [primary], at: 60s}
            """
        );

        // Patroni renews a lease of 30 s every 10 s.
        CauseChain[] chains = [.. CausesView.ChainsOf(run).Where(chain => chain.Fault is not null)];
        Assert.Equal(2, chains.Length);
        Assert.All(chains, chain =>
        {
            MechanismOutcome detection = Assert.Single(chain.Mechanisms);
            Assert.InRange((detection.Last - chain.Fault!.Start).TotalSeconds, 20, 31);
        });
    }

    [SlowTheory]
    [InlineData("two-leaders", "deleted the volume .* stale cache .* still acted as leader")]
    [InlineData(
        "stale-operator",
        @"\[reads=cache\] .* deleted the volume .* the deleted predecessor of 'orders'"
    )]
    [InlineData("expiring-lock", "Lost update: .* Expired key: ")]
    [InlineData("patroni-failover", "p1 demoted itself, because it could not renew its lease")]
    [InlineData("events-of-two-versions", "could not read an event .* in version 2")]
    [InlineData("stale-set-race", "cached after its invalidation")]
    [InlineData("cache-invalidation", @"\[by=none\] .* nothing invalidates near caches")]
    [InlineData("queue-or-log", @"\[by=log\] .* one message took 2s .* 2 of 12 partitions had no consumer")]
    [InlineData("deadline-propagation", @"\[deadline=ignore\] .* after its client had given up")]
    [InlineData("pay-once", @"step 2 \(payment\) had succeeded, .* without an idempotency key")]
    [InlineData("saga-over-a-broker", "received its event a second time .* without an outbox")]
    [InlineData("late-clicks", "the watermark waits 1s .* partition 3 had no records")]
    [InlineData(
        "crash-in-mid-checkpoint",
        "restarted from checkpoint .* the plain sink had already published"
    )]
    [InlineData("poison-message", "retried in place, which blocked its partition.* the consumer skipped it")]
    [InlineData("bounded-staleness-wrong-clock", "within the bound of 1s, because its clock was 5s behind")]
    [InlineData(
        "flash-sale",
        "after crash 'die' began, and lacked it; it was written during partition 'lag'"
    )]
    [InlineData("coordinator-crash", "from its coordinator on n1 .* only that node's disk")]
    [InlineData("unclean-election", "fewer than min.insync.replicas=2 replicas were in sync")]
    [InlineData("secondary-indexes", "the asynchronous index got a write")]
    [InlineData("cache-in-front-of-postgres", "older than the TTL of 5s")]
    [InlineData(
        "rolling-update-under-load",
        "^(?=.*without a readiness probe)(?=.*drained:v2 could not be pulled).*without a preStop delay"
    )]
    [InlineData(
        "dr-strategies",
        "shipped its writes only after .* the decision to fail over was due only after 60s"
    )]
    [InlineData("mesh-retry-budget", "the mesh retried a failed call")]
    [InlineData("sidecar-crash", "the mesh could not connect to a replica")]
    [InlineData("four-nines", "took over in .* had to cross regions")]
    [InlineData("disk-faults-on-raft", "found damaged records when it restarted")]
    [InlineData("canary-or-not", "version v2 fails 20% .* when its analysis failed")]
    [InlineData("order-pipeline-in-two-clouds", "too few standbys in another .* confirmed")]
    [InlineData("orders-outbox-kafka", "will never reach kafka")]
    [InlineData(
        "clock-skew-breaks-leases",
        "leader answered reads .* lease had not expired by its own clock"
    )]
    [InlineData("gateway-under-siege", @"\[defence=coalesce\] .* shared the response")]
    [InlineData("index-cost", @"\[engine=lsm .* only appended")]
    [InlineData("what-clients-cannot-see", "version order shows lost-update")]
    [InlineData("clouds-apart", @"design=raft.* stayed the only leader .* majority .2 of 3 nodes")]
    [InlineData("crash-and-recover", "to replace the leader n3")]
    [InlineData("saga-or-two-phase", "slow requests were waiting for a lock at orders")]
    [InlineData("paused-lock-holder", @"granted the lock again 10\.\ds after")]
    [InlineData("grow-to-eight-shards", "a slot was still half moved")]
    [InlineData("replace-members", @"linearizable check +holds .* caught up as a learner")]
    [InlineData("resharding-under-load", "to change their owner.* db.misrouted == 0")]
    [InlineData("two-leaders", "fencing=true.* began with a conditional update")]
    [InlineData("swarm-of-services", "safeguards in seed 1: .*saga-atomic")]
    [InlineData("gitops-drift", "during by-hand .* without self-heal")]
    [InlineData("alert-lag", "alert 'failing' fired.* a scrape every 60s")]
    public void The_report_of_a_bundled_scenario_has_its_mechanism(string name, string pattern)
    {
        string text = CausesOf([.. TestScenario.LoadFile($"{name}.yaml").Select(TestScenario.Run)]);

        Assert.Matches(pattern, text);
    }

    private static string CausesOf(params RunResult[] runs) =>
        string.Join(' ', DesignContrastTests.Screen(runs).Split('\n', StringSplitOptions.TrimEntries));

    private static RunResult RunConsumer(string options, string faults) =>
        Run(ConsumerScenario(options, faults));

    private static string ConsumerScenario(string options, string faults) =>
        $$$"""
            duration: 25s
            components:
              topic: {kind: message-broker, partitions: 1, runs-on: [a, b, c]}
              db: {kind: kv-store, protocol: raft, runs-on: [a]}
              billing: {kind: consumers, of: topic, runs-on: [w], members: 1, start: earliest,
                        session: 6s, heartbeat: 1s, {{{options}}}}
            workload: [{name: shop, kind: messages, target: topic, rate: 20/s, drain: 5s}]
            faults: [{{{faults}}}]
            """;

    private static RunResult Run(string text) => TestScenario.Run(TestScenario.Load(Header + text)[0]);
}
