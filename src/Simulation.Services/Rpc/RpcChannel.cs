using Simulation.Components.Calls;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Rpc;

/// <summary>A gRPC channel from one caller to a component. It assigns calls to streams and reconnects.</summary>
/// <remarks>
/// Source: gRPC, "Load Balancing in gRPC" and "gRPC Connectivity Semantics and API"; gRFC A61 for the delay
/// before the next address is tried in parallel.
/// </remarks>
internal sealed class RpcChannel(
    RpcContext tools,
    RpcOptions options,
    RpcNameResolver resolver,
    IRpcCaller caller
)
{
    private static readonly SimDuration NextAddressDelay = 250.Milliseconds;

    private readonly RpcQueue _waitingCalls = new();
    private List<RpcPeer> _peers = [];
    private RpcLink? _pickFirstLink;
    private long _lastTicket;
    private int _nextIndex;
    private int _triedPeerCount;
    private bool _isFailing;

    private RpcLinks Links => field ??= new(tools, options, OnSilent);

    private ProcessTimer NextAddressTimer =>
        field ??= tools.Line.CreateTimer("next-address", ConnectToNextPeer);

    private TimerPool<RpcPeer> ConnectTimers => field ??= new(tools.Line, "connect", OnConnectDue);

    /// <summary>Whether the channel must resolve addresses before it can start a call.</summary>
    public bool NeedsResolution => _pickFirstLink is not { IsReady: true } && _peers.Count == 0;

    /// <summary>Returns whether a connection belongs to this channel.</summary>
    public bool Owns(Connection connection) => Links.Find(connection) is not null;

    /// <summary>Assigns a call to a stream, immediately or when one becomes available.</summary>
    public void Begin(IRpcCall call)
    {
        if (NeedsResolution || resolver.ShouldResolve)
        {
            Resolve();
        }
        else if (resolver.IsOutdated)
        {
            MechanismLog
                .Record(tools.Line.Address, "stale-grpc-addresses", Symptoms.Metrics)
                ?.Text =
                    "a call used the old list of replicas, because a gRPC channel resolves the name again only when a "
                    + "connection closes";
        }

        if (PickLink() is { } link)
        {
            SendOrQueue(link, call);
        }
        else if (_isFailing)
        {
            caller.Refuse(call);
        }
        else
        {
            _waitingCalls.Add(call, ++_lastTicket);
            Connect();
        }
    }

    /// <summary>Releases the stream of a completed or abandoned call.</summary>
    public void End(IRpcCall call)
    {
        call.Ticket = 0;
        if (call.Link is not { } link)
        {
            return;
        }

        call.Link = null;
        link.ActiveCalls.Remove(call);
        if (!link.IsDraining && link.WaitingCalls.Take() is { } next)
        {
            Send(link, next);
        }

        Links.CloseIfDone(link);
    }

    /// <summary>Stops using a call's connection because its replica is draining.</summary>
    public void Drain(IRpcCall call)
    {
        if (call.Link is { IsDraining: false } link)
        {
            Drain(link);
        }
    }

    /// <summary>Handles a server's control message. Returns false for a reply or an unknown connection.</summary>
    public bool TryTake(Connection connection, object message)
    {
        if (Links.RecordActivity(connection) is not { } link)
        {
            return false;
        }

        switch (message)
        {
            case RpcSettings settings:
                OnLinkReady(link, settings.Streams);
                return true;
            case RpcGoAway goAway:
                Links.OnGoAway(goAway);
                if (!link.IsDraining)
                {
                    Drain(link);
                }

                return true;
            default:
                return message is RpcPong or RpcPart;
        }
    }

    /// <summary>Handles a closed connection. Returns false if it does not belong to this channel.</summary>
    public bool TryReset(Connection connection)
    {
        if (Links.Find(connection) is not { } link)
        {
            return false;
        }

        OnLinkLost(link);
        return true;
    }

    private void OnSilent(RpcLink link)
    {
        link.Connection.Close();
        OnLinkLost(link);
    }

    /// <summary>Handles the end of a connection timeout or of a backoff.</summary>
    private void OnConnectDue(RpcPeer peer)
    {
        peer.Timer = null;
        if (peer.State == RpcPeerState.Connecting)
        {
            OnSilent(peer.Link!);
            return;
        }

        peer.State = RpcPeerState.Idle;
        bool isNeeded =
            options.Pick == RpcPick.RoundRobin
            || (_isFailing && !_peers.Exists(other => other.State == RpcPeerState.Ready))
            || _peers.Exists(other => other.State == RpcPeerState.Connecting);
        if (isNeeded)
        {
            OpenLink(peer);
        }
    }

    /// <summary>Returns the next ready connection, or null. With pick-first there is at most one.</summary>
    private RpcLink? PickLink()
    {
        for (int step = 0; _pickFirstLink is not { IsReady: true } && step < _peers.Count; step++)
        {
            _nextIndex = (_nextIndex + 1) % _peers.Count;
            if (_peers[_nextIndex].Link is { IsReady: true } link)
            {
                return link;
            }
        }

        return _pickFirstLink is { IsReady: true } ? _pickFirstLink : null;
    }

    private void SendOrQueue(RpcLink link, IRpcCall call)
    {
        if (link.ActiveCalls.Count < link.MaxStreams)
        {
            Send(link, call);
            return;
        }

        tools.Meters.StreamWaits.Add();
        link.WaitingCalls.Add(call, ++_lastTicket);
    }

    private void Send(RpcLink link, IRpcCall call)
    {
        link.ActiveCalls.Add(call);
        Invariant.That(link.ActiveCalls.Count <= link.MaxStreams);
        call.Link = link;
        Links.StartKeepAlive(link);
        caller.SendCall(call, link);
    }

    /// <summary>Resolves the addresses again and drains connections to replicas that are no longer listed.</summary>
    private void Resolve()
    {
        IReadOnlyList<int> indexes = resolver.Resolve(tools.Random);
        List<RpcPeer> before = _peers;
        _peers = [.. indexes.Select(index => before.Find(peer => peer.Index == index) ?? new RpcPeer(index))];
        _triedPeerCount = 0;
        foreach (RpcPeer gone in before.Where(peer => !_peers.Contains(peer)))
        {
            gone.StopTimer(ConnectTimers);
            if (gone.Link is { IsReady: true } link)
            {
                Drain(link);
            }
            else if (gone.Link is { } unready)
            {
                Links.Close(unready);
                gone.Link = null;
            }
        }

        if (options.Pick == RpcPick.RoundRobin || _isFailing)
        {
            Connect();
        }
    }

    /// <summary>Connects to all replicas (round-robin) or to the first reachable one (pick-first).</summary>
    private void Connect()
    {
        if (options.Pick == RpcPick.RoundRobin)
        {
            _peers.FindAll(peer => peer.State == RpcPeerState.Idle).ForEach(OpenLink);
        }
        else if (!_peers.Exists(peer => peer.State is RpcPeerState.Connecting or RpcPeerState.Ready))
        {
            _triedPeerCount = 0;
            ConnectToNextPeer();
        }
    }

    /// <summary>Tries the next address in parallel with the pending ones.</summary>
    private void ConnectToNextPeer()
    {
        while (_triedPeerCount < _peers.Count)
        {
            RpcPeer peer = _peers[_triedPeerCount++];
            if (peer.State == RpcPeerState.Idle)
            {
                NextAddressTimer.Set(NextAddressDelay);
                OpenLink(peer);
                return;
            }
        }

        FailIfAllUnreachable();
    }

    private void OpenLink(RpcPeer peer)
    {
        peer.State = RpcPeerState.Connecting;
        peer.Link = Links.Open(peer, resolver.ReplicaAt(peer.Index));
        peer.Timer = ConnectTimers.Start(peer, RpcLinks.ConnectTimeout);
    }

    private void OnLinkReady(RpcLink link, int streams)
    {
        RpcPeer ready = link.Peer;
        link.MaxStreams = streams;
        ready.StopTimer(ConnectTimers);
        ready.State = RpcPeerState.Ready;
        ready.Failures = 0;
        _isFailing = false;
        if (options.Pick == RpcPick.First)
        {
            MechanismLog
                .Record(tools.Line.Address, "pick-first", Symptoms.OverloadBehind)
                ?.Text =
                    "pick_first sends all calls of a channel to one random replica, so the replicas' loads differ";
            _pickFirstLink = link;
            NextAddressTimer.Cancel();
            foreach (RpcPeer other in _peers.Where(peer => peer.State == RpcPeerState.Connecting))
            {
                Links.Close(other.Link!);
                other.Link = null;
                other.State = RpcPeerState.Idle;
                other.StopTimer(ConnectTimers);
            }
        }

        Reassign(_waitingCalls);
    }

    /// <summary>Drains a connection and reassigns the calls that are waiting for it.</summary>
    private void Drain(RpcLink link)
    {
        link.IsDraining = true;
        Disconnect(link.Peer);
        Reassign(link.WaitingCalls);
        Links.CloseIfDone(link);
    }

    /// <summary>Handles a connection that was lost or failed to open, and fails its open calls.</summary>
    private void OnLinkLost(RpcLink link)
    {
        Links.Remove(link);
        if (link.MaxStreams == 0)
        {
            BackOff(link.Peer);
            return;
        }

        tools.Meters.Resets.Add();
        foreach (IRpcCall call in link.ActiveCalls)
        {
            call.Link = null;
            caller.OnConnectionLost(call);
        }

        link.ActiveCalls.Clear();
        if (!link.IsDraining)
        {
            link.IsDraining = true;
            Disconnect(link.Peer);
            Reassign(link.WaitingCalls);
        }
    }

    private void Disconnect(RpcPeer peer)
    {
        peer.Link = null;
        peer.State = RpcPeerState.Idle;
        if (resolver.TryRequestResolution)
        {
            Resolve();
        }
        else if (options.Pick == RpcPick.RoundRobin && _peers.Contains(peer))
        {
            OpenLink(peer);
        }
    }

    /// <summary>Starts the reconnect back-off for an unreachable replica.</summary>
    private void BackOff(RpcPeer peer)
    {
        peer.StopTimer(ConnectTimers);
        peer.Link = null;
        peer.State = RpcPeerState.Resting;
        peer.Timer = ConnectTimers.Start(
            peer,
            RpcLinks.ReconnectDelay(options.Reconnect, peer.Failures++, tools.Random)
        );
        if (options.Pick == RpcPick.First && !_isFailing)
        {
            ConnectToNextPeer();
        }
        else
        {
            FailIfAllUnreachable();
        }
    }

    /// <summary>Enters transient failure, in which calls fail immediately, if all replicas are backing off.</summary>
    private void FailIfAllUnreachable()
    {
        if (_isFailing || _peers.Exists(peer => peer.State != RpcPeerState.Resting))
        {
            return;
        }

        _isFailing = true;
        foreach (IRpcCall call in _waitingCalls.TakeAll())
        {
            caller.Refuse(call);
        }

        if (resolver.TryRequestResolution)
        {
            Resolve();
        }
    }

    private void Reassign(RpcQueue queue)
    {
        foreach (IRpcCall call in queue.TakeAll())
        {
            Begin(call);
        }
    }
}
