using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Reads a replicated Redis or Valkey: alone, with Sentinel, or as a cluster.</summary>
internal static class RedisRules
{
    public const string Quorum = "quorum";

    private const string DownAfter = "down-after-milliseconds";

    public static void Apply(DeployedStore store)
    {
        StoreSettings settings = store.Settings;
        settings.MarkRead("replicaof|slaveof|cluster-enabled");
        if (store.CopyNumber("min-replicas-to-write|min-slaves-to-write", 0, store.Replicas.Value - 1) > 0)
        {
            store.CopyNumber("min-replicas-max-lag|min-slaves-max-lag", 0, DeployedStore.SecondsMax);
        }

        if (store.IsOperated && store.Count("shards") is { Value: > 1 } shards)
        {
            ReadCluster(store);
            store.Replicas = shards with
            {
                Value = Math.Min(shards.Value * store.Replicas.Value, OperatorReader.InstancesMax),
            };
            store.Model = store.Model with { Shards = shards };
            store.Doubt("operators differ in whether a shard's replicas include its master", "replicas");
        }
        else if (
            store.Product == StoreProduct.RedisCluster
            || settings.IsOn("cluster-enabled")
            || settings.Has("cluster-replicas")
        )
        {
            ReadCluster(store);
        }
        else if (store.Parts.Any(one => one.HasSentinel))
        {
            ReadSentinel(store);
        }
        else if (store.IsFromFiles)
        {
            ReadWithoutSentinel(store);
        }
        else
        {
            store.Product = StoreProduct.Find("redis")!;
            store.RequireReplication("replicaof|slaveof");
            if (settings.IsOn("active-replica"))
            {
                store.Doubt("every server accepts writes, which import does not model", "failover");
            }
            else if (store.IsOperated || settings.Has(DownAfter))
            {
                store.FailOverByUnknown(
                    store.IsOperated ? "its operator" : "a Sentinel outside the manifests"
                );
            }
        }
    }

    private static void ReadWithoutSentinel(DeployedStore store)
    {
        // Only the product's model takes the settings of persistence.
        store.Product = StoreProduct.Sentinel;
        store.Model = store.Model with { Failover = new(null, Source.Assumed, "no sentinel.conf") };
        store.Warnings.Add("no file configures a failover. If you run Sentinel, import sentinel.conf too.");
    }

    private static void ReadSentinel(DeployedStore store)
    {
        store.Product = StoreProduct.Sentinel;
        StorePart[] sentinels = [.. store.Parts.Where(one => one.HasSentinel)];
        long? quorum = store.CopyNumber("quorum|monitor+3", 1);
        long? downAfter = store.CopyNumber($"{DownAfter}|{DownAfter}+1|down-after", 10);
        store.CopyNumber("failover-timeout|failover-timeout+1", 1);
        if (
            downAfter is null
            && !store.IsFromFiles
            && !store.Settings.After("sentinel").Any(line => line is ["monitor", ..])
        )
        {
            if (sentinels[0].Image.Contains("bitnami", StringComparison.Ordinal))
            {
                // The defaults of Bitnami's image, from its redis-sentinel-env.sh.
                store.Set(DownAfter, store.Implied(60_000));
                store.Model.Settings.TryAdd(Quorum, store.Implied($"{quorum ??= 2}"));
            }
            else
            {
                store.Settings.Undecided.Add("the configuration of its Sentinels is in no manifest");
            }
        }

        if (
            quorum > (store.Model.Arbiters.Count?.Value ?? DeployedStore.CountOf(sentinels).Value)
            && store.Model.Settings.Remove(Quorum, out Sourced<string>? unreachable)
        )
        {
            store.Model = store.Model with
            {
                Failover = new(
                    null,
                    Source.Declared,
                    $"{unreachable.Evidence}, a quorum above the number of Sentinels"
                ),
            };
        }

        if (
            new StoreSettings(store.Settings.Texts.Where(text => !text.IsScript))
                .After("replica-priority|slave-priority")
                .Any(value => value is ["0", ..])
        )
        {
            store.Settings.Undecided.Add("some of its replicas are never promoted");
        }
    }

    private static void ReadCluster(DeployedStore store)
    {
        store.Product = StoreProduct.RedisCluster;
        if (
            store.CopyNumber("cluster-node-timeout", 10) is null
            && !store.Settings.Has("cluster-enabled")
            && !store.Members[0].Image.Contains("bitnami", StringComparison.Ordinal)
        )
        {
            store.Settings.Undecided.Add("its cluster-node-timeout is in no manifest");
        }

        store.CopyNumber("cluster-replica-validity-factor|cluster-slave-validity-factor", 0, 1000);
        store.Set("cluster-require-full-coverage", store.Settings.Choice("cluster-require-full-coverage"));
        StorePart[] masters = [.. store.Members.Where(one => one.Role == StoreRole.Primary)];
        store.Model = store.Model with
        {
            Shards =
                store.Count("cluster-replicas", min: 0) is { } each
                    ? each with
                    {
                        Value = store.Replicas.Value / (each.Value + 1),
                    }
                : masters.Length > 0 ? DeployedStore.CountOf(masters)
                : null,
        };
    }
}
