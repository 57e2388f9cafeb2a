using Simulation.Import.Input;
using Simulation.Import.Traces;

namespace Simulation.Import.Requests;

/// <summary>Lists the services and dependencies that the traces have and the model lacks.</summary>
internal static class Omissions
{
    /// <summary>Returns the caller and callee of each call between two named services.</summary>
    public static HashSet<(string From, string To)> EdgesOf(IEnumerable<Request> roots) =>
        [
            .. Request
                .Flatten(roots)
                .Where(call => call is { Parent: not null, Key.Service.Length: > 0 })
                .Select(call => (call.Parent!.Key.Service, call.Key.Service)),
        ];

    /// <summary>Reports the dependencies of modelled services that only discarded requests have.</summary>
    /// <param name="all">The edges before any request was discarded.</param>
    /// <param name="trees">The requests that are kept, before their callees are renamed.</param>
    public static void ReportCalls(HashSet<(string From, string To)> all, List<Request> trees, ImportLog log)
    {
        HashSet<(string From, string To)> kept = EdgesOf(trees);
        HashSet<string> services =
        [
            .. trees.Select(root => root.Key.Service),
            .. kept.Select(edge => edge.To),
        ];
        foreach (
            var callers in all.Except(kept)
                .Where(edge => services.Contains(edge.From))
                .GroupBy(edge => edge.To, edge => edge.From, StringComparer.Ordinal)
        )
        {
            log.NotModelled.Add(
                $"{string.Join(", ", callers.Order(StringComparer.Ordinal))} -> {callers.Key}: "
                    + "called only outside the imported requests"
            );
        }
    }

    /// <summary>Reports the services that have spans, and are neither modelled nor load generators.</summary>
    public static void ReportServices(SpanForest forest, IEnumerable<string> known, ImportLog log) =>
        log.NotModelled.UnionWith(
            forest
                .Spans.Select(span => span.Service)
                .Except(known, StringComparer.Ordinal)
                .Select(service => $"{service}: a traced service that no imported request reaches")
        );
}
