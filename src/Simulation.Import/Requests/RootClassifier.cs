using System.Text.RegularExpressions;
using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Import.Traces;

namespace Simulation.Import.Requests;

/// <summary>
/// Decides which request trees are load, which are only fragments of a trace, and which are left out.
/// </summary>
internal sealed partial class RootClassifier(ImportLog log)
{
    private const long StreamNanosecondsMin = 10_000_000_000;
    private const long RequestNanosecondsMax = 300_000_000_000;

    /// <summary>The requests that clients made.</summary>
    public List<Request> Entries { get; } = [];

    /// <summary>The requests whose caller is missing. They show times and calls, but are not load.</summary>
    public List<Request> Fragments { get; } = [];

    /// <summary>The failed calls of load generators that reached no traced service.</summary>
    public List<Request> FailedClientCalls { get; } = [];

    /// <summary>The calls from load generators to services.</summary>
    public SortedSet<Edge> ClientEdges { get; } = [];

    /// <summary>The calls between services, including those of the requests that are left out.</summary>
    public HashSet<(string From, string To)> AllEdges { get; private set; } = [];

    /// <summary>Returns whether a name suggests a load generator.</summary>
    public static bool IsLoadGeneratorName(string name) => LoadGenerator().IsMatch(name);

    public void Classify(SpanForest forest)
    {
        RequestBuilder builder = new(log);
        List<Request> roots = forest.Roots.ConvertAll(builder.Build);
        AllEdges = Omissions.EdgesOf(roots);
        RemoveStreamsAndProbes(roots, forest.Duration);
        List<Request> callees =
        [
            .. Request
                .Flatten(roots)
                .Where(request => request is { Parent: not null, Visibility: Visibility.Traced }),
        ];
        HashSet<string> clients = FindClients(roots, callees);
        HashSet<EndpointKey> calledByServices =
        [
            .. callees.Where(call => !clients.Contains(call.Parent!.Key.Service)).Select(call => call.Key),
        ];
        HashSet<string> servers = new(
            roots
                .Concat(callees)
                .Where(request => request.Span.IsIncoming)
                .Select(request => request.Key.Service),
            StringComparer.Ordinal
        );
        foreach (Request root in roots)
        {
            bool isOrphan = root.Span.ParentId != 0 || root.Span.Links.Count > 0;
            bool isInsideServer = !root.Span.IsIncoming && servers.Contains(root.Key.Service);
            if (clients.Contains(root.Key.Service))
            {
                AddClientRequest(root);
            }
            else if (isInsideServer && (isOrphan || root.Calls.Count == 0 || IsPoll(root)))
            {
                log.Count(Irregularity.BackgroundSpans, isOrphan ? 0 : 1);
                Fragments.AddRange(DetachTracedCalls(root));
            }
            else
            {
                (isOrphan && calledByServices.Contains(root.Key) ? Fragments : Entries).Add(root);
            }
        }
    }

    /// <summary>Makes the outermost requests to some services the entries, and drops everything above them.</summary>
    public void EnterAt(IReadOnlySet<string> services)
    {
        Queue<Request> open = new(Entries.Concat(Fragments));
        Entries.Clear();
        Fragments.Clear();
        while (open.TryDequeue(out Request? request))
        {
            if (services.Contains(request.Key.Service))
            {
                request.Parent = null;
                Entries.Add(request);
                continue;
            }

            foreach (Request call in request.Calls)
            {
                open.Enqueue(call);
            }
        }

        ClientEdges.RemoveWhere(edge => !services.Contains(edge.To));
    }

    /// <summary>
    /// Returns the services that nothing calls and whose requests start with a call to a traced service.
    /// </summary>
    private static HashSet<string> FindClients(List<Request> roots, List<Request> callees)
    {
        HashSet<string> called = new(callees.Select(call => call.Key.Service), StringComparer.Ordinal);
        return new(
            from root in roots
            group root by root.Key.Service into own
            where !called.Contains(own.Key) && !own.Any(root => root.Span.IsIncoming)
            where own.Any(root => root.Calls.Any(call => call.Visibility == Visibility.Traced))
            where
                own.Count(root => root.Span.Kind == SpanKind.Client) * 2 > own.Count()
                || IsLoadGeneratorName(own.Key)
            select own.Key,
            StringComparer.Ordinal
        );
    }

    /// <summary>Returns whether a trace is a single call to something untraced, such as a heartbeat.</summary>
    private static bool IsPoll(Request root) =>
        root is { Span.Kind: SpanKind.Client, Calls: [{ Visibility: Visibility.Untraced, Calls: [] }] };

    /// <summary>Returns the traced callees of a request, and the consumers of the messages that it publishes.</summary>
    private static List<Request> DetachTracedCalls(Request root)
    {
        List<Request> calls =
        [
            .. root.Calls.SelectMany(call => call.Visibility == Visibility.Traced ? [call] : call.Calls),
        ];
        calls.ForEach(call => call.Parent = null);
        return calls;
    }

    private void AddClientRequest(Request root)
    {
        List<Request> calls = DetachTracedCalls(root);
        List<Request> failed =
        [
            .. root.Calls.Where(call => call is { Visibility: Visibility.Untraced, Failed: true, Calls: [] }),
        ];
        FailedClientCalls.AddRange(failed);
        log.Count(
            Irregularity.UnansweredClientRequests,
            root.Calls.Count(call => call is { Visibility: Visibility.Untraced, Failed: false, Calls: [] })
        );
        ClientEdges.UnionWith(calls.Select(call => new Edge(root.Key.Service, call.Key.Service)));
        Entries.AddRange(calls);
    }

    private void RemoveStreamsAndProbes(List<Request> roots, long captureDuration)
    {
        long limit = Math.Clamp(captureDuration / 2, StreamNanosecondsMin, RequestNanosecondsMax);
        limit = roots.TrueForAll(root => root.Duration > limit) ? long.MaxValue : limit;
        HashSet<EndpointKey> probes =
        [
            .. roots.Select(root => root.Key).Distinct().Where(key => Probe().IsMatch(key.Name)),
        ];
        if (roots.TrueForAll(root => probes.Contains(root.Key)))
        {
            probes.Clear();
        }

        bool IsLeftOut(Request request)
        {
            string? reason =
                request.Duration > limit ? "a stream or other span that outlasts much of the capture"
                : request.Parent is null && probes.Contains(request.Key) ? "a health check or metrics scrape"
                : null;
            if (reason is not null)
            {
                log.NotModelled.Add($"{request.Key.Service} {request.Key.Name}: {reason}".TrimStart());
            }

            return reason is not null;
        }

        Predicate<Request> isLeftOut = IsLeftOut;
        roots.RemoveAll(isLeftOut);
        Request.Flatten(roots).ForEach(request => request.RemoveCalls(isLeftOut));
    }

    [GeneratedRegex(
        @"load-?_?(?:gen|test)|traffic-?gen|locust|jmeter|gatling|fortio|\b(?:k6|wrk2?)\b|^load$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex LoadGenerator();

    [GeneratedRegex(
        @"^(?:(?:HTTP )?(?:GET|HEAD) )?(?:/actuator|/-|/q)?/_?"
            + @"(?:health(?:z|check|y)?(?:/\w+)?|readyz?|livez|alive|readiness|liveness|metrics|prometheus)/?$"
            + @"|grpc\.health\.v1",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Probe();
}
