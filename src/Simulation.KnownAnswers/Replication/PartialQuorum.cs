using System.Globalization;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.KnownAnswers.Measuring;

namespace Simulation.KnownAnswers.Replication;

/// <summary>The published results for one quorum configuration with three replicas.</summary>
/// <param name="Name">The name of the latency profile.</param>
/// <param name="WriteLeg">The latency from the coordinator to a replica for writes. The other legs use the
/// SSD profile.</param>
/// <param name="ReadQuorum">R.</param>
/// <param name="WriteQuorum">W.</param>
/// <param name="ReadLatency">The p99.9 read latency in milliseconds, or null if it is not checked.</param>
/// <param name="WriteLatency">The p99.9 write latency in milliseconds, or null if it is not checked.</param>
internal sealed record PartialQuorum(
    string Name,
    Distribution WriteLeg,
    int ReadQuorum,
    int WriteQuorum,
    double? ReadLatency,
    double? WriteLatency
)
{
    private const double TailQuantile = 0.999;

    /// <summary>The times at which staleness is sampled, as multiples of the published time.</summary>
    private static readonly double[] SampleTimeFactors = [0.8, 1.0, 1.15, 1.35, 1.7];

    /// <summary>
    /// The probability that a read returns the latest version, by the time since its acknowledgement.
    /// </summary>
    public IReadOnlyList<(int AfterMilliseconds, double Probability)> ConsistencyByDelay { get; init; } = [];

    /// <summary>
    /// The milliseconds after which 99.9% of reads are consistent, or null if that is not checked.
    /// </summary>
    public double? ConsistentAfter { get; init; }

    /// <summary>The number of writes at full effort.</summary>
    public int WriteCount { get; init; } = 200_000;

    private bool IsStrict => ReadQuorum + WriteQuorum > 3;

    private string Setting =>
        string.Create(CultureInfo.InvariantCulture, $"{Name} R={ReadQuorum} W={WriteQuorum}");

    /// <summary>Runs the store and returns a case for each published value.</summary>
    public IEnumerable<KnownAnswer> Measure(Experiment experiment, Func<QuorumTrial, QuorumTrial> configure)
    {
        QuorumFindings findings = Run(configure, experiment.Samples(WriteCount), seed: 1);
        if (IsStrict)
        {
            yield return new KnownAnswer(
                $"P(latest at 0 ms), {Setting}",
                1,
                findings.FractionWithinVersions(0, 1),
                Tolerance.Exactly
            );
        }

        for (int point = 0; point < ConsistencyByDelay.Count; point++)
        {
            (int after, double probability) = ConsistencyByDelay[point];
            yield return new KnownAnswer(
                string.Create(CultureInfo.InvariantCulture, $"P(latest at {after} ms), {Setting}"),
                probability,
                findings.FractionWithinVersions(point, 1),
                experiment.Widen(Tolerance.Within(0.005))
            );
        }

        if (ConsistentAfter is { } from)
        {
            QuorumFindings FindingsOf(int attempt) =>
                attempt == 1
                    ? findings
                    : Run(configure, experiment.Samples(WriteCount) * attempt, (ulong)attempt);
            yield return experiment.RetryOnFailure(attempt => new KnownAnswer(
                $"time to 99.9% consistent reads, {Setting}",
                from,
                TimeUntilFresh(FindingsOf(attempt), from),
                experiment.Widen(Tolerance.Share(0.2))
            ));
        }

        foreach (KnownAnswer answer in MeasureLatencies(findings, experiment))
        {
            yield return answer;
        }
    }

    private IEnumerable<KnownAnswer> MeasureLatencies(QuorumFindings findings, Experiment experiment)
    {
        (string What, double? Published, List<double> Measured)[] sides =
        [
            ("read", ReadLatency, findings.ReadLatencies),
            ("write", WriteLatency, findings.WriteLatencies),
        ];
        foreach ((string what, double? published, List<double> measured) in sides)
        {
            if (published is { } known)
            {
                yield return new KnownAnswer(
                    $"p99.9 {what} latency, {Setting}",
                    known,
                    Estimate.IndependentQuantile([.. measured.Order()], TailQuantile),
                    experiment.Widen(Tolerance.Share(0.04))
                );
            }
        }
    }

    /// <summary>
    /// Runs the store with pauses long enough for each version to reach all replicas before the next write.
    /// </summary>
    private QuorumFindings Run(Func<QuorumTrial, QuorumTrial> configure, int writes, ulong seed)
    {
        IEnumerable<double> grid = ConsistentAfter is { } from
            ? SampleTimeFactors.Select(share => share * from)
            : [];
        double[] points =
        [
            .. ConsistencyByDelay.Select(fresh => (double)fresh.AfterMilliseconds),
            .. IsStrict ? [0.0] : grid,
        ];
        return configure(
                new QuorumTrial
                {
                    WriteQuorum = WriteQuorum,
                    ReadQuorum = ReadQuorum,
                    WriteLeg = WriteLeg,
                    OtherLegs = StalenessInTime.SsdLatency,
                    ReadDelays =
                    [
                        .. points.DefaultIfEmpty(0).Select(point => new SimDuration((long)(point * 1e6))),
                    ],
                    PauseBeforeWrite = 2.Seconds,
                    WriteCount = writes,
                    Seed = seed,
                }
            )
            .Run();
    }

    /// <summary>
    /// Interpolates the time at which the stale fraction falls to 0.1%. The result is NaN outside the sampled
    /// times.
    /// </summary>
    private Estimate TimeUntilFresh(QuorumFindings findings, double from)
    {
        int first = ConsistencyByDelay.Count;
        double[] stale =
        [
            .. SampleTimeFactors.Select(
                (_, point) => 1 - findings.FractionWithinVersions(first + point, 1).Value
            ),
        ];
        int samples = findings.VersionLags[first].Count;
        double spread = Estimate.Proportion((long)(samples * (1 - TailQuantile)), samples).HalfWidth;
        return new Estimate(
            from * FindCrossing(stale, 1 - TailQuantile),
            from
                * (
                    FindCrossing(stale, 1 - TailQuantile - spread)
                    - FindCrossing(stale, 1 - TailQuantile + spread)
                )
                / 2,
            samples
        );
    }

    private static double FindCrossing(double[] stale, double level)
    {
        for (int point = 1; point < stale.Length; point++)
        {
            if (stale[point - 1] > level && stale[point] <= level)
            {
                double part = (stale[point - 1] - level) / (stale[point - 1] - stale[point]);
                return SampleTimeFactors[point - 1]
                    + part * (SampleTimeFactors[point] - SampleTimeFactors[point - 1]);
            }
        }

        return double.NaN;
    }
}
