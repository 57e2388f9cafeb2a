using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Options for <c>handover:</c>.</summary>
internal sealed record HandoverOptions
{
    [Option(
        "What a primary does before a graceful stop: nothing, ship its remaining writes (flush), or also "
            + "pass its role to a backup (transfer)."
    )]
    [Decision]
    public StopAction OnStop { get; init; }

    [Option("The time that the successor needs before it serves requests.")]
    public Distribution Takes { get; init; } = PromotionOptions.ZeroDuration;

    [Option(
        "How long the primary waits for a backup to catch up and take over before it gives up.",
        Min = "1ms",
        Default = "the value of 'election-timeout'"
    )]
    public SimDuration? Timeout { get; init; }
}

/// <summary>What a primary does before a graceful stop.</summary>
internal enum StopAction
{
    /// <summary>It serves until it stops.</summary>
    Nothing,

    /// <summary>It stops serving and ships its remaining writes.</summary>
    Flush,

    /// <summary>It passes its role to a backup.</summary>
    Transfer,
}
