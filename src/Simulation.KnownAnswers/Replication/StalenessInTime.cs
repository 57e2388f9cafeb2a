using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Replication;

/// <summary>Checks the t-visibility and the latency of partial quorums.</summary>
internal static class StalenessInTime
{
    private static readonly NegativeControl SlowSingleReads = new(
        "Every message takes 20 ms on average, and reads wait for one replica."
    );

    public static ControlledRow Row { get; } =
        new(
            "PBS-1",
            "Three replicas with LinkedIn's SSD and disk latency profiles: read consistency over time, and "
                + "tail latency. Times are in ms.",
            "Bailis et al., \"Probabilistically Bounded Staleness for Practical Partial Quorums\", PVLDB 5(8), "
                + "2012, sections 5.3 to 5.6",
            Measure,
            SlowSingleReads
        );

    /// <summary>The paper's LNKD-SSD latency profile.</summary>
    internal static Distribution SsdLatency { get; } =
        new Mixture(
            [new Ratio(912_200), new Ratio(87_800)],
            [new Pareto(235_000, 10), new Exponential(602_410)]
        );

    /// <summary>The paper's LNKD-DISK profile for write requests.</summary>
    internal static Distribution SpinningDiskLatency { get; } =
        new Mixture(
            [new Ratio(380_000), new Ratio(620_000)],
            [new Pareto(1_050_000, 1.51), new Exponential(5_464_481)]
        );

    private static PartialQuorum[] PublishedCases { get; } =
    [
        new("SSD", SsdLatency, 1, 1, ReadLatency: 0.66, WriteLatency: 0.66)
        {
            ConsistencyByDelay = [(0, 0.974)],
            ConsistentAfter = 1.85,
        },
        new("SSD", SsdLatency, 1, 2, ReadLatency: 0.66, WriteLatency: 1.63),
        new("SSD", SsdLatency, 2, 1, ReadLatency: 1.63, WriteLatency: 0.65),
        new("DISK", SpinningDiskLatency, 1, 1, ReadLatency: 0.66, WriteLatency: 10.99)
        {
            ConsistencyByDelay = [(0, 0.439), (10, 0.925)],
        },
        // The power-law tail needs many samples for the 0.1% point. Sampling the same distributions without a
        // store gives 52.4 ms (52 to 53), which uses up most of the tolerance.
        new("DISK", SpinningDiskLatency, 1, 1, ReadLatency: null, WriteLatency: null)
        {
            ConsistentAfter = 45.5,
            WriteCount = 300_000,
        },
        new("DISK", SpinningDiskLatency, 1, 2, ReadLatency: 0.65, WriteLatency: 20.97),
        new("DISK", SpinningDiskLatency, 2, 1, ReadLatency: 1.63, WriteLatency: 10.9)
        {
            ConsistentAfter = 13.6,
        },
        new("DISK", SpinningDiskLatency, 2, 2, ReadLatency: null, WriteLatency: null),
    ];

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment) =>
        PublishedCases.SelectMany(quorum =>
            quorum.Measure(experiment, experiment.Applies(SlowSingleReads) ? Misconfigure : trial => trial)
        );

    private static QuorumTrial Misconfigure(QuorumTrial trial) =>
        trial with
        {
            ReadQuorum = 1,
            WriteLeg = new Exponential(20_000_000),
            OtherLegs = new Exponential(20_000_000),
        };
}
