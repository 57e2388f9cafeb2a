namespace Simulation.Components.Scrapes;

/// <summary>
/// The events of components that have an <c>alerts</c> option. The event detail is the alert's name.
/// </summary>
internal static class AlertEvents
{
    /// <summary>An alert started firing.</summary>
    public const string Fired = "alert-fired";

    /// <summary>An alert stopped firing.</summary>
    public const string Resolved = "alert-resolved";

    /// <summary>A notification was sent. The detail lists the firing alerts.</summary>
    public const string Paged = "paged";
}
