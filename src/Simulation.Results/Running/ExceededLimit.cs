namespace Simulation.Results.Running;

/// <summary>A fault that a component is not designed to survive.</summary>
internal enum DesignLimit
{
    /// <summary>Some of the replicas that acknowledge writes before a sync have lost power.</summary>
    PowerOfSomeNodes,

    /// <summary>All such replicas have lost power, not necessarily at the same time.</summary>
    PowerOfAllNodes,

    /// <summary>A clock was further from the true time than the component assumes.</summary>
    ClockError,
}

/// <summary>A limit of a component's design that a run has exceeded.</summary>
internal sealed record ExceededLimit(string Component, DesignLimit Limit);
