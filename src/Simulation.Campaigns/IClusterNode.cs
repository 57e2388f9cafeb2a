namespace Simulation.Campaigns;

/// <summary>A process that takes part in a sweep, as a coordinator or a worker.</summary>
internal interface IClusterNode : IAsyncDisposable
{
    /// <summary>Whether the node has permanently left its cluster. Rejoining requires a new node.</summary>
    bool IsOver { get; }

    /// <summary>Whether the cluster has a coordinator.</summary>
    bool HasCoordinator { get; }

    /// <summary>Adds a slot, which runs trials for any campaign that has work.</summary>
    /// <param name="open">Creates the runner for a sweep specification, or returns null if this node cannot
    /// run that sweep. The runner is disposed when the slot switches campaigns or stops.</param>
    void AddSlot(Func<string, ITrialRunner?> open);

    /// <summary>Stops all slots. Their unfinished trials return to the campaigns.</summary>
    Task StopSlotsAsync();
}
