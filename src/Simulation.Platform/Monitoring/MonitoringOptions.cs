using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Platform.Monitoring.Queries;

namespace Simulation.Platform.Monitoring;

/// <summary>The options of a <c>monitoring</c> component.</summary>
/// <remarks>
/// Source of names and defaults: Prometheus 3 and Alertmanager documentation, "Configuration".
/// </remarks>
internal sealed record MonitoringOptions : IValidatedOptions
{
    [Option("The node that runs the monitoring server.", Default = "a dedicated node", Names = NameKind.Node)]
    public string? RunsOn { get; init; }

    [Option("The services whose replicas are scraped.", Names = NameKind.Component)]
    public required IReadOnlyList<string> Targets { get; init; }

    [Option("The interval between scrapes of each replica.", Min = "100ms")]
    public SimDuration Scrape { get; init; } = 1.Minutes;

    [Option(
        "The scrape timeout, after which the replica counts as down.",
        Default = "10s, or the scrape interval if that is shorter",
        Min = "1ms"
    )]
    public SimDuration? Timeout { get; init; }

    [Option("The interval at which recording and alerting rules are evaluated.", Min = "100ms")]
    public SimDuration Evaluate { get; init; } = 1.Minutes;

    [Option("The maximum age of the latest sample that still counts as a series' current value.", Min = "1s")]
    public SimDuration Lookback { get; init; } = 5.Minutes;

    [Option("How long samples are retained. Queries cannot see older samples.", Min = "1s")]
    public SimDuration Retention { get; init; } = (15 * 24 * 60).Minutes;

    [Option(
        "The server's memory limit. Each series uses 4 KiB. Above the limit, the server is killed and "
            + "restarts after 10 s. If off, there is no limit.",
        Min = "4KiB"
    )]
    public ByteSize? Memory { get; init; }

    [Option(
        "The maximum number of samples per scrape. A larger scrape fails entirely. If off, there is no "
            + "limit.",
        Min = "1"
    )]
    public int? SampleLimit { get; init; }

    [Option("The recording rules, evaluated in order.")]
    public IReadOnlyList<RecordingOptions> Rules { get; init; } = [];

    [Option("The alerting rules. Each fires for every series that its query returns.")]
    public IReadOnlyList<AlertingOptions> Alerts { get; init; } = [];

    [Option("The grouping and timing of alert notifications, as in Alertmanager.")]
    public NotifyOptions Notify { get; init; } = new();

    /// <summary>The effective scrape timeout.</summary>
    internal SimDuration EffectiveTimeout => Timeout ?? (Scrape < 10.Seconds ? Scrape : 10.Seconds);

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Targets.Count == 0)
        {
            yield return ("targets", "'targets' must name at least one service to scrape");
        }

        if (Timeout > Scrape)
        {
            yield return ("timeout", $"'timeout' must not exceed the scrape interval ({Scrape})");
        }

        if (Alerts.DistinctBy(alert => alert.Name).Count() < Alerts.Count)
        {
            yield return ("alerts", "alert names must be unique");
        }

        if (Rules.DistinctBy(rule => rule.Record).Count() < Rules.Count)
        {
            yield return ("rules", "each rule must record a different series");
        }

        foreach (RecordingOptions rule in Rules.Where(rule => MonitoringQueries.IsScraped(rule.Record)))
        {
            yield return (
                "rules",
                $"'{rule.Record}' is the name of a scraped series: record the rule under another name"
            );
        }
    }

    /// <inheritdoc/>
    public IEnumerable<TextMistake> Mistakes() => MonitoringQueries.GetOrCreate(this).Mistakes;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts()
    {
        foreach ((string key, string name, Query query) in MonitoringQueries.GetOrCreate(this).All)
        {
            if (query.Reach(lookback: 0) > MonitoringQueries.ToMilliseconds(Retention))
            {
                yield return (
                    key,
                    $"the range of '{name}' is longer than the retention: raise 'retention' from "
                        + $"{Retention}"
                );
            }

            if (
                query.Descendants.Any(part =>
                    part is Query.Call { Function.NeedsTwoSamples: true, Arguments: [Query.Range range, ..] }
                    && range.Length < 2 * MonitoringQueries.ToMilliseconds(Scrape)
                )
            )
            {
                yield return (
                    key,
                    $"the range of '{name}' is shorter than two scrape intervals, so it may never see a "
                        + "counter increase"
                );
            }
        }
    }
}

/// <summary>A recording rule in <c>rules</c>.</summary>
internal sealed record RecordingOptions : IValidatedOptions
{
    [Option("The name of the series to record.")]
    public required string Record { get; init; }

