using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Storage;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>lost-write</c> fault.</summary>
internal sealed record LostWriteOptions : NodeTarget
{
    [Option("The percentage of written records that never reach the disk.", Min = "0%", Max = "100%")]
    public Ratio Share { get; init; } = Ratio.One;
}

/// <summary>A fault that loses writes that the disk acknowledged.</summary>
internal sealed class LostWrite(LostWriteOptions options) : DiskFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<LostWriteOptions>(
            "lost-write",
            "Silently loses a percentage of the records that the disks report as written.",
            options => new LostWrite(options)
        ) with
        {
            Class = FaultClass.Disk,
            NeedsRecords = true,
            Swarm = new(draw => draw.Percent("share", 1, 30).AtTheVictim()) { LosesData = true },
        };

    /// <inheritdoc/>
    private protected override NodeRequirement Requirement => NodeRequirement.Records;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect => FaultShortfall.IfRandom(options.Share);

    /// <inheritdoc/>
    protected override DiskRule CreateRule(FaultContext context) =>
        CreateRecordRule(
            options.Share,
            RecordFate.Lost,
            context,
            context.Effect.Of("record lost", "records lost")
        );
}
