using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;

namespace Simulation.Measurement.Measuring;

/// <summary>A metric that expectations can refer to.</summary>
/// <param name="Name">The canonical name.</param>
/// <param name="Aliases">Other accepted names.</param>
/// <param name="Unit">The unit of the metric's values.</param>
/// <param name="Summary">A one-sentence description.</param>
/// <param name="IsDistribution">Whether the metric has many samples and so needs an aggregate.</param>
/// <param name="FilterKeys">The supported filter keys, such as <c>region</c>.</param>
public sealed record MetricDefinition(
    string Name,
    IReadOnlyList<string> Aliases,
    MetricUnit Unit,
    string Summary,
    bool IsDistribution,
    IReadOnlyList<string> FilterKeys
)
{
    /// <summary>The subject, direction and basis of a built-in metric. Null for any other.</summary>
    internal MetricNature? Nature { get; private init; }

    /// <summary>Measures the metric in a run. Returns null if there is no data.</summary>
    internal Func<RunEvidence, MetricQuery, MetricReading?> Measure { get; private init; } = (_, _) => null;

    /// <summary>Finds an example to show with a failed expectation. Null if the metric has no examples.</summary>
    internal Func<RunEvidence, MetricQuery, FailureExample?>? FindExample { get; init; }

    /// <summary>Finds the ids of the faults that destroyed writes. Null unless the metric counts losses.</summary>
    internal Func<RunEvidence, MetricQuery, string[]?>? FindLossCauses { get; init; }

    /// <summary>Whether the metric needs component, network or cost data, which only a simulated run has.</summary>
    internal bool IsSimulationOnly => CountsMessages || IsComponentMetric;

    /// <summary>Whether the metric comes from components' own counters.</summary>
    internal bool IsComponentMetric { get; init; }

    /// <summary>Whether an expectation without <c>during</c> or <c>after</c> also covers the warm-up.</summary>
    internal bool IncludesWarmup { get; init; }

    /// <summary>Whether <c>after:</c> begins the window at the start of its fault, instead of at its end.</summary>
    internal bool CountsFromFaultStart { get; init; }

    /// <summary>Whether the metric needs message counts by node and time.</summary>
    internal bool CountsMessages { get; init; }

    /// <summary>Defines a built-in metric with a single value. Only such a definition can be measured.</summary>
    internal static MetricDefinition BuiltIn(
        string name,
        string[] aliases,
        MetricUnit unit,
        string summary,
        string[] filterKeys,
        MetricNature nature,
        Func<RunEvidence, MetricQuery, MetricReading?> measure
    ) =>
        new(name, aliases, unit, summary, IsDistribution: false, filterKeys)
        {
            Nature = nature,
            Measure = measure,
        };
}
