using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <summary>An active duplicate-request fault.</summary>
/// <param name="share">The fraction of requests to duplicate.</param>
/// <param name="after">The delay before the duplicate is sent.</param>
/// <param name="random">The stream from which each client's stream is split.</param>
/// <param name="duplicates">Counts the duplicates.</param>
internal sealed class RequestDuplicator(
    Ratio share,
    SimDuration after,
    RandomStream random,
    FaultEffect.Tally duplicates
)
{
    private readonly List<RandomStream> _randomByClient = [];

    /// <summary>Whether a client has sent a request that could have been duplicated.</summary>
    public bool HasSeenRequests => _randomByClient.Count > 0;

    /// <summary>Decides at random whether to duplicate a client's request.</summary>
    public bool Draw(int client)
    {
        while (_randomByClient.Count <= client)
        {
            _randomByClient.Add(random.Split($"client/{_randomByClient.Count}"));
        }

        return share.Happens(_randomByClient[client]);
    }

    /// <summary>Schedules the copy of a request.</summary>
    public void Send(ProcessRef source, ProcessRef target, object request)
    {
        duplicates.Add();
        source.World.Loop.After(after, new SecondCopy(source.World, source, target, request));
    }

    private sealed class SecondCopy(World world, ProcessRef source, ProcessRef target, object request)
        : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag)
        {
            if (source.Node.State == NodeState.Up)
            {
                world.Network.Send(source, target, request, 0);
            }
        }
    }
}
