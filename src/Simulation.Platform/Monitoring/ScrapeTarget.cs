using Simulation.Components;
using Simulation.Components.Scrapes;
using Simulation.Kernel.Nodes;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Monitoring;

/// <summary>The scrape state of one replica.</summary>
internal sealed class ScrapeTarget(Component job, ProcessRef replica)
{
    private readonly KeyValuePair<string, string>[] _labels =
    [
        new("job", job.Name),
        new("instance", replica.Name),
    ];

    private Exposition? _exposition;
    private IReadOnlyList<SeriesName> _seriesNames = [];
    private double[] _staleMarkers = [];

    public ProcessRef Replica => replica;

    /// <summary>The series in the last scrape.</summary>
    public IReadOnlyList<SeriesName> SeriesNames => _seriesNames;

    /// <summary>Whether the replica is expected to be running. An autoscaler may have stopped it.</summary>
    public bool IsDiscovered => job.ShouldBeRunning(replica);

    /// <summary>Fires when the next scrape is due.</summary>
    public required ProcessTimer ScrapeTimer { get; init; }

    /// <summary>Fires when a scrape times out.</summary>
    public required ProcessTimer TimeoutTimer { get; init; }

    /// <summary>The id of the latest scrape.</summary>
    public long LastScrapeId { get; set; }

    /// <summary>
    /// The start of the latest scrape in milliseconds, which is the timestamp of its samples.
    /// </summary>
    public long ScrapedAt { get; set; }

    /// <summary>Returns the samples of a successful scrape, including <c>up</c> = 1.</summary>
    public SampleBatch OnSuccess(Scraped answer)
    {
        if (!ReferenceEquals(_exposition, answer.Exposition))
        {
            _exposition = answer.Exposition;
            _seriesNames =
            [
                new SeriesName(MonitoringQueries.UpMetric, LabelSet.Of(_labels)),
                .. _exposition.Series.Select(series => new SeriesName(
                    series.Name,
                    LabelSet.Of([.. series.Labels, .. _labels])
                )),
            ];
            _staleMarkers = [.. _seriesNames.Select(_ => StoredSeries.StaleMarker)];
        }

        return new SampleBatch(ScrapedAt, _seriesNames, [1, .. answer.Values]);
    }

    /// <summary>
    /// Returns the samples of a failed scrape: <c>up</c> = 0, and staleness markers for the rest.
    /// </summary>
    public SampleBatch OnFailure()
    {
        if (_exposition is null)
        {
            _seriesNames = [new SeriesName(MonitoringQueries.UpMetric, LabelSet.Of(_labels))];
            _staleMarkers = [StoredSeries.StaleMarker];
            _exposition = new Exposition([]);
        }

        return new SampleBatch(ScrapedAt, _seriesNames, [0, .. _staleMarkers.Skip(1)]);
    }

    /// <summary>
    /// Returns staleness markers for all series, including <c>up</c>, after the target was removed.
    /// </summary>
    public SampleBatch OnRemoved() => new(ScrapedAt, _seriesNames, _staleMarkers);
}
