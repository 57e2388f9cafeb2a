using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Groups workloads and custom resources into stores, and follows proxies to them.</summary>
internal sealed class StoreFinder
{
    private const int ProxyDepthMax = 3;

    /// <summary>Words other than roles, numbers and single letters that distinguish the parts of one store.</summary>
    private static readonly string[] PartWords =
        "node server keeper data shard deployment statefulset sts one two three".Split(' ');

    private readonly HostDirectory _hosts;
    private readonly OrderedDictionary<Workload, StorePart> _parts = [];
    private readonly Dictionary<StorePart, List<StorePart>> _stores = [];
    private readonly Dictionary<StorePart, StorePart[]> _backends = [];
    private readonly ILookup<string, StorePart> _byStem;

    /// <summary>Finds the stores.</summary>
    /// <param name="workloads">The workloads that run no traced service.</param>
    /// <param name="peers">The untraced peers, whose spans show what an unknown image runs.</param>
    public StoreFinder(
        ManifestSet manifests,
        IReadOnlyList<Workload> workloads,
        IEnumerable<ServiceModel> peers
    )
    {
        SettingsReader reader = new(manifests);
        StorePart[] operated =
        [
            .. manifests
                .Unread.Where(one => one.IsCustom)
                .SelectMany(one => CustomResources.PartsOf(one, reader)),
        ];
        ILookup<bool, Workload> byIsJob = manifests
            .Unread.Where(one =>
                one.Kind is "Job" or "Pod" && one.Root["metadata"]["ownerReferences"].IsEmpty
            )
            .Select(one => new Workload(one))
            .ToLookup(one =>
                one.Manifest.Kind == "Job" || one.Pod["restartPolicy"].Text is "Never" or "OnFailure"
            );

        Workload[] running = WithoutOwned(workloads.Concat(byIsJob[false]), operated);
        _hosts = new(manifests, running, [.. operated.Select(one => one.Workload)]);
        ILookup<Workload, StoreProduct?> called = peers
            .SelectMany(At, (peer, workload) => (workload, Product: StoreProduct.OfPeer(peer)))
            .Where(one => one.Product is not null)
            .ToLookup(one => one.workload, one => one.Product);
        HashSet<(string, string?)> names = [.. operated.Select(one => (one.Workload.Name, one.System))];
        IEnumerable<StorePart> plain = running
            .Select(workload =>
                workload.Operated is var (store, count)
                    ? new(workload, StoreRole.Member, count, new([], []))
                    {
                        Product = store.Product,
                        IsOperated = true,
                    }
                    : StorePart.Of(workload, called[workload].FirstOrDefault(), reader)
            )
            .OfType<StorePart>()
            .Where(one => !names.Contains((one.Workload.Name, one.System)));
        AddAll(plain.Concat(operated).Where(one => one.Count.Value > 0));
        _byStem = _parts.Values.ToLookup(StemOf, StringComparer.Ordinal);
        MarkUnknownProxies();
        JoinServers();
        JoinShards();
        JoinCitusGroups();
        foreach (Workload job in byIsJob[true])
        {
            AddJob(new(job, StoreRole.Setup, new(1), reader.Read(job)));
        }

        AddAll(ConfiguredStores.PartsOf(manifests.Configurations));
    }

    /// <summary>The parts of each store that has a member, without its proxies.</summary>
    public IEnumerable<List<StorePart>> Stores =>
        _parts.Values.Where(part => part.IsMember).Select(part => _stores[part]).Distinct();

    /// <summary>The replicas, arbiters and monitors that nothing connects to a primary.</summary>
    public IEnumerable<StorePart> Strays =>
        _parts.Values.Where(part =>
            part.Role is > StoreRole.Member and <= StoreRole.Monitor
                ? _stores[part].TrueForAll(other => other.Role > StoreRole.Member)
                : part is { Role: StoreRole.Member, Count.Value: 1 }
                    && _stores[part].Count == 1
                    && new StoreSettings(part.Settings.Texts).Has(
                        "server-id|relay-log|replicaof|slaveof|primary_conninfo|pg_basebackup|replSet|replSetName|gcomm"
                    )
        );

    public StorePart? PartOf(Workload workload) => _parts.GetValueOrDefault(workload);

    /// <summary>Returns the workloads at a peer's addresses, each with its namespace if that is known.</summary>
    public IEnumerable<Workload> At(ServiceModel peer) =>
        peer
            .Hosts.Where(host => peer.Hosts.GetViewBetween(host + ".", host + "/").Count == 0)
            .SelectMany(host => _hosts.Resolve(host, isAddress: true))
            .Distinct();

