using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using static Simulation.Results.Running.Judgement;

namespace Simulation.Tests.Scenarios.VerdictLaws;

/// <summary>
/// Tests what counts as a success, and where windows and outages end. The first line of each file in
/// tests/data/measurement gives its right result, and the other bounds follow from arithmetic.
/// </summary>
public sealed class MeasurementCaseTests
{
    private const string Etcd = """
        duration: 30s
        components: {db: {product: etcd}}
        workload: [{name: app, target: db, rate: 20/s, starts: 3s}]

        """;

    [SlowTheory]
    [Landing]
    [InlineData("after-restart-after", Held)]
    [InlineData("after-throughput", Held)]
    [InlineData("dead-clients", Held)]
    [InlineData("false-cure", Failed)]
    [InlineData("idle-queue", Unknown)]
    [InlineData("keep-cold-cache", Held)]
    [InlineData("keep-draining", Held)]
    [InlineData("keep-never", Held)]
    [InlineData("keep-rollbacks", Held, Held)]
    [InlineData("keep-short-restart", Held)]
    [InlineData("keep-slow-service", Held, Held, Held)]
    [InlineData("lasting-lag", Held)]
    [InlineData("late-return", Unknown)]
    [InlineData("lock-timeout", Failed, Failed, Failed, Failed)]
    [InlineData("open-outage", Unknown)]
    [InlineData("other-region", Held, Unknown)]
    [InlineData("outage-from-warmup", Failed)]
    [InlineData("restart-window", Failed)]
    [InlineData("stuck-consumer", Unknown)]
    [InlineData("throughput-above-capacity", Failed)]
    [InlineData("unrelated-gap", Held, Held, Held, Held, Held, Held)]
    public void A_case_has_its_right_verdicts(string name, params Judgement[] expected) =>
        Assert.Equal(expected, Run(name).Expectations.Select(one => one.Judgement));

    [SlowTheory]
    [Landing]
    [InlineData("empty-shard", "No key has a copy on the shards that fault 'f' hit", true)]
    [InlineData("early-window", "did not sustain", true)]
    [InlineData("keep-slow-service", "did not sustain", false)]
    [InlineData("late-note", "succeeded only after that period", false)]
    public void A_warning_appears_only_if_it_is_true(string name, string warning, bool isShown) =>
        Assert.Equal(isShown, Run(name).Notes.Any(note => note.Contains(warning, StringComparison.Ordinal)));

    /// <summary>One worker of 10 ms finishes 100 requests a second.</summary>
    [Theory]
    [InlineData("", "rate: 110/s")]
    [InlineData(", queue: {limit: 50}", "rate: 180/s")]
    [InlineData("", "clients: 100, think: 1ms")]
    public void The_throughput_of_a_saturated_service_is_its_capacity(string queue, string load) =>
        AssertVerdicts(
            $$$"""
            duration: 10s
            components: {api: {kind: service, workers: 1, service-time: 10ms{{{queue}}} }}
            workload: [{name: app, target: api, timeout: 10s, {{{load}}}}]
            """,
            ("throughput <= 100/s", "", Held),
            ("throughput > 95/s", "", Held)
        );

    /// <summary>Each window is a multiple of the service time, and one request may cross its edge.</summary>
    [SlowTheory]
    [Landing]
    [InlineData(1, 100, "constant")]
    [InlineData(1, 100, "poisson")]
    [InlineData(10, 500, "poisson")]
    [InlineData(100, 1000, "constant")]
    [InlineData(100, 1000, "poisson")]
    public void Throughput_never_exceeds_capacity(int workers, int milliseconds, string arrival)
    {
        int capacity = workers * 1000 / milliseconds;
        (int Start, int End)[] windows = [(0, 20), (0, 4), (10, 15), (10, 12), (10, 11)];
        Assert.All([101, 105, 110, 200], percent =>
            AssertVerdicts(
                $$$"""
                    duration: 20s
                    components: {api: {kind: service, workers: {{{workers}}}, service-time: {{{milliseconds}}}ms}}
                    workload:
                      - {name: app, target: api, timeout: 60s, rate: {{{capacity
                        * percent
                        * 36}}}/h, arrival: {{{arrival}}} }
                    """,
                [
                    .. from window in windows
                    let perMinute = (capacity * 60) + (60 / (window.End - window.Start))
                    select ($"throughput <= {perMinute}/m", $"during: {window.Start}s..{window.End}s", Held),
                ]
            )
        );
    }

