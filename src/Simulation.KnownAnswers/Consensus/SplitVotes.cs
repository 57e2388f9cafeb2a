using System.Globalization;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Consensus;

/// <summary>Checks the probability of a split vote in Raft's first election after a leader crash.</summary>
internal static class SplitVotes
{
    private static readonly SimDuration TimeoutRange = 100.Milliseconds;

    private static readonly NegativeControl NarrowTimeouts = new(
        "The election timeout range is a quarter as wide."
    );

    public static ControlledRow Row { get; } =
        new(
            "RAFT-1",
            "Raft with five servers and a fixed one-way latency, given as a fraction of the timeout range: "
                + "the probability that the first election ends in a split vote.",
            "Ongaro, \"Consensus: Bridging Theory and Practice\", Stanford 2014, chapter 9",
            Measure,
            NarrowTimeouts
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        // Rarer events need more elections. The rarest case is checked against its confidence interval.
        yield return MeasureSplitVoteRate(
            experiment,
            4,
            1,
            0.000592,
            experiment.Samples(300_000),
            experiment.Widen(Tolerance.InInterval)
        );
        yield return MeasureSplitVoteRate(
            experiment,
            4,
            10,
            0.0523,
            experiment.Samples(300_000),
            experiment.Widen(Tolerance.Share(0.02))
        );
        yield return MeasureSplitVoteRate(
            experiment,
            4,
            20,
            0.1808,
            experiment.Samples(100_000),
            experiment.Widen(Tolerance.Share(0.02))
        );
        yield return MeasureSplitVoteRate(
            experiment,
            3,
            1,
            0.0297,
            experiment.Samples(300_000),
            experiment.Widen(Tolerance.Share(0.02))
        );
        yield return MeasureSplitVoteRate(
            experiment,
            3,
            10,
            0.2710,
            experiment.Samples(100_000),
            experiment.Widen(Tolerance.Share(0.02))
        );
        yield return MeasureSplitVoteRate(
            experiment,
            3,
            20,
            0.4880,
            experiment.Samples(60_000),
            experiment.Widen(Tolerance.Share(0.02))
        );
    }

    private static KnownAnswer MeasureSplitVoteRate(
        Experiment experiment,
        int available,
        int latencyPercent,
        double published,
        int elections,
        Tolerance tolerance
    )
    {
        SimDuration latency = TimeoutRange * latencyPercent / 100;
        var groups = new ElectionGroups
        {
            AvailableServers = available,
            Latency = Distribution.Constant(latency.Nanoseconds),
            TimeoutMin = TimeoutRange,
            TimeoutMax =
                TimeoutRange + (experiment.Applies(NarrowTimeouts) ? TimeoutRange / 4 : TimeoutRange),
            // The last first-term vote is requested after two ranges and counted two latencies later.
            ObservedFor = TimeoutRange * 2 + latency * 2 + 1.Milliseconds,
            ElectionCount = elections,
        };
        long unsplit = groups.Run().LongCount(election => election.IsFirstTerm);
        return new KnownAnswer(
            string.Create(
                CultureInfo.InvariantCulture,
                $"P(split), {available} of 5 up, latency {latencyPercent / 100.0:0.00}"
            ),
            published,
            Estimate.Proportion(elections - unsplit, elections),
            tolerance
        );
    }
}
