using Simulation.Import.Input;
using Simulation.Import.Traces;

namespace Simulation.Import.Requests;

/// <summary>Assigns each request to its endpoint, using what the whole capture shows.</summary>
internal static class EndpointNamer
{
    public const int ServicesMax = 500;
    public const int EndpointsMax = 50;

    private const string Other = "other";
    private const int PathVariantsMin = 20;

    /// <summary>Names the requests below the roots, and removes the calls whose callee is unknown.</summary>
    /// <exception cref="ImportException">There are too many services.</exception>
    public static void Name(List<Request> roots, Func<string, string> rename, ImportLog log)
    {
        List<Request> all = Request.Flatten(roots);
        List<Request> traced = all.FindAll(request => request.Visibility == Visibility.Traced);
        HashSet<string> services = new(traced.Select(request => request.Key.Service), StringComparer.Ordinal);
        if (services.Count > ServicesMax)
        {
            throw new ImportException(
                $"the traces have {services.Count} services, and at most {ServicesMax} can be imported. Select "
                    + "some with --entry or --namespace, or merge some with 'aliases' in the facts file."
            );
        }

        MergePathParameters(traced);
        NamePassThroughs(traced);
        PeerNamer.Name(all, rename, log);
        foreach (Request request in all)
        {
            int before = request.Calls.Count;
            request.RemoveCalls(call => call.Key.Service.Length == 0);
            log.Count(Irregularity.CallsWithoutPeer, before - request.Calls.Count);
        }

        all.RemoveAll(request => request.Key.Service.Length == 0);
        MergeRarest(all, services, log);
    }

    /// <summary>Returns whether a name is a gRPC call as a proxy sees it, such as "POST /shop.Cart/AddItem".</summary>
    private static bool IsGrpcMethod(string name) =>
        name.Split('/') is ["POST ", var service, [>= 'A' and <= 'Z', ..]]
        && service.Split('.') is [_, .., [>= 'A' and <= 'Z', ..]];

    /// <summary>Replaces a path segment that takes many rare values, such as a user name, with a placeholder.</summary>
    private static void MergePathParameters(List<Request> traced)
    {
        List<(string Service, string[] Segments, List<Request> Requests)> paths =
        [
            .. traced
                .Where(request => request.Span.Operation.Origin == NameOrigin.Path)
                .GroupBy(request => request.Key)
                .Where(path => !IsGrpcMethod(path.Key.Name))
                .Select(path => (path.Key.Service, path.Key.Name.Split('/'), path.ToList())),
        ];
        for (int depth = 1; paths.Exists(path => path.Segments.Length > depth); depth++)
        {
            foreach (
                var siblings in paths
                    .Where(path => path.Segments.Length > depth)
                    .GroupBy(path => (path.Service, string.Join('/', path.Segments[..depth])))
            )
            {
                var values = siblings.GroupBy(path => path.Segments[depth], StringComparer.Ordinal).ToList();
                int total = siblings.Sum(path => path.Requests.Count);
                if (values.Count >= (depth == 1 ? EndpointsMax : PathVariantsMin))
                {
                    foreach (
                        var path in values
                            .Where(value => value.Sum(path => path.Requests.Count) * 10L < total)
                            .SelectMany(value => value)
                    )
                    {
                        path.Segments[depth] = SafeNames.Id;
                    }
                }
            }
        }

        foreach ((string service, string[] segments, List<Request> requests) in paths)
        {
            EndpointKey key = new(service, string.Join('/', segments));
            requests.ForEach(request => request.Key = key);
        }
    }

    /// <summary>
    /// Names a proxy's requests after the endpoint that each one calls, if the proxy gives them one name.
    /// </summary>
    private static void NamePassThroughs(List<Request> traced)
    {
        static Request? OnlyCall(Request request) =>
            request.Calls is [{ Visibility: Visibility.Traced, IsMessage: false } call] ? call : null;

        // A proxy is an HTTP server without routes that makes one call for nearly every request.
        List<IGrouping<EndpointKey, Request>> candidates =
        [
            .. traced
                .Where(request => request.Span.Operation is { Origin: NameOrigin.SpanName, IsHttp: true })
                .GroupBy(request => request.Key)
                .Where(group => group.Count(request => OnlyCall(request) is not null) >= group.Count() * 0.9),
        ];
        static bool HasManyTargets(IEnumerable<Request> requests) =>
            requests.Select(OnlyCall).OfType<Request>().DistinctBy(call => call.Key).Skip(1).Any();

        // Naming one proxy can reveal the routes of the proxy in front of it.
        while (candidates.Find(HasManyTargets) is { } proxy)
        {
            candidates.Remove(proxy);
            foreach (Request request in proxy)
            {
                if (OnlyCall(request) is { } call)
                {
                    (request.Key, request.IsPassThrough) = (request.Key.WithName(call.Key.Name), true);
                }
            }
        }
    }

    /// <summary>Returns the most frequent value for each key.</summary>
    public static Dictionary<TKey, TValue> MostCommon<TKey, TValue>(
        IEnumerable<Request> requests,
        Func<Request, TKey> keyOf,
        Func<Request, TValue> valueOf
    )
        where TKey : notnull =>
        requests
            .CountBy(request => (Key: keyOf(request), Value: valueOf(request)))
            .OrderByDescending(pair => pair.Value)
            .DistinctBy(pair => pair.Key.Key)
            .ToDictionary(pair => pair.Key.Key, pair => pair.Key.Value);

    /// <summary>Merges the untraced services and the endpoints that are past the limits into "other".</summary>
    private static void MergeRarest(List<Request> all, HashSet<string> traced, ImportLog log)
    {
        string[] untraced =
        [
            .. all.CountBy(request => request.Key.Service, StringComparer.Ordinal)
                .Where(pair => !traced.Contains(pair.Key))
                .OrderByDescending(pair => pair.Value)
                .Select(pair => pair.Key),
        ];
        if (traced.Count + untraced.Length > ServicesMax)
        {
            HashSet<string> rare = new(untraced.Skip(ServicesMax - traced.Count - 1), StringComparer.Ordinal);
            log.Warnings.Add(
                $"there are more than {ServicesMax} services, so {rare.Count} "
                    + $"rarely called hosts are merged into '{Other}'"
            );
            all.FindAll(request => rare.Contains(request.Key.Service))
                .ForEach(request => request.Key = request.Key.WithService(Other));
        }

        HashSet<EndpointKey> merged = [];
        foreach (
            var service in all.CountBy(request => request.Key)
                .GroupBy(pair => pair.Key.Service, StringComparer.Ordinal)
                .Where(service => service.Count() > EndpointsMax)
        )
        {
            merged.UnionWith(
                service
                    .OrderByDescending(pair => pair.Value)
                    .ThenBy(pair => pair.Key)
                    .Skip(EndpointsMax - 1)
                    .Select(pair => pair.Key)
            );
            log.Warnings.Add(
                $"{service.Key} has {service.Count()} endpoints; all but the "
                    + $"{EndpointsMax - 1} busiest are merged into '{Other}'"
            );
        }

        all.FindAll(request => merged.Contains(request.Key))
            .ForEach(request => request.Key = request.Key.WithName(Other));
    }
}
