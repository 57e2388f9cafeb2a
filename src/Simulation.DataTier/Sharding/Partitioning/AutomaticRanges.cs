using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding.Partitioning;

/// <summary>The thresholds for splitting and merging ranges automatically.</summary>
internal sealed record AutomaticRanges : IValidatedOptions
{
    [Option("The request rate above which a range is split into two halves of equal load.")]
    [Decision]
    public Rate? SplitLoad { get; init; }

    [Option("The key count above which a range is split at its median key.", Min = "2")]
    public int? SplitKeys { get; init; }

    [Option(
        "The combined request rate below which two adjacent ranges are merged. If off, only "
            + "'join-keys' applies."
    )]
    public Rate? JoinLoad { get; init; }

    [Option(
        "The combined key count below which two adjacent ranges are merged. If off, only 'join-load' "
            + "applies.",
        Min = "1"
    )]
    public int? JoinKeys { get; init; }

    [Option("How often ranges are checked against the thresholds.", Min = "100ms")]
    public SimDuration CheckEvery { get; init; } = 1.Seconds;

    [Option("The minimum time between a split or merge and the next check.", Min = "0ms")]
    public SimDuration CoolDown { get; init; } = 3.Seconds;

    [Option("The bandwidth for moving a range to another shard.")]
    public Bandwidth Rate { get; init; } = new(20L << 20);

    /// <summary>Whether all thresholds are off, so that ranges are never split or merged.</summary>
    public bool IsOff => this is { SplitLoad: null, SplitKeys: null, JoinLoad: null, JoinKeys: null };

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (JoinKeys * 2L > SplitKeys)
        {
            yield return (
                "join-keys",
                "must be at most half of split-keys, or split ranges would be merged again"
            );
        }

        // A rate is stored as the interval between requests.
        if (JoinLoad is { } join && SplitLoad is { } split && join.Interval < split.Interval * 2)
        {
            yield return (
                "join-load",
                "must be at most half of split-load, or split ranges would be merged again"
            );
        }
    }
}
