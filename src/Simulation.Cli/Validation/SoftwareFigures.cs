using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Validation;

/// <summary>The values that <c>validate-real</c> compares.</summary>
internal static class SoftwareFigures
{
    private const string OutageName = "longest outage, s";
    private const string LostWritesName = "acknowledged writes lost";
    private const string LostMessagesName = "confirmed messages lost";
    private const string ViolationsName = "failed expectations";
    private const string IsolationSetting = "isolation: \"${level}\"";
    private const string ModeSetting = "mode: \"${mode}\"";
    private const string MachineDiesParameter = "\"${machine-dies}\"";

    private static readonly SoftwareControl ReadCommitted = new(
        "PostgreSQL runs at read committed",
        IsolationSetting,
        "isolation: read-committed"
    )
    {
        IsReal = true,
    };
    private static readonly SoftwareControl AsyncStandby = new(
        "replication is asynchronous",
        ModeSetting,
        "mode: async"
    );
    private static readonly SoftwareControl DoublePrefetch = new(
        "the larger prefetch is 10",
        "prefetch: 5",
        "prefetch: 10"
    );

    /// <summary>All figures, grouped by scenario.</summary>
    public static IReadOnlyList<SoftwareFigure> All { get; } =
    [
        .. PostgresFigures,
        .. StandbyFigures,
        .. TransactionFailoverFigures.All,
        .. EtcdAndRedisFigures,
        .. RabbitMqFigures,
        .. RabbitMqLeaderFigures,
        HttpFigure,
    ];

    /// <summary>The distinct scenario names.</summary>
    public static IReadOnlyList<string> Scenarios { get; } =
    [.. All.Select(figure => figure.Scenario).Distinct()];

    private static SoftwareFigure[] PostgresFigures =>
        [
            // On busy cores, PostgreSQL's restart took longer by 145 to 250 times the load generator's lateness.
            new(
                "real-postgres",
                OutageName,
                LongestOutageSeconds,
                new("recovery takes 1 s", "resumes-after: 150ms", "resumes-after: 1s")
            )
            {
                Tolerance = (0.15, 0.2),
                LatenessSensitivity = 400,
            },
            new(
                "real-postgres-durability",
                LostWritesName,
                CountLostWrites,
                new("the disk is wiped", "inject: crash", "inject: wipe") { IsReal = true }
            ),
            new(
                "real-postgres-forgets",
                "acknowledged writes lost or read stale",
                CountLostOrStale,
                new("synchronous_commit is on", "synchronous_commit=off", "synchronous_commit=on")
                {
                    IsReal = true,
                }
            )
            {
                ExpectedDifference =
                    "PostgreSQL runs with synchronous_commit off, and the simulated store syncs",
            },
            new(
                "real-postgres-isolation",
                ViolationsName,
                CountViolations,
                new(
                    "reads return uncommitted values",
                    IsolationSetting,
                    IsolationSetting + ", planted: dirty-read"
                )
            )
            {
                Design = "level read-committed",
            },
            new("real-postgres-isolation", ViolationsName, CountViolations, ReadCommitted)
            {
                Design = "level snapshot-isolation",
            },
            new("real-postgres-isolation", ViolationsName, CountViolations, ReadCommitted)
            {
                Design = "level serializable",
            },
        ];

    private static SoftwareFigure[] StandbyFigures =>
        [
            // The primary acknowledges 50 writes between the partition and the crash. Each 20 ms of delay changes one.
            new(
                "real-postgres-standby",
                LostWritesName,
                CountLostWrites,
                new("replication is semi-synchronous", ModeSetting, "mode: semi-sync")
            )
            {
                Design = "mode async",
                Tolerance = (0.2, 0.2),
                LatenessSensitivity = 200,
            },
            new("real-postgres-standby", LostWritesName, CountLostWrites, AsyncStandby)
            {
                Design = "mode semi-sync",
            },
            new(
                "real-postgres-standby",
                "median write latency with standbys 25 ms away, s",
                MedianLatency,
                AsyncStandby
            )
            {
                Design = "mode semi-sync",
                Tolerance = (0.05, 0.25),
                LatenessSensitivity = 5,
            },
        ];

    private static SoftwareFigure[] EtcdAndRedisFigures =>
        [
            // Real outages have a longer tail than simulated ones. Single runs have taken up to 3.03 s.
            new(
                "real-etcd-leader",
                OutageName,
                LongestOutageSeconds,
                new("the election timeout is 5 s", "product: etcd", "product: etcd, election-timeout: 5000")
            )
            {
                Tolerance = (0.15, 0.75),
            },
            new(
                "real-redis-sentinel",
                OutageName,
                LongestOutageSeconds,
                new("down-after-milliseconds is 12 s", "milliseconds: 5000", "milliseconds: 12000")
            )
            {
                Tolerance = (0.15, 0.1),
            },
            // Sentinels reach the old primary at their next dial, which can be 3 s later in the model than it was in
            // the recording. The real count is also only a lower bound.
            new(
                "real-redis-sentinel",
                LostWritesName,
                CountLostWrites,
                new(
                    "an isolated primary refuses writes after 5 s",
                    "milliseconds: 5000",
                    "milliseconds: 5000\n    min-replicas-to-write: 1\n    min-replicas-max-lag: 5"
                )
            )
            {
                Tolerance = (0.18, 0.08),
            },
        ];

