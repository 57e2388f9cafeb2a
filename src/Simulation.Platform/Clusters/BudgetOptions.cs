using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters;

/// <summary>The options under a deployment's <c>budget</c> key (a PodDisruptionBudget).</summary>
internal sealed record BudgetOptions : IValidatedOptions
{
    [Option(
        "The pods that must remain available after an eviction. Write a count, or a percentage of the "
            + "replicas that is rounded up. Set either this or 'max-unavailable'.",
        Key = "min-available"
    )]
    public Portion? Available { get; init; }

    [Option(
        "The pods that may be unavailable after an eviction. Write a count, or a percentage of the "
            + "replicas that is rounded up. Set either this or 'min-available'."
    )]
    public Portion? MaxUnavailable { get; init; }

    [Option(
        "Whether running pods that are not ready may be evicted regardless of the budget, as with "
            + "'unhealthyPodEvictionPolicy: AlwaysAllow'. Pending pods can always be evicted."
    )]
    public bool EvictUnready { get; init; }

    /// <summary><see cref="Available"/> as a count, or 0 if it is a percentage or is not set.</summary>
    public int MinAvailable
    {
        get => Available?.Count ?? 0;
        init => Available = new Portion(value, default);
    }

    internal DisruptionBudget AsBudget => new(Available, MaxUnavailable) { EvictsUnready = EvictUnready };

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Available is null == MaxUnavailable is null)
        {
            yield return (
                "min-available",
                "a budget requires exactly one of 'min-available' and 'max-unavailable'"
            );
        }
        else if ((Available ?? MaxUnavailable) is { Count: null, Share.Millionths: > 1_000_000 })
        {
            string key = Available is null ? "max-unavailable" : "min-available";
            yield return (key, $"'{key}' must not exceed 100%");
        }
    }
}
