using System.Globalization;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Consensus;

/// <summary>Checks Raft's election time on a wide-area network.</summary>
internal static class WideAreaElections
{
    private const int ElectionsMax = 10_000;

    private static readonly NegativeControl NarrowTimeouts = new(
        "Election timeouts range from 300 to 350 ms."
    );

    public static ControlledRow Row { get; } =
        new(
            "RAFT-2",
            "Raft with five servers, a latency of 30 to 40 ms and election timeouts of 300 to 600 ms: the "
                + "time to elect a leader.",
            "Ongaro, \"Consensus: Bridging Theory and Practice\", Stanford 2014, section 9.4",
            Measure,
            NarrowTimeouts
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment) =>
        MeasureElectionTimes(1, 475, 1_500, experiment)
            .Concat(MeasureElectionTimes(2, 650, 3_000, experiment));

    private static IEnumerable<KnownAnswer> MeasureElectionTimes(
        int failed,
        double mean,
        double bound,
        Experiment experiment
    )
    {
        int elections = experiment.Samples(ElectionsMax);
        var groups = new ElectionGroups
        {
            AvailableServers = 5 - failed,
            Latency = new Uniform(30_000_000, 40_000_000),
            TimeoutMin = 300.Milliseconds,
            TimeoutMax = (experiment.Applies(NarrowTimeouts) ? 350 : 600).Milliseconds,
            ObservedFor = 20.Seconds,
            ElectionCount = elections,
        };
        // A group that elected no leader counts with the whole observation time.
        double[] times =
        [
            .. groups
                .Run()
                .Select(election => election.After)
                .Concat(Enumerable.Repeat(groups.ObservedFor, elections))
                .Take(elections)
                .Select(time => time.Nanoseconds / 1e6)
                .Order(),
        ];
        string failures = string.Create(CultureInfo.InvariantCulture, $"{failed} failed");
        yield return new KnownAnswer(
            $"mean ms, {failures}",
            mean,
            Estimate.Mean(times),
            experiment.Widen(Tolerance.Share(0.05))
        );
        yield return new KnownAnswer(
            $"p99.9 ms, {failures}",
            bound,
            Estimate.IndependentQuantile(times, 0.999),
            experiment.Widen(Tolerance.Below)
        );
    }
}
