using Simulation.Import.Model;
using Simulation.Import.Requests;
using Simulation.Import.Traces;

namespace Simulation.Import.Inference;

/// <summary>Finds the less specific names by which facts can refer to several services or endpoints at once.</summary>
internal static class ShortNames
{
    /// <summary>Returns the names of a service without its namespace or address.</summary>
    public static IEnumerable<string> OfService(List<Request> handled) =>
        WithSlugs(
            handled[0].Visibility == Visibility.Traced
                ? handled.Select(request => request.Span.Resource.ShortName)
                : handled
                    .Select(request => request.Span.Operation)
                    .Distinct<Operation>(ReferenceEqualityComparer.Instance)
                    .SelectMany(operation => operation.ShortPeerNames)
        );

    /// <summary>Returns the names of an endpoint without its call's position, and those of database spans.</summary>
    public static IEnumerable<string> OfEndpoint(List<Request> requests)
    {
        string route = requests[0].Key.Name.Split(" (call ")[0];
        string caller = route[route.Split(" (")[0].Length..];
        string[] routes =
        [
            route,
            .. requests
                .Select(call => call.Span.Operation.SpanWord)
                .Concat(requests.Select(call => call.Acquire?.Operation.SpanWord))
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
                .SelectMany(word => route == word + caller ? [] : new[] { word, word + caller }),
        ];
        return routes
            .Where(one => one != requests[0].Key.Name)
            .SelectMany(one => new[] { one, Slug.Of(EndpointModel.StemOf(one)) });
    }

    /// <summary>Returns each name as the input spells it and as a scenario does.</summary>
    public static IEnumerable<string> WithSlugs(IEnumerable<string?> names) =>
        names
            .OfType<string>()
            .Distinct(StringComparer.Ordinal)
            .SelectMany(name => new[] { name, Slug.Of(name) });
}
