using Simulation.Import.Input;
using Simulation.Import.Traces;

namespace Simulation.Import.Requests;

/// <summary>
/// Names the callee of each client span that has no server span, and reports the peers that it merges.
/// </summary>
internal sealed class PeerNamer
{
    private const int ListedMax = 4;

    private readonly List<Request> _answered;
    private readonly ILookup<Peer, Request> _unanswered;
    private readonly ILookup<string, Resource> _traced;
    private readonly Dictionary<(string?, string?), string> _servicesByHost;
    private readonly Dictionary<string, string> _servicesByRpc;

    /// <summary>The hosts and peer names that occur in several namespaces.</summary>
    private readonly HashSet<string> _ambiguousNames;

    /// <summary>The product and host of the servers that differ only in their port.</summary>
    private readonly HashSet<(string?, string?)> _sharedHosts;

    /// <summary>The host of each name of the form "host.namespace".</summary>
    private readonly ILookup<string, string> _hostsByLongName;

    private readonly HashSet<string?> _sharedProducts;

    private PeerNamer(List<Request> all)
    {
        List<Request> traced = all.FindAll(call => call.Visibility == Visibility.Traced);
        _answered = traced.FindAll(call => call.Client is not null);
        _traced = traced
            .Select(call => call.Span.Resource)
            .Distinct<Resource>(ReferenceEqualityComparer.Instance)
            .ToLookup(resource => resource.Service, StringComparer.Ordinal);
        FindMissingSpans(all.FindAll(call => call is { Visibility: Visibility.Untraced, IsMessage: false }));
        ILookup<Peer, Request> untraced = all.Where(call => call.Visibility == Visibility.Untraced)
            .ToLookup(Peer.Of);
        HashSet<PodAddress?> sets = KeysWithSeveral(
            [.. untraced.Select(calls => calls.Key)],
            peer => peer.StatefulSet,
            peer => peer.Name
        );
        _unanswered = (
            from calls in untraced
            let set = calls.Key.StatefulSet
            let peer = set is not null && sets.Contains(set)
                ? calls.Key with
                {
                    Name = set.Set,
                    Namespace = set.Namespace,
                }
                : calls.Key
            from call in calls
            select (peer, call)
        ).ToLookup(one => one.peer, one => one.call);
        Peer[] peers = [.. _unanswered.Select(calls => calls.Key)];
        HashSet<string?> hosts = [.. peers.Select(peer => peer.Operation.Host).OfType<string>()];
        _servicesByHost = EndpointNamer.MostCommon(
            _answered.Where(call => hosts.Contains(call.Client!.Operation.Host)),
            call => (call.Client!.Operation.Host, Peer.Of(call).Namespace),
            call => call.Key.Service
        );
        _servicesByRpc = EndpointNamer.MostCommon(
            traced.Where(call => call.Span.IsIncoming && RpcServiceOf(call) is not null),
            call => RpcServiceOf(call)!,
            call => call.Key.Service
        );
        Peer[] qualified = Array.FindAll(peers, peer => peer is { Namespace: not null, Name: not null });
        _ambiguousNames = KeysWithSeveral(qualified, peer => peer.Name!, peer => peer.Namespace);
        _hostsByLongName = qualified.ToLookup(
            peer => $"{peer.Name}.{peer.Namespace}",
            peer => peer.Name!,
            StringComparer.Ordinal
        );
        _sharedHosts = KeysWithSeveral(
            peers,
            peer => (peer.Product, HostOf(peer)),
            peer => peer.Operation.Port
        );
        _sharedProducts = KeysWithSeveral(peers, peer => peer.Product, ServerOf);

        // One caller may give the address of an interface that another calls without one.
        foreach (Peer peer in peers.Where(peer => peer is { Name: not null, Operation.RpcService: not null }))
        {
            _servicesByRpc.TryAdd(peer.Operation.RpcService!, ServiceOf(peer)!);
        }
    }

    /// <summary>The services that emit server spans for database calls.</summary>
    private HashSet<string> TracedDatabases =>
        field ??= [.. _answered.Where(call => call.Database is not null).Select(call => call.Key.Service)];