    [Option("The PromQL expression to record, such as 'sum(rate(requests[5m]))'.")]
    public required string Expr { get; init; }

    [Option("The labels to add to each recorded series, or to overwrite.")]
    public IReadOnlyList<KeyValuePair<string, string>> Labels { get; init; } = [];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate() => ValidateLabels(Labels);

    /// <summary>Returns the errors in the labels of a recording or alerting rule.</summary>
    internal static IEnumerable<(string Key, string Message)> ValidateLabels(
        IReadOnlyList<KeyValuePair<string, string>> labels
    ) =>
        labels
            .Where(label => label.Value.Contains("{{", StringComparison.Ordinal))
            .Select(label => ("labels", $"templates are not supported: give '{label.Key}' a constant value"));
}

/// <summary>An alerting rule in <c>alerts</c>.</summary>
internal sealed record AlertingOptions : IValidatedOptions
{
    [Option("The alert's name, unique in the scenario.")]
    public required string Name { get; init; }

    [Option("The PromQL condition, such as 'errors > 1%'. Set either this or 'burn'.")]
    public string? Expr { get; init; }

    [Option("A condition on the burn rate of an SLO's error budget. Set either this or 'expr'.")]
    public BurnOptions? Burn { get; init; }

    [Option(
        "How long the condition must hold before the alert fires. If it is at least 10m, the time already waited "
            + "survives a server outage of up to 1h."
    )]
    public SimDuration For { get; init; }

    [Option("How long the alert keeps firing after the condition clears.")]
    public SimDuration Keep { get; init; }

    [Option(
        "The labels to add to each alert, such as 'severity: page'. Notifications can be grouped by them."
    )]
    public IReadOnlyList<KeyValuePair<string, string>> Labels { get; init; } = [];

    [Option(
        "The descriptions of the alert, such as 'summary'. They are shown as written in 'alert-annotation' events."
    )]
    public IReadOnlyList<KeyValuePair<string, string>> Annotations { get; init; } = [];

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Expr is null == Burn is null)
        {
            yield return (
                Expr is null ? "name" : "burn",
                "an alert must have exactly one of 'expr' (a query) and 'burn' (an SLO burn rate)"
            );
        }

        foreach ((string Key, string Message) error in RecordingOptions.ValidateLabels(Labels))
        {
            yield return error;
        }
    }
}

/// <summary>
/// A multiwindow burn-rate alert. The long window shows that the burn is significant, and the short window
/// lets the alert resolve quickly.
/// </summary>
/// <remarks>Source: Beyer et al., "The Site Reliability Workbook", 2018, chapter 5, approach 6.</remarks>
internal sealed record BurnOptions : IValidatedOptions
{
    [Option("The fraction of requests that must succeed, such as 99.9%.")]
    public required Ratio Slo { get; init; }

    [Option("The long window and the short window. The burn rate must be exceeded in both.")]
    public IReadOnlyList<SimDuration> Over { get; init; } = [60.Minutes, 5.Minutes];

    [Option("The burn rate threshold, as a multiple of the rate that the SLO allows.")]
    public string Rate { get; init; } = "14.4x";

    /// <summary>The parsed burn rate, or null if the text is invalid.</summary>
    internal decimal? RateMultiplier =>
        Rate.EndsWith('x')
        && QuantityText.TryNumber(Rate[..^1], out decimal rate)
        && rate is > 0 and < 1_000_000
            ? rate
            : null;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (RateMultiplier is null)
        {
            yield return ("rate", "'rate' must be a multiple such as 14.4x");
        }

        if (Over.Count != 2 || Over[0] < Over[1] || Over[1] < 1.Seconds)
        {
            yield return (
                "over",
                "'over' must be a long window and a short window of at least 1s, such as [1h, 5m]"
            );
        }

        if (Slo.Millionths is <= 0 or >= 1_000_000)
        {
            yield return ("slo", "'slo' must be above 0% and below 100%");
        }
    }
}

/// <summary>The options under <c>notify</c>, like an Alertmanager route.</summary>
internal sealed record NotifyOptions
{
    [Option(
        "The labels by which alerts are grouped into one notification, such as alertname. If empty, all "
            + "alerts form one group. '...' selects all labels."
    )]
    public IReadOnlyList<string> GroupBy { get; init; } = [];

    [Option("How long a new group waits for more alerts before its first notification.")]
    public SimDuration Wait { get; init; } = 30.Seconds;

    [Option("The minimum interval between notifications of the same group.", Min = "1s")]
    public SimDuration Interval { get; init; } = 5.Minutes;

    [Option(
        "The interval after which a notification is repeated for alerts that are still firing.",
        Min = "1s"
    )]
    public SimDuration Repeat { get; init; } = 240.Minutes;
}
