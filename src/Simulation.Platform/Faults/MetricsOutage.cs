using Simulation.Kernel.Faults;
using Simulation.Platform.Clusters;

namespace Simulation.Platform.Faults;

/// <summary>Makes pod usage metrics unavailable, so that autoscalers stop scaling.</summary>
internal sealed class MetricsOutage(ClusterFaultOptions options) : Fault
{
    /// <summary>The catalogue entry for the <c>metrics-outage</c> fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ClusterFaultOptions>(
            "metrics-outage",
            "Makes a cluster's pod usage metrics unavailable to its autoscalers.",
            options => new MetricsOutage(options)
        ) with
        {
            Class = FaultClass.Store,
            ComponentKind = Cluster.Kind.Name,
            Swarm = new(draw => draw.AtAComponent()),
        };

    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    public override void Inject(FaultContext context) =>
        context
            .Effect.Of("cluster without metrics", "clusters without metrics")
            .Add(AdjustOutageCount(context, 1));

    /// <inheritdoc/>
    public override void Heal(FaultContext context) => AdjustOutageCount(context, -1);

    private int AdjustOutageCount(FaultContext context, int by)
    {
        if (ClusterControl.Find(context.World, options.Component) is not { } cluster)
        {
            return 0;
        }

        cluster.MetricsOutageCount += by;
        return 1;
    }
}
