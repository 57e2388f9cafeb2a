using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Messaging;

/// <summary>Checks how long the partition of a crashed consumer stays unassigned.</summary>
internal static class SessionTimeout
{
    private const int CrashCount = 40;
    private static readonly SimTime EarliestCrashTime = SimTime.Zero + 60.Seconds;

    public static ControlledRow Row { get; } =
        new(
            "SILENT",
            "One of three consumers crashes. The heartbeat interval is 3 s and the session timeout 45 s: "
                + "how long its partition is unassigned.",
            "The session expires 45 s after the last heartbeat, which is 1.5 s old on average. The other "
                + "two members learn of it with their next heartbeats: 45 - 1.5 + 2 s",
            Measure,
            new NegativeControl("The session timeout is 30 s.", ("members: 3", "members: 3, session: 30s"))
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        double[] times =
        [
            .. Enumerable
                .Range(1, experiment.Samples(CrashCount))
                .Select(seed => UnassignedSeconds(experiment, (ulong)seed)),
        ];
        yield return new KnownAnswer(
            "mean unassigned time in s",
            45.5,
            Estimate.Mean(times),
            experiment.Widen(Tolerance.Share(0.02))
        );
    }

    private static double UnassignedSeconds(Experiment experiment, ulong seed)
    {
        SimTime crashTime = default;
        LabRun run = experiment.Run(Yaml, seed, world =>
        {
            // Restart two members at random times, so that the heartbeats are not aligned.
            var random = world.Random.Split("known answer");
            SimDuration Within(SimDuration most) => new(random.NextBelow(most.Nanoseconds));
            foreach (string name in (string[])["c2", "c3"])
            {
                world.At(SimTime.Zero + 1.Milliseconds, () => world.Topology.Find(name)!.Crash());
                world.At(SimTime.Zero + 10.Seconds + Within(3.Seconds), () =>
                    world.Topology.Find(name)!.Restart()
                );
            }

            crashTime = EarliestCrashTime + 10.Seconds + Within(3.Seconds);
            world.At(crashTime, () => world.Topology.Find("c3")!.Crash());
        });
        LevelSeries ownerless = run.FindLevelSeries("group", "ownerless");

        // The cooperative rebalance keeps the other partitions assigned, so the area is one partition's
        // unassigned time.
        return (double)ownerless.AreaIn(crashTime, run.End) / 1e9;
    }

    private const string Yaml = """
        scenario: v1
        name: silent
        duration: 150s
        topology:
          regions: {lab: {nodes: [n1, c1, c2, c3]} }
          links:
            - {within: [lab], latency: 100us}
        components:
          log: {kind: message-broker, runs-on: [n1], partitions: 3}
          group: {kind: consumers, of: log, runs-on: [c1, c2, c3], members: 3, assign: cooperative-sticky}
        workload:
          - {name: writer, kind: messages, clients: {lab: 1}, target: log, rate: 10/s}
        """;
}