    /// <summary>The load is 10% above the capacity, so a queue grows by one request in ten.</summary>
    [Theory]
    [InlineData("workers: 1, service-time: 100ms", 10)]
    [InlineData("workers: 100, service-time: 1s", 100)]
    public void A_short_window_shows_a_small_overload(string service, int capacity) =>
        AssertVerdicts(
            $$$"""
            duration: 20s
            components: {api: {kind: service, {{{service}}} }}
            workload: [{name: app, target: api, timeout: 60s, rate: {{{capacity
                * 11
                / 10}}}/s, arrival: constant}]
            """,
            ($"throughput > {capacity * 63}/m", "during: 10s..15s", Failed),
            ($"throughput > {capacity * 63}/m", "during: 10s..12s", Failed),
            ($"throughput > {capacity * 57}/m", "during: 10s..15s", Held)
        );

    /// <summary>The service has 10% to spare, so it works off the queues that form by chance.</summary>
    [Fact]
    public void A_busy_service_below_its_capacity_loses_no_throughput() =>
        AssertVerdicts(
            """
            duration: 60s
            components: {api: {kind: service, workers: 40, service-time: 2s}}
            workload: [{name: app, target: api, timeout: 60s, rate: 18/s}]
            """,
            ("throughput / rate(latency) == 1", "", Held)
        );

    [Theory]
    [InlineData("service-time: 2s", "")]
    [InlineData("service-time: exponential(2s)", "")]
    [InlineData(
        "service-time: 1ms",
        "faults: [{id: f, at: 2s, inject: slow-service, service: api, add: 2s}]"
    )]
    [InlineData(
        "service-time: 1s",
        "faults: [{id: f, at: 15s, inject: slow-service, service: api, add: 2s}]"
    )]
    public void A_slow_service_that_keeps_up_loses_no_throughput(string time, string faults) =>
        AssertVerdicts(
            $$$"""
            duration: 20s
            components: {api: {kind: service, workers: 1000, {{{time}}} }}
            workload: [{name: app, target: api, timeout: 60s, rate: 50/s, arrival: constant}]
            {{{faults}}}
            """,
            ("throughput >= 49.9/s", "", Held),
            ("throughput >= 49/s", "during: 10s..11s", Held)
        );

    /// <summary>The load rises from 10/s to 50/s halfway, and nothing waits.</summary>
    [Fact]
    public void More_requests_in_flight_are_no_backlog() =>
        AssertVerdicts(
            """
            duration: 20s
            components: {api: {kind: service, workers: 1000, service-time: 2s}}
            workload:
              - {name: early, target: api, timeout: 60s, rate: 10/s, arrival: constant}
              - {name: late, target: api, timeout: 60s, rate: 40/s, arrival: constant, starts: 10s}
            """,
            ("throughput > 29.5/s", "", Held),
            ("throughput > 9.5/s", "during: 0s..3s", Held),
            ("p99(api.latency) < 3s", "during: 15s..16s", Held)
        );

    /// <summary>The service finishes 50/s for 8 s and 10/s for 22 s, which is 20.7/s.</summary>
    [Fact]
    public void A_full_queue_adds_no_throughput_after_a_loss_of_capacity() =>
        AssertVerdicts(
            """
            duration: 30s
            components: {api: {kind: service, workers: 1, service-time: 10ms, queue: {limit: 200}}}
            workload: [{name: app, target: api, timeout: 60s, rate: 50/s, arrival: constant}]
            faults: [{id: f, at: 8s, inject: slow-service, service: api, add: 90ms}]
            """,
            ("throughput < 21/s", "", Held),
            ("throughput > 20/s", "", Held)
        );

    /// <summary>Half of the clients get no reply for 23 of the 30 s.</summary>
    [Fact]
    public void The_crash_of_a_client_does_not_erase_its_wait() =>
        AssertVerdicts(
            """
            duration: 30s
            topology: {regions: {eu: {nodes: [e1]}, us: {nodes: [u1]}}}
            components: {db: {kind: service, runs-on: [e1]}}
            workload: [{name: app, target: db, rate: 20/s, clients: {eu: 1, us: 1}, timeout: 30s}]
            faults:
              - {id: cut, at: 5s, inject: partition, groups: [[eu], [us]]}
              - {id: f, at: 28s, inject: region-outage, region: us}
            """,
            ("availability > 70%", "", Failed)
        );

    [Fact]
    public void Healthy_requests_in_flight_do_not_fail_a_restart() =>
        AssertVerdicts(
            """
            duration: 30s
            topology: {regions: {eu: {nodes: [a, b]}}}
            components:
              api: {kind: service, runs-on: [a], workers: 100, service-time: 300ms}
              other: {kind: service, runs-on: [b]}
            workload: [{name: app, target: api, rate: 50/s}, {name: more, target: other, rate: 5/s}]
            faults: [{id: f, at: 10s, inject: restart, nodes: [b]}]
            """,
            ("served(workload=app) > 95%", "during: f", Held)
        );

