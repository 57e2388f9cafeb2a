using Simulation.Kernel.Nodes;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>disk-stall</c> fault.</summary>
internal sealed record DiskStallOptions : NodeTarget;

/// <summary>A fault that stalls disks.</summary>
internal sealed class DiskStall(DiskStallOptions options)
    : NodeFault(options, "disk stalled", "disks stalled")
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<DiskStallOptions>(
            "disk-stall",
            "Stalls the disks of the selected nodes. No sync completes until the fault ends.",
            options => new DiskStall(options)
        ) with
        {
            Class = FaultClass.Disk,
            Swarm = new(draw => draw.AtOneNode()) { Weight = 4 },
        };

    /// <inheritdoc/>
    private protected override NodeRequirement Requirement => NodeRequirement.Disk;

    /// <inheritdoc/>
    protected override void Hurt(Node node, FaultContext context) => node.Device.Stall();

    /// <inheritdoc/>
    protected override void Mend(Node node, FaultContext context) => node.Device.Unstall();
}
