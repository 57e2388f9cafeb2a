using Simulation.Platform.Monitoring.Alerts;
using Simulation.Platform.Monitoring.Queries;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Monitoring;

/// <summary>The times at which alerts became pending, as of <c>Time</c>, like <c>ALERTS_FOR_STATE</c>.</summary>
internal sealed record SavedAlerts(
    long Time,
    IReadOnlyList<(string Name, LabelSet Labels, long ActiveSince)> Active
);

/// <summary>What an evaluation of the rules leaves on disk.</summary>
internal sealed record EvaluationRecord(
    long Time,
    IReadOnlyList<(SeriesName Name, double Value)> Recorded,
    SavedAlerts Alerts
);

/// <summary>Evaluates a server's recording and alerting rules as one rule group. Times are in milliseconds.</summary>
/// <remarks>Source: Prometheus, rules/group.go.</remarks>
internal sealed class RuleEvaluator(MonitoringOptions options, SeriesStore store)
{
    /// <summary>The longest outage after which alerts are restored (<c>rules.alert.for-outage-tolerance</c>).</summary>
    private const long OutageToleranceMs = 3_600_000;

    private readonly MonitoringQueries _queries = MonitoringQueries.GetOrCreate(options);
    private readonly HashSet<Query> _failingQueries = new(ReferenceEqualityComparer.Instance);
    private SavedAlerts? _alertsToRestore;
    private int _evaluationCount;

    public IReadOnlyList<AlertRule> Alerts { get; } =
    [
        .. options.Alerts.Select(alert => new AlertRule(
            alert.Name,
            MonitoringQueries.ToMilliseconds(alert.For),
            MonitoringQueries.ToMilliseconds(alert.Keep)
        )),
    ];

    /// <summary>
    /// Called with the name and the cause each time that a rule cannot be evaluated. The flag is set unless the
    /// rule's previous evaluation also failed.
    /// </summary>
    public Action<string, string, bool>? OnFailed { get; init; }

    /// <summary>Loads the result of an evaluation from before a restart.</summary>
    public void Replay(EvaluationRecord record)
    {
        foreach ((SeriesName name, double value) in record.Recorded)
        {
            store.GetOrAdd(name).TryAppend(record.Time, value);
        }

        _alertsToRestore = record.Alerts;
    }

    /// <summary>Evaluates all rules. A rule that fails keeps its previous state.</summary>
    /// <param name="time">The evaluation time.</param>
    /// <param name="onEvaluated">Called for each alert, with whether it was firing before and its changes.</param>
    public EvaluationRecord Evaluate(
        long time,
        Action<AlertRule, bool, IReadOnlyList<AlertChange>> onEvaluated
    )
    {
        var evaluator = new QueryEvaluator(store, time, MonitoringQueries.ToMilliseconds(options.Lookback));
        var recorded = new List<(SeriesName, double)>();
        foreach ((int index, (string name, Query query)) in _queries.Rules.Index())
        {
            if (TryEvaluate(evaluator, name, query, options.Rules[index].Labels) is { } values)
            {
                Record(name, time, values, recorded);
            }
        }

        foreach ((int index, AlertRule alert) in Alerts.Index())
        {
            if (
                TryEvaluate(evaluator, alert.Name, _queries.Alerts[index], options.Alerts[index].Labels) is
                { } values
            )
            {
                onEvaluated(alert, alert.IsFiring, alert.Update(time, values));
            }
        }

        // Restoring waits for the second evaluation, when the targets have been scraped again.
        if (++_evaluationCount == 2 && _alertsToRestore is { } saved)
        {
            _alertsToRestore = null;
            foreach (AlertRule alert in Alerts.Where(_ => time - saved.Time <= OutageToleranceMs))
            {
                alert.Restore(time, saved.Time, saved.Active.Where(one => one.Name == alert.Name));
            }
        }

        return new EvaluationRecord(
            time,
            recorded,
            _alertsToRestore
                ?? new SavedAlerts(time, [.. Alerts.SelectMany(alert => alert.RestorableInstances)])
        );
    }

    private IReadOnlyList<QueryValue>? TryEvaluate(
        QueryEvaluator evaluator,
        string name,
        Query query,
        IReadOnlyList<KeyValuePair<string, string>> labels
    )
    {
        try
        {
            IReadOnlyList<QueryValue> values = evaluator.Evaluate(query);
            if (values.Count > QueryLimits.RuleSeriesMax)
            {
                throw new QueryFailedException(
                    $"the result has more than {QueryLimits.RuleSeriesMax} series"
                );
            }

            foreach ((string label, string value) in labels)
            {
                values = QueryValue.RequireUnique([
                    .. values.Select(one => one with { Labels = one.Labels.With(label, value) }),
                ]);
            }

            _failingQueries.Remove(query);
            return values;
        }
        catch (QueryFailedException failure)
        {
            OnFailed?.Invoke(name, failure.Message, _failingQueries.Add(query));
            return null;
        }
    }

    /// <summary>Stores a recording rule's results, and marks series that it no longer returns as stale.</summary>
    private void Record(
        string name,
        long time,
        IReadOnlyList<QueryValue> values,
        List<(SeriesName, double)> recorded
    )
    {
        foreach (QueryValue value in values)
        {
            var series = new SeriesName(name, value.Labels);
            store.GetOrAdd(series).TryAppend(time, value.Value);
            recorded.Add((series, value.Value));
        }

        foreach (StoredSeries series in store.FindByName(name))
        {
            if (series.MarkStale(time))
            {
                recorded.Add((new SeriesName(name, series.Labels), StoredSeries.StaleMarker));
            }
        }
    }
}
