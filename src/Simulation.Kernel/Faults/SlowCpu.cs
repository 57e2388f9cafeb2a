using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>slow-cpu</c> and <c>slow-node</c> faults.</summary>
internal sealed record SlowMachineOptions : NodeTarget
{
    [Option("The factor by which the node slows down.", Min = "1", Max = "10000")]
    public required int Factor { get; init; }

    [Option(
        "The CPU time that a healthy node spends on one message. Work that has its own service time is "
            + "slowed down regardless of this option."
    )]
    public SimDuration MessageCost { get; init; } = 50.Microseconds;
}

/// <summary>A fault that slows down the CPUs of nodes.</summary>
internal static class SlowCpu
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<SlowMachineOptions>(
            "slow-cpu",
            "Slows down the CPUs of the selected nodes. Each message takes longer to handle, so "
                + "messages queue up.",
            options => new SlowMachine(options, slowsDisk: false)
        ) with
        {
            Class = FaultClass.Node,
            Swarm = new(draw => draw.Number("factor", 2, 20).AtOneNodeOrAll()),
        };
}
