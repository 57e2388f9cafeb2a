using Simulation.Stores;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Metamorphic;

/// <summary>One way to replicate the database of a generated stack.</summary>
/// <param name="Key">The scenario key that selects it: consistency, protocol, failover or isolation.</param>
/// <param name="Value">The value of that key.</param>
internal sealed record StorageEngine(string Key, string Value)
{
    /// <summary>
    /// Every consistency level and product with a published failover time, the other protocols, and a transactional database.
    /// </summary>
    public static IReadOnlyList<StorageEngine> All { get; } =
    [
        .. ConsistencyLevel.All.Select(level => Of(level.Name)),
        .. PublishedFailovers.ByProduct.Keys.Select(product => new StorageEngine("failover", product)),
        new("protocol", "quorum"),
        new("protocol", "chain"),
        new("protocol", "craq"),
        new("protocol", "primary-backup"),
        new("isolation", "serializable"),
    ];

    /// <summary>The longest time that the engine may take to replace a leader, in seconds.</summary>
    public int FailoverSeconds => Key == "failover" ? (int)PublishedFailovers.ByProduct[Value].Max : 5;

    /// <summary>The number of replicas of each shard.</summary>
    public int Copies => Value == "rds-multi-az" ? 2 : 3;

    /// <summary>Whether the product keeps its failover within one region.</summary>
    public bool IsRegional => Value is "rds-multi-az" or "rds-multi-az-cluster";

    /// <summary>Whether every replica accepts writes on its own.</summary>
    public bool IsLeaderless => Value is "causal" or "session" or "eventual";

    /// <summary>Whether clients send transactions, which services and caches do not.</summary>
    public bool IsTransactional => Key == "isolation";

    public static StorageEngine Of(string consistency) => new("consistency", consistency);
}
