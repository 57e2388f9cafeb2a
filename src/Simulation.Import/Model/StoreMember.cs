namespace Simulation.Import.Model;

/// <summary>What a pod does for a store. Replicas are placed in this order.</summary>
internal enum StoreRole
{
    Primary,

    /// <summary>A server whose role is decided at run time.</summary>
    Member,
    Replica,

    /// <summary>A MongoDB member that votes, but serves no reads and is never elected.</summary>
    Hidden,
    NonVoting,

    /// <summary>A member that votes and has no data.</summary>
    Arbiter,

    /// <summary>A process that decides a failover, such as a Sentinel.</summary>
    Monitor,

    /// <summary>A Kafka controller or a MongoDB config server.</summary>
    Metadata,
    Proxy,

    /// <summary>A Job that configures the store.</summary>
    Setup,
}

/// <summary>One replica of a store, with its priority in an election.</summary>
internal sealed record StoreMember(StoreRole Role, int Priority = 1);

/// <summary>Something about a store that the inputs do not decide.</summary>
/// <param name="Reason">What is not known. It never quotes a value from a manifest.</param>
/// <param name="Facts">The keys of the facts file, each of which decides it.</param>
internal sealed record Doubt(string Reason, params string[] Facts)
{
    /// <summary>The name of the store in the facts file.</summary>
    public string Service { get; init; } = "";

    /// <summary>The reason, and what to do about it.</summary>
    public string Message =>
        $"{Service}: {Reason}, so no gate passes on it. State its '{string.Join("' or '", Facts)}'.";
}