    /// <summary>The service finishes nothing from 10 s to 20 s, and then answers all that waited.</summary>
    [Fact]
    public void Requests_that_wait_for_the_end_of_a_stall_add_no_throughput() =>
        AssertVerdicts(
            """
            duration: 30s
            components: {api: {kind: service}}
            workload: [{name: app, target: api, timeout: 60s, rate: 20/s, arrival: constant}]
            faults: [{id: f, at: 10s, for: 10s, inject: pause, service: api}]
            """,
            ("throughput < 1/s", "during: f", Held),
            ("throughput < 14/s", "during: 0s..15s", Held),
            ("throughput > 19.9/s", "", Held),
            ("rate(api.arrivals) > 19/s", "after: f", Held)
        );

    /// <summary>The only replica is down for 4 s of the 20 s that follow the fault's start.</summary>
    [Theory]
    [InlineData("inject: restart, nodes: [db-1], takes: 4s")]
    [InlineData("inject: crash, nodes: [db-1], restart-after: 4s")]
    [InlineData("inject: crash, service: db, restart-after: 4s")]
    [InlineData("inject: crash, service: db, restart-after: 4s, for: 15s")]
    public void A_limit_on_failures_also_applies_to_the_restart_itself(string fault) =>
        AssertVerdicts(
            $$$"""
            duration: 30s
            components: {db: {kind: service, replicas: 1}}
            workload: [{name: app, target: db, rate: 20/s, timeout: 200ms}]
            faults: [{id: f, at: 10s, {{{fault}}}}]
            """,
            ("availability > 60%", "during: f", Failed),
            ("served > 60%", "during: f", Failed),
            ("error_rate < 40%", "during: f", Failed),
            ("availability < 90%", "during: f", Held),
            ("availability > 60%", "during: 10s..30s", Held)
        );

    [Fact]
    public void An_outage_that_the_run_cuts_off_is_a_lower_bound() =>
        AssertVerdicts(
            Etcd + "faults: [{id: f, at: 20s, inject: crash, service: db}]",
            ("unavailability < 5s", "", Failed),
            ("unavailability > 5s", "", Held),
            ("unavailability < 15s", "during: f", Unknown),
            ("unavailability < 15s", "during: 15s..30s", Held),
            ("rto < 60s", "", Failed)
        );

    [Fact]
    public void A_longer_earlier_outage_does_not_hide_an_open_one() =>
        AssertVerdicts(
            Etcd
                + "faults: [{id: e, at: 5s, for: 8s, inject: pause, service: db}, "
                + "{id: f, at: 26s, inject: crash, service: db}]",
            ("unavailability < 15s", "", Unknown)
        );

    /// <summary>A new leader takes over within 3 s, and the run ends 4.5 s after the crash.</summary>
    [Fact]
    public void Clients_that_are_served_again_just_before_the_end_have_no_endless_rto() =>
        AssertVerdicts(
            """
            duration: 30s
            components: {db: {product: etcd}}
            workload: [{name: app, target: db, rate: 50/s, starts: 3s, timeout: 300ms}]
            faults: [{id: f, at: 25500ms, inject: crash, roles: [leader]}]
            """,
            ("rto > 30s", "", Unknown),
            ("rto < 30s", "", Unknown),
            ("rto < 100ms", "", Failed)
        );

    [Fact]
    public void A_partial_outage_under_a_lasting_fault_never_ends() =>
        AssertVerdicts(
            """
            duration: 30s
            topology: {regions: {eu: {nodes: [e1]}, us: {nodes: [u1]}}}
            components: {db: {kind: service, runs-on: [e1]}}
            workload: [{name: app, target: db, rate: 50/s, clients: {eu: 9, us: 1}, timeout: 200ms}]
            faults: [{id: cut, at: 10s, inject: partition, groups: [[eu], [us]]}]
            """,
            ("rto > 60s", "", Held)
        );

    [Fact]
    public void A_fault_of_the_warm_up_that_is_over_does_not_count() =>
        AssertVerdicts(
            Etcd
                + "warmup: 15s\nfaults: [{id: e, at: 4s, for: 5s, inject: pause, service: db}, "
                + "{id: f, at: 20s, for: 2s, inject: latency, add: 1ms}]",
            ("rto < 1s", "", Held)
        );

    [Fact]
    public void The_latency_of_a_service_that_hangs_is_unknown() =>
        AssertVerdicts(
            """
            duration: 30s
            components: {api: {kind: service}}
            workload: [{name: app, target: api, rate: 20/s}]
            faults: [{id: f, at: 5s, inject: pause, service: api}]
            """,
            ("p99(api.latency) < 1s", "", Unknown),
            ("p99(api.latency) < 1s", "during: steady", Held)
        );

