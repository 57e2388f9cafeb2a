using Simulation.Checkers;
using Simulation.Components;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;
using Simulation.Results.Statistics;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Headlines;

/// <summary>
/// Measures what reports show first: the client metrics, the headlines that component kinds declare, and the metrics
/// that expectations use. It only reads the recorded data, so it cannot change a run.
/// </summary>
internal sealed class HeadlineMeasurer
{
    /// <summary>The maximum number of declared charts. Charts for expectations are not limited.</summary>
    private const int DeclaredSeriesMax = 40;

    /// <summary>The models that imply every model of the row for the observed consistency.</summary>
    private static readonly string[] StrongestModels = ["linearizable", "strict-serializable"];

    private readonly ScenarioCell _cell;
    private readonly RunFacts _facts;
    private readonly RunResult _result;
    private readonly Window _measured;
    private readonly SeriesSampler _sampler;
    private readonly HeadlineDoubts _doubts;
    private readonly RunMeasurements _builtIn;
    private readonly ILookup<string, MetricSeries> _seriesByMetric;
    private readonly OrderedDictionary<string, HeadlineOutcome> _values = new(StringComparer.Ordinal);
    private readonly OrderedDictionary<string, SeriesOutcome> _series = new(StringComparer.Ordinal);
    private readonly List<EventsOutcome> _events = [];
    private readonly List<string> _notes = [];
    private readonly HashSet<string> _unusedComponents = new(StringComparer.Ordinal);
    private int _tableRowCount;

    private HeadlineMeasurer(ScenarioCell cell, RunFacts facts, RunResult result)
    {
        (_cell, _facts, _result) = (cell, facts, result);
        _measured = new Window(SimTime.Zero + cell.Options.Warmup, cell.End);
        _sampler = new SeriesSampler(_measured, facts.Script);
        _doubts = new(cell, result);
        _builtIn = new RunMeasurements(facts, result.Models, result.Workloads, result.Slos);
        _seriesByMetric = facts.Series.ToLookup(
            series => $"{series.Identity.Component}.{series.Identity.Metric}",
            StringComparer.Ordinal
        );
    }

    /// <summary>Returns the result with its headline metrics, series and listed events.</summary>
    /// <param name="result">The result so far.</param>
    /// <param name="cell">The cell that was run.</param>
    /// <param name="facts">The run's recorded data.</param>
    /// <param name="expectations">The expectations of all designs, so that each is measured in every design.</param>
    public static RunResult AddTo(
        RunResult result,
        ScenarioCell cell,
        RunFacts facts,
        IEnumerable<WindowedExpectation> expectations
    )
    {
        var measurer = new HeadlineMeasurer(cell, facts, result);
        foreach (ScriptSeries series in facts.Script?.Metrics.Where(one => one.IsReachable) ?? [])
        {
            measurer.AddScriptMetric(series);
        }

        IEnumerable<HeadlineOutcome> roles = LeaderHeadlines.Measure(measurer._builtIn, measurer._measured);
        foreach (HeadlineOutcome one in result.Workloads.SelectMany(measurer.MeasureWorkload).Concat(roles))
        {
            measurer._values.TryAdd(one.Key, one);
        }

        foreach (PlannedComponent component in cell.Components)
        {
            measurer.AddComponent(component);
        }

        // Dictionaries keep their order, and the metrics of expectations come first in the order of the file.
        string[] expected = [.. expectations.SelectMany(measurer.AddExpectation)];
        IEnumerable<string> keys = expected.Union(measurer._values.Keys, StringComparer.Ordinal);
        return result with
        {
            Headlines = [.. keys.Select(key => measurer._values[key])],
            TableHeadlines = [.. new TableHeadlines(cell, result, measurer._measured).Measure(facts.Series)],
            Series = [.. measurer._series.Values],
            ListedEvents = measurer._events,
            Warnings = [.. result.Warnings.Union(RunWarning.All("late-successes", measurer._notes))],
        };
    }

    private IEnumerable<HeadlineOutcome> MeasureWorkload(WorkloadOutcome workload, int index)
    {
        ClientHeadlines client = new(workload, _builtIn, _result.Workloads.Count == 1);
        IEnumerable<HeadlineOutcome> values = _doubts.Mark(client.Measure(), workload);
        return _cell.Workloads.FirstOrDefault(one => one.Name == workload.Name) is { Lease: not null } options
            ? LockHeadlines
                .Measure(
                    _facts.Records[index],
                    WorkloadPlanner.IsFenced(_cell, options),
                    EvidenceRule.Obstacles(_result).Any(),
                    client
                )
                .Concat(values)
            : values;
    }

