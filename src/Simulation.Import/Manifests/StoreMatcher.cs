using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Matches the stores in the manifests to the peers that represent them in traces.</summary>
internal sealed class StoreMatcher(StoreFinder finder, ManifestSet manifests, ImportLog log)
{
    private readonly OrderedDictionary<List<StorePart>, List<Address>> _addresses = [];
    private readonly HashSet<ServiceModel> _peers = [];

    /// <summary>The service of each workload that is a part of a matched store, or its proxy.</summary>
    public Dictionary<Workload, ServiceModel> Matches { get; } = [];

    /// <summary>The peers that have been matched.</summary>
    public IReadOnlySet<ServiceModel> Peers => _peers;

    /// <summary>The stores that no peer represents.</summary>
    public List<List<StorePart>> Unmatched =>
        [.. finder.Stores.Where(store => !_addresses.ContainsKey(store))];

    /// <summary>The stores from configuration files that are neither a peer nor the arbiter of one.</summary>
    public IEnumerable<List<StorePart>> UnusedFiles =>
        Unmatched.Where(parts => parts[0].Files.Count > 0 && !Matches.ContainsKey(parts[0].Workload));

    /// <summary>Matches peers by their addresses, by their names and then by their products.</summary>
    /// <param name="named">The workloads whose names or labels match each peer.</param>
    public void Match(IReadOnlyList<ServiceModel> peers, ILookup<ServiceModel?, Workload> named)
    {
        foreach (ServiceModel peer in peers)
        {
            Match(peer, finder.At(peer));
        }

        foreach (ServiceModel peer in peers.Except(_peers).ToList())
        {
            Match(peer, named[peer].Where(one => !Matches.ContainsKey(one)));
        }

        ILookup<string?, List<StorePart>> left = Unmatched.ToLookup(
            store => store[0].System,
            StringComparer.Ordinal
        );
        foreach (
            var same in peers
                .Except(_peers)
                .ToLookup(peer => StoreProduct.OfPeer(peer)?.System, StringComparer.Ordinal)
        )
        {
            if (
                same.ToArray() is [var only]
                && left[same.Key].ToArray() is [var store]
                && (only.Hosts.Count == 0 || store[0].Files.Count > 0)
            )
            {
                Add(store, new Address(only, IsReadOnly: false, []));
                log.Warnings.Add(
                    $"{only.Name} is taken to be {store[0].Workload.Manifest}, the only workload of that product"
                );
            }
            else if (same.Key is not null)
            {
                foreach (ServiceModel peer in same)
                {
                    DoubtIfDeployed(peer, left[same.Key].FirstOrDefault()?[0].Workload.Manifest);
                }
            }
        }
    }

    /// <summary>Makes a service that no trace shows represent a store.</summary>
    public void Add(List<StorePart> store, ServiceModel service) =>
        Add(store, new Address(service, IsReadOnly: false, []));

