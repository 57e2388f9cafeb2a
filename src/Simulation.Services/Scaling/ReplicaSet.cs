using Simulation.Components.Calls;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Services.Scaling;

/// <summary>
/// The control plane's record of which replicas of a service should run. It survives node failures, and each
/// replica reads it at start-up.
/// </summary>
/// <param name="replicas">All possible replicas in index order.</param>
/// <param name="initial">The initial replica count.</param>
internal sealed class ReplicaSet(World world, IReadOnlyList<ProcessRef> replicas, int initial)
{
    private readonly bool[] _isDesired = [.. replicas.Select((_, number) => number < initial)];
    private readonly bool[] _isReady = [.. replicas.Select((_, number) => number < initial)];

    /// <summary>All replicas in index order.</summary>
    public IReadOnlyList<ProcessRef> Replicas => replicas;

    /// <summary>The desired replica count.</summary>
    public int DesiredCount => _isDesired.Count(wanted => wanted);

    /// <summary>The replicas that receive requests, which are those that are desired and ready.</summary>
    public Endpoints Endpoints { get; } = new([.. replicas.Take(initial)]);

    /// <summary>Returns whether a replica should be running.</summary>
    public bool IsDesired(int number) => _isDesired[number];

    public bool IsReady(int number) => _isReady[number];

    /// <summary>Sets whether a replica should be running, and marks it as not ready.</summary>
    public void SetDesired(int number, bool isDesired)
    {
        _isDesired[number] = isDesired;
        SetReady(number, isReady: false);
    }

    /// <summary>Records a replica's readiness.</summary>
    public void SetReady(int number, bool isReady)
    {
        isReady &= _isDesired[number];
        if (_isReady[number] != isReady)
        {
            _isReady[number] = isReady;
            world.ControlPlane.Do(PublishEndpoints);
        }
    }

    private void PublishEndpoints() =>
        Endpoints.Change([.. replicas.Where((_, number) => _isReady[number])], world.Loop.Now);
}

/// <summary>Requests a replica's load and informs it whether it should be running.</summary>
/// <param name="Round">The polling round, which the reply echoes.</param>
/// <param name="IsDesired">Whether the replica should be running.</param>
internal sealed record LoadProbe(int Round, bool IsDesired);

/// <summary>A replica's reply to a load probe.</summary>
/// <param name="Round">The probe's polling round.</param>
/// <param name="Number">The replica's index.</param>
/// <param name="Load">The worker utilization since the last probe, in millionths, or null while the replica
/// starts.</param>
/// <param name="Occupancy">Like <paramref name="Load"/>, but including the time that workers were held.</param>
internal sealed record LoadReport(int Round, int Number, long? Load, long Occupancy);
