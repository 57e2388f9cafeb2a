using Akka.Actor;
using Akka.Actor.Internal;
using Simulation.Kernel.Actors;
using Simulation.Kernel.Events;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Kernel.Nodes;

/// <summary>
/// The address of a process: outlives its crashes, and is an Akka reference, so that <c>Sender.Tell(...)</c>
/// inside an actor goes through the simulated network.
/// </summary>
public sealed class ProcessRef : MessageTarget, IHappening
{
    // What every message asks for stands first, behind the numbers of the base class.
    private readonly World _world;
    private ActorCell? _cell;
    private Process? _living;
    private ProcessRef? _host;
    private Func<Process>? _create;
    private ActorPath? _path;
    private Disk? _disk;
    private ProcessActor? _actor;
    private SortedDictionary<long, Connection>? _connections;

    /// <summary>The process's name, unique in its world, such as <c>store@n1</c>.</summary>
    public string Name { get; }

    /// <summary>The node it lives on.</summary>
    public Node Node { get; }

    internal ProcessRef(World world, int index, string name, Node node, Func<Process>? create)
    {
        _world = world;
        _create = create;
        Index = index;
        Name = name;
        Node = node;
        PlaceIndex = node.PlaceIndex;
        HasMessageCost = node.MessageCost != SimDuration.Zero;
    }

    /// <summary>What its name has before the node's: the same for all replicas of a group.</summary>
    public string GroupName => field ??= Name.Split('@')[0];

    /// <summary>
    /// Counts the lives of the process from 1: how many times its node has been started, or in a slot, how many
    /// processes have been started there.
    /// </summary>
    public int Incarnation => Slot is null ? Node.Incarnation : -SlotLife;

    /// <summary>Whether a process lives there now.</summary>
    public bool IsAlive => _living is not null;

    /// <summary>What it has written; survives crashes as far as it was synced.</summary>
    public Disk Disk => _disk ??= new Disk(_world, this);

    /// <inheritdoc/>
    public override ActorPath Path => _path ??= _world.Actors.Guardian.Path / Name;

    /// <inheritdoc/>
    public override IActorRefProvider Provider => _world.Actors.Provider;

    /// <summary>What the process shows of its state now, or that its node does not run.</summary>
    public string Describe() =>
        Node.State switch
        {
            NodeState.Down => "down",
            NodeState.Paused => "paused, " + Living?.Describe(),
            NodeState.Up => Living?.Describe() ?? "",
            _ => throw new InvariantViolation("every state has a case"),
        };

    /// <summary>
    /// Makes another process on the same node a part of this one, like a storage engine inside a database server.
    /// Messages among this process and its parts, or from one of them to itself, are function calls. They take no
    /// time, pay no <see cref="Node.MessageCost"/>, and are not affected by the network or its faults.
    /// </summary>
    public void Embed(ProcessRef part)
    {
        Invariant.That(ReferenceEquals(part.Node, Node));
        _host ??= this;
        part._host = _host;
    }

    /// <summary>Returns whether messages to another process are function calls. See <see cref="Embed"/>.</summary>
    internal bool SharesHostWith(ProcessRef other) =>
        _host is not null && ReferenceEquals(_host, other._host);

    /// <summary>The incarnation that lives now; null while the node is down or before the boot.</summary>
    internal Process? Living => _living;

    /// <summary>What the actor of the incarnation that lives now is called.</summary>
    internal string ActorName => Incarnation == 1 ? Name : $"{Name}-{Incarnation}";

    /// <summary>What carries what the process sends, and the answers to it.</summary>
    internal Channel Channel { get; set; }

    /// <summary>Whether it is in a mesh, whose members talk over connections that drop a second copy.</summary>
    internal bool IsMeshed { get; set; }

    /// <summary>When the network last made a second copy of a message from it or to it, in real time.</summary>
    internal SimTime? DoubledAt { get; set; }

    /// <summary>The slot whose processes it stands for; null for a process that lives as long as its node.</summary>
    internal Slot? Slot { get; init; }

    /// <summary>Whether there is a process whenever the node runs: a slot may be empty.</summary>
    internal bool IsOccupied => _create is not null;

    internal World World => _world;

    /// <summary>The node crashed: what was not synced is lost, if anything was ever written.</summary>
    internal void CrashDisk(bool losesUnsynced) => _disk?.Crash(losesUnsynced);

    /// <summary>Flips bits in what the disk holds; returns in how many records.</summary>
    internal int RotDisk(Quantities.Ratio share, Randomness.RandomStream random) =>
        _disk?.Rot(share, random) ?? 0;

    /// <summary>How many records the logs of its disk hold.</summary>
    internal long CountRecords() => _disk?.RecordCount ?? 0;

    /// <summary>The disk was replaced by an empty one.</summary>
    internal void WipeDisk() => _disk?.Wipe();

    internal void Boot()
    {
        NeedsMailbox = false;
        _world.Nursery.Bear(this);
        IsListening = Node.State == NodeState.Up;
    }

    /// <summary>Makes the incarnation that begins; called while its actor is created.</summary>
    internal Process Create()
    {
        Process process = _create!();
        process.Attach(this);
        NeedsMailbox |= _world.HabitsOf(process).OverridesReceive || AkkaMembers.Missing.Count > 0;
        return _living = process;
    }

