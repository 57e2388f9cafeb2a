namespace Simulation.Tests.Agreement;

/// <summary>The stale reads of a service's run.</summary>
/// <param name="Percent">The percentage of successful reads that were stale.</param>
/// <param name="StandardError">The sampling error of that percentage, in percentage points.</param>
internal sealed record Staleness(double Percent, double StandardError)
{
    /// <summary>
    /// Sampling alone rarely makes two runs differ by more standard errors than this. The 5 points that are allowed
    /// for the hit ratio are as many, for 1,800 lookups of which half hit.
    /// </summary>
    private const double StandardErrorsMax = 3;

    /// <summary>
    /// Counts the stale reads after the warm-up. Stale entries arise independently, but each serves many reads. So the
    /// count is a compound Poisson variable, whose variance is the sum of the squares of the entries' read counts.
    /// </summary>
    public static Staleness Of(ServiceRequest[] requests, double warmupSeconds)
    {
        ILookup<string, ServiceRequest> writes = requests
            .Where(one => one.Ok && one.IsWrite)
            .ToLookup(one => one.Key);
        ServiceRequest[] reads =
        [
            .. requests.Where(one => one.Ok && !one.IsWrite && one.Sent >= warmupSeconds),
        ];
        int[] counts =
        [
            .. reads
                .Where(read => IsStale(read, writes[read.Key]))
                .CountBy(read => (read.Key, read.Value))
                .Select(entry => entry.Value),
        ];
        double percentPerRead = 100.0 / Math.Max(1, reads.Length);
        return new(
            Math.Round(percentPerRead * counts.Sum(), 3),
            Math.Round(percentPerRead * Math.Sqrt(counts.Sum(count => count * count)), 3)
        );
    }

    /// <summary>Returns whether sampling error explains the difference from another run.</summary>
    public bool IsSameAs(Staleness other) =>
        Math.Abs(Percent - other.Percent)
        <= StandardErrorsMax * double.Hypot(StandardError, other.StandardError);

    /// <summary>
    /// Returns whether one of a key's acknowledged writes lies wholly between the read value's write and the read.
    /// Concurrent writes have no order, and an unacknowledged write may take effect at any later time.
    /// </summary>
    private static bool IsStale(ServiceRequest read, IEnumerable<ServiceRequest> writes)
    {
        double written =
            read.Value == ServiceRequest.InitialValue
                ? double.NegativeInfinity
                : writes.FirstOrDefault(write => write.Value == read.Value)?.Ended ?? double.PositiveInfinity;
        return writes.Any(write => written < write.Sent && write.Ended < read.Sent);
    }
}
