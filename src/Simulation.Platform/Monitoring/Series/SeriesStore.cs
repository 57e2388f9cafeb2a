namespace Simulation.Platform.Monitoring.Series;

/// <summary>A monitoring server's in-memory time series database.</summary>
internal sealed class SeriesStore
{
    private readonly Dictionary<string, List<StoredSeries>> _byName = new(StringComparer.Ordinal);
    private readonly Dictionary<SeriesName, StoredSeries> _byLabels = [];

    /// <summary>Caches the resolved series of each recurring list instance.</summary>
    private readonly Dictionary<IReadOnlyList<SeriesName>, StoredSeries[]> _byNameList = new(
        ReferenceEqualityComparer.Instance
    );

    private readonly List<StoredSeries> _allSeries = [];

    public int Count => _allSeries.Count;

    /// <summary>Returns the series with a metric name, in order of creation.</summary>
    public IReadOnlyList<StoredSeries> FindByName(string name) => _byName.GetValueOrDefault(name) ?? [];

    /// <summary>Returns a series, creating it if necessary.</summary>
    public StoredSeries GetOrAdd(SeriesName name)
    {
        if (!_byLabels.TryGetValue(name, out StoredSeries? series))
        {
            series = new StoredSeries(name);
            _byLabels.Add(name, series);
            _allSeries.Add(series);
            if (!_byName.TryGetValue(name.Name, out List<StoredSeries>? named))
            {
                _byName.Add(name.Name, named = []);
            }

            named.Add(series);
        }

        return series;
    }

    /// <summary>Appends samples and returns the number rejected as out of order.</summary>
    public int Add(SampleBatch batch)
    {
        if (!_byNameList.TryGetValue(batch.Names, out StoredSeries[]? series))
        {
            series = [.. batch.Names.Select(GetOrAdd)];
            _byNameList.Add(batch.Names, series);
        }

        int late = 0;
        for (int index = 0; index < series.Length; index++)
        {
            late += series[index].TryAppend(batch.Time, batch.Values[index]) ? 0 : 1;
        }

        return late;
    }

    /// <summary>Deletes samples up to the given time.</summary>
    public void Trim(long until)
    {
        foreach (StoredSeries series in _allSeries)
        {
            series.Trim(until);
        }
    }
}
