using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Crdt;

/// <summary>Options for a store of conflict-free replicated data types (CRDTs).</summary>
internal sealed record CrdtOptions
{
    [Option("The data type of every key: lww-map, mv-register, counter or or-set.")]
    public CrdtType Type { get; init; } = CrdtType.LwwMap;

    [Option("How often a replica syncs merged state to disk.", Min = "1ms")]
    public SimDuration SyncInterval { get; init; } = 100.Milliseconds;

    [Option("How often a replica compares its state with one peer, chosen round-robin.", Min = "1ms")]
    [Decision]
    public SimDuration AntiEntropyInterval { get; init; } = 500.Milliseconds;

    [Option("A deliberate bug for testing the checkers: none or replace-on-merge.")]
    public PlantedCrdtBug Planted { get; init; } = PlantedCrdtBug.None;
}

/// <summary>The supported CRDT types.</summary>
internal enum CrdtType
{
    /// <summary>Last-writer-wins registers, ordered by hybrid timestamp.</summary>
    LwwMap,

    /// <summary>Multi-value registers, which keep all concurrent writes and return them as a list.</summary>
    MvRegister,

    /// <summary>Counters that support increments and decrements.</summary>
    Counter,

    /// <summary>Observed-remove sets, in which an add wins over a concurrent remove.</summary>
    OrSet,
}

/// <summary>A deliberate bug in the CRDT store, used to show that a checker detects it.</summary>
internal enum PlantedCrdtBug
{
    /// <summary>No bug.</summary>
    None,

    /// <summary>
    /// A received state replaces the local state instead of being merged, so the result depends on message
    /// order.
    /// </summary>
    ReplaceOnMerge,
}
