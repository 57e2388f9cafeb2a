using Simulation.Kernel.Faults;
using Simulation.Services.Mesh;
using Simulation.Services.Mesh.Sidecars;

namespace Simulation.Services.Faults;

/// <summary>Prevents the members of a mesh from renewing their certificates.</summary>
internal sealed class CertificateAuthorityOutage(MeshFaultOptions options) : Fault
{
    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<MeshFaultOptions>(
            "certificate-authority-outage",
            "Stops a mesh's certificate authority. Members keep working until their certificates expire.",
            options => new CertificateAuthorityOutage(options)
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
            net.AuthorityOutageCount++;
            context.Effect.Of("certificate authority stopped", "certificate authorities stopped").Add(1);
        }
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        if (MeshState.FindByName(context.World, options.Component) is { } net)
        {
            net.AuthorityOutageCount--;
        }
    }
}
