using Simulation.Kernel.Events;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters;
using Simulation.Platform.Clusters.Serving;

namespace Simulation.Platform.Faults;

/// <summary>The options of the <c>api-overload</c> fault.</summary>
internal sealed record ApiOverloadOptions : ClusterFaultOptions
{
    [Option("The rate of requests to list all objects, per API server.")]
    public Rate Lists { get; init; } = new(100, 1.Seconds);
}

/// <summary>Floods API servers with requests to list all objects, which delays lists, writes and watches.</summary>
internal sealed class ApiOverload(ApiOverloadOptions options) : Fault
{
    private int _injectionGeneration;

    /// <summary>The catalogue entry for the <c>api-overload</c> fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<ApiOverloadOptions>(
            "api-overload",
            "Floods API servers with requests to list all objects, which delays lists, writes and watches.",
            options => new ApiOverload(options)
        ) with
        {
            Class = FaultClass.Store,
            ComponentKind = Cluster.Kind.Name,
            Swarm = new(draw => draw.AtAComponent()),
        };

    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        new($"no API server of '{options.Component}' was running", "start it while the control plane is up");

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        if (ClusterControl.Find(context.World, options.Component) is { } cluster)
        {
            FaultEffect.Tally lists = context.Effect.Of("list request sent", "list requests sent");
            new Next(this, cluster, context, lists).Fire(null, null, _injectionGeneration);
        }
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context) => _injectionGeneration++;

    private sealed class Next(
        ApiOverload fault,
        ClusterControl cluster,
        FaultContext context,
        FaultEffect.Tally lists
    ) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag)
        {
            if (tag == fault._injectionGeneration)
            {
                lists.Add(cluster.SendToServers(new ListAll()));
                context.World.Loop.After(fault.Interval, this, tag: tag);
            }
        }
    }

    private SimDuration Interval => options.Lists.Interval;
}
