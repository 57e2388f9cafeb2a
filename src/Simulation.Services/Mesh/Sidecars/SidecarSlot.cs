using Simulation.Components.Calls;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Mesh.Sidecars;

/// <summary>
/// Hosts one replica's sidecar. It starts the proxy whenever it can run, and carries messages between the two
/// over loopback, which network faults do not affect.
/// </summary>
internal sealed class SidecarSlot : SimEvent
{
    private readonly World _world;
    private readonly Slot _slot;
    private readonly SimDuration _hopLatency;
    private readonly HashSet<ProcessRef> _peers = [];
    private Func<Process>? _createProxy;
    private int _crashHolds;

    /// <summary>Creates an empty slot beside a replica.</summary>
    public SidecarSlot(World world, ProcessRef replica, SimDuration hop)
    {
        _world = world;
        _hopLatency = hop;
        Replica = replica;
        _slot = world.AddSlot(replica.Node, replica.Name.Insert(replica.GroupName.Length, ".sidecar"), Reset);
        _slot.Address.SidecarOf = replica;
    }

    /// <summary>The replica that it serves.</summary>
    public ProcessRef Replica { get; }

    /// <summary>The proxy's address.</summary>
    public ProcessRef Proxy => _slot.Address;

    /// <summary>Whether the proxy is running.</summary>
    public bool IsRunning => _slot.IsOccupied;

    /// <summary>Starts the proxy together with its replica.</summary>
    public void Start(Func<Process> create)
    {
        _createProxy = create;
        if (IsRunning)
        {
            // The replica is a new pod that replaces an old one.
            _slot.EndLater(SlotExit.Completed);
        }

        _world.Loop.After(SimDuration.Zero, this);
    }

    /// <summary>Kills the proxy. Each crash must be undone by one <see cref="Restart"/>.</summary>
    public void Crash()
    {
        _crashHolds++;
        _slot.EndLater(SlotExit.Failed);
    }

    /// <summary>
    /// Undoes one crash. After the last one, the proxy restarts without configuration or certificate.
    /// </summary>
    public void Restart()
    {
        _crashHolds--;
        _world.Loop.After(SimDuration.Zero, this);
    }

    /// <summary>Records a connection from another sidecar.</summary>
    public void Accept(ProcessRef peer) => _peers.Add(peer);

    /// <summary>Sends from the replica to its proxy.</summary>
    public void SendToProxy(object message) => Deliver(Replica, Proxy, message);

    /// <summary>Sends from the proxy to its replica.</summary>
    public void SendToReplica(object message) => Deliver(Proxy, Replica, message);

    /// <summary>Starts the proxy unless it is crashed or its node is not running.</summary>
    public override void Fire(object? message, object? sender, long tag)
    {
        bool canRun =
            !Replica.Node.DeferIfPaused(this, message, sender, tag) && Replica.Node.State == NodeState.Up;
        if (canRun && _crashHolds == 0 && !IsRunning && _createProxy is not null)
        {
            _slot.Start(_createProxy);
        }
    }

    private void Deliver(ProcessRef source, ProcessRef target, object message)
    {
        _world.Network.CountSent(source, target, message, sizeBytes: 0);
        target.DeliverAfter(_hopLatency * Replica.Node.Slowness, message, source);
    }

    private void Reset(SlotExit exit)
    {
        if (exit != SlotExit.NodeLost)
        {
            var reset = new SidecarReset(CallIdAllocator.Of(_world).Next());
            SendToReplica(reset);
            foreach (ProcessRef peer in _peers.OrderBy(peer => peer.Index))
            {
                _world.Network.Send(Proxy, peer, reset, WireSize.HeaderBytes);
            }
        }

        _peers.Clear();
    }
}
