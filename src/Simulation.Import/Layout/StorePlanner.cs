using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Layout;

/// <summary>Decides which peers become stores and brokers, and which must stay services.</summary>
internal static class StorePlanner
{
    /// <summary>The fraction of a topic's messages from which a consumer is taken to get all of them.</summary>
    private const double DeliveredMin = 0.9;

    /// <summary>Marks the peers whose spans name a product, unless a manifest already has.</summary>
    public static void Recognize(SystemModel model)
    {
        CallStep[] calls =
        [
            .. Step.CallsIn(
                model.Services.SelectMany(service => service.Endpoints).SelectMany(endpoint => endpoint.Steps)
            ),
        ];
        HashSet<ServiceModel> caches =
        [
            .. calls.Where(call => call.OnMiss.Count > 0).Select(call => call.Dependency.Target.Service),
        ];
        HashSet<ServiceModel> writtenWithoutMiss =
        [
            .. calls
                .Select(call => call.Dependency)
                .Except(Step.CallsIn(calls.SelectMany(call => call.OnMiss)).Select(call => call.Dependency))
                .Where(call => call.Target.Writes)
                .Select(call => call.Target.Service),
        ];
        foreach (ServiceModel service in model.Services)
        {
            service.Store ??= StoreProduct.OfPeer(service) is { } product
                ? new(Product: new(product, Source.Observed))
                : null;
            if (service.Store is { Kind: StoreKind.Database } store && caches.Contains(service))
            {
                service.Store = store with
                {
                    Kind = StoreKind.Cache,
                    MayHoldOwnData = writtenWithoutMiss.Contains(service),
                };
            }
        }
    }

    /// <summary>Clears <see cref="ServiceModel.Store"/> if the store models cannot express a peer.</summary>
    public static void Plan(SystemModel model, ImportLog log)
    {
        foreach (ServiceModel service in model.Services.FindAll(one => one.Store is not null))
        {
            if (service.Store is not { } store)
            {
                continue;
            }

            if (
                !model.IsSkeleton
                && store.Kind == StoreKind.Database
                && service.Replicas.Value > 1
                && !service.Endpoints.Exists(one => one.MayWrite)
            )
            {
                log.Warnings.Add(
                    $"no trace shows a write to {service.Name}, so a survey finds no lost writes there"
                );
            }

            if (store.MayHoldOwnData)
            {
                log.Warnings.Add(
                    $"{service.Name} is taken to be a cache, so its lost writes do not count, but some writes "
                        + "follow no miss. State 'kind: database' or 'kind: cache'."
                );
            }

            service.HasUnmodelledState = false;
            if (WhyStateless(service, store, model) is { } reason)
            {
                (service.Store, service.HasUnmodelledState) = (null, true);
                log.NotModelled.Add($"the data of {service.Name}, because {reason}");
            }
            else if (HasLimits(service) && !NeedsData(service, store, model))
            {
                service.Store = null;
            }
            else
            {
                if (service.Deployment is not null)
                {
                    log.NotModelled.Add($"{service.Name}: the probes, scaling and rescheduling of its pods");
                    (service.Deployment, service.Alias) = (null, $"{Slug.ClusterName}.{service.Name}");
                }

                ServiceModel data = HasLimits(service) ? SplitOffData(service, model) : service;
                store.OtherAddresses.ForEach(other => PutInFront(other.Peer, data, other.IsReadOnly, model));
            }
        }

        // A producer chooses its own broker.
        model
            .Services.FindAll(service =>
                service.Dependencies.All(call => call.Target.Service.Store?.Kind == StoreKind.MessageBroker)
            )
            .ForEach(service => service.Balance.Clear());
    }

    private static bool HasLimits(ServiceModel service) =>
        service.Workers.Value is not null || service.QueueLimit.Value is not null;

    /// <summary>Returns whether any single failure causes a failover or can lose a write.</summary>
    private static bool NeedsData(ServiceModel service, StoreModel store, SystemModel model) =>
        service.Replicas.Value > 1
        || store.OtherAddresses.Count > 0
        || (
            store.Kind == StoreKind.Database
            && service.Endpoints.Exists(one => one.MayWrite)
            && (model.Locations.Count > 0 || store.Product.Value.System == StoreProduct.Sentinel.System)
        );

