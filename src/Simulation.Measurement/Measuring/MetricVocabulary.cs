namespace Simulation.Measurement.Measuring;

/// <summary>The names that an expression may use.</summary>
public sealed record MetricVocabulary
{
    /// <summary>The metrics. The default is <see cref="MetricCatalog.All"/>.</summary>
    public IReadOnlyList<MetricDefinition> Metrics { get; init; } = MetricCatalog.All;

    /// <summary>The consistency models.</summary>
    public required IReadOnlyList<ModelName> Models { get; init; }

    /// <summary>The events that components emit, such as <c>leader-elected</c>.</summary>
    public required IReadOnlyList<string> Events { get; init; }

    /// <summary>The names of the scenario's workloads.</summary>
    public required IReadOnlyList<string> Workloads { get; init; }

    /// <summary>The alerts of the scenario.</summary>
    public IReadOnlyList<string> Alerts { get; init; } = [];

    /// <summary>
    /// Returns the workloads that a filter value without a key refers to, as in <c>lost_writes(orders)</c>.
    /// </summary>
    public Func<string, IReadOnlyList<string>> WorkloadsAbout { get; init; } = word => [word];

    /// <summary>Returns the valid values for a filter key, or null if they are not known.</summary>
    public Func<string, IReadOnlyList<string>?> FilterValues { get; init; } = _ => null;

    /// <summary>The metric of this name or alias; null when there is none.</summary>
    public MetricDefinition? Metric(string name) =>
        Metrics.FirstOrDefault(metric => metric.Name == name || metric.Aliases.Contains(name))
        ?? Metrics.FirstOrDefault(metric =>
            metric.Aliases.Prepend(metric.Name).Contains(name, StringComparer.OrdinalIgnoreCase)
        );

    /// <summary>The canonical name of the model of this name or alias; null when there is none.</summary>
    public string? Model(string name) =>
        Models
            .FirstOrDefault(model =>
                model.Aliases.Prepend(model.Name).Contains(name, StringComparer.OrdinalIgnoreCase)
            )
            ?.Name;
}

/// <summary>A consistency model's canonical name, and its other accepted names.</summary>
public sealed record ModelName(string Name, IReadOnlyList<string> Aliases);