    /// <summary>Puts the next process into its slot.</summary>
    /// <param name="create">Makes the process.</param>
    /// <param name="volume">What it keeps its files on; null for an empty disk that ends with it.</param>
    internal void Occupy(Func<Process> create, Volume? volume)
    {
        SlotLife--;
        _create = create;
        _disk = volume?.MountFor(this);
        Boot();
    }

    /// <summary>The process of its slot has ended, and with it what was on no volume.</summary>
    internal void Vacate()
    {
        _create = null;
        _disk = null;
    }

    /// <summary>The actor of the incarnation that begins was made.</summary>
    internal void BeBorn(ProcessActor actor)
    {
        _actor = actor;
        _cell = actor.Cell;
        actor.Start();
    }

    /// <summary>Has the living process handle a message; the last thing that an event does.</summary>
    /// <remarks>
    /// When an event happens nothing else waits to run, so the process would be next anyway, and its mailbox
    /// is left out.
    /// </remarks>
    internal void Handle(object message, ProcessRef source)
    {
        if (_cell is not { } cell)
        {
            return;
        }

        if (NeedsMailbox || message is IAutoReceivedMessage)
        {
            cell.SendMessage(source, message);
            return;
        }

        InternalCurrentActorCellKeeper.Current = cell;
        AkkaMembers.SetSender(cell, source);
        _living!.Take(message, source);
        InternalCurrentActorCellKeeper.Current = null;
        if (_world.Loop.HasRunnable && cell.HasMessages)
        {
            // What it told itself comes before what it told others, as in one turn of a mailbox.
            cell.Mailbox!.Run();
        }
    }

    /// <summary>The node takes for the process what comes on a connection.</summary>
    internal void Add(Connection connection)
    {
        (_connections ??= []).Add(connection.Number, connection);
        Node.ConnectionCount += ReferenceEquals(connection.Remote.Node, Node) ? 0 : 1;
    }

    /// <summary>The connection has ended for the process.</summary>
    internal void Remove(Connection connection)
    {
        if (_connections?.Remove(connection.Number) == true)
        {
            Node.ConnectionCount -= ReferenceEquals(connection.Remote.Node, Node) ? 0 : 1;
        }
    }

    internal void Kill()
    {
        foreach (Connection connection in _connections?.Values.ToArray() ?? [])
        {
            connection.Abandon();
        }

        _actor?.Stop();
        Forget();
    }

    /// <summary>The world ends: nobody is told but who asked to be.</summary>
    internal void Leave()
    {
        if (NeedsMailbox || (_living is { } living && _world.HabitsOf(living).OverridesStop))
        {
            _actor?.Stop();
        }

        Forget();
    }

    private void Forget()
    {
        _actor = null;
        _cell = null;
        _living = null;
        IsListening = false;
    }

    /// <summary>Lets a message arrive after a delay, whatever the network says.</summary>
    internal void DeliverAfter(SimDuration delay, object message, ProcessRef source) =>
        _world.Loop.After(delay, this, message, source, SlotLife);

    /// <inheritdoc/>
    protected override void TellInternal(object message, IActorRef sender)
    {
        ProcessRef source = sender as ProcessRef ?? _world.Running ?? this;
        _world.Network.Send(source, this, message, WireSize.Of(message));
    }

    /// <summary>
    /// A message arrives. Behind a limited processor it arrives twice: at the queue, and, tagged with the
    /// incarnation that queued it, at the process; a crash in between empties the queue. What was sent to a process
    /// of a slot is tagged with that one.
    /// </summary>
    void IHappening.Fire(object? message, object? sender, long tag)
    {
        var source = (ProcessRef)sender!;
        if (!IsListening)
        {
            if (!Node.Holds(this, message, source, tag))
            {
                _world.Network.TurnAway(source, this, message!);
            }

            return;
        }

        if (tag < 0 && tag != SlotLife)
        {
            _world.Network.Drop(source, this, message!, "target has ended");
            return;
        }

        if (HasMessageCost && !SharesHostWith(source) && !IsQueued(message!, source, tag))
        {
            return;
        }

        _world.Network.Delivered.Add();
        _world.RecordPacket(TraceKind.Delivered, source, this, message!);
        Handle(message!, source);
    }

    void IHappening.PrefetchFor(object? sender, int step)
    {
        switch (step)
        {
            case 0:
                Prefetch.Fields(_cell, AkkaMembers.SenderAt, AkkaMembers.SenderAt);
                Prefetch.Start(_living);
                break;
            case 1:
                _living?.PrefetchState();
                break;
            default:
                break;
        }
    }

    /// <summary>Whether a message has waited for its node's processor; if not, it does now.</summary>
    private bool IsQueued(object message, ProcessRef source, long tag)
    {
        if (tag <= 0)
        {
            _world.Loop.After(Node.Occupy(), this, message, source, Incarnation);
        }
        else if (tag != Incarnation)
        {
            _world.Network.Drop(source, this, message, "target crashed before it was handled");
        }

        return tag == Incarnation;
    }
}
