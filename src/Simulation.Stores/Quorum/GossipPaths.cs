using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>Finds the nodes of a store between which other running nodes can relay gossip.</summary>
/// <param name="isMember">Whether a node is on the ring, as opposed to a spare that has not joined.</param>
internal sealed class GossipPaths(World world, Func<Node, bool> isMember)
{
    /// <summary>The interval of gossip rounds. A flapping link changes the paths without an event.</summary>
    private static readonly SimDuration RoundInterval = 1.Seconds;

    private int[] _groupOf = [];
    private (long ChangeCount, SimTime Until) _validity = (-1, SimTime.Zero);

    /// <summary>Returns whether a path leads from one node to another.</summary>
    /// <param name="nodes">All replicas of the store.</param>
    public bool Join(IReadOnlyList<ProcessRef> nodes, int one, int other)
    {
        if (_validity.ChangeCount != world.ActiveFaults.ChangeCount || world.Loop.Now >= _validity.Until)
        {
            _validity = (world.ActiveFaults.ChangeCount, world.Loop.Now + RoundInterval);
            FindGroups(nodes);
        }

        return _groupOf[one] == _groupOf[other];
    }

    private void FindGroups(IReadOnlyList<ProcessRef> nodes)
    {
        _groupOf = [.. Enumerable.Range(0, nodes.Count)];
        List<int> unreached = [.. _groupOf.Where(index => nodes[index].IsUp && isMember(nodes[index].Node))];
        Stack<int> reached = [];
        while (unreached.Count > 0)
        {
            if (!reached.TryPop(out int relay))
            {
                relay = unreached[0];
                unreached.RemoveAt(0);
            }

            foreach (int next in unreached.FindAll(one => world.Network.Connects(nodes[relay], nodes[one])))
            {
                _groupOf[next] = _groupOf[relay];
                unreached.Remove(next);
                reached.Push(next);
            }
        }
    }
}
