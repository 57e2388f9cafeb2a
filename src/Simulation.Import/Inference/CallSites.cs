using Simulation.Import.Model;
using Simulation.Import.Requests;

namespace Simulation.Import.Inference;

/// <summary>The kind of step that a site becomes.</summary>
internal enum SiteKind
{
    Call,

    /// <summary>The calls that are made while a connection to the dependency's service is held.</summary>
    Hold,

    /// <summary>A cache lookup, with the calls that follow a miss.</summary>
    Lookup,
}

/// <summary>A place in an endpoint's code at which it uses a dependency.</summary>
/// <param name="Position">The number of earlier sites of the same kind and dependency.</param>
internal readonly record struct Site(Dependency Dependency, SiteKind Kind = SiteKind.Call, int Position = 0)
{
    public ServiceModel Service => Dependency.Target.Service;

    public bool IsAsync => Dependency.IsAsync.Value;
}

/// <summary>A call with its retries, or a group of calls. Times count from the start of the calling request.</summary>
/// <param name="Target">The index of the site.</param>
/// <param name="Request">The first attempt of the call, or of the group's first call to the site's service.</param>
internal readonly record struct Call(int Target, long Start, long End, Request Request)
{
    /// <summary>The calls of a hold, or those after a miss. Empty for a plain call and for a hit.</summary>
    public Call[] Inner { get; init; } = [];

    /// <summary>The interval without an eighth at each end, so that rounding does not look like overlap.</summary>
    public (long Start, long End) Core => (Start + ((End - Start) / 8), End - ((End - Start) / 8));
}

/// <summary>Numbers the call sites of an endpoint.</summary>
internal sealed class CallSites
{
    /// <summary>The most sites of one dependency. More calls than that are a loop.</summary>
    public const int PositionsMax = 8;

    private readonly List<Site> _sites = [];
    private readonly Dictionary<Site, int> _indexes = [];
    private readonly Dictionary<EndpointKey, int> _indexesByCallee;

    public CallSites(Dictionary<EndpointKey, Dependency> dependencies) =>
        _indexesByCallee = dependencies.ToDictionary(pair => pair.Key, pair => IndexOf(new(pair.Value)));

    public Site this[int index] => _sites[index];

    public Site this[Call call] => _sites[call.Target];

    /// <summary>Returns whether nearly all requests have the same small count, which a loop rarely gives.</summary>
    public static bool IsFixed(IReadOnlyCollection<int> counts) =>
        counts.Max() is > 1 and <= PositionsMax and var most
        && counts.Count(count => count == most) >= counts.Count * 0.9;

    /// <summary>Returns the index of a site, and adds the site if it is new.</summary>
    public int IndexOf(Site site)
    {
        if (_indexes.TryAdd(site, _sites.Count))
        {
            _sites.Add(site);
        }

        return _indexes[site];
    }

    public Call[] CallsOf(Request request) =>
        request.Calls.Count == 0
            ? []
            :
            [
                .. request
                    .Calls.Where(call => !call.IsRetry)
                    .Select(call => new Call(
                        _indexesByCallee[call.Key],
                        call.CallStart - request.Start,
                        call.LastAttempt.CallEnd - request.Start,
                        call
                    )),
            ];

    /// <summary>
    /// Returns the part of an interval that is not spent waiting for a call, a retry or a connection.
    /// </summary>
    public long OwnTime(Call[] calls, long start, long end)
    {
        (long waiting, long covered) = (0, start);
        foreach (Call call in calls)
        {
            long callEnd = Math.Min(call.End, end);
            if (callEnd > covered && !this[call].IsAsync)
            {
                waiting += Math.Max(0, callEnd - Math.Max(call.Start - call.Request.PoolWait, covered));
                covered = callEnd;
            }
        }

        return end - start - waiting;
    }

    /// <summary>Gives separate sites to the calls of one dependency that other calls regularly come between.</summary>
    public List<Call[]> SeparatePositions(List<Call[]> samples)
    {
        Dictionary<int, (int Position, int Index)> latest = [];
        List<(int Target, int Count)> counts = [];
        List<int[]> positions = samples.ConvertAll(calls =>
        {
            latest.Clear();
            int[] found = new int[calls.Length];
            for (int index = 0; index < calls.Length; index++)
            {
                found[index] = latest.TryGetValue(calls[index].Target, out (int Position, int Index) last)
                    ? last.Position + (AreApart(calls, last.Index, index) ? 1 : 0)
                    : 0;
                latest[calls[index].Target] = (found[index], index);
            }

            counts.AddRange(latest.Select(pair => (pair.Key, pair.Value.Position + 1)));
            return found;
        });
        HashSet<int> separate =
        [
            .. counts
                .GroupBy(one => one.Target, one => one.Count)
                .Where(target => IsFixed([.. target]))
                .Select(target => target.Key),
        ];
        Call At(Call call, int position) =>
            separate.Contains(call.Target)
                ? call with
                {
                    Target = IndexOf(this[call] with { Position = position }),
                }
                : call;

        return separate.Count == 0
            ? samples
            : [.. samples.Zip(positions, (calls, found) => calls.Zip(found, At).ToArray())];
    }

    private bool AreApart(Call[] calls, int first, int second) =>
        calls[second - 1].Core.End <= calls[second].Start + Request.RoundingNanoseconds
        && (
            second - 1 == first
                ? this[calls[first]].Kind == SiteKind.Hold
                : calls[first].Core.End <= calls[second - 1].Core.Start
        );
}
