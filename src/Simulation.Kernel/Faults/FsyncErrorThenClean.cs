using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Storage;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>fsync-error-then-clean</c> fault.</summary>
internal sealed record FsyncErrorThenCleanOptions : NodeTarget
{
    [Option("The percentage of disk syncs that fail.", Min = "0%", Max = "100%")]
    public Ratio Share { get; init; } = Ratio.One;
}

/// <summary>A fault in which a failed sync discards its dirty data, so the next sync falsely succeeds.</summary>
internal sealed class FsyncErrorThenClean(FsyncErrorThenCleanOptions options) : DiskFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<FsyncErrorThenCleanOptions>(
            "fsync-error-then-clean",
            "Fails a percentage of disk syncs and discards their data, so the next sync falsely "
                + "reports success (fsyncgate).",
            options => new FsyncErrorThenClean(options)
        ) with
        {
            Class = FaultClass.Disk,
            Swarm = new(draw => draw.Percent("share", 1, 30).AtTheVictim()) { LosesData = true },
        };

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect => FaultShortfall.IfRandom(options.Share);

    /// <inheritdoc/>
    protected override DiskRule CreateRule(FaultContext context) =>
        CreateSyncRule(
            options.Share,
            SyncFate.FailsAndForgets,
            context,
            context.Effect.Of("sync failed with data loss", "syncs failed with data loss")
        );
}
