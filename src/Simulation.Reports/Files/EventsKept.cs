namespace Simulation.Reports.Files;

/// <summary>Selects which events of a run are written to its results folder.</summary>
internal enum EventsKept
{
    /// <summary>All events.</summary>
    All,

    /// <summary>Only the events shown in space-time diagrams.</summary>
    Scenes,

    /// <summary>No events.</summary>
    None,
}
