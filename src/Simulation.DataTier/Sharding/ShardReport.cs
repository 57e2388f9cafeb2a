using System.Globalization;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>Builds the report table of load distribution and latency across shards.</summary>
internal static class ShardReport
{
    /// <summary>Returns the table, or null if there is only one shard or there were no requests.</summary>
    public static ComponentTable? CreateTable(ComponentNumbers numbers)
    {
        Load[] shards =
        [
            .. numbers
                .By("shard", "reads")
                .Select(shard => new Load(shard.Key, shard.Value))
                .OrderBy(shard => int.Parse(shard.Name, CultureInfo.InvariantCulture)),
        ];
        long requests = shards.Sum(shard => shard.Requests);
        if (shards.Length < 2 || requests == 0)
        {
            return null;
        }

        Load busiest = shards.MaxBy(shard => shard.Requests)!;
        long refused = shards.Sum(shard => shard.Refused);
        return new ComponentTable(
            "Shards",
            "Each bar shows a run's requests, with one segment per shard. The solid segment is the "
                + "busiest shard."
        )
        {
            Bar =
            [
                .. shards.Select(shard => new TablePiece(
                    "shard " + shard.Name,
                    shard.Requests,
                    requests,
                    shard == busiest
                )),
            ],
            Cells =
            [
                new("shards", new TableValue.Count(shards.Length)),
                new("busiest shard", new TableValue.Name("shard " + busiest.Name)),
                new("its share", new TableValue.Share(busiest.Requests, requests)),
                new("longest queue", new TableValue.Count(shards.Max(shard => shard.QueueMax))),
                new("refused", new TableValue.Count(refused), IsBad: refused > 0),
                new("slowest p99", new TableValue.Length(shards.Max(shard => shard.LatencyP99))),
            ],
            PartsTitle = "Every shard",
            Parts = [.. shards.Select(shard => shard.ToCells(requests))],
        };
    }

    /// <summary>The load statistics of one shard.</summary>
    private sealed class Load(string name, ComponentNumbers numbers)
    {
        public string Name => name;

        public long Requests { get; } = numbers.Of("reads") + numbers.Of("writes");

        public long Refused { get; } = numbers.Of("rejected");

        public long QueueMax { get; } = numbers.Of("queue", "highest");

        public SimDuration? LatencyP99 { get; } = numbers.Length("latency", "p99");

        public IReadOnlyList<TableCell> ToCells(long all) =>
            [
                new("shard", new TableValue.Name(name)),
                new("requests", new TableValue.Count(Requests)),
                new("share", new TableValue.Share(Requests, all)),
                new("longest queue", new TableValue.Count(QueueMax)),
                new("refused", new TableValue.Count(Refused)),
                new("p99", new TableValue.Length(LatencyP99)),
            ];
    }
}
