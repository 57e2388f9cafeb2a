using System.Globalization;
using Simulation.Components.Scrapes;
using Simulation.Components.Stores;
using Simulation.Kernel.Time;

namespace Simulation.Services;

/// <summary>
/// The metrics that a service replica exposes to scrapes, which are its responses since start-up and its
/// current load. Requests that never arrived or were abandoned are not counted.
/// </summary>
/// <param name="version">The replica's code version, or empty if there is only one.</param>
internal sealed class ScrapeMetrics(string version)
{
    /// <summary>The default latency buckets of the Prometheus client libraries, in milliseconds.</summary>
    private static readonly long[] LatencyBucketBounds =
    [
        5,
        10,
        25,
        50,
        100,
        250,
        500,
        1_000,
        2_500,
        5_000,
        10_000,
    ];

    private static readonly string[] StatusClasses = ["2xx", "4xx", "5xx"];

    /// <summary>The label that identifies a pod's code version.</summary>
    public const string VersionLabel = "version";

    private readonly long[] _responseCounts = new long[StatusClasses.Length];
    private readonly long[] _bucketCounts = new long[LatencyBucketBounds.Length + 1];
    private long _latencySumNanoseconds;

    /// <summary>The series of a service that has only one version.</summary>
    public static Exposition Unversioned { get; } =
        new([
            .. StatusClasses.Select(code => new ExposedSeries("requests", true, [new("code", code)])),
            .. LatencyBucketBounds.Select(bound =>
                CreateBucketSeries((bound / 1_000m).ToString(CultureInfo.InvariantCulture))
            ),
            CreateBucketSeries("+Inf"),
            new ExposedSeries("latency_sum", true, []),
            new ExposedSeries("latency_count", true, []),
            new ExposedSeries("busy", false, []),
            new ExposedSeries("queue", false, []),
        ]);

    /// <summary>The series that this replica exposes.</summary>
    public Exposition Exposition { get; } = version.Length == 0 ? Unversioned : CreateExposition(version);

    /// <summary>Records a response.</summary>
    public void RecordResponse(KvStatus status, SimDuration latency)
    {
        _responseCounts[
            status switch
            {
                KvStatus.Done or KvStatus.Redirect => 0,
                KvStatus.Mismatch => 1,
                _ => 2,
            }
        ]++;
        int index = 0;
        while (
            index < LatencyBucketBounds.Length && latency.Nanoseconds > LatencyBucketBounds[index] * 1_000_000
        )
        {
            index++;
        }

        _bucketCounts[index]++;
        _latencySumNanoseconds += latency.Nanoseconds;
    }

    /// <summary>Returns the current values for a scrape.</summary>
    /// <param name="scrape">The scrape request.</param>
    /// <param name="busy">The number of requests being processed.</param>
    /// <param name="queued">The number of queued requests.</param>
    public Scraped Collect(Scrape scrape, int busy, int queued)
    {
        double[] values = new double[Unversioned.Series.Count];
        int index = 0;
        foreach (long count in _responseCounts)
        {
            values[index++] = count;
        }

        long below = 0;
        foreach (long count in _bucketCounts)
        {
            below += count;
            values[index++] = below;
        }

        values[index++] = _latencySumNanoseconds / 1e9;
        values[index++] = below;
        values[index++] = busy;
        values[index] = queued;
        return new Scraped(scrape.Number, Exposition, values);
    }

    private static Exposition CreateExposition(string version) =>
        new([
            .. Unversioned.Series.Select(series =>
                series with
                {
                    Labels = [.. series.Labels, new(VersionLabel, version)],
                }
            ),
        ]);

    private static ExposedSeries CreateBucketSeries(string bound) =>
        new("latency_bucket", true, [new("le", bound)]);
}