    private static SoftwareFigure[] RabbitMqFigures =>
        [
            new(
                "real-rabbitmq",
                LostMessagesName,
                CountLostWrites,
                new(
                    "the broker's disk is wiped",
                    "inject: crash, nodes: [q1], lose-unsynced: false",
                    "inject: wipe, nodes: [q1]"
                )
                {
                    IsReal = true,
                }
            ),
            new(
                "real-rabbitmq",
                "redeliveries after two crashes with prefetch 20",
                run => SumMetric(run, "billing.redeliveries"),
                new("the prefetch is 10", "prefetch: 20", "prefetch: 10")
            ),
            new(
                "real-rabbitmq-poison",
                "dead letters",
                run => SumMetric(run, "orders.dead-letters"),
                new("half of the messages are poison", "poison: 100%", "poison: 50%")
            ),
            new(
                "real-rabbitmq-poison",
                "redeliveries per message with delivery limit 4",
                run => SumMetric(run, "billing.redeliveries") / SumMetric(run, "orders.dead-letters"),
                new("the delivery limit is 3", "delivery-limit: 4", "delivery-limit: 3")
            ),
            // With a round trip of 500 ms, a consumer gets twice its prefetch per second.
            new(
                "real-rabbitmq-prefetch",
                "messages per second, prefetch 1 and 5 combined",
                Consumed,
                DoublePrefetch
            )
            {
                Tolerance = (0.15, 0.1),
                LatenessSensitivity = 50,
            },
            new(
                "real-rabbitmq-prefetch",
                "throughput ratio of prefetch 5 to prefetch 1",
                run => SumMetric(run, "several.done") / SumMetric(run, "single.done"),
                DoublePrefetch
            )
            {
                Tolerance = (0.2, 0.2),
            },
        ];

    // Followers start an election 0.1 to 0.6 s after the leader's connection closes, or 5 to 11 s after it goes silent.
    private static SoftwareFigure[] RabbitMqLeaderFigures =>
        [
            new(
                "real-rabbitmq-leader",
                OutageName,
                LongestOutageSeconds,
                new("the connections are not closed", MachineDiesParameter, "true")
            )
            {
                Design = "machine-dies false",
                Tolerance = (0.4, 1),
                LatenessSensitivity = 100,
            },
            // The run ends 13 s after the crash, so the upper limit must stay below that.
            new(
                "real-rabbitmq-leader",
                OutageName,
                LongestOutageSeconds,
                new("the connections are closed", MachineDiesParameter, "false")
            )
            {
                Design = "machine-dies true",
                Tolerance = (0.15, 0.1),
            },
            new(
                "real-rabbitmq-leader",
                LostMessagesName,
                CountLostWrites,
                new(
                    "all three disks are wiped",
                    "inject: leader-kill, lose-unsynced: " + MachineDiesParameter,
                    "for: 1s, inject: wipe, nodes: [q1, q2, q3]"
                )
            ),
        ];

    private static SoftwareFigure HttpFigure =>
        new(
            "real-http-service",
            ViolationsName,
            CountViolations,
            new("a single client, so that requests never overlap", "here: 8", "here: 1") { IsReal = true }
        )
        {
            ExpectedDifference = "the shop's compare-and-set is not atomic, and the simulated store's is",
        };

    /// <summary>Tests whether a scenario's figures stay the same while other servers start on the machine.</summary>
    public static bool MayOverlap(string scenario) =>
        scenario is "real-redis-sentinel" or "real-rabbitmq-prefetch"
        || !All.Any(figure => figure.Scenario == scenario && figure.IsTimed);

    private static double Consumed(RunResult run) =>
        run.Workloads[0]
            .Whole.Operations.Count(operation =>
                operation is { Function: Functions.Dequeue, Outcome: Outcome.Succeeded }
                && operation.Completed >= SimTime.Zero + run.Warmup
                && operation.Completed < SimTime.Zero + run.Duration
            ) / (run.Duration - run.Warmup).TotalSeconds;

    private static double LongestOutageSeconds(RunResult run) =>
        run.Workloads.Max(workload => LongestSilence.Of(run, workload)).TotalSeconds;

    private static double MedianLatency(RunResult run) =>
        run.Workloads[0].Windows[0].LatencyP50?.TotalSeconds ?? double.NaN;

    /// <summary>Counts the lost writes. Zero requires acknowledged writes, and a workload that shows losses.</summary>
    private static double CountLostWrites(RunResult run) =>
        run.Workloads.Sum(workload => workload.LostWrites.Count) is > 0 and int lost ? lost
        : run.Workloads.All(ShowsLosses) ? 0
        : double.NaN;

    /// <summary>Tests whether losses are visible. An overwritten register hides one, so at most 1% may be.</summary>
    private static bool ShowsLosses(WorkloadOutcome workload) =>
        workload.AcknowledgedWrites > 0
        && (
            workload.AreAllLossesKnown
            || workload.Whole.Operations.DistinctBy(operation => operation.Key).Count()
                >= 0.99 * workload.Whole.Operations.Count
        );

    private static double CountLostOrStale(RunResult run) =>
        run.Workloads.Sum(workload => workload.LostWrites.Count + workload.StaleReads.Count);

    private static double SumMetric(RunResult run, string metric) =>
        run.Metrics.Where(one => one.Name == metric).Sum(one => one.Value);

    /// <summary>Counts the failed expectations. Zero requires that none is unknown.</summary>
    private static double CountViolations(RunResult run) =>
        run.Expectations.Count(expectation => expectation.Judgement == Judgement.Failed) is > 0 and int failed
            ? failed
        : run.Expectations.Any(expectation => expectation.Judgement == Judgement.Unknown) ? double.NaN
        : 0;
}
