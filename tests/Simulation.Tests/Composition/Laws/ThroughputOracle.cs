namespace Simulation.Tests.Composition.Laws;

/// <summary>Counts a workload's throughput as the topic <c>measurement</c> defines it.</summary>
/// <param name="successes">The successes that the workload sent before the period's end, in order.</param>
/// <param name="period">The period.</param>
internal sealed class ThroughputOracle(ExportedCall[] successes, Period period)
{
    private readonly int _sent = successes.Count(call => period.Contains(call.Sent));
    private readonly int _inFlight = successes.Count(call => call.Ended >= period.End);

    private double Interval => (double)period.Length / _sent;

    public int Count() => FinishedIn(period) < _sent && FallsBehind() ? FinishedIn(period) : _sent;

    private static double MeanOf(ExportedCall[] group) => group.Average(call => call.Latency);

    private int FinishedIn(Period part) => successes.Count(call => part.Contains(call.Ended));

    private bool FallsBehind()
    {
        IEnumerable<double> drops = successes.Zip(successes[1..], (one, next) =>
            Math.Max(0, one.Ended + Math.Min(next.Sent - one.Sent, Interval) - next.Ended)
        );
        double noise = 5 * Math.Sqrt(drops.Sum(drop => drop * drop) / successes.Length);
        int size = Math.Max(1, (int)Math.Min(Math.Pow(noise / Interval, 2), (_sent + _inFlight) / 12.0));
        double tolerance = Math.Max(noise / Math.Sqrt(size), Interval / 2);

        ExportedCall[][] groups = [.. successes[(successes.Length % size)..].Chunk(size)];
        double fastest = groups.Min(MeanOf);
        bool IsSlow(ExportedCall[] group) => MeanOf(group) > fastest + tolerance;
        ExportedCall[][] streak = groups[(Array.FindLastIndex(groups, group => !IsSlow(group)) + 1)..];
        double[] means = [.. streak.Skip(size > 1 ? 1 : 0).Select(MeanOf).DefaultIfEmpty()];
        bool lasts = streak.Length * size >= _inFlight + (2 * size);
        bool Exceeds(double one, double other) =>
            one - other > Math.Min(tolerance, (MeanOf(groups[^1]) - fastest) / 4);

        int lateReplies = FinishedIn(period with { Start = (period.Start + period.End) / 2 });
        bool isStep = lasts && !Exceeds(means.Max(), means[0]) && !Exceeds(means.Max(), means[^1]);
        bool isStalled =
            groups.Any(group => IsSlow(group) && group.Any(call => call.Ended >= period.End))
            && lateReplies < Math.Max((_sent / 2.0) - (1.5 * Math.Sqrt(_sent)), _sent / 4.0);
        bool hasQueue = Exceeds(means[^1], means[0]) || (lasts && Exceeds(means[0], means[^1]));
        return !isStep && (isStalled || (hasQueue && !IsWorkedOff(streak[0][0].Sent)));
    }

    private bool IsWorkedOff(long since)
    {
        long[] replies = [.. successes.Select(call => call.Ended).Where(time => time >= since)];
        return since > period.Start && replies.Max() - since <= replies.Length * Interval;
    }
}
