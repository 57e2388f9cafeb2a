using Simulation.Kernel.Options;
using Simulation.Stores;
using Simulation.Stores.Failover;

namespace Simulation.DataTier.Sharding;

/// <summary>How a request reaches the shard that owns its key.</summary>
internal enum RoutingRule
{
    /// <summary>The receiving server forwards the request and relays the reply.</summary>
    Proxy,

    /// <summary>The receiving server redirects the client to the right node.</summary>
    AnyNode,

    /// <summary>
    /// Clients cache the shard map, and receive a newer one when they address the wrong shard.
    /// </summary>
    Client,
}

/// <summary>The policy for a request that arrives at a full shard queue.</summary>
internal enum FullQueueRule
{
    /// <summary>The new request is rejected.</summary>
    Reject,

    /// <summary>The oldest queued request is rejected, and the new one is queued.</summary>
    Shed,
}

/// <summary>The limits of a shard's request queue.</summary>
internal sealed record ShardQueueOptions
{
    [Option("The maximum number of queued requests. If off, the queue is unbounded.", Min = "1")]
    [Decision(
        "10",
        "100",
        IsOfProducts = true,
        Alternative = "100",
        AlternativeNeeds = ["workers", "capacity"]
    )]
    public int? Limit { get; init; }

    [Option("The policy for a full queue: reject (the new request) or shed (the oldest request).")]
    [Decision]
    public FullQueueRule WhenFull { get; init; } = FullQueueRule.Reject;
}

/// <summary>How each shard is replicated.</summary>
internal sealed record ShardReplicationOptions : ReplicationOptions
{
    [Option(
        "The consistency level of each shard, as for a kv-store. Applies only without 'isolation'. Also written as the "
            + "database's own 'consistency'.",
        Default = "that of the product or protocol, or else linearizable"
    )]
    [LevelDecision(IsMain = true)]
    public string? Consistency { get; init; }

    [Option(
        "The replication protocol of each shard, as an alternative to 'consistency'. With 'isolation', "
            + "primary-backup selects a primary with standbys instead of Raft.",
        Default = "the protocol that provides 'consistency'"
    )]
    [ProtocolDecision(IsMain = true, IsOnlyIfSet = true)]
    public string? Protocol { get; init; }
}
