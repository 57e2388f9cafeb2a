using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Storage;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>disk-error</c> fault.</summary>
internal sealed record DiskErrorOptions : NodeTarget
{
    [Option("The percentage of disk syncs that fail.", Min = "0%", Max = "100%")]
    public Ratio Share { get; init; } = Ratio.One;
}

/// <summary>A fault that makes disk syncs fail.</summary>
internal sealed class DiskError(DiskErrorOptions options) : DiskFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<DiskErrorOptions>(
            "disk-error",
            "Fails a percentage of disk syncs with an I/O error. A node that gets the error stops "
                + "and restarts.",
            options => new DiskError(options)
        ) with
        {
            Class = FaultClass.Disk,
            Swarm = new(draw => draw.Percent("share", 1, 50).AtOneNode()),
        };

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect => FaultShortfall.IfRandom(options.Share);

    /// <inheritdoc/>
    protected override DiskRule CreateRule(FaultContext context) =>
        CreateSyncRule(
            options.Share,
            SyncFate.Fails,
            context,
            context.Effect.Of("sync failed", "syncs failed")
        );
}
