namespace Simulation.Stores.Quorum;

/// <summary>The replicas of a key that a read or a write waits for.</summary>
internal enum QuorumLevel
{
    /// <summary>Any replica.</summary>
    One,

    /// <summary>Any two replicas.</summary>
    Two,

    /// <summary>Any three replicas.</summary>
    Three,

    /// <summary>One replica in the coordinator's region.</summary>
    LocalOne,

    /// <summary>A majority of the replicas in the coordinator's region.</summary>
    LocalMajority,

    /// <summary>A majority of all replicas.</summary>
    Majority,

    /// <summary>A majority of the replicas in each region.</summary>
    EachMajority,

    /// <summary>Every replica.</summary>
    All,
}
