using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Caches;

/// <summary>
/// Finds the fills and deletes that would have timed out if their step had waited for them. It sends no message and
/// sets no timer, so it notices a timeout only at the next update.
/// </summary>
internal sealed class UnawaitedUpdates
{
    private readonly Queue<(int Operation, SimTime Deadline)> _deadlines = new();
    private readonly HashSet<int> _unapplied = [];

    /// <summary>Records that an application has sent an update.</summary>
    public void OnSent(World world, int operation, SimDuration timeout)
    {
        CountOverdue(world);
        _unapplied.Add(operation);
        _deadlines.Enqueue((operation, world.Loop.Now + timeout));
    }

    /// <summary>Records that a cache node has handled or refused an update.</summary>
    public void OnEnded(World world, int operation)
    {
        CountOverdue(world);
        _unapplied.Remove(operation);
    }

    private void CountOverdue(World world)
    {
        while (
            _deadlines.TryPeek(out (int Operation, SimTime Deadline) oldest)
            && oldest.Deadline < world.Loop.Now
        )
        {
            _deadlines.Dequeue();
            if (_unapplied.Remove(oldest.Operation))
            {
                CacheStepRules.CountUnawaited(world);
            }
        }
    }
}