    private void AddScriptMetric(ScriptSeries series)
    {
        Window window = series.IncludesWarmup ? _measured with { Start = SimTime.Zero } : _measured;
        foreach (MetricExpression expression in MetricExpression.SummariesOf(series))
        {
            HeadlineOutcome outcome = new(expression.Text, expression.Text, series.Unit)
            {
                IsOfScript = true,
                SeriesKey = AddSeriesOf(expression, expression.Text),
            };
            _values[outcome.Key] = Measure(expression, window, outcome);
        }
    }

    private void AddComponent(PlannedComponent component)
    {
        DeclaredHeadline[] declared =
        [
            .. component
                .Kind.Headlines.Where(one =>
                    !one.IsOptional || _seriesByMetric.Contains($"{component.Name}.{one.Metric}")
                )
                .Select(one => new DeclaredHeadline(component, one)),
        ];
        HeadlineOutcome[] outcomes = [.. declared.Select(Measure)];
        bool isIdle = declared
            .Zip(outcomes)
            .All(pair => pair.First.IsBuiltIn || pair.Second is { Value: null or 0, Text: null });
        if (isIdle && IsUnreferenced(component))
        {
            // A matrix often sends its load to one of several alternative components.
            _unusedComponents.Add(component.Name);
            return;
        }

        foreach ((DeclaredHeadline one, HeadlineOutcome outcome) in declared.Zip(outcomes))
        {
            HeadlineOutcome kept = _values.GetValueOrDefault(outcome.Key) ?? outcome;
            _values[outcome.Key] = kept with
            {
                SeriesKey = kept.SeriesKey ?? AddDeclaredSeries(one),
                LeadsAbove = kept.LeadsAbove ?? one.LeadsAbove,
            };
        }

        Happening[] listed =
        [
            .. MeasuredEvents()
                .Where(happening => declared.Any(one => one.Headline.IsListed && one.Includes(happening))),
        ];
        if (listed.Length > 0)
        {
            _events.Add(new EventsOutcome(component.Name, listed));
        }
    }

    /// <summary>Returns whether a component only serves requests, and no workload or component sends it any.</summary>
    private bool IsUnreferenced(PlannedComponent component) =>
        component.Kind.AcceptedCalls(component.Options) != Components.Calls.CallKinds.None
        && component.Kind.Supports(component.Options, Components.Stores.KvFunction.Read, (_, _) => true)
        && !_cell.Workloads.Any(workload =>
            workload.Target == component.Name || workload.Guards == component.Name
        )
        && !_cell.Components.Any(other => other.Uses.Contains(component.Name));

    private IEnumerable<Happening> MeasuredEvents() =>
        (_facts.Happenings ?? []).Where(one => one.Time >= _measured.Start && one.Time < _measured.End);

    private HeadlineOutcome Measure(DeclaredHeadline declared)
    {
        Headline headline = declared.Headline;
        string label = declared.Qualify(headline.Label);
        var outcome = new HeadlineOutcome(label, label, MetricUnit.Count) { IsAnomaly = headline.IsAnomaly };
        outcome = OwnedBy(declared.IsBuiltIn ? null : declared.Component.Name, outcome);
        if (headline.Metric is null)
        {
            return _facts.Happenings is null
                ? outcome
                : declared.WithEvents(outcome, [.. MeasuredEvents().Where(declared.Includes)]);
        }

        if (declared.ToExpression() is not { } expression)
        {
            return outcome with { Text = $"no {headline.Statistic} of metric '{headline.Metric}'" };
        }

        IEnumerable<MetricSeries> series = _seriesByMetric[expression.Call.Metric];
        (SimTime, SimTime) span = (_measured.Start, _measured.End);
        if (declared.Target is { } target)
        {
            var shortfall = Shortfall.Of(series, _seriesByMetric[target.Call.Metric], span);
            return declared.WithShortfall(outcome, shortfall);
        }

        if (headline.Statistic == HeadlineStatistic.LongestAboveZero)
        {
            return declared.WithShortfall(outcome, Shortfall.AboveZero(series, span));
        }

        if (headline.Statistic == HeadlineStatistic.LastIncrease)
        {
            return outcome with
            {
                Unit = MetricUnit.Duration,
                Value = _sampler.FindLastIncrease(expression, MeasurementsFor(expression))?.Nanoseconds,
            };
        }

        bool includesWarmup = MetricCatalog.Find(expression.Call.Metric) is { IncludesWarmup: true };
        Window window = includesWarmup ? _measured with { Start = SimTime.Zero } : _measured;
        return Measure(expression, window, outcome with { Key = expression.Text });
    }

