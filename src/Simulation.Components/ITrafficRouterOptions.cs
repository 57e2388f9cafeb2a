namespace Simulation.Components;

/// <summary>The options of a component that only directs its clients to the replicas of others.</summary>
internal interface ITrafficRouterOptions
{
    /// <summary>The names of the components that receive the requests.</summary>
    IReadOnlyList<string> Target { get; }

    /// <summary>The locations whose health it checks.</summary>
    IReadOnlyList<string> Order { get; }
}
