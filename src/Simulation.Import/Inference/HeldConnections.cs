using Simulation.Import.Model;
using Simulation.Import.Requests;
using Simulation.Import.Traces;

namespace Simulation.Import.Inference;

/// <summary>Groups the calls that a request makes while it holds a connection.</summary>
internal sealed class HeldConnections(EndpointModel endpoint, CallSites sites)
{
    /// <summary>One dependency on each service to which the endpoint may hold a connection.</summary>
    private readonly Dependency[] _pooled =
    [
        .. endpoint
            .Dependencies.Where(call =>
                call.HeldDuring is { } stated ? stated.Value.Count > 0 : call.UsesPool
            )
            .DistinctBy(call => call.Target.Service),
    ];

    /// <summary>Returns a request's calls, with one group for each connection that outlasts a call.</summary>
    public Call[] CallsOf(Request request) => _pooled.Aggregate(sites.CallsOf(request), Group);

    private static bool Follows(Request call, Span? acquire) =>
        acquire is not null
        && call.CallStart > acquire.End - Request.RoundingNanoseconds
        && call.CallEnd > acquire.End + Request.RoundingNanoseconds;

    private Call[] Group(Call[] calls, Dependency pooled)
    {
        ServiceModel store = pooled.Target.Service;
        calls = Array.ConvertAll(calls, call =>
            call.Inner is [] ? call : call with { Inner = Group(call.Inner, pooled) }
        );
        int[] own = IndexesOf(calls, service => service == store);
        IEnumerable<(int First, int Last)> extents =
            own is [] ? []
            : pooled.HeldDuring is { } stated ? [StatedExtent(calls, store, stated.Value)]
            : TracedExtents(calls, own);
        List<Call> grouped = [];
        int next = 0;
        foreach ((int firstUse, int last) in extents)
        {
            int first = firstUse;
            while (first > next && Follows(calls[first - 1].Request, calls[firstUse].Request.Acquire))
            {
                first--;
            }

            // A call that outlasts the connection runs beside it.
            Call[] during = calls[first..(last + 1)];
            bool IsInside(Call call) =>
                pooled.HeldDuring is not null
                || sites[call].Service == store
                || call.End <= during[^1].End + Request.RoundingNanoseconds;

            grouped.AddRange(calls.AsSpan(next..first));
            grouped.Add(Hold(Array.FindAll(during, IsInside), store));
            grouped.AddRange(during.Where(call => !IsInside(call)));
            next = last + 1;
        }

        return next == 0 ? calls : [.. grouped, .. calls[next..]];
    }

    private int[] IndexesOf(Call[] calls, Func<ServiceModel, bool> isCallee) =>
        [
            .. Enumerable
                .Range(0, calls.Length)
                .Where(index => sites[calls[index]] is { IsAsync: false } site && isCallee(site.Service)),
        ];

    private (int, int) StatedExtent(Call[] calls, ServiceModel store, IReadOnlyList<string> during)
    {
        int[] held = IndexesOf(calls, service => service == store || service.IsAnyOf(during));
        return (held[0], held[^1]);
    }

    /// <summary>
    /// Returns the first and last call of each connection. It is held from its acquire span until its last call, and
    /// from BEGIN until COMMIT or ROLLBACK. Without BEGIN, the transaction starts with its first statement.
    /// </summary>
    private static IEnumerable<(int, int)> TracedExtents(Call[] calls, int[] own)
    {
        (int first, int open) = (0, 0);
        for (int index = 0; index < own.Length; index++)
        {
            Access access = calls[own[index]].Request.Access;
            bool ends = access is Access.Commit or Access.Rollback;
            open += access == Access.Begin ? 1 : 0;
            open -= ends && open > 0 ? 1 : 0;
            bool isAcquired = calls[own[first]].Request.Acquire is not null;
            Request? next = index + 1 < own.Length ? calls[own[index + 1]].Request : null;
            bool isReleased =
                next?.Acquire is not null || (!isAcquired && (ends || next?.Access == Access.Begin));
            if (next is null || (open == 0 && isReleased))
            {
                if (isAcquired || ends || open > 0)
                {
                    yield return (own[first], own[index]);
                }

                first = index + 1;
            }
        }
    }

    private Call Hold(Call[] calls, ServiceModel store)
    {
        Call first = Array.Find(calls, call => sites[call].Service == store);
        if (calls.Length == 1)
        {
            return first;
        }

        // Rounded start times make a short statement seem to overlap the next call.
        for (int index = 1; index < calls.Length; index++)
        {
            (Call before, Call call) = (calls[index - 1], calls[index]);
            if (before.End - call.Start is > 0 and < Request.RoundingNanoseconds and var overlap)
            {
                calls[index] = call with { Start = before.End, End = call.End + overlap };
            }
        }

        long lead = first.Request.Acquire is { } acquire
            ? Math.Max(0, first.Request.CallStart - acquire.End)
            : 0;
        long end = calls.Where(call => !sites[call].IsAsync).Max(call => call.End);
        int site = sites.IndexOf(new(sites[first].Dependency, SiteKind.Hold));
        return new(site, Math.Min(calls[0].Start, first.Start - lead), end, first.Request) { Inner = calls };
    }
}