    private HeadlineOutcome OwnedBy(string? component, HeadlineOutcome outcome) =>
        component is null
            ? outcome
            : outcome with
            {
                Component = component,
                Parent = ComponentGraph.Find(_cell.Components, component)?.Parent,
            };

    private HeadlineOutcome Measure(MetricExpression expression, Window? window, HeadlineOutcome outcome)
    {
        Claim claim = Claims.Of(expression.Call, expression.Unit, expression.Divisor);
        (double? value, MetricReading? measured) =
            window is { } known && known.Start < known.End
                ? expression.Evaluate(MeasurementsFor(expression), known)
                : default;
        return _doubts.Mark(
            OwnedBy(_cell.OwnerOf(expression.Call) ?? claim.Component, outcome) with
            {
                Claim =
                    window?.Start <= _measured.Start && window?.End >= _measured.End
                        ? claim
                        : claim with
                        {
                            IsPartial = true,
                        },
                Fault = claim is { IsPartial: true, Region: null } ? null : window?.Fault,
                Unit = expression.ResultUnit,
                Value = value,
                Text = measured is MetricReading.Endless ? DeclaredHeadline.Never : null,
                IsLowerBound = measured is MetricReading.AtLeast,
                IsTotal = expression.IsTotal,
            },
            window
        );
    }

    /// <summary>Adds the value and the series of an expectation's metric, and returns the keys of its values.</summary>
    private List<string> AddExpectation(WindowedExpectation expectation)
    {
        string part = expectation.Part.Length == 0 ? "" : " " + expectation.Part;
        List<string> keys = expectation.Expectation switch
        {
            Expectation.Compare one => AddComparison(MetricExpression.Of(one), expectation.Window, part),
            Expectation.IsNotModel model => AddModel(model.Workload, model.Model),
            Expectation.AlertFired fired => AddAlert(fired.Alert, expectation.Window, part),
            Expectation.AlertQuiet quiet => AddAlert(quiet.Alert, expectation.Window, part),
            _ => [],
        };
        if (keys is [.., string measured])
        {
            _values[measured] = _doubts.WithVerdict(_values[measured], expectation);
        }

        if (expectation.Label is { } label && keys is [.., string own])
        {
            _values[own] = _values[own] with { TableRow = (_tableRowCount++, label) };
        }

        return keys;
    }

    /// <summary>
    /// Adds the verdict on a model that a design is expected to violate, unless another row shows it.
    /// </summary>
    private List<string> AddModel(string workload, string model)
    {
        bool isObservedConsistency =
            ConsistencyModels.Find(model) is { } asked
            && StrongestModels.Any(name =>
                name == asked.Name || ConsistencyModels.Implies(ConsistencyModels.Find(name)!, asked)
            );
        if (
            isObservedConsistency
            || _values.Values.Any(one => one.IsVerdict)
            || _result.Models.FirstOrDefault(one => one.Workload == workload && one.Model == model)
                is not { } verdict
        )
        {
            return [];
        }

        HeadlineOutcome outcome = ClientHeadlines.OfVerdict(verdict);
        _values[outcome.Key] = outcome;
        return [outcome.Key];
    }

    private List<string> AddAlert(string alert, Window? window, string part)
    {
        string key = $"alert({alert}){part}";
        SimDuration? delay = window is { } known ? _builtIn.FirstFired(alert, known) - known.Start : null;
        _values[key] = new HeadlineOutcome(key, $"time until alert {alert}{part}", MetricUnit.Duration)
        {
            Alert = alert,
            Value = delay?.Nanoseconds,
            Text = window is not null && delay is null ? DeclaredHeadline.Never : null,
            IsExpected = true,
        };
        return [key];
    }

