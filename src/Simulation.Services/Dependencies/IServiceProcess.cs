namespace Simulation.Services.Dependencies;

/// <summary>A replica of a service, as opposed to one of a gateway or a store.</summary>
internal interface IServiceProcess
{
    /// <summary>Whether the replica is not yet ready to serve.</summary>
    bool IsStarting { get; }

    /// <summary>Whether the replica is about to stop, and so fails its health checks on purpose.</summary>
    bool IsDraining { get; }
}
