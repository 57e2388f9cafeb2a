using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Recognizes the workloads that run a store, and finds the peers that represent them in traces.</summary>
internal static class StoreMatcher
{
    /// <summary>Returns the store that an operator or the image of the first container shows, or null.</summary>
    public static StoreModel? StoreOf(Workload workload)
    {
        if (
            workload.Containers is not [var main, ..]
            || StoreProduct.Find(ImageName(main["image"].Text)) is not { } product
        )
        {
            return workload.Operated?.Store;
        }

        bool hasSentinel =
            product.System == StoreProduct.Sentinel.System
            && workload.Containers.Any(one =>
                $"{one["name"].Text} {one["image"].Text}".Contains("sentinel", StringComparison.Ordinal)
            );
        return new(
            Product: new(
                hasSentinel ? StoreProduct.Sentinel : product,
                Source.Declared,
                main["image"].Location
            )
        );
    }

    /// <summary>Returns the untraced peers that call a workload by a Service, those of its primary first.</summary>
    public static IEnumerable<(ServiceModel Peer, bool IsReadOnly)> PeersOf(
        Workload workload,
        IEnumerable<ServiceModel> services
    ) =>
        services
            .Where(peer => !peer.IsTraced && workload.Services.Exists(name => IsAt(peer, name)))
            .Select(peer => (Peer: peer, IsReadOnly: workload.StandbyServices.Any(name => IsAt(peer, name))))
            .OrderBy(one => one.IsReadOnly);

    /// <summary>Pairs the only workload of a product with its only peer, if no span names the peer's host.</summary>
    public static IEnumerable<(Workload Workload, ServiceModel Peer)> PairByProduct(
        IEnumerable<Workload> workloads,
        IEnumerable<ServiceModel> services
    ) =>
        from same in workloads.GroupBy(
            workload => StoreOf(workload)?.Product.Value.System,
            StringComparer.Ordinal
        )
        join peers in services.GroupBy(peer => StoreProduct.OfPeer(peer)?.System, StringComparer.Ordinal)
            on same.Key equals peers.Key
        where same.Count() == 1 && peers.Count() == 1 && peers.First().Hosts.Count == 0
        select (same.First(), peers.First());

    /// <summary>Returns whether a host is "service", "service.namespace" or "pod-0.service".</summary>
    private static bool IsAt(ServiceModel peer, string service) =>
        peer.Hosts.Any(host =>
            host.Split('.') switch
            {
                [[.., >= '0' and <= '9'], var name, ..] when name == service => true,
                var labels => labels.Length <= 2 && labels[0] == service,
            }
        );

    /// <summary>Returns an image's name without its registry, its tag and a version as in "spilo-16".</summary>
    private static string? ImageName(string? image) =>
        image?.Split('/')[^1].Split(':', '@')[0].TrimEnd([.. "-0123456789"]);
}
