namespace Simulation.Results.Recovery;

/// <summary>The two ways in which an acknowledged write is lost.</summary>
internal enum LossKind
{
    /// <summary>Every copy was erased or rolled back, or lost to a write that had finished before it began.</summary>
    Destroyed,

    /// <summary>Conflict resolution preferred a concurrent write.</summary>
    Overwritten,
}

/// <summary>The number of lost writes of each <see cref="LossKind"/>.</summary>
internal sealed record LossSplit(int Destroyed, int Overwritten)
{
    public const string DestroyedMetric = "destroyed_writes";
    public const string OverwrittenMetric = "concurrent_overwrites";
}
