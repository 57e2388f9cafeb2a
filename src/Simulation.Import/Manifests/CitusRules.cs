namespace Simulation.Import.Manifests;

/// <summary>Reads a Citus cluster that Patroni runs. Group 0 is the coordinator, and each other one a shard.</summary>
/// <remarks>Source: Patroni documentation, "Citus support".</remarks>
internal static class CitusRules
{
    /// <summary>Returns the name that all groups of a part's cluster share, or null if it is in no group.</summary>
    public static string? ClusterOf(StorePart part) =>
        GroupOf(part) is null
            ? null
            : new StoreSettings(part.Settings.Texts)
                .After("scope")
                .SelectMany(words => words)
                .FirstOrDefault("");

    /// <summary>Sets the shards and their servers, and returns whether the store has any worker group.</summary>
    public static bool ReadShards(DeployedStore store)
    {
        (long? Number, int Size)[] groups =
        [
            .. store.Members.GroupBy(GroupOf, (number, parts) => (number, parts.Sum(one => one.Count.Value))),
        ];
        int[] workers = [.. groups.Where(group => group.Number > 0).Select(group => group.Size)];
        if (workers.Length == 0)
        {
            return false;
        }

        int size = groups.Min(group => group.Size);
        store.SetShards(workers.Length, size);
        if (groups.Any(group => group.Size != size))
        {
            store.Doubt(
                "its groups differ in size, and the model gives each the smallest size",
                "shards",
                "product"
            );
        }

        return true;
    }

    /// <summary>Returns the number of a part's group, or null if it is in none.</summary>
    public static long? GroupOf(StorePart part) =>
        part is { System: "postgresql", IsMember: true }
            ? new StoreSettings(part.Settings.Texts).Number("citus-group")?.Value
                ?? CustomResources.CountOf(part.Workload.PodMetadata["labels"]["citus-group"])
            : null;
}
