using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Topologies;
using Simulation.Services;
using Simulation.Services.Handlers;
using Simulation.Services.Options;

namespace Simulation.Platform.Clusters;

/// <summary>Defines a cluster's deployments, which are services whose replicas the cluster places and scales.</summary>
internal sealed class PodsDefinition : ServiceDefinition
{
    public override string Name => "deployment";

    public override string Summary => "The pods that run a service in a cluster.";

    public override string? Part => null;

    public override IReadOnlyList<ComponentMetric> Metrics =>
        [.. base.Metrics.Where(metric => metric.Name != "replicas")];

    public override IReadOnlyList<Headline> Headlines =>
        [.. base.Headlines.Where(headline => headline.Metric != "replicas" && !headline.IsListed)];

    public override IReadOnlyList<PlacementNeed> Placements(ServiceOptions options) => [];

    internal override IEnumerable<SetupFact> Facts(ServiceOptions options) => [];

    public override Component Deploy(ComponentDeployment deployment, ServiceOptions options)
    {
        int dot = deployment.Name.LastIndexOf('.');
        ClusterControl control = ClusterControl.Find(deployment.World, deployment.Name[..dot])!;
        var called = new CalledComponents(deployment, options);
        DeployedPods pods = control.AddDeployment(deployment.Name[(dot + 1)..], options, called);
        return called.CreateService(
            $"pods of {control.Name}, {options.Workers} workers each",
            pods.Slots
        ) with
        {
            Endpoints = pods.Endpoints,
            RouteOf = pods.CreateRoute,
            BalancesEachCall = true,
            ShouldBeRunning = pods.IsServing,
        };
    }
}
