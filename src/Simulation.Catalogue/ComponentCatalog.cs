using Simulation.Components;
using Simulation.Components.Scripts;
using Simulation.DataTier.Caches;
using Simulation.DataTier.Derived;
using Simulation.DataTier.Transactions.Deployment;
using Simulation.Messaging;
using Simulation.Messaging.Events;
using Simulation.Messaging.Sagas;
using Simulation.Platform.Clusters;
using Simulation.Platform.Delivery;
using Simulation.Platform.ModelRegistry;
using Simulation.Platform.Operators;
using Simulation.Platform.Pipelines;
using Simulation.Services;
using Simulation.Services.Dissemination;
using Simulation.Services.Membership;
using Simulation.Services.Mesh;
using Simulation.Services.Routing;
using Simulation.Services.Routing.Gateways;
using Simulation.Services.Routing.KeyRouting;
using Simulation.Stores;

namespace Simulation.Catalogue;

/// <summary>The catalogue of built-in component kinds.</summary>
internal static partial class ComponentCatalog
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
        Simulation.Platform.Monitoring.Monitoring.Kind,
        Pipeline.Kind,
        Registry.Kind,
        Operator.Kind,
        GitOps.Kind,
        ScriptActors.Kind,
    ];
}
