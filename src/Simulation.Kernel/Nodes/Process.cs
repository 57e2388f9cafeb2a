using Akka.Actor;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Kernel.Nodes;

/// <summary>
/// Base of everything that runs on a node: an Akka actor that acts only when told, sends only through the
/// network, keeps time only by its node's clock and keeps for good only what it has synced to its disk.
/// </summary>
public abstract class Process : UntypedActor
{
    private ProcessRef? _address;
    private RandomStream? _random;

    /// <summary>This process's address, the same in every incarnation.</summary>
    protected internal ProcessRef Address => _address!;

    /// <summary>The world it lives in; for announcements and metrics, not for its clock.</summary>
    protected World World => Address.World;

    /// <summary>The node's time, which need not be the real one.</summary>
    protected SimTime Now => Address.Node.Clock.Now;

    /// <summary>What it keeps across crashes.</summary>
    protected Disk Disk => Address.Disk;

    /// <summary>Its own source of chance; each incarnation has another.</summary>
    protected RandomStream Random =>
        _random ??= World.Random.Split($"process/{Address.Name}/{Address.Incarnation}");

    /// <summary>Raised with the process and the probe's number when it replies to <see cref="Probe"/>.</summary>
    internal event Action<ProcessRef, int>? ProbeReplied;

    /// <summary>Sends a liveness probe, to which every running process replies. A crashed process sends none.</summary>
    internal void Probe(ProcessRef target, int number = 0)
    {
        if (ReferenceEquals(Address.Living, this))
        {
            Send(target, new LivenessProbe(number, IsReply: false));
        }
    }

    internal void Attach(ProcessRef address) => _address = address;

    /// <summary>Asks for what it needs for any message.</summary>
    internal void PrefetchState() => Events.Prefetch.Fields(_random, 0, RandomStream.SizeBytes);

    /// <summary>The process has started, for the first time or after a crash; the disk can be read.</summary>
    protected abstract void OnStart();

    /// <summary>A message came from another process, or from this one.</summary>
    protected abstract void OnMessage(ProcessRef source, object message);

    /// <summary>A timer that was set has run out; unless said otherwise, what it was made for is done.</summary>
    protected virtual void OnTimer(ProcessTimer timer)
    {
        if (timer.Due is not { } due)
        {
            throw Unexpected(timer.Name);
        }

        due();
    }

    /// <summary>Everything written before the sync with this ticket is durable.</summary>
    protected virtual void OnSynced(long ticket) => throw Unexpected("sync");

    /// <summary>
    /// The disk could not make durable what was written. Nobody knows what is on it now, so the node stops,
    /// and a supervisor starts it again after a second to read what there is. In a slot only the process ends.
    /// </summary>
    /// <remarks>Source: Rebello et al., "Can Applications Recover from fsync Failures?", USENIX ATC 2020: to
    /// go on or to sync again loses writes.</remarks>
    protected virtual void OnSyncFailed() => World.FailStop(Address, 1.Seconds);

    /// <summary>
    /// Whoever started it in a slot wants it to end, as by SIGTERM. It does so at once, unless a class finishes what
    /// it has in hand first and then calls <see cref="End"/>; it has until its grace is over.
    /// </summary>
    protected virtual void OnStop() => End();

    /// <summary>
    /// A message was turned back on the way. Whoever does not care waits for an answer that will not come.
    /// </summary>
    protected virtual void OnRefused(ProcessRef target, object message) { }

    /// <summary>
    /// A connection is open that this process or another one asked for; messages may follow.
    /// </summary>
    protected virtual void OnConnected(Connection connection) { }

    /// <summary>A message came on a connection; unless said otherwise, it is handled as any other.</summary>
    protected virtual void OnMessage(Connection connection, object message) =>
        OnMessage(connection.Remote, message);

    /// <summary>
    /// A connection has ended, and not by this process: <see cref="Connection.Cause"/> tells why. What was sent on it
    /// last may have arrived or not.
    /// </summary>
    protected virtual void OnReset(Connection connection) { }

    /// <summary>
    /// Reports to the ground truth the writes that this process stores but has not applied, such as the log of a
    /// replica that has no quorum. Called at most once, after the run, before lost writes are counted.
    /// </summary>
    protected virtual void OnSalvage() { }

    internal void Salvage() => OnSalvage();

    /// <summary>Sends a message through the network; it may be delayed, doubled or lost.</summary>
    /// <param name="target">Any process, also this one.</param>
    /// <param name="message">Immutable to the bottom; <see cref="WireSize"/> tells how large it is.</param>
    protected void Send(ProcessRef target, object message) =>
        World.Network.Send(Address, target, message, WireSize.Of(message));

    /// <summary>Sends a message whose size only the sender knows.</summary>
    /// <param name="target">Any process, also this one.</param>
    /// <param name="message">Immutable to the bottom.</param>
    /// <param name="sizeBytes">What it takes of a link's bandwidth.</param>
    protected void Send(ProcessRef target, object message, long sizeBytes) =>
        World.Network.Send(Address, target, message, sizeBytes);

    /// <summary>
    /// Lets what it sends from now on, and the answers to it, travel on connections of a pool, one message at a time.
    /// </summary>
    /// <param name="channel">Whether one is idle, or has to be opened.</param>
    protected void SendOn(Channel channel) => Address.Channel = channel;

