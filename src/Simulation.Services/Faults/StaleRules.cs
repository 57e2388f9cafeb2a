using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Services.Mesh;
using Simulation.Services.Mesh.Sidecars;

namespace Simulation.Services.Faults;

/// <summary>Options for faults that affect a service mesh.</summary>
internal record MeshFaultOptions : IComponentTarget
{
    [Option("The mesh whose control plane is affected.", Names = NameKind.Component)]
    public required string Component { get; init; }
}

/// <summary>Stops a mesh's control plane from pushing configuration changes.</summary>
internal sealed class StaleRules(MeshFaultOptions options) : Fault
{
    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<MeshFaultOptions>(
            "stale-rules",
            "Stops a mesh's control plane from pushing changes, so callers use stale endpoints and rules.",
            options => new StaleRules(options)
        ) with
        {
            Class = FaultClass.NameService,
            ComponentKind = ServiceMesh.Kind.Name,
            Swarm = new(draw => draw.AtAComponent()),
        };

    /// <inheritdoc/>
    public override string Target => options.Component;

    /// <inheritdoc/>
    public override bool ReachesLeaders => false;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        if (MeshState.FindByName(context.World, options.Component) is { } net)
        {
            net.PushOutageCount++;
            context.Effect.Of("control plane frozen", "control planes frozen").Add(1);
        }
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        if (MeshState.FindByName(context.World, options.Component) is { } net)
        {
            net.PushOutageCount--;
        }
    }
}
