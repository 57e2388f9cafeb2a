using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>A product's rules for a quorum store. They have no scenario keys, and the defaults are generic.</summary>
internal sealed record QuorumRules
{
    /// <summary>How values expire.</summary>
    public KeyRules Keys { get; init; } = new();

    /// <summary>The timeout of a read, or null for <see cref="QuorumOptions.RequestTimeout"/>.</summary>
    public SimDuration? ReadTimeout { get; init; }

    /// <summary>The timeout of an increment, or null if the store has no counters.</summary>
    public SimDuration? CounterTimeout { get; init; }

    /// <summary>The Paxos quorum of a conditional update. If null, a compare-and-set is not atomic.</summary>
    public OperationLevel? SerialLevel { get; init; }

    /// <summary>The Paxos quorum of a read that requests no level, or null if reads do not use Paxos.</summary>
    public OperationLevel? SerialReadLevel { get; init; }

    /// <summary>The age of a request after which its coordinator starts no further ballot.</summary>
    public SimDuration ContentionTimeout { get; init; }

    /// <summary>Whether the hint window also counts from a replica's oldest undelivered hint.</summary>
    public bool HasPersistentHintWindow { get; init; }

    /// <summary>Whether a replica answers a read from its table alone, without the hints that it stores.</summary>
    /// <remarks>Source: Cassandra's ReadCommandVerbHandler, which queries only memtables and SSTables.</remarks>
    public bool HidesHints { get; init; }

    /// <summary>Whether a move fails if a node of a stream goes down. Otherwise it waits for the node.</summary>
    public bool AbandonsMoves { get; init; }

    /// <summary>Whether the tokens of the initial nodes are spaced so that the nodes own equal shares.</summary>
    /// <remarks>Source: <c>allocate_tokens_for_local_replication_factor</c> in cassandra.yaml.</remarks>
    public bool BalancesTokens { get; init; }

    /// <summary>The rules of a token-aware driver that stamps writes, or null for generic clients.</summary>
    public DriverRules? Driver { get; init; }

    /// <summary>Whether a replica ignores a peer's request that is older than its timeout.</summary>
    /// <remarks>Source: Cassandra's InboundMessageHandler.</remarks>
    public bool DropsExpired { get; init; }

    /// <summary>The period of a <see cref="HintBuffer"/>, or null if hints are stored and sent without files.</summary>
    public SimDuration? HintFlushPeriod { get; init; }

    /// <summary>The silence after which gossip marks a peer down, or null to suspect it after a timeout.</summary>
    public SimDuration? GossipSilenceMax { get; init; }

    /// <summary>Whether a <see cref="DynamicSnitch"/> moves reads away from a slow replica.</summary>
    public bool RanksByLatency { get; init; }

    /// <summary>The wait for gossip before a bootstrap or a decommission streams.</summary>
    public SimDuration RingDelay { get; init; }

    /// <summary>The connections between replicas, or null if they resume as soon as a cut ends.</summary>
    public PeerLink? Link { get; init; }

    /// <summary>Returns the options with the rules of a product, if it has any.</summary>
    public static QuorumOptions ApplyTo(QuorumOptions options, ChosenProduct? product) =>
        product?.ProtocolRules is QuorumRules rules ? options with { Rules = rules } : options;

    /// <summary>Returns whether the store supports an operation.</summary>
    public bool Supports(KvFunction function) =>
        KvFunctions.IsOfRegister(function)
        || (SerialLevel is not null && LockFunctions.Includes(function))
        || (CounterTimeout is not null && function is KvFunction.Increment or KvFunction.ReadCounter);

    /// <summary>Returns why the store refuses a request, or null if it does not.</summary>
    public string? FindRefusal(KvRequest request) =>
        !Supports(request.Function) ? KvReply.OnlyRegisters
        : request.Ttl <= SimDuration.Zero ? null
        : request.Function == KvFunction.Increment ? "a counter has no ttl"
        : Keys.RefusalOf(request);

    /// <summary>Returns the Paxos quorum of a request, or null if it does not use Paxos.</summary>
    public OperationLevel? SerialLevelOf(KvRequest request) =>
        request.Function switch
        {
            KvFunction.Increment => null,
            KvFunction.Read or KvFunction.ReadCounter => request.Consistency?.ReadLevel is null
                ? SerialReadLevel
                : null,
            KvFunction.Write or KvFunction.Delete => request.AccompaniesCas ? SerialLevel : null,
            _ => SerialLevel,
        };
}

/// <summary>How a product's token-aware driver reaches the nodes.</summary>
/// <param name="FailsOver">Whether a client without a live local node uses another datacenter.</param>
/// <param name="StartDelay">How long a restarted node is a replica before it accepts clients.</param>
internal sealed record DriverRules(bool FailsOver, SimDuration StartDelay);
