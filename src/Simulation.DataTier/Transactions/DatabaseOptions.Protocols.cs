using Simulation.Components.Stores.FollowerReads;
using Simulation.Kernel.Options;
using Simulation.Stores;
using Simulation.Stores.Causal;
using Simulation.Stores.Chain;
using Simulation.Stores.Crdt;
using Simulation.Stores.MultiLeader;
using Simulation.Stores.Quorum;

namespace Simulation.DataTier.Transactions;

/// <content>The settings of the protocols that only shards without transactions can run.</content>
internal sealed partial record DatabaseOptions
{
    [Option("The settings of shards that use the quorum protocol.")]
    public QuorumOptions Quorum { get; init; } = new();

    [Option("The settings of shards that use the multi-leader protocol.")]
    public MultiLeaderOptions MultiLeader { get; init; } = new();

    [Option("The settings of shards that use the follower-read protocol.")]
    public BoundedStalenessOptions BoundedStaleness { get; init; } = new();

    [Option("The settings of shards that use the lazy-replication or bayou protocol.")]
    public CausalOptions Causal { get; init; } = new();

    [Option("The settings of shards that use the chain or craq protocol.")]
    public ChainOptions Chain { get; init; } = new();

    [Option("The settings of shards that use the crdt protocol.")]
    public CrdtOptions Crdt { get; init; } = new();

    [Option(
        "The staleness bound for reads with 'replication.consistency: bounded-staleness'.",
        Default = "the value of 'bounded-staleness.max-age'"
    )]
    public StalenessOptions? Staleness { get; init; }
}
