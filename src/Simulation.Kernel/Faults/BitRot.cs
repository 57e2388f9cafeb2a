using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>bit-rot</c> fault.</summary>
internal sealed record BitRotOptions : NodeTarget
{
    [Option("The percentage of stored records that are corrupted.", Min = "0%", Max = "100%")]
    public Ratio Share { get; init; } = new(10_000);
}

/// <summary>A fault that flips bits in records that are already on disk.</summary>
internal sealed class BitRot(BitRotOptions options)
    : NodeFault(options, "disk affected", "disks affected", isTouch: false)
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<BitRotOptions>(
            "bit-rot",
            "Flips bits in a percentage of the records on disk. A process can detect the corruption "
                + "only when it next reads them.",
            options => new BitRot(options)
        ) with
        {
            Class = FaultClass.Disk,
            NeedsRecords = true,
            IsOneOff = true,
            Swarm = new(draw => draw.Percent("share", 1, 20).AtTheVictim()) { Weight = 5, LosesData = true },
        };

    /// <inheritdoc/>
    private protected override NodeRequirement Requirement => NodeRequirement.Records;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        FaultShortfall.IfRandom(options.Share)
        ?? new("the disks held no record to corrupt", "start it after the first writes");

    /// <inheritdoc/>
    protected override void Hurt(Node node, FaultContext context)
    {
        FaultEffect.Tally corrupted = context.Effect.Of("record corrupted", "records corrupted");
        foreach (ProcessRef process in node.Processes)
        {
            corrupted.Add(process.CorruptDisk(options.Share, context.Random));
        }
    }

    /// <summary>Does nothing, because a corrupted record stays corrupted until it is rewritten.</summary>
    protected override void Mend(Node node, FaultContext context) { }
}
