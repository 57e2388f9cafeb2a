using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;
using Simulation.Services.Mesh.Sidecars;
using Simulation.Services.Options;
using Simulation.Services.Routing.Gateways;

namespace Simulation.Services.Mesh;

/// <summary>
/// A service mesh, whose control plane distributes retry, budget and outlier detection rules and issues
/// certificates.
/// </summary>
internal static class ServiceMesh
{
    /// <summary>The catalogue entry.</summary>
    public static ComponentKind Kind { get; } = new ServiceMeshDefinition();
}

/// <summary>Defines <c>kind: mesh</c>.</summary>
internal sealed class ServiceMeshDefinition : ModelDefinition<MeshOptions>
{
    public override string Name => "mesh";

    public override string Summary =>
        "A service mesh like Istio, Linkerd or Envoy, with rules for calls between services and "
        + "a control plane.";

    public override bool HoldsData => false;

    internal override ComponentSizing Sizing(MeshOptions options) => ComponentSizing.WithoutServers;

    internal override bool BalancesCallsOfUsed => true;

    public override IReadOnlyList<ComponentMetric> Metrics => MeshState.Metrics;

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Quotient("attempts per call", "attempts", "calls").Leading(above: 1.05).Charted(),
            Headline.Total("ejections", "ejections"),
            Headline.Total("overflows", "overflows"),
            Headline.Total("refused handshakes", "refused-handshakes"),
        ];

    public override IReadOnlyList<Func<ComponentNumbers, ComponentTable?>> Tables => [MeshReport.Of];

    public override bool Supports(
        MeshOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => false;

    public override IReadOnlyList<string> Dependencies(MeshOptions options) => options.Of;

    public override int DefaultNodeCount(WrittenOptions written) => 1;

    public override string? CheckDependency(
        MeshOptions options,
        string dependency,
        object dependencyOptions
    ) =>
        dependencyOptions is GatewayOptions ? null
        : dependencyOptions is not ServiceOptions member
            ? $"'{dependency}' cannot be in a mesh because it is not a service or gateway"
        : !member.Balance.IsDefault && member.Dependencies.Any(options.Of.Contains)
            ? $"'balance' has no effect on '{dependency}' because the mesh balances its calls: remove 'balance'"
        : options.Sidecars == SidecarMode.Processes
        && member.CallOrder == CallOrder.FanOut
        && member.Dependencies.Any(options.Of.Contains)
            ? $"'{dependency}' fans out to all replicas, but a proxy picks one per call: set 'sidecars: rules'"
        : null;

    public override string? CheckConflict(MeshOptions options, MeshOptions other) =>
        options.Of.FirstOrDefault(other.Of.Contains) is { } shared
            ? $"'{shared}' is in two meshes: remove it from one of them"
            : null;

    public override Component Deploy(ComponentDeployment deployment, MeshOptions options)
    {
        World world = deployment.World;
        Component[] members = [.. options.Of.Select(deployment.Find)];
        var mesh = new MeshState(world, deployment.Name, options, members);
        List<Node> nodes =
        [
            .. world.Topology.Nodes.Where(node => !node.IsClient && options.RunsOn.Any(node.IsIn)),
        ];
        if (nodes.Count == 0)
        {
            var alone = new Place("", deployment.Name, "");
            nodes.Add(world.Topology.AddNode($"{deployment.Name}-0", alone, isDedicated: true));
        }

        mesh.Controllers =
        [
            .. nodes.Select(node =>
                world.Deploy(node, $"{deployment.Name}@{node.Name}", () => new MeshController(mesh))
            ),
        ];
        return new Component(
            deployment.Name,
            $"{options.Like.ToString().ToLowerInvariant()} around {string.Join(" ", options.Of)}",
            mesh.Controllers,
            members[0].Truth
        )
        {
            Holders = [],
        };
    }
}
