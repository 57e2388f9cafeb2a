using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>Tracks the replicas that a coordinator suspects of being down.</summary>
/// <param name="replicas">The number of replicas.</param>
/// <param name="duration">How long a suspicion lasts unless the replica responds.</param>
internal sealed class SuspectList(int replicas, SimDuration duration)
{
    private readonly SimTime?[] _suspectedUntil = new SimTime?[replicas];

    public void Suspect(int index, SimTime now) => _suspectedUntil[index] = now + duration;

    public void Clear(int index) => _suspectedUntil[index] = null;

    public bool IsSuspect(int index, SimTime now) => now < _suspectedUntil[index];
}
