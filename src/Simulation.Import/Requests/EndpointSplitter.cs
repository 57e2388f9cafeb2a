using Simulation.Import.Input;

namespace Simulation.Import.Requests;

/// <summary>
/// Splits endpoints so that the call graph has no cycles and each part behaves alike for all its callers.
/// </summary>
internal static class EndpointSplitter
{
    private const int RecursionMax = 32;
    private const int RepeatsMax = 8;
    private const int RequestsMin = 10;
    private const int TimedRequestsMin = 30;

    public static void Split(List<Request> roots, ImportLog log)
    {
        UnrollCycles(Request.Flatten(roots), log);
        List<Request> all = Request.Flatten(roots);
        Dictionary<string, int> bits = new(StringComparer.Ordinal);
        for (int index = all.Count - 1; index >= 0; index--)
        {
            Request request = all[index];
            bits.TryAdd(request.Key.Service, bits.Count % 64);
            request.ReachMask |= 1UL << bits[request.Key.Service];
            request.Parent?.ReachMask |= request.ReachMask;
        }

        ILookup<EndpointKey, Request> byEndpoint = all.ToLookup(request => request.Key);
        Dictionary<string, int> endpointCounts = new(
            byEndpoint.CountBy(group => group.Key.Service, StringComparer.Ordinal),
            StringComparer.Ordinal
        );
        foreach (
            EndpointKey key in TopologicalOrder([.. byEndpoint.Select(group => group.Key)], EdgesOf(all))
        )
        {
            endpointCounts[key.Service] += SplitByCaller(
                [.. byEndpoint[key]],
                EndpointNamer.EndpointsMax - endpointCounts[key.Service]
            );
            foreach (
                var calls in byEndpoint[key]
                    .Where(call => call is { Parent: not null, IsMessage: false })
                    .GroupBy(call => call.Parent!.Key)
            )
            {
                endpointCounts[key.Service] += SplitRepeats(
                    [.. calls],
                    EndpointNamer.EndpointsMax - endpointCounts[key.Service]
                );
            }
        }
    }

    private static List<(EndpointKey From, EndpointKey To)> EdgesOf(List<Request> all) =>
        [
            .. all.Where(request => request.Parent is not null)
                .Select(request => (request.Parent!.Key, request.Key))
                .Distinct(),
        ];

    /// <summary>Returns each endpoint after its callers. Endpoints in or after a cycle are left out.</summary>
    private static List<EndpointKey> TopologicalOrder(
        List<EndpointKey> keys,
        List<(EndpointKey From, EndpointKey To)> edges
    )
    {
        ILookup<EndpointKey, EndpointKey> callees = edges.ToLookup(edge => edge.From, edge => edge.To);
        Dictionary<EndpointKey, int> callers = new(edges.CountBy(edge => edge.To));
        List<EndpointKey> order = keys.FindAll(key => !callers.ContainsKey(key));
        for (int index = 0; index < order.Count; index++)
        {
            foreach (EndpointKey callee in callees[order[index]])
            {
                if (--callers[callee] == 0)
                {
                    order.Add(callee);
                }
            }
        }

        return order;
    }

    /// <summary>Gives the endpoints of a cycle a separate name for each level of recursion.</summary>
    private static void UnrollCycles(List<Request> all, ImportLog log)
    {
        List<EndpointKey> keys = [.. all.Select(request => request.Key).Distinct()];
        List<(EndpointKey From, EndpointKey To)> edges = EdgesOf(all);
        HashSet<EndpointKey> cyclic = [.. keys];
        cyclic.ExceptWith(TopologicalOrder(keys, edges));
        cyclic.ExceptWith(TopologicalOrder(keys, edges.ConvertAll(edge => (edge.To, edge.From))));
        Dictionary<Request, int> levels = [];
        foreach (Request request in all.Where(request => cyclic.Contains(request.Key)))
        {
            int level = levels[request] =
                (request.Parent is { } parent ? levels.GetValueOrDefault(parent) : 0) + 1;
            if (level == RecursionMax && request.Calls.Any(call => cyclic.Contains(call.Key)))
            {
                log.NotModelled.Add(
                    $"{request.Key.Service}: recursion deeper than {RecursionMax} calls counts as own time"
                );
                request.RemoveCalls(call => cyclic.Contains(call.Key));
            }

            request.Key =
                level == 1 ? request.Key : request.Key.WithName($"{request.Key.Name} (level {level})");
        }
    }

