using System.Globalization;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Pipelines;

/// <summary>Checks the run time of a job that writes checkpoints on a machine that fails at random.</summary>
internal static class CheckpointIntervals
{
    private const int SeedCount = 200;
    private const int WorkSeconds = 24_000;

    /// <summary>
    /// The mean time to failure. A simulated second represents a minute, which does not affect the ratio.
    /// </summary>
    private const long MeanToFailureNanoseconds = 240_000_000_000;

    /// <summary>
    /// The expected run time divided by the work, for each interval t: M e^(R/M) (e^((t+d)/M) - 1) / t.
    /// </summary>
    private static readonly (string Interval, string Minutes, double Ratio)[] PublishedCases =
    [
        ("10s", "10", 1.1350),
        ("21900ms", "21.9", 1.1064),
        ("120s", "120", 1.3222),
    ];

    public static ControlledRow Row { get; } =
        new(
            "CHECKPOINT",
            "A machine fails every 4 h on average. A checkpoint takes 1 min and a restart 2 min: the run "
                + "time per unit of work, with a checkpoint every 10, 21.9 and 120 min.",
            "Daly, \"A higher order estimate of the optimum checkpoint interval for restart dumps\", FGCS 2006, "
                + "equation 13",
            Measure,
            new NegativeControl("A restart takes 60 min.", ("setup: 2s", "setup: 60s"))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        foreach ((string interval, string minutes, double ratio) in PublishedCases)
        {
            double[] ratios =
            [
                .. Enumerable
                    .Range(1, experiment.Samples(SeedCount))
                    .Select(seed => TimeForWork(experiment, interval, (ulong)seed)),
            ];
            yield return new KnownAnswer(
                $"run time / work, checkpoint every {minutes} min",
                ratio,
                Estimate.Mean(ratios),
                experiment.Widen(Tolerance.Share(0.02))
            );
        }
    }

    private static double TimeForWork(Experiment experiment, string interval, ulong seed)
    {
        LabRun run = experiment.Run(Yaml(interval), seed, ScheduleFailures);
        SampleSeries times = run
            .Series.OfType<SampleSeries>()
            .Single(series => series.Identity.ToString() == "training.step-time");
        return times.In(SimTime.Zero, run.End).Single() / 1e9 / WorkSeconds;
    }

    /// <summary>Crashes the machine at random times and restarts it immediately.</summary>
    private static void ScheduleFailures(World world)
    {
        Node machine = world.Topology.Find("g1")!;
        var gap = new Exponential(MeanToFailureNanoseconds);
        RandomStream random = world.Random.Split("failures");
        SimTime end = SimTime.Zero + WorkSeconds.Seconds * 2;
        for (
            SimTime at = SimTime.Zero + new SimDuration(gap.Draw(random));
            at < end;
            at += new SimDuration(gap.Draw(random))
        )
        {
            world.At(at, () =>
            {
                machine.Crash();
                machine.Restart();
            });
        }
    }

    private static string Yaml(string interval) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $$"""
            scenario: v1
            name: checkpoint
            duration: {{2 * WorkSeconds}}s
            topology:
              regions: {lab: {nodes: [g1, m1]} }
              links: [{within: [lab], latency: 0s}]
            components:
              training:
                kind: pipeline
                mode: dag
                runs-on: [g1]
                master-on: m1
                steps:
                  fit:
                    takes: {{WorkSeconds}}s
                    setup: 2s
                    round: 120s
                    checkpoint: {every: {{interval}}, cost: 1s}
                    retry: {max: off}
            workload: []
            """
        );
}