    /// <summary>Names the untraced callees among some requests.</summary>
    /// <param name="rename">Applies the user's aliases to a service name.</param>
    public static void Name(List<Request> all, Func<string, string> rename, ImportLog log)
    {
        PeerNamer namer = new(all);
        var services = namer._unanswered.ToLookup(
            calls => namer.ServiceOf(calls.Key) ?? calls.First().Key.Service,
            StringComparer.Ordinal
        );
        foreach (var service in services)
        {
            // An alias may use a short name, unless that is the name of another service.
            string[] aliased =
            [
                .. service
                    .SelectMany(calls => calls.Key.Operation.ShortPeerNames)
                    .Where(one => !services.Contains(one) && !namer._traced.Contains(one))
                    .Prepend(service.Key)
                    .Where(one => rename(one) != one),
            ];
            string name = rename(aliased.FirstOrDefault(service.Key));
            foreach (Request call in service.SelectMany(calls => calls))
            {
                call.Key = call.Key.WithService(name);
            }

            if (name.Length > 0 && !namer._traced.Contains(name))
            {
                namer.ReportMerge(name, [.. service.Select(calls => calls.Key)], log);
            }
        }
    }

    private static string? RpcServiceOf(Request call) =>
        call.Span.Operation.RpcService ?? call.Client?.Operation.RpcService;

    /// <summary>Returns the keys that have more than one value other than null.</summary>
    private static HashSet<TKey> KeysWithSeveral<TKey>(
        Peer[] peers,
        Func<Peer, TKey> keyOf,
        Func<Peer, string?> valueOf
    ) =>
        [
            .. peers
                .GroupBy(keyOf, valueOf)
                .Where(values => Sorted(values).Length > 1)
                .Select(values => values.Key),
        ];

    private static string[] Sorted(IEnumerable<string?> values) =>
        [.. values.OfType<string>().Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];

    private static string Listed(string[] values) =>
        string.Join(", ", values.Take(ListedMax))
        + (values.Length > ListedMax ? $" and {values.Length - ListedMax} more" : "");

    /// <summary>Assigns a call without a server span to the endpoint that the same operation usually reaches.</summary>
    private void FindMissingSpans(List<Request> calls)
    {
        HashSet<Operation> operations = new(
            calls.Select(call => call.Span.Operation),
            ReferenceEqualityComparer.Instance
        );
        List<Request> answered = _answered.FindAll(call => operations.Contains(call.Client!.Operation));
        var byOperation = EndpointNamer.MostCommon(
            answered,
            call => (call.Client!.Service, call.Client.Operation),
            call => call.Key
        );
        var byContext = EndpointNamer.MostCommon(
            answered,
            call => (call.Parent?.Key, call.Client!.Operation),
            call => call.Key
        );
        foreach (Request call in calls)
        {
            if (
                byContext.TryGetValue((call.Parent?.Key, call.Span.Operation), out EndpointKey key)
                || byOperation.TryGetValue((call.Span.Service, call.Span.Operation), out key)
            )
            {
                (call.Key, call.Visibility) = (key, Visibility.Missing);
            }
        }
    }

    /// <summary>Returns the callee's name, or null if nothing identifies it.</summary>
    /// <remarks>A database is often named after its application, so it then also gets its product's name.</remarks>
    private string? ServiceOf(Peer peer)
    {
        string? name = NameOf(peer);
        return
            name is not null
            && peer.Operation.Database is { } system
            && (
                name == peer.Caller
                || (name != system && _traced.Contains(name) && !TracedDatabases.Contains(name))
            )
            ? $"{name}-{system}"
            : name;
    }

    private string? NameOf(Peer peer) =>
        peer.Operation switch
        {
            _ when peer.Product is { } product => NameOfServer(peer, product),
            { Peer: null, Host: { } host }
                when _servicesByHost.TryGetValue((host, peer.Namespace), out string? known) => known,
            { Peer: null, Host: { } host }
                when host.Split('.') is [var name, var space] && IsTraced(name, space) => name,
            { Peer: null, Host: null, RpcService: { } rpc } => _servicesByRpc.GetValueOrDefault(rpc, rpc),
            _ when peer is { Name: { } name, Namespace: { } space } && _traced.Contains($"{name}.{space}") =>
                $"{name}.{space}",
            _ when peer.Name is null || !_traced.Contains(peer.Name) => HostOf(peer),
            { Namespace: { } space } when !IsTraced(peer.Name, space) => $"{peer.Name}.{space}",
            _ => peer.Name,
        };

