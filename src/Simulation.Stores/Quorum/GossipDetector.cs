using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>
/// One node's failure detector. A peer is down once no path has led to it for some time, or once it has announced its
/// shutdown. Gossip messages are not simulated, so their outcome is read from the state of the network.
/// </summary>
/// <remarks>
/// Source: Cassandra's FailureDetector, and Gossiper.markAlive, which needs a direct reply to mark a peer up again.
/// </remarks>
internal sealed class GossipDetector
{
    private readonly int _self;
    private readonly IReadOnlyList<ProcessRef> _peers;
    private readonly GossipPaths _paths;
    private readonly SimDuration _silenceMax;

    /// <summary>The time from which each silent peer counts as down. Null for a peer that is heard.</summary>
    private readonly SimTime?[] _downAt;

    /// <summary>Starts the detector of a running node. A peer that it cannot reach now is already down.</summary>
    public GossipDetector(
        int self,
        IReadOnlyList<ProcessRef> peers,
        GossipPaths paths,
        SimDuration silenceMax
    )
    {
        (_self, _peers, _paths, _silenceMax) = (self, peers, paths, silenceMax);
        _downAt = new SimTime?[peers.Count];
        Array.Fill(_downAt, Now);
        ObserveAll();
        Address.CurrentProcess!.ObserveFaults(ObserveAll);
    }

    private ProcessRef Address => _peers[_self];

    private Network Network => Address.World.Network;

    private SimTime Now => Address.Node.Clock.Monotonic;

    /// <summary>Returns for how long a peer has been down, or null if it counts as up.</summary>
    public SimDuration? DowntimeOf(int peer)
    {
        // Only a packet rule can begin a silence without an event.
        if (_downAt[peer] is not null || Network.Rules.Count > 0)
        {
            Observe(peer);
        }

        return _downAt[peer] <= Now ? Now - _downAt[peer] : null;
    }

    private void ObserveAll()
    {
        // A paused node does not count its own pause as the silence of its peers.
        for (int peer = 0; Address.IsUp && peer < _peers.Count; peer++)
        {
            Observe(peer);
        }
    }

    private void Observe(int peer)
    {
        ProcessRef other = _peers[peer];
        bool isLinked = peer == _self || Network.Connects(Address, other);
        bool isDown = _downAt[peer] <= Now;
        if (other.IsUp && (isLinked || (!isDown && _paths.Join(_peers, _self, peer))))
        {
            _downAt[peer] = null;
        }
        else if (!isDown)
        {
            _downAt[peer] = isLinked && other.HasShutDown ? Now : _downAt[peer] ?? Now + _silenceMax;
        }
    }
}
