using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Manifests;

/// <summary>Reads a VitessCluster. The model has one keyspace, which is the one with the most tablets.</summary>
/// <remarks>Source: the API reference of PlanetScale's Vitess operator.</remarks>
internal static class VitessRules
{
    public const string ResourceKind = "VitessCluster";
    public const string Durability = "durability-policy";

    /// <summary>Returns the number of tablets in the modelled keyspace.</summary>
    public static int TabletsOf(YamlValue spec) => ShardSizesOf(KeyspaceOf(spec)).Sum();

    public static void Apply(DeployedStore store)
    {
        YamlValue spec = store.Members[0].Workload.Manifest.Spec;
        YamlValue keyspace = KeyspaceOf(spec);
        int[] sizes = ShardSizesOf(keyspace);
        store.SetShards(sizes.Length, sizes.Min());
        if (spec["keyspaces"].Items.Sum(one => one["partitionings"].Items.Count) > 1)
        {
            store.Doubt(
                $"of its keyspaces and partitionings, the model has only the one at {keyspace.Location}",
                "shards"
            );
        }

        if (sizes.Min() < sizes.Max())
        {
            store.Doubt("its shards differ in size, and the model gives each the smallest size", "shards");
        }

        YamlValue policy = keyspace["durabilityPolicy"];
        if (policy.Text is null or "none" || sizes.Min() == 1)
        {
            return;
        }

        store.Set(Durability, new Sourced<string>("semi_sync", Source.Declared, policy.Location));
        store.Model = store.Model with { SyncStandbys = new(1, Source.Declared, policy.Location) };
        if (policy.Text != "semi_sync")
        {
            store.Doubt($"its durability policy ({policy.Location}) is modelled as semi_sync", "replication");
        }
    }

    private static YamlValue KeyspaceOf(YamlValue spec) =>
        spec["keyspaces"].Items.MaxBy(keyspace => ShardSizesOf(keyspace).Sum()) ?? spec;

    /// <summary>Returns the tablets of each shard that can become its primary.</summary>
    /// <remarks>A second partitioning is the target of a resharding, and does not serve yet.</remarks>
    private static int[] ShardSizesOf(YamlValue keyspace) =>
        [
            .. from partitioning in keyspace["partitionings"].Items.Take(1)
            let equal = partitioning["equal"]
            from shard in Enumerable
                .Repeat(equal["shardTemplate"], CustomResources.CountOf(equal["parts"]) ?? 0)
                .Concat(partitioning["custom"]["shards"].Items.Take(OperatorReader.InstancesMax))
            let size = shard["tabletPools"]
                .Items.Where(pool => pool["type"].Text == "replica")
                .Sum(pool => CustomResources.CountOf(pool["replicas"]) ?? 0)
            where size > 0
            select Math.Min(size, OperatorReader.InstancesMax),
        ];
}
