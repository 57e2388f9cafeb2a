using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Services.Mesh;
using Simulation.Services.Mesh.Sidecars;

namespace Simulation.Services.Faults;

/// <summary>Options for <c>inject: sidecar-crash</c>.</summary>
internal sealed record SidecarCrashOptions : IComponentTarget
{
    [Option("The mesh, which must have 'sidecars: processes'.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option("The members whose sidecars crash.", Names = NameKind.Component, Default = "all members")]
    public IReadOnlyList<string> Of { get; init; } = [];

    [Option("The nodes on which sidecars crash.", Names = NameKind.Node, Default = "all nodes")]
    public IReadOnlyList<string> Nodes { get; init; } = [];

    [Option(
        "The number of matching sidecars that crash, chosen at random.",
        Min = "1",
        Default = "all matching sidecars"
    )]
    public int? Count { get; init; }
}

/// <summary>
/// Kills sidecar proxies while their replicas keep running. The proxies restart when the fault ends.
/// </summary>
internal sealed class SidecarCrash(SidecarCrashOptions options) : Fault
{
    private List<SidecarSlot> _crashedSidecars = [];

    /// <summary>The catalogue entry.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<SidecarCrashOptions>(
            "sidecar-crash",
            "Kills sidecar proxies. Their replicas keep running, but cannot call or be called by "
                + "other members.",
            options => new SidecarCrash(options)
        ) with
        {
            Class = Crash.Kind.Class,
            ComponentKind = ServiceMesh.Kind.Name,
            Swarm = new(draw => draw.AtAComponent().Number("count", 1, 3)),
        };

    /// <inheritdoc/>
    public override string Target =>
        _crashedSidecars.Count == 0
            ? $"no sidecar process of {options.Component}"
            : string.Join(" ", _crashedSidecars.Select(sidecar => sidecar.Proxy.Name));

    /// <inheritdoc/>
    public override bool ReachesLeaders => false;

    /// <inheritdoc/>
    internal override FaultShortfall? ShortfallWithoutEffect =>
        new(
            $"'{options.Component}' has no sidecar process that matches",
            "run the mesh's sidecars as processes, and check 'of' and 'nodes'"
        );

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        _crashedSidecars =
        [
            .. MeshState.FindByName(context.World, options.Component)?.Sidecars.Where(IsSelected) ?? [],
        ];
        while (_crashedSidecars.Count > options.Count)
        {
            _crashedSidecars.RemoveAt(context.Random.NextBelow(_crashedSidecars.Count));
        }

        context.Activation.HitNodes([.. _crashedSidecars.Select(sidecar => sidecar.Proxy.Node).Distinct()]);
        _crashedSidecars.ForEach(sidecar => sidecar.Crash());
        context.Effect.Of("sidecar crashed", "sidecars crashed").Add(_crashedSidecars.Count);
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context) => _crashedSidecars.ForEach(sidecar => sidecar.Restart());

    private bool IsSelected(SidecarSlot sidecar) =>
        (options.Of.Count == 0 || options.Of.Contains(sidecar.Replica.GroupName, StringComparer.Ordinal))
        && (options.Nodes.Count == 0 || options.Nodes.Any(sidecar.Replica.Node.IsIn));
}
