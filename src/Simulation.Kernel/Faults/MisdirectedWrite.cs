using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Storage;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>misdirected-write</c> fault.</summary>
internal sealed record MisdirectedWriteOptions : NodeTarget
{
    [Option("The percentage of records that are written to the wrong position.", Min = "0%", Max = "100%")]
    public Ratio Share { get; init; } = Ratio.One;
}

/// <summary>A fault that writes records to the wrong position on disk.</summary>
internal sealed class MisdirectedWrite(MisdirectedWriteOptions options) : DiskFault(options)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<MisdirectedWriteOptions>(
            "misdirected-write",
            "Writes a percentage of records to the wrong position, overwriting the previous record.",
            options => new MisdirectedWrite(options)
        ) with
        {
            Class = FaultClass.Disk,
            NeedsRecords = true,
            Swarm = new(draw => draw.Percent("share", 1, 10).AtTheVictim()) { LosesData = true },
        };

    /// <inheritdoc/>
    private protected override NodeRequirement Requirement => NodeRequirement.Records;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect => FaultShortfall.IfRandom(options.Share);

    /// <inheritdoc/>
    protected override DiskRule CreateRule(FaultContext context) =>
        CreateRecordRule(
            options.Share,
            RecordFate.Misdirected,
            context,
            context.Effect.Of("record misdirected", "records misdirected")
        );
}
