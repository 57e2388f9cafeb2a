using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>
/// Keeps a node whose bootstrap has failed as a pending owner, until it has been silent for the ring delay or another
/// move begins. Until then, each write to its ranges needs one more acknowledgement.
/// </summary>
/// <remarks>
/// Source: Cassandra's StorageService, in which a node whose streams fail stays up and waits for an operator;
/// Gossiper.doStatusCheck, which removes a silent node that is not yet a member after the ring delay.
/// </remarks>
internal sealed class FailedJoin(
    World world,
    RingView ring,
    ProcessRef joiner,
    ProcessRef[] members,
    SimDuration ringDelay
) : SimEvent
{
    private static readonly SimDuration GossipInterval = 1.Seconds;

    private readonly int _epoch = ring.Epoch;
    private SimTime _lastHeardAt = world.Loop.Now;

    public override void Fire(object? message, object? sender, long tag)
    {
        if (ring.Epoch != _epoch)
        {
            return;
        }

        if (joiner.IsUp && Array.Exists(members, member => world.Network.Connects(joiner, member)))
        {
            _lastHeardAt = world.Loop.Now;
        }

        if (world.Loop.Now - _lastHeardAt < ringDelay)
        {
            world.Loop.After(GossipInterval, this);
        }
        else
        {
            ring.EndMove(isFinished: false);
        }
    }
}
