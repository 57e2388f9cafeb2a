using Simulation.Kernel.Quantities;
using Simulation.Kernel.Storage;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>disk-full</c> fault.</summary>
internal sealed record DiskFullOptions : NodeTarget;

/// <summary>A fault that simulates a full disk.</summary>
internal sealed class DiskFull(DiskFullOptions options) : DiskFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<DiskFullOptions>(
            "disk-full",
            "Fills the disks of the selected nodes. Every sync fails until the fault ends, even "
                + "after a restart.",
            options => new DiskFull(options)
        ) with
        {
            Class = FaultClass.Disk,
            Swarm = new(draw => draw.AtOneNode()),
        };

    /// <inheritdoc/>
    protected override DiskRule CreateRule(FaultContext context) =>
        CreateSyncRule(Ratio.One, SyncFate.Fails, context, context.Effect.Of("sync failed", "syncs failed"));
}