    [Fact]
    public void An_idle_consumer_keeps_the_checks_of_its_lag_and_its_events() =>
        AssertVerdicts(
            """
            duration: 30s
            components: {q: {kind: message-broker}, c: {kind: consumers, of: q}, api: {kind: service}}
            workload:
              - {name: app, target: q, rate: 20/s, starts: 3s, lasts: 5s, kind: messages}
              - {name: unrelated, target: api, rate: 5/s}
            faults: [{id: f, at: 15s, for: 5s, inject: pause, service: c}]
            """,
            ("max(c.lag) == 0", "during: f", Held),
            ("c.rebalances < 5", "during: f", Held),
            ("c.redeliveries == 0", "during: 15s..20s", Held),
            ("c.redeliveries == 0", "during: f", Unknown)
        );

    /// <summary>The last 25 of 125 messages never get a reply. The pause makes such a wait look usual.</summary>
    [Fact]
    public void Messages_that_are_unanswered_at_the_end_of_the_run_have_failed() =>
        AssertVerdicts(
            """
            duration: 25s
            components: {q: {kind: message-broker, mode: quorum-queue}}
            workload: [{name: app, target: q, kind: messages, rate: 5/s, arrival: constant}]
            faults: [{id: e, at: 5s, for: 8s, inject: pause, service: q}, {id: f, at: 20s, inject: crash, service: q}]
            """,
            ("availability < 85%", "", Held),
            ("lost > 20", "", Held)
        );

    /// <summary>Every request of a live client succeeds.</summary>
    [Fact]
    public void Requests_of_a_client_that_crashes_are_no_outage_of_an_earlier_fault() =>
        AssertVerdicts(
            """
            duration: 25s
            topology: {regions: {eu: {nodes: [e1]}, us: {nodes: [u1]}}}
            components: {db: {kind: service, runs-on: [e1], service-time: 200ms, workers: 100}}
            workload: [{name: app, target: db, rate: 50/s, clients: {eu: 2, us: 2}}]
            faults:
              - {id: e, at: 10s, for: 500ms, inject: slow-service, service: db, add: 1ms}
              - {id: f, at: 10800ms, for: 5s, inject: region-outage, region: us}
            """,
            ("rto < 1ms", "", Held)
        );

    /// <summary>A survey and the headlines read the log of requests. Every request of a live client succeeds.</summary>
    [Theory]
    [InlineData("", "")]
    [InlineData(", run: visit", "script: 'export async function visit({key}) { await db.get(key); }'")]
    public void The_log_of_requests_leaves_out_those_of_a_client_that_crashes(string keys, string script)
    {
        RequestLog log = CheckForms
            .Run(
                $$$"""
                duration: 15s
                topology:
                  regions: {eu: {nodes: [e1]}, us: {nodes: [u1]}}
                  links: [{between: [eu, us], latency: 100ms}]
                components: {db: {kind: kv-store, protocol: raft, runs-on: [e1]}}
                workload: [{name: app, target: db, rate: 100/s, starts: 3s, clients: {eu: 2, us: 2}{{{keys}}}}]
                faults: [{id: f, at: 6s, for: 5s, inject: region-outage, region: us}]
                {{{script}}}
                """,
                [("availability == 100%", "")]
            )
            .Workloads[0]
            .Requests;

        Assert.Contains((log.Runs ?? log.Calls).Operations, one => !one.IsAnswered);
        Assert.All(log.ForRecovery().InvokedIn(default, Kernel.Time.SimTime.MaxValue), one =>
            Assert.True(one.IsAnswered)
        );
        Assert.Equal(0, log.CountFrom(default).Failed);
    }

    /// <summary>Two thirds of the window's requests finish after it. One worker makes each wait for longer.</summary>
    [Theory]
    [InlineData(1000, Held)]
    [InlineData(1, Unknown)]
    public void Requests_in_flight_withhold_a_latency_only_if_they_are_slower(
        int workers,
        Judgement verdict
    ) =>
        AssertVerdicts(
            $$$"""
            duration: 10s
            components: {api: {kind: service, workers: {{{workers}}}, service-time: 2s}}
            workload: [{name: app, target: api, timeout: 60s, rate: 5/s, arrival: constant}]
            """,
            ("p99(api.latency) < 3s", "during: 0s..3s", verdict)
        );

    private static RunResult Run(string name) =>
        TestScenario.RunWithNamedModels(
            TestScenario
                .Load(File.ReadAllText(Repository.PathOf("tests", "data", "measurement", name + ".yaml")))
                .Single()
        );

    private static void AssertVerdicts(
        string system,
        params (string That, string Keys, Judgement Verdict)[] checks
    )
    {
        RunResult run = CheckForms.Run(system, checks.Select(one => (one.That, one.Keys)));

        Assert.All(checks.Zip(run.Expectations), pair =>
            Assert.True(
                pair.First.Verdict == pair.Second.Judgement,
                $"{pair.First} was {pair.Second.Judgement} with {pair.Second.Was}. {pair.Second.Because}"
            )
        );
    }
}
