using Simulation.Import.Requests;
using Simulation.Import.Traces;

namespace Simulation.Import.Inference;

/// <summary>
/// Finds the calls that follow a cache miss. Spans do not record a miss, so it shows as calls that come with a write
/// to the cache, or else as a database read that directly follows only some lookups.
/// </summary>
internal sealed class CacheMisses(CallSites sites)
{
    /// <summary>Returns the samples with the calls of each miss moved into their lookup.</summary>
    public List<Call[]> Group(List<Call[]> samples)
    {
        Dictionary<Request, Call?> replaced = [];
        foreach (
            IGrouping<int, Lookup> target in samples.SelectMany(LookupsOf).GroupBy(one => one.Call.Target)
        )
        {
            // One lookup may read a session that never misses, and the next a page.
            bool isFixed = CallSites.IsFixed([
                .. target.CountBy(one => one.Call.Request.Parent!).Select(pair => pair.Value),
            ]);
            foreach (IGrouping<int, Lookup> position in target.GroupBy(one => isFixed ? one.Position : 0))
            {
                Site site = new(sites[target.Key].Dependency, SiteKind.Lookup, position.Key);
                foreach ((Lookup lookup, Call[] miss) in position.Zip(MissesOf(site, [.. position])))
                {
                    Array.ForEach(miss, call => replaced[call.Request] = null);
                    replaced[lookup.Call.Request] = lookup.Call with
                    {
                        Target = sites.IndexOf(site),
                        End = miss.Where(call => !sites[call].IsAsync)
                            .Append(lookup.Call)
                            .Max(call => call.End),
                        Inner = miss,
                    };
                }
            }
        }

        return replaced.Count == 0
            ? samples
            : samples.ConvertAll(calls =>
                calls.Select(call => replaced.GetValueOrDefault(call.Request, call)).OfType<Call>().ToArray()
            );
    }

    /// <summary>Returns the mean number of calls to each target.</summary>
    private static Dictionary<int, double> Frequencies(
        Lookup[] lookups,
        Func<Lookup, IEnumerable<Call>> callsOf
    ) =>
        lookups
            .SelectMany(callsOf)
            .CountBy(call => call.Target)
            .ToDictionary(pair => pair.Key, pair => (double)pair.Value / lookups.Length);

    private IEnumerable<Lookup> LookupsOf(Call[] calls)
    {
        Dictionary<int, int>? counts = null;
        for (int index = Array.FindIndex(calls, IsLookup), next; index >= 0; index = next)
        {
            next = Array.FindIndex(calls, index + 1, IsLookup);
            int position = (counts ??= []).GetValueOrDefault(calls[index].Target);
            counts[calls[index].Target] = position + 1;
            long answered = calls[index].End - Request.RoundingNanoseconds;
            yield return new(
                calls[index],
                position,
                Array.FindAll(calls[(index + 1)..(next < 0 ? calls.Length : next)], call =>
                    call.Start >= answered
                )
            );
        }
    }

    private bool IsLookup(Call call) =>
        sites[call] is { Kind: SiteKind.Call, IsAsync: false, Dependency.IsLookup: true };

    /// <summary>Returns the calls that each lookup caused, or no entries if no lookup missed.</summary>
    private Call[][] MissesOf(Site site, Lookup[] lookups)
    {
        IReadOnlyList<string>? stated = site.Dependency.OnMiss?.Value;
        bool IsFill(Call call) => sites[call].Service == site.Service && sites[call].Dependency.Target.Writes;
        bool IsSource(Call call) =>
            sites[call].Service != site.Service && (stated is null || sites[call].Service.IsAnyOf(stated));
        bool HasSource(Call[][] misses) => Array.Exists(misses, miss => Array.Exists(miss, IsSource));

        Call[][] misses = MissesThatFill(lookups, IsFill);
        if (HasSource(misses))
        {
            return misses;
        }

        Dictionary<int, double> frequencies = Frequencies(lookups, one =>
            one.Later.DistinctBy(call => call.Target)
        );
        bool IsOccasional(Call call) => IsSource(call) && frequencies[call.Target] < 1;
        bool IsRead(Call call) =>
            sites[call] is { IsAsync: false, Dependency: { UsesPool: true, Target.Writes: false } }
            && call.Inner.All(inner => inner.Request.Access != Access.Write);

        // If a stated source follows every lookup, the cache was cold.
        bool isCold = !lookups.Any(one => one.Later.Any(IsOccasional));
        misses = Array.ConvertAll<Lookup, Call[]>(lookups, one =>
            stated is null
                ? [.. one.Later.TakeWhile(call => IsOccasional(call) && IsRead(call))]
                : [.. one.Later.Where(isCold ? IsSource : IsOccasional)]
        );
        return HasSource(misses) ? misses : [];
    }

    /// <summary>
    /// Returns the calls up to each write to the cache, without those that hits are also followed by.
    /// </summary>
    private static Call[][] MissesThatFill(Lookup[] lookups, Predicate<Call> isFill)
    {
        Call[] UntilFill(Lookup lookup) =>
            Array.FindLastIndex(lookup.Later, isFill) is >= 0 and var fill
                ? Array.FindAll(lookup.Later, call => call.Start <= lookup.Later[fill].Start)
                : [];

        Lookup[] filled = Array.FindAll(lookups, one => Array.Exists(one.Later, isFill));
        Lookup[] hits = Array.FindAll(lookups, one => !Array.Exists(one.Later, isFill));
        Dictionary<int, double> beforeFill = Frequencies(filled, UntilFill);
        Dictionary<int, double> afterMiss = Frequencies(filled, one => one.Later);
        Dictionary<int, double> afterHit = Frequencies(hits, one => one.Later);
        bool IsCaused(Call call) =>
            afterMiss[call.Target] - afterHit.GetValueOrDefault(call.Target) >= beforeFill[call.Target] / 2;

        return hits.Length == 0
            ? []
            : Array.ConvertAll(lookups, one => Array.FindAll(UntilFill(one), IsCaused));
    }

    /// <summary>One read of a cache.</summary>
    /// <param name="Position">The number of earlier lookups of the same target in the request.</param>
    /// <param name="Later">The calls between this lookup and the next.</param>
    private sealed record Lookup(Call Call, int Position, Call[] Later);
}
