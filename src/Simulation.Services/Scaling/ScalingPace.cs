using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Services.Scaling;

/// <summary>An autoscaler's scaling behaviour in one direction.</summary>
internal closed record ScalingPace
{
    [Option(
        "The stabilization window. The autoscaler applies the smallest change that was recommended "
            + "during this time.",
        Min = "0s",
        Max = "1h"
    )]
    public SimDuration Window { get; init; }

    [Option("Limits on how many replicas may be added or removed per period. An empty list means no limit.")]
    public IReadOnlyList<ScalingPolicy> Policies { get; init; } = [];

    [Option(
        "Which policy applies: the one that allows the largest change (most) or the smallest (least). "
            + "With nothing, scaling in this direction is disabled."
    )]
    public PolicyChoice Allow { get; init; }
}

/// <summary>The scale-up behaviour.</summary>
internal sealed record GrowthPace : ScalingPace
{
    /// <summary>
    /// Creates the default, which has no window and adds up to 100% or four replicas every 15 seconds.
    /// </summary>
    public GrowthPace() =>
        Policies = [
            new ScalingPolicy { Share = Ratio.One, Within = 15.Seconds },
            new ScalingPolicy { Replicas = 4, Within = 15.Seconds },
        ];
}

/// <summary>The scale-down behaviour.</summary>
internal sealed record ShrinkingPace : ScalingPace
{
    /// <summary>
    /// Creates the default, which removes all replicas that have been unneeded for five minutes.
    /// </summary>
    public ShrinkingPace()
    {
        Window = 5.Minutes;
        Policies = [new ScalingPolicy { Share = Ratio.One, Within = 15.Seconds }];
    }
}

/// <summary>A limit on the number of replicas added or removed per period.</summary>
internal sealed record ScalingPolicy : IValidatedOptions
{
    [Option(
        "The maximum number of replicas added or removed per period. Set either this or 'share'.",
        Min = "1"
    )]
    public int? Replicas { get; init; }

    [Option(
        "The maximum change per period, as a percentage of the replicas at its start. Set either this or "
            + "'replicas'.",
        Min = "1%"
    )]
    public Ratio? Share { get; init; }

    [Option("The period to which the limit applies.", Min = "1s", Max = "30m")]
    public required SimDuration Within { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Replicas is null == Share is null)
        {
            yield return ("replicas", "a policy requires exactly one of 'replicas' and 'share'");
        }
    }

    /// <summary>Returns the maximum count after scaling up from the given count, rounded up.</summary>
    internal int UpperLimit(int from) =>
        from
        + (
            Replicas
            ?? (int)(((long)from * Share!.Value.Millionths + Ratio.One.Millionths - 1) / Ratio.One.Millionths)
        );

    /// <summary>Returns the minimum count after scaling down from the given count, rounded down.</summary>
    internal int LowerLimit(int from) =>
        Replicas is { } count
            ? from - count
            : (int)((long)from * (Ratio.One.Millionths - Share!.Value.Millionths) / Ratio.One.Millionths);
}

/// <summary>The rule that selects among several scaling policies.</summary>
internal enum PolicyChoice
{
    /// <summary>The one that allows the largest change.</summary>
    Most,

    /// <summary>The one that allows the smallest change.</summary>
    Least,

    /// <summary>Scaling in this direction is disabled.</summary>
    Nothing,
}
