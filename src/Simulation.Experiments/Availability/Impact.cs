namespace Simulation.Experiments.Availability;

/// <summary>The cost of one failure to one workload, as a fixed part and a part that lasts until the repair.</summary>
/// <param name="Share">The fraction of requests that keep failing until the repair.</param>
/// <param name="Seconds">
/// The further downtime, such as that of the failover and of the failback. It is negative if the errors start late.
/// </param>
internal sealed record Impact(double Share, double Seconds)
{
    /// <summary>The impact of a failure that no request notices.</summary>
    public static Impact None { get; } = new(0, 0);

    /// <summary>The fixed part of the destroyed writes. It is negative if a steady loss starts late.</summary>
    public double Writes { get; init; }

    /// <summary>The rate at which writes are destroyed until the repair, as in a split brain.</summary>
    public double WritesPerSecond { get; init; }

    /// <summary>For a pair, what lasts from the repair of the earlier failure until that of the later one.</summary>
    public Impact? Remainder { get; init; }

    /// <summary>
    /// Whether a pair destroys writes from well before its second failure, as when a stale replica takes over. Their
    /// number grows with the time between the failures, so <see cref="Writes"/> is a lower bound.
    /// </summary>
    public bool DestroysOldWrites { get; init; }

    /// <summary>Whether every request fails until the repair.</summary>
    public bool IsTotal => Share >= 1;

    /// <summary>Returns the seconds of downtime if the repair takes the given number of seconds.</summary>
    public double DowntimeIn(double seconds) => Math.Max(0, Seconds + (Share * seconds));

    /// <summary>Returns the destroyed writes if the repair takes the given number of seconds.</summary>
    public double WritesIn(double seconds) => Math.Max(0, Writes + (WritesPerSecond * seconds));

    /// <summary>Returns the impact if the errors stop by themselves after the given number of seconds.</summary>
    public Impact EndingAfter(double seconds) => this with { Share = 0, Seconds = DowntimeIn(seconds) };

    /// <summary>Returns the mean of several measurements.</summary>
    public static Impact MeanOf(IReadOnlyList<Impact> all) =>
        new(all.Average(one => one.Share), all.Average(one => one.Seconds))
        {
            Writes = all.Average(one => one.Writes),
            WritesPerSecond = all.Average(one => one.WritesPerSecond),
        };
}
