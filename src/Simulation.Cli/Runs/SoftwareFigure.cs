using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Runs;

/// <summary>A number that a scenario gives on real software and in the lab.</summary>
/// <param name="Scenario">The scenario, which comes with the lab.</param>
/// <param name="What">What is measured, with its unit.</param>
/// <param name="Of">Measures a run.</param>
internal sealed record SoftwareFigure(string Scenario, string What, Func<RunResult, double> Of)
{
    /// <summary>The design that it is of, as the table names it; null for each.</summary>
    public string? Design { get; init; }

    /// <summary>
    /// How far apart single runs are known to lie, those of both worlds together: a few runs do not show it.
    /// </summary>
    public double KnownSpread { get; init; }

    /// <summary>How often real software waits for a processor meanwhile, for each time that the lab does.</summary>
    public int WaitCount { get; init; }

    /// <summary>What the lab gives, on whatever machine; nothing unless said.</summary>
    public Bounds Lab { get; init; }

    /// <summary>What real software gives; nothing unless said.</summary>
    public Bounds Real { get; init; }

    /// <summary>Whether a busy machine makes the real number worthless.</summary>
    public bool IsTimed { get; init; }

    /// <summary>Why the worlds differ, where that is known; null where they must not.</summary>
    public string? Cause { get; init; }
}

/// <summary>What is laid side by side to find out where the lab is off.</summary>
internal static class SoftwareFigures
{
    /// <summary>What a fault that was made on purpose gives.</summary>
    private static readonly Bounds Some = new(1, double.PositiveInfinity);