    /// <summary>Renames the requests of each caller for which the endpoint behaves differently.</summary>
    /// <returns>The number of added endpoints.</returns>
    private static int SplitByCaller(List<Request> requests, int addedMax)
    {
        List<List<Request>> groups =
        [
            .. requests.GroupBy(request => request.Parent?.Key).Select(group => group.ToList()),
        ];
        if (groups.Count == 1)
        {
            return 0;
        }

        // The entry requests, or else the busiest caller's, keep the name. Other callers are compared with those.
        groups =
        [
            .. groups
                .OrderBy(group => group[0].Parent is null && group.Count >= RequestsMin ? 0 : 1)
                .ThenByDescending(group => group.Count),
        ];
        Behaviour usual = new(groups[0]);
        List<List<Request>> different =
        [
            .. groups
                .Skip(1)
                .Where(group => group[0].Parent is not null && usual.DiffersFrom(new(group)))
                .Take(addedMax),
        ];
        foreach (List<Request> group in different)
        {
            EndpointKey caller = group[0].Parent!.Key;
            EndpointKey key = group[0]
                .Key.WithName(
                    $"{group[0].Key.Name} (from {caller.Service} "
                        + $"{caller.Name.Replace(" (from ", " (", StringComparison.Ordinal)})"
                );
            group.ForEach(request => request.Key = key);
        }

        return different.Count;
    }

    /// <summary>
    /// Renames the repeated calls of one caller that behave differently, such as a quick query and then a slow one.
    /// </summary>
    /// <returns>The number of added endpoints.</returns>
    private static int SplitRepeats(List<Request> calls, int addedMax)
    {
        if (!calls.Skip(1).Where((call, index) => call.Parent == calls[index].Parent).Any())
        {
            return 0;
        }

        (EndpointKey key, EndpointKey caller) = (calls[0].Key, calls[0].Parent!.Key);
        List<Behaviour> kinds = [];
        int kind = 0;
        foreach (List<Request> group in ByStatementAndPosition(calls))
        {
            // The last rounds of a loop are too rare to compare, and stay with the round before.
            if (group.Count >= TimedRequestsMin)
            {
                Behaviour behaviour = new(group);
                kind = kinds.FindIndex(known => !known.DiffersFrom(behaviour));
                if (kind < 0 && kinds.Count <= addedMax)
                {
                    kind = kinds.Count;
                    kinds.Add(behaviour);
                }
            }

            EndpointKey renamed =
                kind <= 0
                    ? key
                    : key.WithName($"{key.Name} (call {kind + 1} of {caller.Service} {caller.Name})");
            group.ForEach(call => call.Key = renamed);
        }

        return Math.Max(0, kinds.Count - 1);
    }

    /// <summary>
    /// Groups calls by their statement if it is frequent, and by how many such calls succeeded before.
    /// </summary>
    private static IEnumerable<List<Request>> ByStatementAndPosition(List<Request> calls)
    {
        static uint StatementOf(Request call) => call.Database is null ? 0 : call.Span.ArgumentHash;
        Dictionary<uint, int> counts = new(calls.CountBy(StatementOf));
        foreach (
            var statement in calls.GroupBy(call =>
                counts[StatementOf(call)] >= TimedRequestsMin ? StatementOf(call) : 0
            )
        )
        {
            List<(Request Call, int Position)> numbered = [];
            foreach (Request call in statement)
            {
                (Request? before, int position) = numbered.LastOrDefault();
                bool follows =
                    before is { CallFailed: false }
                    && before.CallEnd <= call.CallStart + Request.RoundingNanoseconds;
                numbered.Add(
                    (
                        call,
                        before?.Parent != call.Parent ? 0 : Math.Min(position + (follows ? 1 : 0), RepeatsMax)
                    )
                );
            }

            foreach (var group in numbered.GroupBy(one => one.Position, one => one.Call))
            {
                yield return [.. group];
            }
        }
    }

    /// <summary>The median duration of some successful requests, and how many of them reach each service.</summary>
    private sealed class Behaviour
    {
        private readonly int[] _reached = new int[64];
        private readonly int _count;
        private readonly long _median;

        public Behaviour(List<Request> requests)
        {
            requests = requests.FindAll(request =>
                !request.Failed && request.Visibility != Visibility.Missing
            );
            _count = requests.Count;
            _median = _count == 0 ? 0 : new Samples(requests.Select(request => request.Duration)).Median;
            foreach (Request request in requests)
            {
                for (ulong mask = request.ReachMask; mask != 0; mask &= mask - 1)
                {
                    _reached[System.Numerics.BitOperations.TrailingZeroCount(mask)]++;
                }
            }
        }

        public bool DiffersFrom(Behaviour other)
        {
            int fewest = Math.Min(_count, other._count);
            (long shorter, long longer) = (
                Math.Min(_median, other._median),
                Math.Max(_median, other._median)
            );
            return (fewest >= TimedRequestsMin && longer > (shorter * 1.5) + 500_000)
                || (
                    fewest >= RequestsMin
                    && Enumerable.Range(0, _reached.Length).Any(bit => ReachDiffers(other, bit))
                );
        }

        /// <summary>
        /// Applies a two-proportion z-test at four standard errors, and ignores differences under 3 points.
        /// </summary>
        private bool ReachDiffers(Behaviour other, int bit)
        {
            double pooled = (double)(_reached[bit] + other._reached[bit]) / (_count + other._count);
            double error = Math.Sqrt(pooled * (1 - pooled) * ((1.0 / _count) + (1.0 / other._count)));
            return Math.Abs(((double)_reached[bit] / _count) - ((double)other._reached[bit] / other._count))
                > Math.Max(4 * error, 0.03);
        }
    }
}
