using Simulation.Kernel.Metrics;

namespace Simulation.DataTier.Caches;

/// <summary>Builds the report table of cache hits, loads and lost writes.</summary>
internal static class CacheReport
{
    /// <summary>Returns the table, or null if the cache had no lookups.</summary>
    public static ComponentTable? CreateTable(ComponentNumbers numbers)
    {
        long gets = numbers.Of("gets");
        long hits = numbers.Of("hits");
        long lost = numbers.Of("lost-dirty");
        if (gets == 0 || !numbers.Has("hits"))
        {
            return null;
        }

        return new ComponentTable(
            "Caches",
            "The solid part of the bar shows cache hits. The remaining reads went to the store."
        )
        {
            Bar = [new TablePiece("", hits, gets, IsMost: true)],
            Cells =
            [
                new("reads", new TableValue.Count(gets)),
                new("answered by the cache", new TableValue.Share(hits, gets)),
                new("loads from the store", new TableValue.Count(numbers.Of("loads"))),
                new("p99 of loads", new TableValue.Length(numbers.Length("load-time", "p99"))),
                new("expired but served", new TableValue.Count(numbers.Of("stale-serves"))),
                new("evicted", new TableValue.Count(numbers.Of("evictions"))),
                new("writes lost with it", new TableValue.Count(lost), IsBad: lost > 0),
            ],
        };
    }
}
