using Simulation.Components.Stores;
using Simulation.DataTier.Sharding;
using Simulation.Kernel.Options;
using Simulation.Kernel.Topologies;
using Simulation.Stores;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.DataTier.Transactions.Deployment;

/// <summary>Describes a database for the setup of reports.</summary>
internal static class DatabaseFacts
{
    /// <summary>Returns the facts of the shards, of their speed and of their storage.</summary>
    /// <param name="protocolKey">The key for the replication protocol.</param>
    public static IEnumerable<SetupFact> Of(DatabaseOptions options, string protocolKey) =>
        [.. OfData(options, protocolKey), .. OfSpeed(options), .. OfStorage(options)];

    private static IEnumerable<SetupFact> OfData(DatabaseOptions options, string protocolKey)
    {
        if (options.Shards > 1)
        {
            yield return SetupFact.Count(FactTopic.Size, "shards", options.Shards, "shard");
        }

        foreach (
            SetupFact fact in StoreFacts.Of(
                options.Plan.Store,
                options.Product,
                protocolKey,
                hasTransactions: options.Isolation is not null
            )
        )
        {
            // 'primary' and 'replicas' name each node, so no count sets their number.
            yield return fact.InstanceNoun is not null && options.Replicas.Count > 0
                ? fact with
                {
                    Path = SetupFact.RunsOn,
                    SetBy = ["replicas"],
                }
                : fact;
        }

        if (options.Primary is { } primary)
        {
            yield return SetupFact.Text(FactTopic.Replication, "primary", primary, "primary in ");
        }

        // Even with one shard, a proxy makes the failure of a standby cost writes.
        DatabasePlan plan = options.Plan;
        bool hasStandbys = options.Product is null && plan.Store.Protocol.Name == PrimaryBackupStore.Name;
        if ((options.Shards > 1 || hasStandbys) && plan.Shape == DatabaseShape.ShardedKeys)
        {
            string rule = KebabCase.Of(options.Routing.ToString());
            yield return SetupFact.Text(FactTopic.Route, "routing", rule, after: " routing");
        }

        if (options.Isolation is { } isolation)
        {
            yield return SetupFact.Text(FactTopic.Limit, "isolation", isolation) with
            {
                IsOfTransactions = true,
            };
        }
    }

    private static IEnumerable<SetupFact> OfSpeed(DatabaseOptions options)
    {
        ProcessingLimits limits = options.Limits;
        foreach (
            SetupFact fact in ((ICpuOptions)options).CpuPlan?.Facts()
                ?? (limits.IsUnlimited ? [SetupFact.UnlimitedCpu] : [])
        )
        {
            yield return fact;
        }

        string? throttledUnit =
            OneGroupDatabase.IsThrottled(options) ? "partition"
            : OneGroupDatabase.HasQuota(options) ? "region"
            : null;
        if (limits.Capacity is { } rate)
        {
            yield return SetupFact.Text(
                FactTopic.Limit,
                "capacity",
                rate.ToString(),
                "at most ",
                $" per {throttledUnit ?? "replica"}"
                    + (
                        throttledUnit is not null && options.Features.ThrottlesReadsApart
                            ? " including replicated writes"
                            : ""
                    )
            );
        }

        // Workers limit nothing if requests take no time.
        bool takesTime = limits.ServiceTime is not null || limits.HasStorage;
        if (limits.Workers is { } workers)
        {
            yield return SetupFact.Count(FactTopic.Limit, "workers", workers, "worker") with
            {
                IsDetail = !takesTime,
            };
        }
        else if (takesTime)
        {
            yield return SetupFact.Unlimited("workers", "workers");
        }

        if (limits.ServiceTime is { } time)
        {
            yield return SetupFact.Time("service-time", time, " a request") with
            {
                Follows = limits.Workers is null ? null : "workers",
            };
        }

        if (
            (limits.Capacity is not null && throttledUnit is null)
            || (takesTime && limits.Workers is not null)
        )
        {
            yield return SetupFact.Queue("queue.limit", limits.Queue.Limit);
        }
    }

    private static IEnumerable<SetupFact> OfStorage(DatabaseOptions options)
    {
        if (options.Storage is null)
        {
            yield break;
        }

        yield return SetupFact.Number(FactTopic.Limit, "disk.iops", options.Disk.Iops, "disks of ", " IOPS");
        if (options.Disk.Rate is { } rate)
        {
            yield return SetupFact.Text(FactTopic.Limit, "disk.rate", rate.ToString(), "disk rate of ");
        }
    }
}
