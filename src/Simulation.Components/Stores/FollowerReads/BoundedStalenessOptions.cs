using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.FollowerReads;

/// <summary>The staleness bounds for follower reads.</summary>
internal sealed record BoundedStalenessOptions : IValidatedOptions
{
    [Option(
        "The maximum staleness of a read. A follower that cannot prove it is this fresh redirects the client "
            + "to the leader.",
        Min = "1ms"
    )]
    [Decision]
    public SimDuration MaxAge { get; init; } = 1.Seconds;

    [Option(
        "The maximum number of versions of a key that a follower read can miss. Writes wait for followers "
            + "that are this far behind. If off, there is no limit.",
        Min = "1"
    )]
    public int? MaxVersions { get; init; }

    [Option(
        "The assumed maximum clock skew between nodes. A larger skew can violate the bounds.",
        Min = "0ms"
    )]
    public SimDuration ClockErrorMax { get; init; } = 50.Milliseconds;

    [Option("A deliberate bug for testing the checkers. One of none or ignore-age.")]
    public PlantedStalenessBug Planted { get; init; } = PlantedStalenessBug.None;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (ClockErrorMax >= MaxAge)
        {
            yield return (
                "clock-error-max",
                "must be shorter than max-age, or followers can never serve reads"
            );
        }
    }
}

/// <summary>A deliberate bug in bounded-staleness reads, used to show that a checker detects it.</summary>
internal enum PlantedStalenessBug
{
    /// <summary>No bug.</summary>
    None,

    /// <summary>A follower serves reads however stale its state is.</summary>
    IgnoreAge,
}
