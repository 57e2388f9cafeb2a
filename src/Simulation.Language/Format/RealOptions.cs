using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Language.Format;

/// <summary>The protocol of a real system.</summary>
public enum RealLanguage
{
    /// <summary>PostgreSQL.</summary>
    Postgres,

    /// <summary>Redis, or any server that implements its protocol.</summary>
    Redis,

    /// <summary>etcd.</summary>
    Etcd,

    /// <summary>RabbitMQ.</summary>
    Rabbitmq,

    /// <summary>The user's own HTTP service.</summary>
    Http,

    /// <summary>Any other protocol, through a user-supplied adapter.</summary>
    Custom,
}

/// <summary>How the clients of a real system choose a node.</summary>
public enum RealRoute
{
    /// <summary>Any node that responds, preferring the client's own region.</summary>
    Any,

    /// <summary>The primary that Redis Sentinel reports.</summary>
    Sentinel,

    /// <summary>The PostgreSQL node that reports itself as the primary.</summary>
    [AlsoWritten("leader")]
    Primary,
}

/// <summary>The network in which started nodes run.</summary>
public enum RealNetwork
{
    /// <summary>The loopback interface of this machine.</summary>
    Loopback,

    /// <summary>A network namespace for each node, with simlab as the router.</summary>
    Own,
}

/// <summary>An entry of <c>real:</c>, which replaces a component with a real system.</summary>
public sealed record RealOptions : IValidatedOptions
{
    /// <summary>The prefix of Sentinel settings, as in sentinel.conf.</summary>
    private const string SentinelPrefix = "sentinel ";

    /// <summary>With fewer Sentinels, one failure leaves no majority.</summary>
    private const int SentinelsMin = 3;

    [Option("The system's protocol: postgres, redis, etcd, rabbitmq, http, or custom (with 'adapter').")]
    public required RealLanguage Speaks { get; init; }

    [Option(
        "The component's real nodes, by name. Each is either started by simlab or already running.",
        Names = NameKind.Node
    )]
    public required IReadOnlyList<KeyValuePair<string, RealNodeOptions>> Nodes { get; init; }

    [Option(
        "How clients choose a node: any (any node that responds), sentinel (the primary that Redis "
            + "Sentinel reports; simlab starts a Sentinel for each node) or primary (the PostgreSQL "
            + "primary)."
    )]
    public RealRoute Route { get; init; } = RealRoute.Any;

    [Option(
        "How long the primary may be unreachable before simlab promotes the most advanced standby. "
            + "Requires 'route: primary' and nodes with 'start'.",
        Min = "100ms"
    )]
    public SimDuration? PromoteAfter { get; init; }

    [Option(
        "The network of the nodes that simlab starts: loopback, or own (a Linux network namespace "
            + "for each node, so that network faults also affect traffic between nodes).",
        Default = "own if the nodes need it, simlab starts all of them, and the machine allows it"
    )]
    public RealNetwork? Network { get; init; }

    [Option("Your class that communicates with the system. Requires 'speaks: custom'.")]
    public RealAdapterOptions? Adapter { get; init; }

    [Option(
        "Settings for the servers that simlab starts, each as name=value. They are never stored "
            + "with the results."
    )]
    public IReadOnlyList<string> Settings { get; init; } = [];

    [Option(
        "The size of the connection pool that all clients share. An operation that gets no "
            + "connection in time is refused.",
        Min = "1",
        Max = "10000"
    )]
    public int Connections { get; init; } = 50;

    [Option("The user name for nodes with 'at'.")]
    public string? User { get; init; }

    [Option(
        "The environment variable that holds the password for nodes with 'at'. Passwords are never "
            + "read from the scenario."
    )]
    public string? PasswordFrom { get; init; }

    [Option("The PostgreSQL database name or Redis database number for nodes with 'at'.")]
    public string? Database { get; init; }

    [Option(
        "Permission to use remote hosts: 'HOST may lose its data', once for each host. The command "
            + "line also needs --allow-remote HOST."
    )]
    public IReadOnlyList<string> Consent { get; init; } = [];

    [Option("The request that reads a key. Requires 'speaks: http'.")]
    public RealRequestOptions? Read { get; init; }

    [Option("The request that writes a key, adds an element or enqueues one. Requires 'speaks: http'.")]
    public RealRequestOptions? Write { get; init; }

    [Option("The request that performs a compare-and-set. Requires 'speaks: http'.")]
    public RealRequestOptions? Cas { get; init; }

    [Option("The request that dequeues an element. Requires 'speaks: http'.")]
    public RealRequestOptions? Take { get; init; }

    [Option("The request that is sent for each key before the load starts. Requires 'speaks: http'.")]
    public RealRequestOptions? Prepare { get; init; }