    /// <summary>
    /// Opens a connection to another process: what is sent on it arrives in order and once, or it is reset. It is open
    /// after one round trip, or two with TLS.
    /// </summary>
    /// <param name="target">Any process; it need do nothing to be reached.</param>
    /// <param name="options">How it is opened and mended; null for the defaults.</param>
    protected Connection Connect(ProcessRef target, ConnectionOptions? options = null) =>
        Connection.Open(Address, target, options ?? ConnectionOptions.Default);

    /// <summary>
    /// Whether what was sent that way still waits for the link, as a connection tells that takes no more for now.
    /// What got no answer may then be on its way: to send it again would only make the queue longer.
    /// </summary>
    protected bool IsCongested(ProcessRef target) =>
        World.Topology.LinkBetween(Address, target).Backlog(World.Loop.Now) > 100.Milliseconds;

    /// <summary>
    /// Ends this node's processes once the message is handled, as when the system kills what takes too much memory;
    /// what they wrote still reaches the disk.
    /// </summary>
    /// <param name="restartAfter"> How long until a supervisor starts them again. In a slot this process ends alone,
    /// and who started it decides.
    /// </param>
    protected void Abort(SimDuration restartAfter) =>
        World.FailStop(Address, restartAfter, losesUnsynced: false);

    /// <summary>Ends this process of a slot, once the message is handled, because its work is done.</summary>
    protected void End()
    {
        Invariant.That(Address.Slot is not null);
        Address.Slot.EndLater(SlotExit.Completed);
    }

    /// <summary>Makes a timer, not set yet. It ends with this incarnation.</summary>
    protected ProcessTimer CreateTimer(string name) => new(this, name, due: null);

    /// <summary>Makes a timer, not set yet, that knows what to do when it runs out.</summary>
    /// <param name="name">What it is for, such as <c>election</c>.</param>
    /// <param name="due">Called by <see cref="OnTimer"/>, which a class may override to see all timers.</param>
    protected ProcessTimer CreateTimer(string name, Action due) => new(this, name, due);

    /// <summary>Tells the world of something worth knowing, such as <c>leader-elected</c>.</summary>
    protected void Announce(string happening, string detail = "") =>
        World.Happenings.Report(happening, Address, detail);

    /// <summary>
    /// Takes on a role, such as <c>leader</c>, that faults and reports may select; empty for none.
    /// </summary>
    protected void TakeRole(string role) => World.Roles.Take(Address, role);

    /// <summary>What is shown of the process's state when a run is replayed; null shows nothing.</summary>
    public virtual string? Describe() => null;

    /// <inheritdoc/>
    protected sealed override void PreStart()
    {
        World world = World;
        world.Running = Address;
        try
        {
            OnStart();
        }
        catch (Exception failure)
        {
            world.Loop.Fail(failure);
        }

        world.Running = null;
    }

    /// <inheritdoc/>
    protected sealed override void OnReceive(object message) => Take(message, Sender as ProcessRef);

    /// <summary>Handles what came, unless it came for an incarnation that is gone.</summary>
    internal void Take(object message, ProcessRef? source)
    {
        ProcessRef address = Address;
        if (!ReferenceEquals(address.Living, this))
        {
            return;
        }

        World world = address.World;
        world.Running = address;
        try
        {
            Dispatch(source, message);
        }
        catch (Exception failure)
        {
            // Akka would restart the actor and go on; a defect of the lab must end the run instead.
            world.Loop.Fail(failure);
        }

        world.Running = null;
    }

    private void Dispatch(ProcessRef? source, object message)
    {
        switch (message)
        {
            case ProcessTimer timer:
                if (timer.TakeShot())
                {
                    World.RecordDoing(TraceKind.TimerFired, Address, timer.Name, timer.Code);
                    OnTimer(timer);
                }

                break;
            case Disk disk:
                World.RecordDoing(TraceKind.Synced, Address, nameof(Disk), Disk.Code);
                if (disk.HasFailed)
                {
                    OnSyncFailed();
                }
                else
                {
                    OnSynced(disk.SyncedTicket);
                }

                break;
            case LivenessProbe { IsReply: true } reply:
                ProbeReplied?.Invoke(source!, reply.Number);
                break;
            case LivenessProbe probe:
                Send(source!, probe with { IsReply = true });
                break;
            case Refusal { Message: LivenessProbe }:
                break;
            case Refusal refusal:
                OnRefused(refusal.Target, refusal.Message);
                break;
            case Connection connection:
                Dispatch(connection);
                break;
            case StopRequest:
                OnStop();
                break;
            default:
                OnMessage(source ?? Address, message);
                break;
        }
    }

    private void Dispatch(Connection connection)
    {
        switch (connection.TakeNext())
        {
            case null:
                break;
            case ConnectionSignal when connection.IsOpen:
                OnConnected(connection);
                break;
            case ConnectionSignal:
                OnReset(connection);
                break;
            case { } message:
                OnMessage(connection, message);
                break;
        }
    }

    private InvariantViolation Unexpected(string what) => new($"{GetType().Name} handles {what}");
}
