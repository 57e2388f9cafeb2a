namespace Simulation.Results.Running;

/// <summary>Whether a fault took place, as its target reports it.</summary>
internal enum FaultStatus
{
    /// <summary>The fault reached its target, whether or not it did any harm.</summary>
    Applied,

    /// <summary>The fault never started, selected nothing, or was not carried out by its target.</summary>
    NotApplied,

    /// <summary>The fault started an action, such as a shard move, that had not ended by the end of the run.</summary>
    Unfinished,

    /// <summary>The fault reached its target, but none of its random draws made it act.</summary>
    MissedByChance,
}
