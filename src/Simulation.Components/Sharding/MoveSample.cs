using Simulation.Kernel.Time;

namespace Simulation.Components.Sharding;

/// <summary>What a move is doing, as reports show it.</summary>
internal enum MovePhase
{
    /// <summary>The source serves the keys while they are copied.</summary>
    Copy,

    /// <summary>The writes that arrived during the copy are being copied.</summary>
    CatchUp,

    /// <summary>Writes to the moving keys are blocked, from the fence until a shard accepts them again.</summary>
    Blocked,

    /// <summary>The former owner drops its rows.</summary>
    CleanUp,

    /// <summary>Nothing is copied or blocked, as during the delay before a retry.</summary>
    Waiting,
}

/// <summary>The state of a move from a time on.</summary>
internal readonly record struct MoveSample(SimTime Time, MovePhase Phase, long CopiedBytes);