    [Option(
        "The request that is sent for each key during cleanup, even after simlab has crashed. "
            + "Requires 'speaks: http'."
    )]
    public RealRequestOptions? Remove { get; init; }

    /// <summary>The server settings as name-value pairs.</summary>
    public IEnumerable<(string Name, string Value)> ServerSettings =>
        Settings.Where(setting => !IsSentinelSetting(setting)).Select(SplitSetting);

    /// <summary>The Sentinel settings as name-value pairs.</summary>
    public IEnumerable<(string Name, string Value)> SentinelSettings =>
        Settings.Where(IsSentinelSetting).Select(setting => SplitSetting(setting[SentinelPrefix.Length..]));

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Nodes.Count == 0)
        {
            yield return ("nodes", "a real system needs at least one node, such as {p1: {start: postgres}}");
        }

        (string Key, RealRequestOptions? Request)[] requests =
        [
            ("read", Read),
            ("write", Write),
            ("cas", Cas),
            ("take", Take),
            ("prepare", Prepare),
            ("remove", Remove),
        ];
        foreach ((string key, RealRequestOptions? request) in requests)
        {
            if (request is not null && Speaks != RealLanguage.Http)
            {
                yield return (key, $"'{key}' requires speaks: http");
            }
        }

        if (Settings.FirstOrDefault(setting => setting.IndexOf('=') < 1) is { } malformed)
        {
            yield return ("settings", $"a setting must be name=value, not '{malformed}'");
        }

        if ((Speaks == RealLanguage.Custom) != (Adapter is not null))
        {
            yield return (
                "speaks",
                "'speaks: custom' and 'adapter: {type: CLASS, assembly: FILE}' must be used together"
            );
        }

        foreach ((string Key, string Message) problem in RouteProblems())
        {
            yield return problem;
        }

        if (
            PasswordFrom is { } variable
            && !variable.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '_')
        )
        {
            yield return (
                "password-from",
                "'password-from' must be the name of an environment variable, such as DB_PASSWORD, "
                    + "not the password"
            );
        }
    }

    private static bool IsSentinelSetting(string setting) =>
        setting.StartsWith(SentinelPrefix, StringComparison.Ordinal);

    private static (string Name, string Value) SplitSetting(string setting)
    {
        int sign = setting.IndexOf('=');
        return (setting[..sign], setting[(sign + 1)..]);
    }

    private IEnumerable<(string Key, string Message)> RouteProblems()
    {
        int started = Nodes.Count(node => node.Value.Start.Count > 0);
        if (Route != RealRoute.Sentinel && Settings.Any(IsSentinelSetting))
        {
            yield return ("settings", "Sentinel settings require route: sentinel");
        }

        if (Route == RealRoute.Sentinel && Speaks != RealLanguage.Redis)
        {
            yield return ("route", "'route: sentinel' requires speaks: redis");
        }
        else if (Route == RealRoute.Sentinel && started < Math.Max(SentinelsMin, Nodes.Count))
        {
            yield return ("nodes", "Sentinels need a majority: name at least three nodes, each with 'start'");
        }

        if (Route == RealRoute.Primary && Speaks != RealLanguage.Postgres)
        {
            yield return ("route", "'route: primary' requires speaks: postgres");
        }
        else if (Route == RealRoute.Primary && started > 0 && started < Nodes.Count)
        {
            yield return ("nodes", "either all nodes of a PostgreSQL cluster must have 'start', or none");
        }

        if (PromoteAfter is not null && (Route != RealRoute.Primary || started < 2))
        {
            yield return (
                "promote-after",
                "'promote-after' needs route: primary and at least two nodes with 'start'"
            );
        }
    }
}

/// <summary>A user-supplied class that communicates with a real system.</summary>
public sealed record RealAdapterOptions
{
    [Option("The full name of a public class that implements IRealClient.")]
    public required string Type { get; init; }

    [Option("The assembly that contains the class, relative to the scenario file that names it.")]
    public required string Assembly { get; init; }
}

/// <summary>An HTTP request template, which may contain {key}, {value} and {expected}.</summary>
public sealed record RealRequestOptions : IValidatedOptions
{
    [Option("The path of a GET request. It may contain {key}, {value} and {expected}.")]
    public string? Get { get; init; }

    [Option("The path of a PUT request.")]
    public string? Put { get; init; }

    [Option("The path of a POST request.")]
    public string? Post { get; init; }

    [Option("The path of a DELETE request.")]
    public string? Delete { get; init; }

    [Option("The path of a PATCH request.")]
    public string? Patch { get; init; }

    [Option(
        "The request headers, such as {Idempotency-Key: \"{uuid}\"}. {uuid} is new for each operation, and the same "
            + "in its retries. The path, cookies and body may contain it too."
    )]
    public IReadOnlyList<KeyValuePair<string, string>> Headers { get; init; } = [];

