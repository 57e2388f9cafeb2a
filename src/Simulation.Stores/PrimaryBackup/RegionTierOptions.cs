using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Options for <c>regions:</c>, which replicate in two tiers.</summary>
internal sealed record RegionTierOptions
{
    [Option(
        "The default and strongest read level. With strong, writes also wait for every region that is online. With "
            + "bounded-staleness, 'max-lag' and 'max-lag-writes' apply to every such region."
    )]
    public RegionConsistency Consistency { get; init; }

    [Option("How long the primary buffers committed writes for the other regions, sampled for each batch.")]
    public Distribution Lag { get; init; } = PromotionOptions.ZeroDuration;

    [Option(
        "Pauses writes while all other regions lack a write of this age, as Aurora's rds.global_db_rpo does. With "
            + "bounded-staleness, one such region is enough.",
        Min = "1ms"
    )]
    public SimDuration? MaxLag { get; init; }

    [Option("Like 'max-lag', but as the number of writes that a region lacks.", Min = "1")]
    public int? MaxLagWrites { get; init; }

    [Option(
        "The time until the provider or an operator gives up a region that has failed. If it is the primary's, "
            + "another region is then promoted. If off, the store waits for the region to return."
    )]
    public Distribution? Decision { get; init; }

    [Option("The time that a promoted region needs before it accepts writes, also in a planned switchover.")]
    public Distribution Takes { get; init; } = PromotionOptions.ZeroDuration;

    /// <summary>Whether writes wait for the other regions.</summary>
    internal bool IsSynchronous => Consistency == RegionConsistency.Strong;
}

/// <summary>What the reads of a store with two tiers return by default, weakest first.</summary>
internal enum RegionConsistency
{
    /// <summary>The committed writes that one replica has applied.</summary>
    Eventual,

    /// <summary>At least what the client's session has read or written.</summary>
    Session,

    /// <summary>The latest write that the region has, within a bound on its lag.</summary>
    BoundedStaleness,

    /// <summary>The latest committed write.</summary>
    Strong,
}