    /// <summary>Gives each matched peer the members, settings and proxy of its store.</summary>
    public void Describe()
    {
        ILookup<string?, StorePart> strays = finder
            .Strays.Where(one => !Matches.ContainsKey(one.Workload))
            .ToLookup(one => one.System, StringComparer.Ordinal);
        foreach ((List<StorePart> parts, List<Address> all) in _addresses)
        {
            Address[] addresses = MainFirst(all);
            DeployedStore store = new(parts.Concat(addresses.SelectMany(one => one.Proxies)));
            ServiceModel service = addresses[0].Peer;
            service.Store = store.Model with
            {
                Monitors = MonitorsOf(store, service),
                IsFromFiles = store.IsFromFiles,
            };
            service.Store.OtherAddresses.AddRange(
                addresses.Skip(1).Select(one => (one.Peer, one.IsReadOnly))
            );
            service.Store.StandbyReads.UnionWith(addresses[0].IsReadOnly ? service.Endpoints : []);
            service.Replicas = store.Replicas;
            service.EphemeralStorage = StorageReader.Read(store.Members);
            service.Doubts.AddRange(store.Doubts);
            service.Doubts.AddRange(
                strays[store.Product.System]
                    .Take(1)
                    .Select(one => new Doubt(
                        $"no manifest shows whether {one.Workload.Manifest} belongs to it",
                        "replicas"
                    ))
            );
            service.Deployment =
                store.IsOperated || store.IsFromFiles
                    ? null
                    : DeploymentReader.Read([store.Members[0].Workload], log);
            service.PlacementRules.AddRange(RulesOf(store.Members));
            ListOmissions(store, service);
            foreach (StorePart part in store.Parts)
            {
                manifests.MarkRead(part.Workload.Manifest);
                if (
                    part.Role == StoreRole.Metadata
                    || (part.Role == StoreRole.Monitor && service.Store.Monitors is null)
                )
                {
                    log.NotModelled.Add(
                        $"{service.Name}: failures of the {part.Role.ToString().ToLowerInvariant()} pods "
                            + $"of {part.Workload.Manifest}"
                    );
                }
            }
        }
    }

    private static Address[] MainFirst(IEnumerable<Address> addresses) =>
        [.. addresses.OrderBy(one => (one.IsReadOnly, one.Proxies.Length))];

    private static IEnumerable<PlacementRule> RulesOf(IEnumerable<StorePart> parts) =>
        parts
            .Where(part => part.Configured is null)
            .Select(part => PlacementReader.Read(part.Workload, part.Count.Value));

    private static ServiceModel PodsOf(StorePart[] parts, ServiceModel service)
    {
        ServiceModel pods = new(service.Name, parts[0].Workload.Name)
        {
            Replicas = parts[0].Configured?.Count ?? DeployedStore.CountOf(parts),
        };
        pods.PlacementRules.AddRange(RulesOf(parts));
        return pods;
    }

    private static bool IsReadOnly(string host, StorePart[] entries) =>
        host.Split('.')[0] is var name
        && entries.All(part =>
            part.Workload.StandbyServices.Contains(name, StringComparer.Ordinal)
            || (
                part.Product?.Value is { Replication: Replication.Standbys, Kind: StoreKind.Database }
                && (
                    part.Role == StoreRole.Replica
                    || (
                        name != part.Workload.Name
                        && StorePart.RoleOf(name.Split('-')[^1]) == StoreRole.Replica
                    )
                )
            )
        );

    private void ListOmissions(DeployedStore store, ServiceModel service)
    {
        log.Warnings.UnionWith(store.Warnings.Select(warning => $"{service.Name}: {warning}"));
        if (UnmodelledDefaults.Of(store) is { } behaviour)
        {
            log.NotModelled.Add($"{service.Name}: {behaviour}");
        }

        if (store.UnusedSettings.Count > 0)
        {
            log.NotModelled.Add($"settings of {service.Name}: {string.Join(", ", store.UnusedSettings)}");
        }
    }

    /// <summary>Returns the Sentinels, or the etcd of Patroni, unless they run beside each member.</summary>
    private ServiceModel? MonitorsOf(DeployedStore store, ServiceModel service)
    {
        StorePart[] monitors =
            store.Product == StoreProduct.Sentinel ? [.. store.Parts.Where(one => one.HasSentinel)]
            : store.Product.Name == "patroni" ? [.. EtcdOf(store.Members[0]).Where(one => one.IsMember)]
            : [];
        if (monitors.Length == 0 || monitors.SequenceEqual(store.Members))
        {
            return null;
        }

        // An etcd that is a store of the model is also the arbiter, so that its failures reach Patroni.
        if (
            _addresses.FirstOrDefault(one => one.Key.Contains(monitors[0])).Value is { } addresses
            && monitors[0].System == "etcd"
        )
        {
            return MainFirst(addresses)[0].Peer;
        }

        Array.ForEach(monitors, part => Matches.TryAdd(part.Workload, service));
        ServiceModel pods = PodsOf(monitors, service);
        pods.Store = new(monitors[0].Product!) { FewestReplicas = monitors[0].Configured?.Fewest };
        return pods;
    }