    [Option("The cookies to send, by name. Those of responses are not kept, but a script can read them.")]
    public IReadOnlyList<KeyValuePair<string, string>> Cookies { get; init; } = [];

    [Option(
        "The request body: a map or list, which is sent as JSON with its numbers and Booleans, or text. A string that "
            + "is only a placeholder has the type of its value. For a form, also set the header Content-Type."
    )]
    public string? Body { get; init; }

    [Option(
        "A JSON body whose fields are strings, such as {count: \"{value}\"}. A field that is only {value} or "
            + "{expected} is a number or null. With a nested map or list, it is the same as 'body'."
    )]
    public IReadOnlyList<KeyValuePair<string, string>> Json { get; init; } = [];

    [Option(
        "The path of the value in the JSON response, such as stock.count.",
        Default = "the whole response"
    )]
    public string? Value { get; init; }

    [Option(
        "The status codes that mean that the request took effect, such as [200, 303]. Redirects are never followed.",
        Default = "200 to 299",
        Min = "100",
        Max = "599"
    )]
    public IReadOnlyList<int> Success { get; init; } = [];

    [Option(
        "The status codes that mean that a compare-and-set found another value, or that the queue is empty.",
        Min = "100",
        Max = "599"
    )]
    public IReadOnlyList<int> Mismatch { get; init; } = [];

    [Option(
        "The status codes with which the service guarantees that the request had no effect, in addition to 400, 401, "
            + "403, 405, 407, 411 to 415, 421 and 426. Any other error is indeterminate.",
        Min = "100",
        Max = "599"
    )]
    public IReadOnlyList<int> Refused { get; init; } = [];

    /// <summary>The request's HTTP method and URL path.</summary>
    public (string Method, string Path) Line =>
        Get is not null ? ("GET", Get)
        : Put is not null ? ("PUT", Put)
        : Post is not null ? ("POST", Post)
        : Patch is not null ? ("PATCH", Patch)
        : ("DELETE", Delete ?? "/");

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        string?[] paths = [Get, Put, Post, Patch, Delete];
        if (paths.Count(path => path is not null) != 1)
        {
            yield return (
                "get",
                "a request needs exactly one of 'get', 'put', 'post', 'patch' and 'delete', with a path"
            );
        }
        else if (!Line.Path.StartsWith('/'))
        {
            yield return (Line.Method.ToLowerInvariant(), $"the path '{Line.Path}' must start with '/'");
        }

        foreach ((string Key, string Message) problem in ContentProblems())
        {
            yield return problem;
        }

        (string Key, IReadOnlyList<int> Statuses)[] lists =
        [
            ("success", Success),
            ("mismatch", Mismatch),
            ("refused", Refused),
        ];
        foreach ((string key, IReadOnlyList<int> statuses) in lists)
        {
            foreach (int status in statuses.Where(status => status is < 200 or > 599))
            {
                yield return (key, $"{status} is not the status of a final response: use 200 to 599");
            }
        }

        foreach (int status in Success.Intersect(Mismatch.Concat(Refused)))
        {
            yield return (
                "success",
                $"{status} is also listed under 'mismatch' or 'refused': list it only once"
            );
        }
    }

    /// <summary>Returns the headers or cookies that HTTP cannot carry. The messages leave out their values.</summary>
    private static IEnumerable<(string Key, string Message)> ProblemsIn(
        string key,
        IEnumerable<KeyValuePair<string, string>> fields
    ) =>
        from one in fields
        let problem = !one.Key.All(letter =>
            char.IsAsciiLetterOrDigit(letter) || "!#$%&'*+-.^_`|~".Contains(letter)
        )
            ? "is not a valid name: use letters, digits and '-'"
        : one.Key.ToUpperInvariant() is "CONTENT-LENGTH" or "TRANSFER-ENCODING"
            ? "is set by simlab: remove it"
        : one.Value.Trim().Any(letter => letter is < ' ' or > '~' || (letter == ';' && key == "cookies"))
            ? "has a character that HTTP does not allow there: write one line, and percent-encode it"
        : null
        where problem is not null
        select ($"{key}/{one.Key}", $"'{one.Key}' {problem}");

    private IEnumerable<(string Key, string Message)> ContentProblems()
    {
        if (Get is not null && Json.Count > 0)
        {
            yield return ("json", "a GET request cannot have a 'json' body");
        }
        else if (Body is not null && (Get is not null || Json.Count > 0))
        {
            yield return (
                "body",
                Get is null ? "a request has one body: remove 'json'" : "a GET request cannot have a body"
            );
        }

        foreach (
            (string Key, string Message) problem in ProblemsIn("headers", Headers)
                .Concat(ProblemsIn("cookies", Cookies))
        )
        {
            yield return problem;
        }
    }
}
