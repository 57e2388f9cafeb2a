using System.Globalization;
using Simulation.Components;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.KnownAnswers.Measuring;
using Simulation.Services.Membership;

namespace Simulation.KnownAnswers.Gossip;

/// <summary>Checks how many protocol periods SWIM needs to first detect a failure.</summary>
internal static class FirstDetections
{
    private static readonly SimDuration ProtocolPeriod = 100.Milliseconds;

    private static readonly NegativeControl FewProbers = new(
        "Half of the members crash, so that only half as many probes are sent."
    );

    public static ControlledRow Row { get; } =
        new(
            "SWIM",
            "Each SWIM member probes one random member per period, and 1% of the members crash: the periods "
                + "until the first detection.",
            "Das, Gupta and Motivala, \"SWIM\", DSN 2002, section 3.1: e / (e - 1) on average, for any "
                + "group size",
            Measure,
            FewProbers
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        Tolerance tolerance = experiment.Widen(Tolerance.Share(0.02));
        yield return MeasureDetectionTime(experiment, 100, 1, experiment.Samples(12_000), tolerance);
        yield return MeasureDetectionTime(experiment, 1_000, 10, experiment.Samples(6_000), tolerance);
    }

    /// <summary>
    /// Measures the mean over many failures, of which <paramref name="failed"/> happen together in each run.
    /// </summary>
    private static KnownAnswer MeasureDetectionTime(
        Experiment experiment,
        int members,
        int failed,
        int failures,
        Tolerance tolerance
    ) =>
        experiment.RetryOnFailure(attempt =>
        {
            var periods = new List<double>();
            for (ulong seed = 1; periods.Count < failures * attempt; seed++)
            {
                periods.AddRange(
                    Run(
                        members,
                        experiment.Applies(FewProbers) ? members / 2 : failed,
                        seed + (ulong)attempt * 1_000_000
                    )
                );
            }

            return new KnownAnswer(
                string.Create(CultureInfo.InvariantCulture, $"mean periods, {members} members"),
                Math.E / (Math.E - 1),
                Estimate.Mean(periods),
                tolerance
            );
        });

    /// <summary>
    /// Returns the detection times of one run, in periods. As in the paper's analysis, periods are aligned.
    /// Members crash just before the third period, and a prober suspects an unresponsive member at the end of
    /// the period.
    /// </summary>
    private static IEnumerable<double> Run(int members, int failed, ulong seed)
    {
        using World world = Simulator.Current.CreateWorld(seed);
        var lab = new Place("", "lab", "");
        world.Topology.SetLinks(
            (_, _) => true,
            new LinkProfile { Latency = Distribution.Constant(1.Milliseconds.Nanoseconds) }
        );
        Node[] nodes =
        [
            .. Enumerable
                .Range(0, members)
                .Select(index =>
                    world.Topology.AddNode(string.Create(CultureInfo.InvariantCulture, $"n{index}"), lab)
                ),
        ];
        SwimGroup.Kind.Deploy(
            new ComponentDeployment(world, "group", new GroundTruth(), []),
            new SwimOptions
            {
                Period = ProtocolPeriod,
                ProbeTimeout = 30.Milliseconds,
                Order = ProbeOrder.Random,
                Aligned = true,
            }
        );
        world.RunUntil(SimTime.Zero + ProtocolPeriod * 3 - 1.Milliseconds);
        foreach (Node node in nodes.Take(failed))
        {
            node.Crash();
        }

        SampleSeries detection = world.Metrics.Samples("group", "detection");
        while (detection.Count < failed)
        {
            world.RunUntil(world.Loop.Now + ProtocolPeriod);
        }

        return
        [
            .. detection
                .In(SimTime.Zero, SimTime.MaxValue)
                .Select(length => (double)(length / ProtocolPeriod.Nanoseconds)),
        ];
    }
}
