using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Storage;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>lying-fsync</c> fault.</summary>
internal sealed record LyingFsyncOptions : NodeTarget
{
    [Option(
        "The percentage of disk syncs that report success without persisting data.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio Share { get; init; } = Ratio.One;
}

/// <summary>A fault in which syncs report success without making data durable.</summary>
internal sealed class LyingFsync(LyingFsyncOptions options) : DiskFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<LyingFsyncOptions>(
            "lying-fsync",
            "Makes disk syncs report success without persisting the data, so a later crash loses it.",
            options => new LyingFsync(options)
        ) with
        {
            Class = FaultClass.Disk,
            Swarm = new(draw => draw.AtTheVictim()) { LosesData = true, IsAmnesia = true },
        };

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect => FaultShortfall.IfRandom(options.Share);

    /// <inheritdoc/>
    protected override DiskRule CreateRule(FaultContext context) =>
        CreateSyncRule(
            options.Share,
            SyncFate.Lies,
            context,
            context.Effect.Of("sync ignored", "syncs ignored")
        );
}