    /// <summary>Returns a workload of each store that an operator runs behind the host of a Service.</summary>
    public IEnumerable<Workload> OperatedAt(string host) =>
        Follow(
            _hosts
                .Resolve(host, isAddress: false)
                .Select(PartOf)
                .OfType<StorePart>()
                .Where(one => one.IsOperated),
            system: null
        )
            .Stores.Select(parts => parts[0].Workload);

    /// <summary>Returns the parts that a part's settings name.</summary>
    /// <param name="onlyPeers">Whether to use only the lines that are about replication.</param>
    public IEnumerable<StorePart> NamedBy(StorePart part, bool onlyPeers = false) =>
        part
            .Settings.Texts.SelectMany(text => text.Hosts)
            .Where(one => one.IsPeer || !onlyPeers)
            .Select(one => one.Host)
            .Distinct(StringComparer.Ordinal)
            .SelectMany(host =>
                _hosts.Resolve(host, isAddress: part is { Role: StoreRole.Proxy, IsOperated: false })
            )
            .Select(PartOf)
            .OfType<StorePart>()
            .Where(other => other != part)
            .Distinct();

    /// <summary>Returns the stores that some parts belong or lead to, and the proxies on the way.</summary>
    public (List<StorePart>[] Stores, StorePart[] Proxies) Follow(
        IEnumerable<StorePart> entries,
        string? system
    )
    {
        // The clients of CockroachDB, for example, report another product.
        StorePart[] Prefer(StorePart[] parts) =>
            Array.FindAll(parts, one => one.System == system) is [_, ..] same ? same : parts;
        StorePart[] reached = Prefer([.. entries]);
        List<StorePart> proxies = [];
        for (int depth = 0; depth < ProxyDepthMax && reached.All(one => one.Role == StoreRole.Proxy); depth++)
        {
            proxies.AddRange(reached);
            reached = Prefer([
                .. reached
                    .SelectMany(BackendsOf)
                    .Except(proxies)
                    .Where(one => one.System != "etcd" || system == "etcd"),
            ]);
        }

        return (
            [
                .. reached
                    .Select(one => _stores[one])
                    .Distinct()
                    .Where(store => store.Exists(one => one.IsMember)),
            ],
            [.. proxies]
        );
    }

    /// <summary>Leaves out the workloads that an operator created, which an export of a cluster has too.</summary>
    private static Workload[] WithoutOwned(IEnumerable<Workload> workloads, StorePart[] operated)
    {
        HashSet<(string?, string?)> owners =
        [
            .. operated.Select(one => (one.Workload.Manifest.Root["kind"].Text, (string?)one.Workload.Name)),
        ];
        return
        [
            .. workloads.Where(one =>
                !one
                    .Manifest.Root["metadata"]["ownerReferences"]
                    .Items.Any(owner => owners.Contains((owner["kind"].Text, owner["name"].Text)))
            ),
        ];
    }

    /// <summary>Returns a name without the words that distinguish the parts of one store.</summary>
    private static string StemOf(StorePart part) =>
        part.IsOperated
            ? $"{part.Workload.Manifest} {part.Workload.Manifest.Namespace}"
            : string.Join(
                '-',
                part.Workload.Name.Split('-')
                    .Select(HostDirectory.WithoutOrdinal)
                    .Where(word =>
                        word.Length > 1 && StorePart.RoleOf(word) is null && !PartWords.Contains(word)
                    )
            );

    /// <summary>Returns whether a workload has no address, so that it may only use its image's tools.</summary>
    private static bool MayBeClient(StorePart part) =>
        part is { Role: StoreRole.Member, Workload: { Services: [], Manifest.Kind: not "StatefulSet" } }
        && part.Workload.Containers.All(one => one["ports"].IsEmpty);

    private static bool IsShard(StorePart part) => MongoRules.ShardOf(part) is not null;

    private void AddAll(IEnumerable<StorePart> parts)
    {
        foreach (StorePart part in parts)
        {
            (_parts[part.Workload], _stores[part]) = (part, [part]);
        }
    }

    private StorePart[] BackendsOf(StorePart proxy)
    {
        if (!_backends.TryGetValue(proxy, out StorePart[]? backends))
        {
            // A proxy that finds its servers at run time is named after them.
            bool isDynamic = proxy.IsOperated || proxy.Product?.Value.Name is "stolon" or "mongodb";
            StorePart[] namesakes = [.. _byStem[StemOf(proxy)].Where(one => isDynamic && one.IsMember)];
            _backends[proxy] = backends = namesakes.Length > 0 ? namesakes : [.. NamedBy(proxy)];
        }

        return backends;
    }

    /// <summary>Marks an unknown image as a proxy if it keeps no data and names a server of its product.</summary>
    private void MarkUnknownProxies()
    {
        foreach (
            StorePart part in _parts.Values.Where(one => one is { IsOperated: false, Role: StoreRole.Member })
        )
        {
            if (
                part.Workload.Manifest.Kind != "StatefulSet"
                && part.Workload.Containers.All(one => ServerRecognizer.ProductOf(one) is null)
                && NamedBy(part).Any(other => other.System == part.System)
            )
            {
                part.Role = StoreRole.Proxy;
            }
        }
    }

