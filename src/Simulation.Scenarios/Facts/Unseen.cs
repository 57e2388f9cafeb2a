namespace Simulation.Scenarios.Facts;

/// <summary>Says why something is unknown of a run that was not simulated.</summary>
internal static class Unseen
{
    public const string Replicas =
        "What each replica held when is known only of a simulated world, and this run was in another.";

    public const string Losses =
        "There may be more lost writes: what each replica held is known only of a simulated world.";

    public const string OtherStores =
        "A gateway routes the writes to several stores, and lost writes are counted only in the first. "
        + "To get an exact count, make one store the target of the workload.";

    public const string Requests =
        "No client was sending requests when the fault struck, so the RTO is unknown. "
        + "Place clients outside the fault, or set 'clients: spared' on it.";

    public const string Events =
        "Components tell of events only in a simulated world, and this run was in another.";

    public const string Numbers =
        "Components, network and prices are measured only in a simulated world, and this run was in another.";
}
