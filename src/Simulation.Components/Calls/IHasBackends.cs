namespace Simulation.Components.Calls;

/// <summary>The options of a component that passes requests to only some of its dependencies.</summary>
internal interface IHasBackends
{
    /// <summary>
    /// The dependencies that receive the clients' requests. The component uses the others for itself.
    /// </summary>
    IReadOnlyList<string> Backends { get; }
}