    private string NameOfServer(Peer peer, string product) =>
        _sharedProducts.Contains(product) && ServerOf(peer) is { } server ? $"{product}-{server}" : product;

    /// <summary>
    /// Returns whether a service of that name is traced, and is not known to be in another namespace.
    /// </summary>
    private bool IsTraced(string name, string space) =>
        _traced[name]
            .Any(resource => (resource.Namespace ?? space) == space || resource.ServiceNamespace == space);

    /// <summary>Returns the peer's name or host, with its namespace only if that separates two peers.</summary>
    private string? HostOf(Peer peer) =>
        peer.Name is not { } name ? null
        : peer.Namespace is not null && _ambiguousNames.Contains(name) ? $"{name}.{peer.Namespace}"
        : _hostsByLongName[name].FirstOrDefault() is { } host && !_ambiguousNames.Contains(host) ? host
        : name;

    /// <summary>
    /// Returns what separates the servers of one product, or null. The brokers of one cluster have different hosts,
    /// so only a namespace separates brokers.
    /// </summary>
    private string? ServerOf(Peer peer) =>
        peer.Operation.Broker is not null ? peer.Operation.Namespace
        : peer.Operation.Port is { } port && _sharedHosts.Contains((peer.Product, HostOf(peer)))
            ? $"{HostOf(peer)}:{port}"
        : HostOf(peer);

    private void ReportMerge(string service, Peer[] peers, ImportLog log)
    {
        bool hasPorts = Sorted(peers.Select(peer => peer.Operation.Port)).Length > 1;
        string? AddressOf(Peer peer) =>
            (peer.Operation.IsPeerAProduct ? HostOf(peer) : peer.Operation.Host) is { } host
                ? host + (hasPorts && peer.Operation.Port is { } port ? $":{port}" : "")
                : null;

        string[] addresses = Sorted(peers.Select(AddressOf));
        string[] callers = Sorted(peers.Select(peer => peer.Caller));
        int databases = peers.Select(peer => peer.Operation.DatabaseHash).OfType<ulong>().Distinct().Count();
        bool isAnonymous = Array.Exists(peers, peer => peer is { Name: null, Operation.RpcService: null });
        string? merged =
            addresses.Length > 1 ? $"the addresses {Listed(addresses)} are"
            : isAnonymous && callers.Length > 1
                ? $"some calls name no address, so the peers of {Listed(callers)} are"
            : isAnonymous && databases > 1 ? $"some calls name no address, so {databases} databases are"
            : null;
        if (merged is not null)
        {
            log.Warnings.Add(
                $"{service}: {merged} merged into one service. To separate them, give each its own service.peer.name."
            );
        }
    }

    /// <summary>The callee as one caller addresses it.</summary>
    /// <param name="Namespace">The callee's namespace, or null if it is not known.</param>
    private readonly record struct Peer(Operation Operation, string Caller, string? Namespace)
    {
        public string? Product => Operation.IsPeerAProduct ? Operation.Peer : null;

        /// <summary>The peer service's name, or else the host, or null.</summary>
        public string? Name { get; init; } = Operation.IsPeerAProduct ? Operation.Host : Operation.Peer;

        /// <summary>The first pod of the StatefulSet whose pod a database call addresses, or null.</summary>
        public PodAddress? StatefulSet =>
            Operation is { IsPeerAProduct: true, Database: not null }
            && PodAddress.Parse(Operation.Host) is { } pod
                ? pod with
                {
                    Ordinal = 0,
                }
                : null;

        /// <summary>
        /// Returns a call's peer. Kubernetes resolves a host without a dot in the caller's namespace.
        /// </summary>
        public static Peer Of(Request call)
        {
            (Operation operation, Resource caller) = (call.Client!.Operation, call.Client.Resource);
            bool isLocal =
                operation is { IsPeerAProduct: true, Host: { } host } && !host.AsSpan().ContainsAny('.', ':');
            return new(operation, caller.Service, operation.Namespace ?? (isLocal ? caller.Namespace : null));
        }
    }
}