    private static string? WhyStateless(ServiceModel service, StoreModel store, SystemModel model) =>
        model.Entries.Exists(entry => entry.Endpoint.Service == service) ? "clients call it directly"
        : store.Kind == StoreKind.MessageBroker ? WhyNoTopics(service, model)
        : service.Dependencies.Any() ? "it calls other services"
        : store.Product.Value == StoreProduct.Memcached && service.Replicas.Value > 1
            ? "its replicas are shards"
        : !FitsModel(service, store.Product.Value)
            ? $"the model of {store.Product.Value.Name} does not support this number of replicas"
        : null;

    private static bool FitsModel(ServiceModel service, StoreProduct product)
    {
        int replicas = service.Replicas.Value;
        int perRegion = service
            .Locations.Value.CountBy(one => one with { Zone = null })
            .Select(region => region.Value)
            .DefaultIfEmpty(replicas)
            .Min();
        return replicas == 1
            || (replicas <= product.ReplicasMax && perRegion >= product.ReplicasPerRegionMin);
    }

    private static string? WhyNoTopics(ServiceModel broker, SystemModel model) =>
        HasLimits(broker) ? "a broker has no workers or queue limit"
        : broker.Endpoints.Count > 1
        && model.Services.SelectMany(caller => caller.Pools).Any(pool => pool.Target == broker)
            ? "its topics share a connection pool"
        : broker.Dependencies.Any(call => !call.IsAsync.Value || call.Retry.Source == Source.Stated)
            ? "it waits for its consumers or limits their retries"
        : !broker.Endpoints.TrueForAll(topic =>
            topic.Dependencies.TrueForAll(call =>
                topic.Steps.Sum(step => FractionOf(step, call)) >= DeliveredMin
            )
        )
            ? "a consumer gets only some of a topic's messages"
        : null;

    private static double FractionOf(Step step, Dependency delivery) =>
        step.Probability
        * step switch
        {
            GroupStep group => group.Steps.Sum(inner => FractionOf(inner, delivery)),
            CallStep call when call.Dependency == delivery => 1,
            _ => 0,
        };

    /// <summary>Moves the replicas to a store behind the service, because only a service has workers.</summary>
    private static ServiceModel SplitOffData(ServiceModel service, SystemModel model)
    {
        ServiceModel data = model.AddService($"{service.Name}-data");
        (data.Store, data.Replicas, data.Locations) = (service.Store, service.Replicas, service.Locations);
        data.Alias = service.Alias ?? service.Name;
        data.Workers = new(null, service.Workers.Source);
        PutInFront(service, data, service.Store!.StandbyReads.Count > 0, model);
        return data;
    }

    /// <summary>Turns a peer into a service that is in no zone and passes each operation on to a store.</summary>
    private static void PutInFront(ServiceModel front, ServiceModel data, bool isReadOnly, SystemModel model)
    {
        Sourced<T> Implied<T>(T value) => new(value, Source.Declared, $"the front of {data.Name}");
        long?[] timeouts =
        [
            .. model
                .Dependencies.Where(call => call.Target.Service == front)
                .Select(call => call.Timeout.Value),
        ];
        (front.Store, front.Replicas, front.Locations) = (
            null,
            Implied(1),
            Implied<IReadOnlyList<Location>>([])
        );
        foreach (EndpointModel endpoint in front.Endpoints)
        {
            EndpointModel operation = data.AddEndpoint(endpoint.Route);
            (operation.Writes, operation.ServiceTime) = (endpoint.Writes, Implied<long[]>([0]));
            operation.IsProcedure = endpoint.IsProcedure;
            Dependency call = new(endpoint, operation)
            {
                Exists = Implied(true),
                IsOptional = Implied(false),
                Retry = Implied<RetryPolicy?>(null),
                Timeout = Implied(timeouts.Max(timeout => timeout ?? (long?)model.ClientTimeout.Value)),
            };
            endpoint.Dependencies.Add(call);
            endpoint.Steps.Add(new CallStep(call));
            if (isReadOnly)
            {
                data.Store!.StandbyReads.Add(operation);
            }
        }
    }
}
