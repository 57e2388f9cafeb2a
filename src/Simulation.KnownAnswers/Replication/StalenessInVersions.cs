using System.Globalization;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Replication;

/// <summary>Checks the k-staleness of non-expanding partial quorums.</summary>
internal static class StalenessInVersions
{
    private static readonly NegativeControl ExpandingQuorums = new("Writes and reads reach all replicas.");

    public static ControlledRow Row { get; } =
        new(
            "PBS-2",
            "Three replicas. A write reaches only W of them and a read only R: the probability that a read "
                + "returns one of the last k versions.",
            "Bailis et al., \"Probabilistically Bounded Staleness for Practical Partial Quorums\", PVLDB 5(8), "
                + "2012, section 3.1",
            experiment =>
                MeasureStaleness(1, 1, 1.0 / 3, experiment)
                    .Concat(MeasureStaleness(2, 1, 2.0 / 3, experiment)),
            ExpandingQuorums
        );

    /// <summary>
    /// Checks P(one of the last k versions) = 1 - (1 - p)^k, where p is the probability of the latest.
    /// </summary>
    private static IEnumerable<KnownAnswer> MeasureStaleness(
        int writeQuorum,
        int readQuorum,
        double last,
        Experiment experiment
    )
    {
        QuorumFindings Run(int attempt) =>
            new QuorumTrial
            {
                WriteQuorum = writeQuorum,
                ReadQuorum = readQuorum,
                WriteLeg = Distribution.Constant(1_000_000),
                OtherLegs = Distribution.Constant(1_000_000),
                ReadDelays = [SimDuration.Zero],
                PauseBeforeWrite = 50.Milliseconds,
                WriteCount = experiment.Samples(100_000) * attempt,
                Seed = (ulong)attempt,
                HasFixedQuorums = !experiment.Applies(ExpandingQuorums),
            }.Run();

        QuorumFindings findings = Run(1);
        double missed = 1;
        for (int versions = 1; versions <= 3; versions++)
        {
            int most = versions;
            missed *= 1 - last;
            double published = 1 - missed;
            yield return experiment.RetryOnFailure(attempt => new KnownAnswer(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"P(within {most} versions), R={readQuorum} W={writeQuorum}"
                ),
                published,
                (attempt == 1 ? findings : Run(attempt)).FractionWithinVersions(0, most),
                Tolerance.InInterval
            ));
        }
    }
}