    /// <summary>The figures, each scenario's together.</summary>
    public static IReadOnlyList<SoftwareFigure> All { get; } =
    [
        // Killed for a second, PostgreSQL was away for 1.1 to 1.2 s on quiet cores, and longer on busy ones: by 145
        // to 250 times as much as the lab was late there.
        new("real-postgres", "longest time without an answer, s", Outage)
        {
            IsTimed = true,
            KnownSpread = 0.2,
            WaitCount = 400,
            Lab = new Bounds(1.1, 1.3),
            Real = new Bounds(1, 1.5),
        },
        new("real-postgres", "acknowledged writes lost", Lost),
        new("real-postgres-forgets", "acknowledged writes lost or read stale", LostOrStale)
        {
            Cause = "on purpose: PostgreSQL is told not to wait for its disk, the lab's store waits",
            Real = Some,
        },
        new("real-postgres-isolation", "promises of the level broken", Broken),
        // One second of 50 writes is under way; each 20 ms that the cut or the kill is late changes one.
        new("real-postgres-standby", "acknowledged writes lost", Lost)
        {
            Design = "mode async",
            IsTimed = true,
            KnownSpread = 10,
            Lab = new Bounds(48, 52),
            Real = new Bounds(40, 60),
            WaitCount = 200,
        },
        new("real-postgres-standby", "acknowledged writes lost", Lost) { Design = "mode semi-sync" },
        new("real-postgres-standby", "median write with standbys 25 ms away, s", MedianLatency)
        {
            Design = "mode semi-sync",
            IsTimed = true,
            KnownSpread = 0.015,
            WaitCount = 5,
            Lab = new Bounds(0.05, 0.055),
            Real = new Bounds(0.045, 0.065),
        },
        // Killed fifteen times, etcd's leader was missed for 1.03 to 2.83 s, and the lab's for 1.00 to 1.83 s.
        new("real-etcd-leader", "longest time without an answer, s", Outage)
        {
            IsTimed = true,
            KnownSpread = 2.6,
            Lab = new Bounds(1, 1.9),
            Real = new Bounds(1, 3.6),
        },
        new("real-etcd-leader", "acknowledged writes lost", Lost),
        // Cut off five times, the primary of Redis was replaced after 7.1 to 7.2 s, the lab's after 6.5 to
        // 8.1 s.
        new("real-redis-sentinel", "longest time without an answer, s", Outage)
        {
            IsTimed = true,
            KnownSpread = 1.7,
            Lab = new Bounds(6.5, 8.5),
            Real = new Bounds(5, 9),
        },
        // Cut off five times, Redis lost 3,515 to 3,539 at 100 writes a second, which is 6 apart at 25. And of
        // 625 lost writes 25 are written over, which nobody sees on the real one. Sentinels reach it again when
        // TCP asks for their connection once more, which is up to 3.2 s after this cut.
        new("real-redis-sentinel", "acknowledged writes lost", Lost)
        {
            IsTimed = true,
            KnownSpread = 111,
            Lab = new Bounds(600, 650),
            Real = new Bounds(575, 736),
        },
        new("real-rabbitmq", "confirmed messages lost", Lost),
        new(
            "real-rabbitmq",
            "redelivered after two kills with prefetch 20",
            run => Measured(run, "billing.redeliveries")
        )
        {
            Lab = new Bounds(40, 40),
            Real = new Bounds(40, 40),
        },
        new("real-rabbitmq-poison", "confirmed messages lost", Lost),
        new("real-rabbitmq-poison", "dead letters", run => Measured(run, "orders.dead-letters"))
        {
            Lab = Some,
            Real = Some,
        },
        new("real-rabbitmq-poison", "redeliveries of each with delivery limit 4", Repeats)
        {
            Lab = new Bounds(4, 4),
            Real = new Bounds(4, 4),
        },
        // A round trip of 500 ms allows twice the prefetch a second.
        new("real-rabbitmq-prefetch", "messages a second with prefetch 1 and 5 together", Consumed)
        {
            IsTimed = true,
            KnownSpread = 3,
            WaitCount = 50,
            Lab = new Bounds(11, 12),
            Real = new Bounds(7, 13),
        },
        new(
            "real-rabbitmq-prefetch",
            "messages with prefetch 5 for each with prefetch 1",
            run => Measured(run, "several.done") / Measured(run, "single.done")
        )
        {
            IsTimed = true,
            KnownSpread = 1,
            Lab = new Bounds(4.7, 5.3),
            Real = new Bounds(4, 6),
        },
        // Followers stand 0.1 to 0.6 s after a connection closes, and 5 to 11 s after it falls silent.
        new("real-rabbitmq-leader", "longest time without a confirm, s", Outage)
        {
            Design = "machine-dies false",
            IsTimed = true,
            KnownSpread = 0.7,
            WaitCount = 100,
            Lab = new Bounds(0.1, 0.8),
            Real = new Bounds(0.1, 1),
        },
        // The run ends 13 s after the kill. Timers decide this figure, so nothing is added for a busy
        // processor: that would let a cluster pass that never elects.
        new("real-rabbitmq-leader", "longest time without a confirm, s", Outage)
        {
            Design = "machine-dies true",
            IsTimed = true,
            KnownSpread = 6.5,
            Lab = new Bounds(5, 11.2),
            Real = new Bounds(5, 11.7),
        },
        new("real-rabbitmq-leader", "confirmed messages lost", Lost),
        new("real-http-service", "promises broken", Broken)
        {
            Cause = "on purpose: the shop reads before it writes, the lab's store does both at once",
            Real = Some,
        },
    ];

    /// <summary>The scenarios, each once.</summary>
    public static IReadOnlyList<string> Scenarios { get; } =
    [.. All.Select(figure => figure.Scenario).Distinct()];

    /// <summary>Whether a scenario's figures stay the same while other servers start beside it.</summary>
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

    private static double Outage(RunResult run) =>
        run.Workloads.Max(workload => LongestSilence.Of(run, workload)).TotalSeconds;

    private static double MedianLatency(RunResult run) =>
        run.Workloads[0].Windows[0].LatencyP50?.TotalSeconds ?? 0;

    private static double Lost(RunResult run) => run.Workloads.Sum(workload => workload.LostWrites.Count);

    private static double LostOrStale(RunResult run) =>
        Lost(run) + run.Workloads.Sum(workload => workload.StaleReads.Count);

    private static double Repeats(RunResult run) =>
        Measured(run, "billing.redeliveries") / Measured(run, "orders.dead-letters");

    private static double Measured(RunResult run, string metric) =>
        run.Metrics.Where(one => one.Name == metric).Sum(one => one.Value);

    private static double Broken(RunResult run) =>
        run.Expectations.Count(expectation => expectation.Judgement == Judgement.Failed);
}
