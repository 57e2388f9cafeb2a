using Simulation.Components.Caches;
using Simulation.Components.Clusters;
using Simulation.Components.Delivery;
using Simulation.Components.Derived;
using Simulation.Components.Dissemination;
using Simulation.Components.Events;
using Simulation.Components.Membership;
using Simulation.Components.ModelRegistry;
using Simulation.Components.Operators;
using Simulation.Components.Pipelines;
using Simulation.Components.Routing;
using Simulation.Components.Routing.Gateways;
using Simulation.Components.Routing.KeyRouting;
using Simulation.Components.Sagas;
using Simulation.Components.Scripts;
using Simulation.Components.Services;
using Simulation.Components.Services.Mesh;
using Simulation.Components.Stores;
using Simulation.Components.Transactions.Deployment;

namespace Simulation.Components;

/// <summary>The catalogue of built-in component kinds.</summary>
public static partial class ComponentCatalog
{
    /// <summary>All built-in component kinds, in the order in which the CLI and the reference list them.</summary>
    public static IReadOnlyList<ComponentKind> All { get; } =
    [
        KvStore.Kind,
        Database.Kind,
        Cache.Kind,
        DerivedStore.Kind,
        Broadcast.Kind,
        SwimGroup.Kind,
        Service.Kind,
        ServiceMesh.Kind,
        MessageBroker.Kind,
        ConsumerGroup.Kind,
        EventStore.Kind,
        Saga.Kind,
        TrafficRouter.Kind,
        Gateway.Kind,
        KeyRouter.Kind,
        Cluster.Kind,
        Monitoring.Monitoring.Kind,
        Pipeline.Kind,
        Registry.Kind,
        Operator.Kind,
        GitOps.Kind,
        ScriptActors.Kind,
    ];
}
