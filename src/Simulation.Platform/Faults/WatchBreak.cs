using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Platform.Clusters;
using Simulation.Platform.Clusters.Serving;

namespace Simulation.Platform.Faults;

/// <summary>Closes all watches, so that clients must reconnect and catch up on missed changes.</summary>
internal sealed class WatchBreak(ClusterFaultOptions options) : Fault
{
    /// <summary>The catalogue entry for the <c>watch-break</c> fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ClusterFaultOptions>(
            "watch-break",
            "Closes all watch connections on a cluster's API servers.",
            options => new WatchBreak(options)
        ) with
        {
            Class = FaultClass.Store,
            IsOneOff = true,
            ComponentKind = Cluster.Kind.Name,
            Swarm = new(draw => draw.AtAComponent()),
        };

    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        new($"no API server of '{options.Component}' was running", "start it while the control plane is up");

    /// <inheritdoc/>
    public override void Inject(FaultContext context) =>
        context
            .Effect.Of("API server", "API servers")
            .Add(
                ClusterControl.Find(context.World, options.Component)?.SendToServers(new BreakWatches()) ?? 0
            );

    /// <summary>Does nothing, because clients reconnect automatically.</summary>
    public override void Heal(FaultContext context) { }

    /// <inheritdoc/>
    internal override bool IsFinished(World world) => true;
}
