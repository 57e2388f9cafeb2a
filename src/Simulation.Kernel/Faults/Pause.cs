using Simulation.Kernel.Nodes;

namespace Simulation.Kernel.Faults;

/// <summary>The options of the <c>pause</c> fault.</summary>
public sealed record PauseOptions : ReplicaTarget;

/// <summary>A fault that freezes nodes, like a long garbage collection pause or a suspended virtual machine.</summary>
internal sealed class Pause(PauseOptions options) : NodeFault(options, "node paused", "nodes paused")
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<PauseOptions>(
            "pause",
            "Freezes nodes like a long garbage collection pause. Timers and messages are delayed, "
                + "but clocks keep running. With 'service', only that component's processes hang.",
            options => options.Service is null ? new Pause(options) : new ReplicaPause(options)
        ) with
        {
            Class = FaultClass.Node,
            Swarm = new(draw => draw.AtOneNodeOrAll()) { Weight = 10 },
        };

    /// <inheritdoc/>
    protected override void Hurt(Node node, FaultContext context) => node.Pause();

    /// <inheritdoc/>
    protected override void Mend(Node node, FaultContext context) => node.Resume();
}
