using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Components.Clusters.Objects;

/// <summary>The options under a deployment's <c>rollout</c> key (a rolling update strategy).</summary>
public sealed record RolloutOptions : IValidatedOptions
{
    private static readonly Portion Quarter = new(null, new Ratio(250_000));

    [Option(
        "The maximum number of extra pods during a rolling update. Write a count, or a percentage that "
            + "is rounded up."
    )]
    public Portion Surge { get; init; } = Quarter;

    [Option(
        "The maximum number of unavailable pods during a rolling update. Write a count, or a percentage "
            + "that is rounded down."
    )]
    public Portion Unavailable { get; init; } = Quarter;

    [Option("How long a new pod must be ready before it counts as available.", Min = "0s")]
    public SimDuration ReadyFor { get; init; }

    [Option(
        "The time without progress after which a rollout is reported as stuck. The rollout continues.",
        Min = "1s"
    )]
    public SimDuration Deadline { get; init; } = 600.Seconds;

    /// <summary>Returns the maximum number of extra pods for a replica count.</summary>
    internal int MaxSurgeFor(int replicas) => Math.Min(Surge.OfUp(replicas), int.MaxValue - replicas);

    /// <summary>
    /// Returns the maximum number of unavailable pods. This is 1 if both limits round to zero.
    /// </summary>
    internal int MaxUnavailableFor(int replicas)
    {
        int count = Math.Min(Unavailable.OfDown(replicas), replicas);
        return count == 0 && MaxSurgeFor(replicas) == 0 ? 1 : count;
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Surge.OfUp(1_000_000) == 0 && Unavailable.OfUp(1_000_000) == 0)
        {
            yield return (
                "surge",
                "'surge' and 'unavailable' cannot both be 0: no pod could ever be replaced"
            );
        }
    }
}
