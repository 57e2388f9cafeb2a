using Simulation.Import.Input;

namespace Simulation.Import.Traces;

/// <summary>The origin of an operation's name.</summary>
internal enum NameOrigin
{
    SpanName,

    /// <summary>An HTTP route template.</summary>
    Route,

    /// <summary>A URL path, which may still contain parameters that do not look like ids.</summary>
    Path,
}

/// <summary>What a span does. Every string is safe to write to the output.</summary>
/// <param name="Name">The endpoint's name if the span handles a request.</param>
/// <param name="Origin">The origin of <paramref name="Name"/>.</param>
/// <param name="CalleeName">The endpoint's name if the span calls something that is not traced.</param>
/// <param name="Peer">The name of the called service, database system or broker, or null.</param>
/// <param name="Host">The called host, or null. A numeric or loopback address includes the port.</param>
/// <param name="IsPeerAProduct">Whether the peer is a product name, which several servers may share.</param>
/// <param name="IsHttp">Whether the span has an HTTP method or Envoy's name for a request.</param>
internal sealed record Operation(
    string Name,
    NameOrigin Origin,
    string CalleeName,
    string? Peer,
    string? Host,
    bool IsPeerAProduct,
    bool IsHttp
)
{
    /// <summary>The peer's namespace, from its attributes or its Kubernetes DNS name, or null.</summary>
    public string? Namespace { get; init; }

    /// <summary>The called port, or null if it is unknown or part of <see cref="Host"/>.</summary>
    public string? Port { get; init; }

    /// <summary>The RPC interface, such as "shop.Cart", or null.</summary>
    public string? RpcService { get; init; }

    /// <summary>The called database system in lowercase, or null.</summary>
    public string? Database { get; init; }

    /// <summary>A hash of the database's name if the span has no address, or else null.</summary>
    public ulong? DatabaseHash { get; init; }

    /// <summary>The called messaging system in lowercase, or null.</summary>
    public string? Broker { get; init; }

    /// <summary>The topic or queue of a message, or null.</summary>
    public string? Topic { get; init; }

    public Access Access { get; init; }

    /// <summary>The first word of a database span's name, or null. Facts may use it for the operation.</summary>
    public string? SpanWord { get; init; }

    /// <summary>The peer's names without a namespace or port, the most specific first.</summary>
    public string[] ShortPeerNames =>
        this switch
        {
            { IsPeerAProduct: true, Peer: not null, Host: not null } => [$"{Peer}-{Host}", Peer],
            _ => (Peer ?? Host) is { } name ? [name] : [],
        };

    /// <summary>Hashes only the parts that usually differ, because every call's operation is looked up.</summary>
    public override int GetHashCode() => HashCode.Combine(Name, Peer, Host, Namespace, Port, DatabaseHash);
}

/// <summary>Derives operations from span names and attributes. Equal operations share one instance.</summary>
internal sealed class OperationTable
{
    private const int CacheSizeMax = 50_000;

    private readonly Dictionary<Key, Operation> _cache = [];
    private readonly Dictionary<Operation, Operation> _instances = [];

    public Operation Find(string spanName, SpanKind kind, TagSet tags)
    {
        bool isOutgoing = kind is SpanKind.Client or SpanKind.Producer;
        string? route = tags[Tag.Route] is { } template && !IsCatchAll(template) ? template : null;
        string? url = route is null || isOutgoing ? tags[Tag.Url] : null;
        Key key = new(
            spanName,
            tags[Tag.Method],
            route,
            url is null ? null : SafeNames.OfPath(SafeNames.PathOf(url)),
            isOutgoing ? tags[Tag.Peer] : null,
            isOutgoing ? tags[Tag.PeerNamespace] : null,
            isOutgoing ? tags[Tag.Database] : null,
            isOutgoing ? DatabaseConventions.SystemOf(tags) : null,
            tags[Tag.Host] is null ? tags[Tag.DatabaseName] : null,
            isOutgoing ? tags[Tag.Broker] : null,
            tags[Tag.RpcService]
                ?? (tags[Tag.RpcMethod]?.Split('/') is [.., { Length: > 0 } service, _] ? service : null),
            DatabaseConventions.VerbOf(tags),
            isOutgoing ? tags[Tag.Host] ?? SafeNames.AuthorityOf(url) : null,
            isOutgoing ? tags[Tag.Port] : null,
            kind is SpanKind.Producer or SpanKind.Consumer ? tags[Tag.Topic] : null,
            tags[Tag.Database] is not null || tags[Tag.Statement] is not null,
            isOutgoing
        );
        if (!_cache.TryGetValue(key, out Operation? operation))
        {
            if (_cache.Count == CacheSizeMax)
            {
                _cache.Clear();
            }

            operation = Create(key);
            _cache[key] = operation = _instances.TryAdd(operation, operation)
                ? operation
                : _instances[operation];
        }

        return operation;
    }

