using Simulation.Applications.Processes;
using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;
using Simulation.Language.Format;

namespace Simulation.Applications.Kinds;

/// <summary>The options of a component that runs the user's .NET application.</summary>
internal sealed record DotnetOptions : IValidatedOptions, IConditionalOptions
{
    private const int DefaultPort = 8080;

    [Option("The built application, such as bin/Debug/net11.0/Shop.dll, relative to the scenario file.")]
    public required string App { get; init; }

    [Option(
        "The nodes, zones, regions or clouds that run it. Each node runs one instance, and its name is the host name.",
        Names = NameKind.Place,
        Default = "all nodes"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option(
        "The number of instances. With several, the component's name is a host name that sends each new connection to "
            + "the next instance that listens, and {NAME} uses it.",
        Min = "1",
        Max = "100",
        Default = "one on each node"
    )]
    public int? Replicas { get; init; }

    [Option("The command-line arguments. They may contain the same references as 'env'.")]
    public IReadOnlyList<string> Args { get; init; } = [];

    [Option(
        "The environment variables. The application sees no others. In a value, {node} is the instance's host name, "
            + "{folder} is its node's folder, "
            + "and {NAME} is the connection string of an SQLite component or the URL of an application's first node."
    )]
    public IReadOnlyList<KeyValuePair<string, string>> Env { get; init; } = [];

    [Option(
        "The TCP port on which the application must listen. It is passed in ASPNETCORE_URLS, unless 'env' sets that.",
        Min = "1",
        Max = "65535",
        Default = "8080 if the component has HTTP requests or invariants, and otherwise none"
    )]
    public int? Port { get; init; }

    [Option(
        "Whether connections to localhost reach only the application's own node or all nodes. Use "
            + "shared if the application hard-codes the ports of its peers on localhost. Such nodes share their ports, "
            + "except for 'port' and the ASP.NET Core URLs in 'env' and 'args'. With own-first, all nodes can listen "
            + "on any one port, and each reaches its own listener."
    )]
    public LocalhostScope Localhost { get; init; }

    [Option("The HTTP request that reads a key, such as {get: \"/stock/{key}\", value: count}.")]
    public RealRequestOptions? Read { get; init; }

    [Option("The HTTP request that writes a key, adds to a set or a counter, or enqueues a value.")]
    public RealRequestOptions? Write { get; init; }

    [Option("The HTTP request that compares and sets a key.")]
    public RealRequestOptions? Cas { get; init; }

    [Option("The HTTP request that dequeues a value.")]
    public RealRequestOptions? Take { get; init; }

    [Option(
        "The pages that workloads select with 'endpoint', by name, such as {home: {get: /}}. Only the success of a "
            + "request is checked, unless a script calls it and checks the response. "
            + "Use it instead of 'read', 'write', 'cas' and 'take'.",
        SuggestedFor = "pages"
    )]
    public IReadOnlyList<KeyValuePair<string, RealRequestOptions>> Endpoints { get; init; } = [];

    [Option("The conditions that the application must meet, by name. A violation fails the run.")]
    public IReadOnlyList<KeyValuePair<string, InvariantOptions>> Invariants { get; init; } = [];

    [Option(
        "The events for 'reached' and 'upon', by name. An event occurs whenever a log line contains its text.",
        SuggestedFor = "happenings"
    )]
    public IReadOnlyList<KeyValuePair<string, string>> Events { get; init; } = [];

    [Option("The time from the start of the run until the application first starts.", Min = "0s")]
    public SimDuration StartAfter { get; init; }

    [Option(
        "The delay before an instance that has exited starts again. An instance always starts when its node reboots.",
        Min = "100ms"
    )]
    public SimDuration? RestartAfter { get; init; }

    [Option(
        "Whether an instance that exits with code 0, such as a database migration, is never started again."
    )]
    public bool MayFinish { get; init; }

    [Option(
        "The time from the start of the run in which a crash does not fail it, because a dependency may not be "
            + "ready. Requires 'restart-after'.",
        Min = "0s"
    )]
    public SimDuration StartPeriod { get; init; }

    [Option(
        "Whether the application is a job, such as a test client, that must exit with code 0 on every node."
    )]
    public bool MustFinish { get; init; }

    [Option("Whether the run may pass after an unhandled exception or an exit code other than 0.")]
    public bool MayCrash { get; init; }

    [Option("A rolling update, which replaces the instances with a new version one at a time.")]
    public RolloutOptions? Rollout { get; init; }

    [Option(
        "The number of processors that the application sees. It sizes parallel loops and pools, but not the speed.",
        Min = "1",
        Max = "1024"
    )]
    public int Processors { get; init; } = ApplicationOptions.DefaultProcessorCount;

    [Option(
        "The code in which the seed may switch threads before a lock, an atomic operation or a call of a concurrent "
            + "collection: projects, packages, or single places from the log, such as Bank.cs:12. Write [] for none."
    )]
    public IReadOnlyList<string> ThreadSwitches { get; init; } = [ProcessSwitches.Projects];

    [Option(
        "The longest time for which a switch in the application's projects holds up a thread, so that requests can "
            + "overlap. It applies once the application listens on a port.",
        Min = "0s",
        Max = "1m"
    )]
    public SimDuration Preemption { get; init; } = 5.Milliseconds;

    [Option(
        "Assemblies of ASP.NET Core of which each instance must have all static fields to itself, including caches. "
            + "Projects and packages are always isolated."
    )]
    public IReadOnlyList<string> IsolatedAssemblies { get; init; } = [];

    /// <summary>Whether workloads or invariants send HTTP requests to the application.</summary>
    public bool IsCalled =>
        (Read ?? Write ?? Cas ?? Take) is not null
        || Endpoints.Count > 0
        || Invariants.Any(named => named.Value.Get is not null);

    /// <summary>The port on which the application must listen, or null if it need not listen.</summary>
    public int? ListenPort => Port ?? (IsCalled ? DefaultPort : null);

    /// <summary>The entries of <see cref="ThreadSwitches"/> that name one place.</summary>
    public IEnumerable<string> SinglePlaces =>
        ThreadSwitches.Where(place => place is not (ProcessSwitches.Projects or ProcessSwitches.Packages));

    /// <inheritdoc/>
    public IEnumerable<OptionCondition> Conditions =>
        [
            OptionCondition.Requires("'restart-after'", RestartAfter is not null, "start-period"),
            OptionCondition.Excludes("'may-crash'", MayCrash, "start-period"),
            OptionCondition.Excludes("'must-finish'", MustFinish, "may-finish"),
            OptionCondition.Excludes("'endpoints'", Endpoints.Count > 0, "read", "write", "cas", "take"),
        ];

    /// <summary>Returns the request that performs an operation, or null if there is none.</summary>
    /// <param name="endpoint">The name of the endpoint, or null for the first.</param>
    public RealRequestOptions? RequestFor(KvFunction function, string? endpoint = null) =>
        function switch
        {
            _ when Endpoints.Count > 0 => Endpoints
                .FirstOrDefault(one => one.Key == endpoint, Endpoints[0])
                .Value,
            KvFunction.Read or KvFunction.ReadSet or KvFunction.ReadCounter => Read,
            KvFunction.Write or KvFunction.AddElement or KvFunction.Enqueue or KvFunction.Increment => Write,
            KvFunction.Cas => Cas,
            KvFunction.Dequeue => Take,
            _ => null,
        };

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        foreach ((string name, string text) in Events)
        {
            if (
                name.Length == 0
                || !name.All(one => char.IsAsciiLetterLower(one) || char.IsAsciiDigit(one) || one == '-')
            )
            {
                yield return ("events", $"'{name}' is not a valid event name: write it like member-downed");
            }
            else if (text.Length == 0)
            {
                yield return ("events", $"the event '{name}' needs the text that its log lines contain");
            }
        }

        foreach ((string name, _) in Env.Concat(Rollout?.Env ?? []))
        {
            if (name.Length == 0 || name.Contains('='))
            {
                yield return ("env", $"'{name}' is not a valid variable name: write env: {{NAME: value}}");
            }
        }

        foreach ((string name, RealRequestOptions request) in Endpoints)
        {
            if (request is { Value: not null } or { Mismatch.Count: > 0 })
            {
                yield return (
                    "endpoints",
                    $"only the success of '{name}' is checked: remove 'value' and 'mismatch'"
                );
            }
        }

        foreach (string place in SinglePlaces.Where(place => !place.Contains('.') && !place.Contains(':')))
        {
            yield return (
                "thread-switches",
                $"'{place}' is not a place: write projects, packages, or a file and a line such as Bank.cs:12"
            );
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Doubts() =>
        from name in IsolatedAssemblies
        where
            !name.StartsWith("Microsoft.AspNetCore", StringComparison.Ordinal)
            && !name.StartsWith("Microsoft.Extensions.", StringComparison.Ordinal)
        select (
            "isolated-assemblies",
            $"'{name}' is not part of ASP.NET Core, so listing it has no effect: remove it"
        );
}

/// <summary>The nodes that an application reaches when it connects to localhost.</summary>
internal enum LocalhostScope
{
    /// <summary>Only its own node.</summary>
    Node,

    /// <summary>The node that listens on the port. Its own node has priority.</summary>
    Shared,

    /// <summary>The same nodes as <see cref="Shared"/>, but each node has its own space of ports.</summary>
    OwnFirst,
}

/// <summary>A condition that an application must meet, observed through HTTP or in its log.</summary>
internal sealed record InvariantOptions : IValidatedOptions
{
    [Option("The path of a GET request, which is sent to every instance when the load ends.")]
    public string? Get { get; init; }

    [Option("The headers of that request, such as Authorization.")]
    public IReadOnlyList<KeyValuePair<string, string>> Headers { get; init; } = [];

    [Option(
        "The path of the value in the JSON response, such as stock.count.",
        Default = "the whole response"
    )]
    public string? Value { get; init; }

    [Option(
        "The value that a successful response must have, as JSON or plain text, such as 0, \"[]\" or Healthy.",
        Key = "equals"
    )]
    public string? Expected { get; init; }

    [Option("The interval at which the request is also sent during the run.", Min = "100ms")]
    public SimDuration? Every { get; init; }

    [Option("The text that must not appear in any log line. Use it instead of 'get'.")]
    public string? NeverLogs { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        foreach (
            (string Key, string Message) problem in new RealRequestOptions
            {
                Get = "/",
                Headers = Headers,
            }.Validate()
        )
        {
            yield return problem;
        }

        if ((Get is null) == (NeverLogs is null))
        {
            yield return ("get", "an invariant needs either 'get' with 'equals', or 'never-logs'");
        }
        else if (NeverLogs is "")
        {
            yield return ("never-logs", "must not be empty");
        }
        else if (Get is null && ((Value ?? Expected) is not null || Every is not null || Headers.Count > 0))
        {
            yield return (
                "never-logs",
                "'headers', 'value', 'equals' and 'every' apply only to 'get': remove them"
            );
        }
        else if (Get is not null && !Get.StartsWith('/'))
        {
            yield return ("get", $"the path '{Get}' must start with '/'");
        }
        else if (Get is not null && Expected is null)
        {
            yield return ("get", "the response needs an expected value, such as equals: \"[]\"");
        }
    }
}

/// <summary>A rolling update of an application.</summary>
internal sealed record RolloutOptions
{
    [Option(
        "The time at which the first instance gets SIGTERM, measured from the start of the run.",
        Min = "0s"
    )]
    public required SimDuration At { get; init; }

    [Option("The .dll file of the new version.", Default = "the same build")]
    public string? App { get; init; }

    [Option("The environment variables that the new version adds or changes.")]
    public IReadOnlyList<KeyValuePair<string, string>> Env { get; init; } = [];

    [Option(
        "The time after SIGTERM at which an instance is killed, like terminationGracePeriodSeconds in Kubernetes.",
        Min = "0s"
    )]
    public SimDuration Grace { get; init; } = 30.Seconds;

    [Option(
        "The wait between a new instance listening on its port and the next SIGTERM, like minReadySeconds.",
        Min = "0s"
    )]
    public SimDuration Pause { get; init; } = 5.Seconds;
}
