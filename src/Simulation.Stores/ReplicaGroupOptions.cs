using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.FollowerReads;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel.Options;
using Simulation.Stores.Causal;
using Simulation.Stores.Chain;
using Simulation.Stores.Crdt;
using Simulation.Stores.MultiLeader;
using Simulation.Stores.PrimaryBackup;
using Simulation.Stores.Products;
using Simulation.Stores.Quorum;

namespace Simulation.Stores;

/// <summary>The options of a replica group, which a <c>kv-store</c> and each shard of a <c>database</c> have.</summary>
/// <remarks>A new protocol declares its section here.</remarks>
internal abstract record ReplicaGroupOptions : IProductOptions, IFencingOptions
{
    [Option(
        "The staleness bound for reads with 'consistency: bounded-staleness'.",
        Default = "the value of 'bounded-staleness.max-age'"
    )]
    public StalenessOptions? Staleness { get; init; }

    [Option(IFencingOptions.Summary)]
    [Decision(IsOfProducts = true)]
    public bool Fencing { get; init; }

    [Option(CpuOptions.Summary)]
    public CpuOptions? Cpu { get; init; }

    [Option("The disk settings of the replica nodes.")]
    public DiskOptions Disk { get; init; } = new();

    [Option("Settings of the raft protocol and of the protocols that write through a Raft log.")]
    public RaftOptions Raft { get; init; } = new();

    [Option("Settings of the primary-backup protocol.")]
    public PrimaryBackupOptions PrimaryBackup { get; init; } = new();

    [Option("Settings of the quorum protocol.")]
    public QuorumOptions Quorum { get; init; } = new();

    [Option("Settings of the multi-leader protocol.")]
    public MultiLeaderOptions MultiLeader { get; init; } = new();

    [Option("Settings of the follower-read protocol, which provides bounded staleness.")]
    public BoundedStalenessOptions BoundedStaleness { get; init; } = new();

    [Option("Settings of the lazy-replication (causal) and bayou (session guarantees) protocols.")]
    public CausalOptions Causal { get; init; } = new();

    [Option("Settings of the chain and craq protocols. Their configuration master is a Raft group.")]
    public ChainOptions Chain { get; init; } = new();

    [Option("Settings of the crdt protocol.")]
    public CrdtOptions Crdt { get; init; } = new();

    /// <summary>The product whose expansion these options contain, or null.</summary>
    internal ChosenProduct? Product { get; init; }

    /// <summary>What is known about the CPU of the product.</summary>
    internal ProductCpu ProductCpu =>
        (Product?.Model.Cpu ?? TypicalCpu.Unmeasured) with
        {
            Connections = (Product?.ProtocolRules as ServerRules)?.MaxConnections,
        };

    /// <inheritdoc/>
    object IProductOptions.WithProduct(ChosenProduct product) => this with { Product = product };
}