    private static bool IsCatchAll(string route) => route.TrimStart('/', '{').StartsWith('*');

    private static Operation Create(Key key)
    {
        string? verb = key.IsQuery ? key.Verb ?? DatabaseConventions.VerbOfSpan(key.SpanName) : null;
        string safeName = verb ?? SafeNames.OfSpan(key.SpanName);
        string? method = key.Method is null
            ? SafeNames.MethodOf(safeName)
            : SafeNames.VerbOf(key.Method).ToUpperInvariant();
        (string name, NameOrigin origin) = NameOf(key, safeName, method);

        // The path of a call to a third party can be a credential, as in a webhook. A cache command names its key.
        bool isRpc = method is null && !name.Contains(' ', StringComparison.Ordinal) && key.Path is null;
        string calleeName = origin == NameOrigin.Route || isRpc ? name : method ?? SafeNames.VerbOf(name);
        bool isEmbedded =
            key is { Host: null, Database: "sqlite" or "h2" or "h2database" or "hsqldb" or "derby" };
        string? peer = key.Peer ?? (isEmbedded ? null : key.Database ?? key.Broker);
        (string? space, string? port) = key.Host is null ? default : SafeNames.RestOfHost(key.Host, key.Port);
        static string? Safe(string? text) => text is null ? null : SafeNames.OfService(text);
        return new(
            name,
            origin,
            calleeName,
            peer is null ? null : SafeNames.OfHost(peer, null) ?? SafeNames.OfService(peer),
            key.Host is null ? null : SafeNames.OfHost(key.Host, key.Port),
            key.Peer is null,
            method is not null || name == "ingress"
        )
        {
            Namespace = Safe(key.PeerNamespace)
                ?? space
                ?? SafeNames.RestOfHost(key.Peer ?? "", null).Namespace,
            Port = port,
            SpanWord = key.IsQuery ? SafeNames.VerbOf(key.SpanName) : null,
            RpcService = Safe(key.RpcService),
            Database = Safe(key.InferredDatabase)?.ToLowerInvariant(),
            DatabaseHash = key.DatabaseName is null ? null : StableHash.Of(key.DatabaseName),
            Broker = Safe(key.Broker)?.ToLowerInvariant(),
            Topic = key.Topic is null ? null : SafeNames.OfSpan(key.Topic),
            Access = DatabaseConventions.AccessOf(
                key.SpanName,
                verb ?? (key.InferredDatabase is null ? null : DatabaseConventions.VerbOfSpan(key.SpanName)),
                key.InferredDatabase
            ),
        };
    }

    private static (string Name, NameOrigin Origin) NameOf(Key key, string safeName, string? method) =>
        key switch
        {
            { Route: { } route } => ($"{method} {SafeNames.OfRoute(route)}".TrimStart(), NameOrigin.Route),
            { Topic: { } topic } => (
                $"{(key.IsOutgoing ? "publish" : "consume")} {SafeNames.OfSpan(topic)}",
                NameOrigin.Route
            ),
            { Path: { } path } when method is not null && IsGeneric(key.SpanName, method) => (
                $"{method} {path}",
                NameOrigin.Path
            ),
            _ => (
                safeName,
                safeName.Contains(" /", StringComparison.Ordinal) ? NameOrigin.Path : NameOrigin.SpanName
            ),
        };

    /// <summary>
    /// Returns whether a span name is only the HTTP method, a path, a wildcard or Istio's "host:80/prefix".
    /// </summary>
    private static bool IsGeneric(string name, string method) =>
        name.Length == 0
        || name.Contains('*', StringComparison.Ordinal)
        || name.Equals(method, StringComparison.OrdinalIgnoreCase)
        || name.Equals("HTTP " + method, StringComparison.OrdinalIgnoreCase)
        || (name.StartsWith('/') && !name.AsSpan().ContainsAny("{:<."))
        || name.StartsWith("http:/", StringComparison.Ordinal)
        || SafeNames.StartsWithAddress(name)
        || name.EndsWith("HttpRequestIn", StringComparison.Ordinal);

    private readonly record struct Key(
        string SpanName,
        string? Method,
        string? Route,
        string? Path,
        string? Peer,
        string? PeerNamespace,
        string? Database,
        string? InferredDatabase,
        string? DatabaseName,
        string? Broker,
        string? RpcService,
        string? Verb,
        string? Host,
        string? Port,
        string? Topic,
        bool IsQuery,
        bool IsOutgoing
    );
}
