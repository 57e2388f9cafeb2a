namespace Simulation.Components;

/// <summary>
/// A key metric of a component, such as consumer lag or the cache hit ratio, which covers the run after the warm-up.
/// The first table of a report has an extension's first headline and its anomalies. The HTML report has the others.
/// </summary>
/// <remarks>
/// A metric name refers to one of the kind's <see cref="ComponentKind.Metrics"/>. If the kind has no such metric, it
/// refers to a built-in metric of the whole run, such as <c>availability</c> or <c>missed_writes</c>.
/// </remarks>
public sealed record Headline
{
    private Headline(string label, HeadlineStatistic statistic) => (Label, Statistic) = (label, statistic);

    /// <summary>The name in reports, as a lower-case noun phrase without the component's name.</summary>
    public string Label { get; }

    /// <summary>The function that reduces the metric or the events to one value.</summary>
    public HeadlineStatistic Statistic { get; }

    /// <summary>The metric's name, or null if the headline is about events.</summary>
    public string? Metric { get; private init; }

    /// <summary>The divisor of a quotient, or the target of a shortfall. Null for other statistics.</summary>
    public string? SecondMetric { get; private init; }

    /// <summary>The names of the events, from <see cref="ComponentKind.Events"/>. Empty for a metric.</summary>
    public IReadOnlyList<string> EventNames { get; private init; } = [];

    /// <summary>The title of the chart over time, or null if there is no chart.</summary>
    public string? ChartTitle { get; private init; }

    /// <summary>Whether any value above zero is a correctness problem, such as lost messages.</summary>
    public bool IsAnomaly { get; private init; }

    /// <summary>Whether reports list each event with its time, and mark it on the component's charts.</summary>
    public bool IsListed { get; private init; }

    /// <summary>Whether reports omit the headline if the component does not record its metric.</summary>
    internal bool IsOptional { get; private init; }

    /// <summary>The value above which the first table has the headline, or null if it does not lead.</summary>
    internal double? LeadsAbove { get; private init; }

    /// <summary>Declares the total of a counter, or the value of a built-in metric that needs no aggregate.</summary>
    public static Headline Total(string label, string metric) =>
        new(label, HeadlineStatistic.Total) { Metric = metric };

    /// <summary>Declares the maximum of a gauge or of samples.</summary>
    public static Headline Max(string label, string metric) =>
        new(label, HeadlineStatistic.Max) { Metric = metric };

    /// <summary>Declares the mean of samples, or the time-weighted mean of a gauge summed over its labels.</summary>
    public static Headline Mean(string label, string metric) =>
        new(label, HeadlineStatistic.Mean) { Metric = metric };

    /// <summary>Declares the median of samples.</summary>
    public static Headline P50(string label, string metric) =>
        new(label, HeadlineStatistic.P50) { Metric = metric };

    /// <summary>Declares the 99th percentile of samples.</summary>
    public static Headline P99(string label, string metric) =>
        new(label, HeadlineStatistic.P99) { Metric = metric };

    /// <summary>Declares the number of samples.</summary>
    public static Headline SampleCount(string label, string metric) =>
        new(label, HeadlineStatistic.SampleCount) { Metric = metric };

    /// <summary>Declares the time at which a counter last increased, such as the time of the last eviction.</summary>
    public static Headline LastIncrease(string label, string counter) =>
        new(label, HeadlineStatistic.LastIncrease) { Metric = counter };

    /// <summary>Declares one counter as a percentage of another, such as hits of lookups.</summary>
    public static Headline Percentage(string label, string part, string whole) =>
        new(label, HeadlineStatistic.Percentage) { Metric = part, SecondMetric = whole };

    /// <summary>Declares one counter divided by another, such as attempts per call.</summary>
    public static Headline Quotient(string label, string dividend, string divisor) =>
        new(label, HeadlineStatistic.Quotient) { Metric = dividend, SecondMetric = divisor };

    /// <summary>
    /// Declares the longest period in which a gauge was below a target gauge with the same labels, such as ready pods
    /// below desired pods. Its chart shows both gauges.
    /// </summary>
    public static Headline LongestShortfall(string label, string gauge, string target) =>
        new(label, HeadlineStatistic.LongestShortfall) { Metric = gauge, SecondMetric = target };

    /// <summary>Declares the longest period in which a gauge was above zero, such as offline partitions.</summary>
    public static Headline LongestAboveZero(string label, string gauge) =>
        new(label, HeadlineStatistic.LongestAboveZero) { Metric = gauge };

    /// <summary>Declares the time at which a gauge last returned to a target gauge with the same labels.</summary>
    public static Headline ShortfallEnd(string label, string gauge, string target) =>
        new(label, HeadlineStatistic.ShortfallEnd) { Metric = gauge, SecondMetric = target };

    /// <summary>Declares the number of times that the component's processes emitted any of the events.</summary>
    public static Headline EventCount(string label, params IReadOnlyList<string> events) =>
        new(label, HeadlineStatistic.EventCount) { EventNames = events };

    /// <summary>Declares which of the events came last and when, such as the outcome of a rollout.</summary>
    public static Headline LastEvent(string label, params IReadOnlyList<string> events) =>
        new(label, HeadlineStatistic.LastEvent) { EventNames = events, IsListed = true };

    /// <summary>Adds a chart of the metric over time.</summary>
    /// <param name="title">The chart's title. Default: the label.</param>
    public Headline Charted(string? title = null) => this with { ChartTitle = title ?? Label };

    /// <summary>Marks any value above zero as a correctness problem, which reports always show in red.</summary>
    public Headline AsAnomaly() => this with { IsAnomaly = true };

    /// <summary>Lists each event with its time, and marks it on the component's charts.</summary>
    public Headline Listed() => this with { IsListed = true };

    /// <summary>Adds the headline to the first table if its value exceeds a threshold in any design.</summary>
    internal Headline Leading(double above = 0) => this with { LeadsAbove = above };

    /// <summary>Shows the headline only for components whose options make them record its metric.</summary>
    internal Headline IfRecorded() => this with { IsOptional = true };
}

/// <summary>The function behind a <see cref="Headline"/>. Each has a factory method of the same name there.</summary>
public enum HeadlineStatistic
{
    /// <summary>The total of a counter.</summary>
    Total,

    /// <summary>The maximum.</summary>
    Max,

    /// <summary>The mean.</summary>
    Mean,

    /// <summary>The median.</summary>
    P50,

    /// <summary>The 99th percentile.</summary>
    P99,

    /// <summary>The number of samples.</summary>
    SampleCount,

    /// <summary>The time at which a counter last increased.</summary>
    LastIncrease,

    /// <summary>One counter as a percentage of another.</summary>
    Percentage,

    /// <summary>One counter divided by another.</summary>
    Quotient,

    /// <summary>The longest period in which a gauge was below its target.</summary>
    LongestShortfall,

    /// <summary>The longest period in which a gauge was above zero.</summary>
    LongestAboveZero,

    /// <summary>The time at which a gauge last returned to its target.</summary>
    ShortfallEnd,

    /// <summary>The number of events.</summary>
    EventCount,

    /// <summary>The name and time of the last event.</summary>
    LastEvent,
}