    /// <summary>Joins servers that share a Service, name each other, or have one name with different roles.</summary>
    private void JoinServers()
    {
        foreach (IEnumerable<Workload> backends in _hosts.Backends)
        {
            // A wide selector also matches a standalone server beside a primary and its replicas.
            StorePart[] selected =
            [
                .. backends.Select(PartOf).OfType<StorePart>().Where(one => !one.IsOperated),
            ];
            bool hasRoles =
                selected.Any(one => one.Role == StoreRole.Primary)
                && selected.Any(one => one.Role == StoreRole.Replica);
            Join(selected.Where(one => !hasRoles || one.Role != StoreRole.Member));
        }

        foreach (
            StorePart part in _parts.Values.Where(one =>
                one.Role != StoreRole.Proxy && !(one.IsOperated && one.IsMember) && !MayBeClient(one)
            )
        )
        {
            Join(
                NamedBy(part, onlyPeers: part.Role <= StoreRole.Member)
                    .Where(one => one.System == part.System)
                    .Append(part)
            );
        }

        foreach (
            StorePart[] same in _byStem.SelectMany(parts =>
                parts
                    .Where(one => one.Role != StoreRole.Proxy)
                    .GroupBy(
                        one => (one.System, one.Workload.Manifest.Namespace ?? "default"),
                        (_, some) => some.ToArray()
                    )
            )
        )
        {
            // Numbered servers are separate stores, unless one has a role that needs another.
            if (
                same[0].IsOperated
                || same.Any(one =>
                    one.Role > StoreRole.Member
                    && _stores[one].TrueForAll(other => other.Role > StoreRole.Member)
                )
                || (
                    same.Where(one => one.Role == StoreRole.Monitor).ToArray() is [var monitor]
                    && _stores[monitor].Where(one => one.IsMember).Sum(one => one.Count.Value) == 1
                )
                || same.All(one =>
                    one.Count.Value == 1
                    && _stores[one].Count == 1
                    && new StoreSettings(one.Settings.Texts).Has("replSet|replSetName|gcomm")
                )
            )
            {
                Join(same);
            }
        }
    }

    /// <summary>Joins shards to the only config servers, because they are often added by hand.</summary>
    private void JoinShards()
    {
        foreach (
            var sharded in _parts
                .Values.Where(one =>
                    one is { System: "mongodb", IsOperated: false }
                    && (one.Role == StoreRole.Metadata || IsShard(one))
                )
                .GroupBy(one => one.Workload.Manifest.Namespace, StringComparer.Ordinal)
        )
        {
            if (
                sharded.Where(one => one.Role == StoreRole.Metadata).DistinctBy(one => _stores[one]).Count()
                == 1
            )
            {
                Join(sharded);
            }
        }
    }

    private void JoinCitusGroups()
    {
        foreach (
            var cluster in _parts
                .Values.GroupBy(one => (Name: CitusRules.ClusterOf(one), one.Workload.Manifest.Namespace))
                .Where(parts => parts.Key.Name is not null)
        )
        {
            Join(cluster);
        }
    }

    /// <summary>Adds a Job to the stores that it names, and joins them if it forms a cluster.</summary>
    private void AddJob(StorePart job)
    {
        StorePart[] named = [.. NamedBy(job)];
        StoreSettings settings = new(job.Settings.Texts);
        if (
            settings.After("rs.initiate|cluster-replicas|dba.createCluster").Count() == 1
            || settings.Has("sh.addShard")
        )
        {
            Join(named);
        }

        IEnumerable<StorePart> namesakes = Enumerable
            .Range(1, Math.Min(job.Workload.Name.Length, byte.MaxValue))
            .Reverse()
            .Select(length => _byStem[job.Workload.Name[..length]])
            .FirstOrDefault(found => found.Any())
            ?? [];
        foreach (
            List<StorePart> store in (named.Length > 0 ? named : namesakes)
                .Select(one => _stores[one])
                .Distinct()
        )
        {
            store.Add(job);
        }
    }

    /// <summary>Puts the servers of each product into one store.</summary>
    private void Join(IEnumerable<StorePart> parts)
    {
        foreach (
            var same in parts
                .Where(one => one.Role != StoreRole.Proxy)
                .GroupBy(one => one.System, one => _stores[one], StringComparer.Ordinal)
        )
        {
            List<StorePart> largest = same.MaxBy(store => store.Count)!;
            foreach (
                StorePart moved in same.Distinct().Where(store => store != largest).SelectMany(store => store)
            )
            {
                largest.Add(moved);
                _stores[moved] = largest;
            }
        }
    }
}