    /// <summary>Returns the etcd that Patroni's pods name, or the one whose files are imported with its own.</summary>
    private IEnumerable<StorePart> EtcdOf(StorePart patroni)
    {
        if (patroni.Configured is null)
        {
            return finder
                .Follow(finder.NamedBy(patroni).Where(one => one.System == "etcd"), "etcd")
                .Stores.SelectMany(parts => parts);
        }

        return patroni.Files.Any(file => file.Membership.HasOtherDcs)
            ? []
            : finder
                .Stores.Select(parts => parts[0])
                .Where(one => one is { System: "etcd", Configured: not null });
    }

    /// <summary>Records a doubt about an unmatched peer in the cluster, if some object may run it.</summary>
    /// <param name="ofProduct">An unmatched store of the peer's product, or null.</param>
    private void DoubtIfDeployed(ServiceModel peer, Manifest? ofProduct)
    {
        string?[] names =
        [
            .. peer.Hosts.Select(host => AddressFinder.ServiceNameOf(host, manifests.Namespaces)),
        ];
        Manifest? candidate = ofProduct
            ?? manifests.Unread.FirstOrDefault(one =>
                CustomResources.MayRunStore(one)
                && names.Any(name => $"-{name}-".Contains($"-{one.Name}-", StringComparison.Ordinal))
            );
        if (candidate is not null && (names.Length == 0 || names.Any(name => name is not null)))
        {
            peer.Doubts.Add(
                new($"import does not know whether or how {candidate} runs it", "replicas", "product")
            );
        }
    }

    private void Match(ServiceModel peer, IEnumerable<Workload> workloads)
    {
        StoreProduct? product = StoreProduct.OfPeer(peer);
        StorePart[] entries =
        [
            .. workloads
                .Select(finder.PartOf)
                .OfType<StorePart>()
                .Where(one => one.IsMember || product is not null),
        ];
        if (entries.Length == 0)
        {
            return;
        }

        _peers.Add(peer);
        (List<StorePart>[] stores, StorePart[] proxies) = finder.Follow(entries, product?.System);
        if (stores.Length != 1)
        {
            peer.Doubts.Add(
                new(
                    $"{entries[0].Workload.Manifest} leads to "
                        + (stores.Length == 0 ? "servers that no manifest names" : "several stores"),
                    "replicas",
                    "product"
                )
            );
        }

        // Of a chain of proxies, the model has the one that is most likely to fail as a whole.
        if (proxies.MinBy(one => one.Count.Value) is { } proxy && product?.Kind != StoreKind.MessageBroker)
        {
            peer.Proxy = PodsOf([proxy], peer);
            peer.Proxy.Deployment = proxy.IsOperated ? new() : DeploymentReader.Read([proxy.Workload], log);
        }

        log.NotModelled.UnionWith(
            proxies.Select(one =>
                $"{peer.Name}: the health checks and pools of the proxy {one.Workload.Name}"
            )
        );
        Array.ForEach(proxies, part => Matches[part.Workload] = peer);
        if (stores is [var store, ..])
        {
            Add(
                store,
                new Address(
                    peer,
                    peer.Hosts.Count > 0 && peer.Hosts.All(host => IsReadOnly(host, entries)),
                    proxies
                )
            );
        }
    }

    private void Add(List<StorePart> store, Address address)
    {
        _addresses.TryAdd(store, []);
        _addresses[store].Add(address);
        _peers.Add(address.Peer);
        store.ForEach(part => Matches.TryAdd(part.Workload, address.Peer));
    }

    /// <summary>One way in which callers reach a store.</summary>
    private sealed record Address(ServiceModel Peer, bool IsReadOnly, StorePart[] Proxies);
}