    private List<string> AddComparison(MetricExpression expression, Window? window, string part)
    {
        if (_cell.OwnerOf(expression.Call) is { } owner && _unusedComponents.Contains(owner))
        {
            return [];
        }

        expression = _result.Workloads.Count == 1 ? expression.Without("workload") : expression;
        HeadlineOutcome? wholeRun = _values.GetValueOrDefault(expression.Text);
        string label = wholeRun?.Label ?? LabelOf(expression);
        string? seriesKey = AddSeriesOf(expression, label);
        string key = expression.Text + part;
        HeadlineOutcome outcome = _values.GetValueOrDefault(key)
            ?? Measure(
                expression,
                window,
                new HeadlineOutcome(key, label + part, expression.ResultUnit)
                {
                    IsAnomaly = wholeRun?.IsAnomaly == true,
                }
            );
        _values[key] = outcome;
        if (
            window is { } known
            && LateSuccesses.Describe(expression, outcome.Label, known, _builtIn) is { } note
        )
        {
            _notes.Add(note);
        }

        // The headlines of the same metric summarize what the expectation checks, so they come before it.
        List<string> keys =
        [
            .. _values
                .Values.Where(one =>
                    one.Key == expression.Text || (seriesKey is not null && one.SeriesKey == seriesKey)
                )
                .Select(one => one.Key),
            key,
        ];
        keys.ForEach(one => _values[one] = _values[one] with { IsExpected = true, SeriesKey = seriesKey });
        return keys;
    }

    private string? AddSeriesOf(MetricExpression expression, string label)
    {
        // In a chart's short steps, 'served' would mostly show the latency.
        if (expression.Call.Metric == LateSuccesses.Served)
        {
            expression = expression with
            {
                Call = expression.Call with { Metric = LateSuccesses.Availability },
            };
            label = expression.Label;
        }

        return SeriesSampler.CanSample(expression) && !_sampler.IsOnlyAfterLoad(expression)
            ? AddSeries(expression, label)
            : null;
    }

    /// <summary>Names a metric that is no headline. A gauge takes the name of its headline or chart.</summary>
    private string LabelOf(MetricExpression expression) =>
        expression is { Divisor: null, Call.Aggregate: { } aggregate }
        && _series.GetValueOrDefault(expression.Call.Metric) is { Component.Length: > 0 } gauge
            ? (
                _values
                    .GetValueOrDefault(
                        (expression with { Call = expression.Call with { Filters = [] } }).Text
                    )
                    ?.Label
                ?? gauge.Title.Insert(
                    gauge.Component.Length + 1,
                    " " + aggregate.ToString().ToLowerInvariant()
                )
            ) + expression.FilterSuffix
            : expression.Label;

    private string? AddDeclaredSeries(DeclaredHeadline declared)
    {
        if (
            declared.Headline.ChartTitle is not { } title
            || declared.ToExpression() is not { } expression
            || !SeriesSampler.CanSample(expression)
            || _series.Count >= DeclaredSeriesMax
        )
        {
            return null;
        }

        string key = AddSeries(expression, declared.Qualify(title));
        _series[key] = _series[key] with
        {
            Component = declared.IsBuiltIn ? "" : declared.Component.Name,
            Caption = title,
            Target = declared.Target is { } target ? _sampler.Sample(target, MeasurementsFor(target)) : [],
        };
        return key;
    }

    /// <summary>Samples an expression unless it already has a series, and returns the key of the series.</summary>
    private string AddSeries(MetricExpression expression, string title)
    {
        // One chart of a gauge shows its minimum, mean and maximum.
        bool isGauge =
            expression.Divisor is null
            && _seriesByMetric[expression.Call.Metric].FirstOrDefault() is LevelSeries;
        string key = isGauge ? expression.Call.Metric + expression.FilterSuffix : expression.Text;
        if (!_series.ContainsKey(key))
        {
            _series[key] = new SeriesOutcome(
                key,
                expression.IsTotal ? title + ", cumulative" : title,
                expression.ResultUnit,
                _sampler.Step,
                _sampler.Sample(expression, MeasurementsFor(expression))
            )
            {
                IsCumulative = expression.IsTotal,
            };
        }

        return key;
    }

    /// <summary>Returns measurements with only the series that an expression needs, so that sampling is fast.</summary>
    private RunMeasurements MeasurementsFor(MetricExpression expression)
    {
        string?[] both = [expression.Call.Metric, expression.Divisor?.Metric];
        string[] names = [.. both.OfType<string>().Distinct()];
        RunFacts facts = _facts with { Series = [.. names.SelectMany(name => _seriesByMetric[name])] };
        return names.Any(name => MetricCatalog.Find(name) is not null)
            ? _builtIn
            : new RunMeasurements(facts, _result.Models, _result.Workloads, _result.Slos);
    }
}
