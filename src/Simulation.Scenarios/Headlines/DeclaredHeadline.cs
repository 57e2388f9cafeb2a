using System.Globalization;
using Simulation.Components;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;
using Simulation.Results.Statistics;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Headlines;

/// <summary>A headline of a component kind, applied to one component of a scenario.</summary>
internal sealed record DeclaredHeadline(PlannedComponent Component, Headline Headline)
{
    /// <summary>The text of a time that did not come within the run.</summary>
    public const string Never = "never";

    /// <summary>Whether the headline uses a built-in metric of the whole run.</summary>
    public bool IsBuiltIn =>
        Headline.Metric is { } name && FindOwn(name) is null && MetricCatalog.Find(name) is not null;

    /// <summary>See <see cref="Headline.LeadsAbove"/>. A kind that marks no headline leads with its first.</summary>
    public double? LeadsAbove =>
        Component.Kind.Headlines is var all && all.All(one => one.LeadsAbove is null)
            ? (ReferenceEquals(Headline, all[0]) && !IsBuiltIn ? 0 : null)
            : Headline.LeadsAbove;

    /// <summary>Returns a label or title with the component's name in front, unless the metric is built in.</summary>
    public string Qualify(string text) => IsBuiltIn ? text : $"{Component.Name}: {text}";

    /// <summary>Returns the expression behind the headline, or null if it names events or an unknown metric.</summary>
    public MetricExpression? ToExpression() =>
        Headline.Statistic switch
        {
            HeadlineStatistic.Total or HeadlineStatistic.LastIncrease => Aggregated(aggregate: null),
            HeadlineStatistic.Max or HeadlineStatistic.LongestAboveZero => Aggregated(Aggregate.Max),
            HeadlineStatistic.P50 => Aggregated(Aggregate.P50),
            HeadlineStatistic.P99 => Aggregated(Aggregate.P99),
            HeadlineStatistic.SampleCount => Aggregated(Aggregate.Count),
            HeadlineStatistic.Percentage => Divide(MetricUnit.Ratio),
            HeadlineStatistic.Quotient => Divide(MetricUnit.Count),
            HeadlineStatistic.Mean => Aggregated(Aggregate.Mean),
            _ => Target is null ? null : Aggregated(Aggregate.Mean),
        };

    /// <summary>The gauge that a shortfall is measured against, or null for other statistics.</summary>
    public MetricExpression? Target =>
        Headline.Statistic is HeadlineStatistic.LongestShortfall or HeadlineStatistic.ShortfallEnd
            ? Resolve(Headline.SecondMetric, Aggregate.Mean)
            : null;

    /// <summary>Returns whether the headline names an event and one of the component's processes emitted it.</summary>
    public bool Includes(Happening happening) =>
        Headline.EventNames.Contains(happening.Name) && happening.IsFrom(Component.Name);

    private ComponentMetric? FindOwn(string name) =>
        Component.Kind.Metrics.FirstOrDefault(metric => metric.Name == name);

    private MetricExpression? Aggregated(Aggregate? aggregate) => Resolve(Headline.Metric, aggregate);

    private MetricExpression? Divide(MetricUnit resultUnit) =>
        Aggregated(aggregate: null) is { } part
        && Resolve(Headline.SecondMetric, aggregate: null) is { } whole
            ? part with
            {
                Divisor = whole.Call,
                ResultUnit = resultUnit,
            }
            : null;

    /// <summary>Returns null if the metric does not exist or does not support the aggregate.</summary>
    private MetricExpression? Resolve(string? name, Aggregate? aggregate)
    {
        (string Name, MetricUnit Unit, bool NeedsAggregate)? found =
            name is null ? null
            : FindOwn(name) is { } own
                ? ($"{Component.Name}.{name}", own.Unit, own.Shape != MetricShape.Count)
            : MetricCatalog.Find(name) is { } builtIn ? (name, builtIn.Unit, builtIn.IsDistribution)
            : null;
        return found is { } metric && metric.NeedsAggregate == aggregate.HasValue
            ? new MetricExpression(
                new MetricCall(aggregate, metric.Name, []),
                aggregate == Aggregate.Count ? MetricUnit.Count : metric.Unit
            )
            : null;
    }

    /// <summary>Returns an outcome with the longest period of a shortfall, or with its end.</summary>
    public HeadlineOutcome WithShortfall(HeadlineOutcome outcome, Shortfall? shortfall) =>
        (
            shortfall is null ? outcome
            : Headline.Statistic != HeadlineStatistic.ShortfallEnd
                ? outcome with
                {
                    Value = shortfall.Longest.Nanoseconds,
                    IsLowerBound = shortfall.IsOpen,
                }
            : shortfall.IsOpen ? outcome with { Text = Never }
            : outcome with { Value = shortfall.End?.Nanoseconds }
        ) with
        {
            Unit = MetricUnit.Duration,
        };

    /// <summary>Returns an outcome with the count of the events, or with the last one.</summary>
    public HeadlineOutcome WithEvents(HeadlineOutcome outcome, Happening[] events)
    {
        if (Headline.Statistic == HeadlineStatistic.EventCount)
        {
            return outcome with { Value = events.Length, IsTotal = true };
        }

        if (events is not [.., Happening last])
        {
            return outcome;
        }

        string name = last.Name.Replace('-', ' ').Replace(Headline.Label + " ", "", StringComparison.Ordinal);
        double seconds = (last.Time - SimTime.Zero).TotalSeconds;
        return outcome with { Text = string.Create(CultureInfo.InvariantCulture, $"{name} at {seconds:0}s") };
    }
}
