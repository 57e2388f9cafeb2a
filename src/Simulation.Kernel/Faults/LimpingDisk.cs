using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>limping-disk</c> fault.</summary>
internal sealed record LimpingDiskOptions : NodeTarget
{
    [Option("The factor by which each disk sync slows down.", Min = "1", Max = "10000")]
    public required int Factor { get; init; }
}

/// <summary>A fault that slows disks down by a constant factor.</summary>
internal sealed class LimpingDisk(LimpingDiskOptions options)
    : NodeFault(options, "disk slowed down", "disks slowed down")
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<LimpingDiskOptions>(
            "limping-disk",
            "Slows down the disks of the selected nodes by a constant factor, like a failing drive.",
            options => new LimpingDisk(options)
        ) with
        {
            Class = FaultClass.Disk,
            Swarm = new(draw => draw.Number("factor", 2, 50).AtOneNode()),
        };

    /// <inheritdoc/>
    private protected override NodeRequirement Requirement => NodeRequirement.Disk;

    /// <inheritdoc/>
    protected override void Hurt(Node node, FaultContext context) => node.Device.SlowDown(options.Factor);

    /// <inheritdoc/>
    protected override void Mend(Node node, FaultContext context) => node.Device.SpeedUp(options.Factor);
}
