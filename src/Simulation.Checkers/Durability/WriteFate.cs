namespace Simulation.Checkers.Durability;

/// <summary>The final state of a write. <c>simlab explain lost-writes</c> defines the terms.</summary>
internal enum WriteFate
{
    /// <summary>The write survives, or has a chain in which every displacement is ordered.</summary>
    Kept,

    /// <summary>The write has only chains with a conflict. It is a concurrent overwrite.</summary>
    Overwritten,

    /// <summary>The write was destroyed by one that had been acknowledged before it was sent.</summary>
    Misordered,

    /// <summary>The write was destroyed, and so was every write that displaced it.</summary>
    Erased,
}
