using Simulation.Components.Stores.Raft;
using Simulation.Stores.MultiLeader;
using Simulation.Stores.PrimaryBackup;
using Simulation.Stores.Quorum;

namespace Simulation.Stores.Products;

/// <summary>The options of a store or database, as the conditions of a product's gaps read them.</summary>
internal interface IReplicatedOptions
{
    /// <summary>The settings with which each replica group runs, however the scenario spells them.</summary>
    GroupSettings GroupSettings { get; }
}

/// <summary>A replica group's protocol, with all shorthands expanded.</summary>
internal sealed record GroupSettings(
    string Protocol,
    PrimaryBackupOptions PrimaryBackup,
    QuorumOptions Quorum,
    RaftOptions Raft,
    MultiLeaderOptions MultiLeader
);
