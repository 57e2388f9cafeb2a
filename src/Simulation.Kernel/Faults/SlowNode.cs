namespace Simulation.Kernel.Faults;

/// <summary>A fault that slows down both the CPUs and the disks of nodes without stopping them.</summary>
internal static class SlowNode
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<SlowMachineOptions>(
            "slow-node",
            "Slows down the CPUs and disks of the selected nodes. The nodes still respond, so they "
                + "appear healthy.",
            options => new SlowMachine(options, slowsDisk: true)
        ) with
        {
            Class = FaultClass.Gray,
            Swarm = new(draw => draw.Number("factor", 2, 20).AtOneNode()),
        };
}
