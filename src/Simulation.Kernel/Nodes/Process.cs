using System.Runtime.CompilerServices;
using Akka.Actor;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Kernel.Nodes;

/// <summary>
/// The base class of everything that runs on a node. A process is an Akka actor that must communicate only
/// through the simulated network and use only its node's clock. Only data synced to its disk survives a
/// crash.
/// </summary>
public abstract class Process : UntypedActor
{
    private ProcessRef? _address;
    private RandomStream? _random;
    private ProcessTimer? _drainTimer;

    /// <summary>This process's address, the same in every incarnation.</summary>
    protected internal ProcessRef Address => _address!;

    /// <summary>The world that contains the process. Use it for events and metrics, not to read the time.</summary>
    protected World World => Address.World;

    /// <summary>The node's local time, which may differ from the true simulated time.</summary>
    protected SimTime Now => Address.Node.Clock.Now;

    /// <summary>The time for timeouts and rates, which never jumps. It is meaningless on any other node.</summary>
    internal SimTime Monotonic => Address.Node.Clock.Monotonic;

    /// <summary>The process's disk, which keeps synced data across crashes.</summary>
    protected Disk Disk => Address.Disk;

    /// <summary>The process's random stream. Each incarnation has a different one.</summary>
    protected RandomStream Random =>
        _random ??= World.Random.Split($"process/{Address.Name}/{Address.Incarnation}");

    /// <summary>The client libraries that see this process's inputs first, or null if there are none.</summary>
    internal IProcessInterceptor? Interceptor { get; set; }

    /// <summary>The unanswered retries of clients, or null if the process has received none.</summary>
    internal ReceivedRetries? Retries { get; private set; }

    /// <summary>
    /// Whether the process sets the try id of its replies, and uses a separate connection for each try that it sends.
    /// </summary>
    internal virtual bool NamesTries => false;

    /// <summary>Whether the program that this process hosts has ended, although its node is running.</summary>
    internal virtual bool HasProgramExited => false;

    /// <summary>Raised with the process and the probe's number when it replies to <see cref="Probe"/>.</summary>
    internal event Action<ProcessRef, int>? ProbeReplied;

    /// <summary>Raised with the source, the target and the message if one from or to this process is lost.</summary>
    internal event Action<ProcessRef, ProcessRef, object>? MessageLost;

    /// <summary>Raised with the source and the message before the process or a client library handles it.</summary>
    internal event Action<ProcessRef, object>? MessageReceived;

    /// <summary>Subscribes to <see cref="Faults.ActiveFaults.Changed"/> until this incarnation ends.</summary>
    internal void ObserveFaults(Action handler)
    {
        World.ActiveFaults.Changed += OnChanged;

        void OnChanged()
        {
            if (ReferenceEquals(Address.CurrentProcess, this))
            {
                handler();
            }
            else
            {
                World.ActiveFaults.Changed -= OnChanged;
            }
        }
    }

    internal void OnMessageLost(ProcessRef source, ProcessRef target, object message) =>
        MessageLost?.Invoke(source, target, message);

    /// <summary>Sends a liveness probe, to which every running process replies. A crashed process sends none.</summary>
    internal void Probe(ProcessRef target, int number = 0)
    {
        if (ReferenceEquals(Address.CurrentProcess, this))
        {
            Send(target, new LivenessProbe(number, IsReply: false));
        }
    }

    /// <summary>
    /// Lets a server take over the delivery of a message to one of its embedded parts. Returns false if the message
    /// need not wait.
    /// </summary>
    internal virtual bool TryQueueFor(ProcessRef part, ProcessRef source, object message) => false;

    internal void Attach(ProcessRef address) => _address = address;

    /// <summary>Prefetches the state that handling a message usually needs.</summary>
    internal void PrefetchState() => Events.Prefetch.Fields(_random, 0, RandomStream.SizeBytes);

    /// <summary>Called when the process starts, initially or after a crash. The disk is ready to be read.</summary>
    protected abstract void OnStart();

    /// <summary>Called when a message arrives from another process or from this one.</summary>
    protected abstract void OnMessage(ProcessRef source, object message);

    /// <summary>Called when a timer fires. The default implementation runs the timer's callback.</summary>
    protected virtual void OnTimer(ProcessTimer timer)
    {
        if (timer.Callback is not { } due)
        {
            throw NoHandlerError(timer.Name);
        }

        due();
    }

    /// <summary>Called when all writes before the sync with this ticket are durable.</summary>
    protected virtual void OnSynced(long ticket) => throw NoHandlerError("sync");

    /// <summary>
    /// Called when a sync fails and leaves the disk contents unknown. By default the node stops, and restarts
    /// from its disk after one second. In a slot, only this process exits.
    /// </summary>
    /// <remarks>
    /// Source: Rebello et al., "Can Applications Recover from fsync Failures?", USENIX ATC 2020. Continuing
    /// or retrying the sync loses writes.
    /// </remarks>
    protected virtual void OnSyncFailed() => World.FailStop(Address, 1.Seconds);

    /// <summary>
    /// Called when a process in a slot is asked to stop, like SIGTERM. By default the process exits
    /// immediately. An override can finish in-flight work and call <see cref="End"/> within the grace period.
    /// </summary>
    protected virtual void OnStop() => End();

    /// <summary>
    /// Called when a message that this process sent was refused. No reply will arrive. The default
    /// implementation does nothing.
    /// </summary>
    protected virtual void OnRefused(ProcessRef target, object message) { }

    /// <summary>Called when an incoming or outgoing connection is established.</summary>
    protected virtual void OnConnected(Connection connection) { }

    /// <summary>
    /// Called when a message arrives on a connection. By default it is handled like any other message.
    /// </summary>
    protected virtual void OnMessage(Connection connection, object message) =>
        OnMessage(connection.Remote, message);

    /// <summary>
    /// Called when a connection ends and this process did not close it. <see cref="Connection.Cause"/> gives
    /// the reason. The last messages sent may or may not have arrived.
    /// </summary>
    protected virtual void OnReset(Connection connection) { }

    /// <summary>
    /// Reports to the ground truth the writes that this process stores but has not applied, such as the log of a
    /// replica that has no quorum. Called at most once, after the run, before lost writes are counted.
    /// </summary>
    protected virtual void OnSalvage() { }

    internal void Salvage() => OnSalvage();

    /// <summary>Called when the process crashes or exits, before its connections are closed.</summary>
    internal virtual void OnKilled() { }

    /// <summary>Called just before a graceful stop ends the process. Its writes still reach the disk.</summary>
    internal virtual void OnShutDown() { }

    /// <summary>
    /// Called when <see cref="ProcessRef.IsUp"/> may have changed, for the accounting that an operating system does.
    /// The process may be paused, so it must not send messages or set timers.
    /// </summary>
    internal virtual void OnUpChanged() { }

    /// <summary>Sends a message through the network, which may delay, duplicate or lose it.</summary>
    /// <param name="target">Any process, including this one.</param>
    /// <param name="message">A deeply immutable message. <see cref="WireSize"/> determines its size.</param>
    protected void Send(ProcessRef target, object message) =>
        World.Network.Send(Address, target, message, WireSize.Of(message));

    /// <summary>Sends a message with an explicit size.</summary>
    /// <param name="target">Any process, including this one.</param>
    /// <param name="message">A deeply immutable message.</param>
    /// <param name="sizeBytes">The size that counts against the link's bandwidth.</param>
    protected void Send(ProcessRef target, object message, long sizeBytes) =>
        World.Network.Send(Address, target, message, sizeBytes);

    /// <summary>The connections over which the process calls other components, or null before its first call.</summary>
    internal ConnectionPool? Connections { get; set; }

    /// <summary>
    /// Sends later messages and their replies over pooled connections that carry one message at a time.
    /// </summary>
    /// <param name="channel">Whether to use an established connection, a new connection or none.</param>
    protected void SendOn(Channel channel) => Address.Channel = channel;

    /// <summary>
    /// Opens a connection to another process. Messages on it arrive in order and exactly once, or the
    /// connection is reset. The handshake takes one round trip, or two with TLS.
    /// </summary>
    /// <param name="target">Any process. It accepts connections automatically.</param>
    /// <param name="options">The connection settings, or null for the defaults.</param>
    protected Connection Connect(ProcessRef target, ConnectionOptions? options = null) =>
        Connection.Open(Address, target, options ?? ConnectionOptions.Default);

    /// <summary>
    /// Returns whether the link to the target has a backlog of more than 100 ms, like a full send buffer. An
    /// unanswered message may then still be in flight, and resending it would only add to the backlog.
    /// </summary>
    protected bool IsCongested(ProcessRef target) =>
        World.Topology.LinkBetween(Address, target).Backlog(World.Loop.Now) > WaitingPackets.SendBuffer;

    /// <summary>
    /// Kills this node's processes after the current message, like the OOM killer. Their writes still reach
    /// the disk.
    /// </summary>
    /// <param name="restartAfter">The delay before a supervisor restarts them. In a slot, only this process
    /// exits, and the slot's owner decides whether to restart it.</param>
    protected void Abort(SimDuration restartAfter) =>
        World.FailStop(Address, restartAfter, losesUnsynced: false);

    /// <summary>
    /// Crashes this process after the current message and restarts it after a delay. Other processes on the node
    /// keep running. The process must not run in a slot.
    /// </summary>
    internal void Exit(SimDuration restartAfter) =>
        World.Loop.After(SimDuration.Zero, new ProcessCrash(this, restartAfter));

    /// <summary>Creates a timer that fires whenever <see cref="Node.IsDraining"/> may have changed.</summary>
    internal ProcessTimer CreateDrainTimer(Action due) => _drainTimer = new(this, "drain", due);

    internal void OnDrainChanged() => _drainTimer?.Set(SimDuration.Zero);

    /// <summary>Exits this process normally after the current message. The process must run in a slot.</summary>
    protected void End()
    {
        Invariant.That(Address.Slot is not null);
        Address.Slot.EndLater(SlotExit.Completed);
    }

    /// <summary>Creates a timer that is not yet set. The timer belongs to this incarnation.</summary>
    protected ProcessTimer CreateTimer(string name) => new(this, name, due: null);

    /// <summary>Creates a timer with a callback. The timer is not yet set.</summary>
    /// <param name="name">The timer's name in the trace, such as <c>election</c>.</param>
    /// <param name="due">The callback, which the default <see cref="OnTimer"/> implementation runs.</param>
    protected ProcessTimer CreateTimer(string name, Action due) => new(this, name, due);

    /// <summary>Records a component event, such as <c>leader-elected</c>.</summary>
    protected void Announce(string happening, string detail = "") =>
        World.Happenings.Report(happening, Address, detail);

    /// <summary>
    /// Sets the process's role, such as <c>leader</c>, which faults and reports can select. An empty string
    /// clears the role.
    /// </summary>
    protected void TakeRole(string role) => World.Roles.Take(Address, role);

    /// <summary>Returns a description of the process's state for replays, or null to show nothing.</summary>
    public virtual string? Describe() => null;

    /// <inheritdoc/>
    protected sealed override void PreStart()
    {
        World world = World;
        world.RunningProcess = Address;
        try
        {
            OnStart();
        }
        catch (Exception failure)
        {
            world.Loop.Fail(failure);
        }

        world.RunningProcess = null;
    }

    /// <inheritdoc/>
    protected sealed override void OnReceive(object message) =>
        DispatchIfAlive(message, Sender as ProcessRef);

    /// <summary>Handles a message, unless this incarnation has already ended.</summary>
    internal void DispatchIfAlive(object message, ProcessRef? source)
    {
        ProcessRef address = Address;
        if (!ReferenceEquals(address.CurrentProcess, this))
        {
            return;
        }

        World world = address.World;
        world.RunningProcess = address;
        try
        {
            Dispatch(source, message);
        }
        catch (Exception failure)
        {
            // Akka would restart the actor and continue, but a bug must fail the run.
            world.Loop.Fail(failure);
        }

        world.RunningProcess = null;
    }

    private void Dispatch(ProcessRef? source, object message)
    {
        switch (message)
        {
            case ProcessTimer timer:
                if (timer.ConsumeFired())
                {
                    World.RecordProcessEvent(TraceKind.TimerFired, Address, timer.Name, timer.NameHash);
                    if (timer.IsOfLibrary)
                    {
                        timer.Callback!();
                    }
                    else
                    {
                        OnTimer(timer);
                    }
                }

                break;
            case Disk disk:
                World.RecordProcessEvent(TraceKind.Synced, Address, nameof(Disk), Disk.TraceHash);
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
            case AdminRequest command:
                Send(source!, World.Installed<IAdminPort>(IAdminPort.PartName)!.Serve(Address, command));
                break;
            case Refusal { Message: LivenessProbe }:
                break;
            case Refusal refusal when Interceptor?.TryHandleRefusal(refusal.Target, refusal.Message) == true:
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
                DispatchMessage(source ?? Address, message);
                break;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void DispatchMessage(ProcessRef source, object message)
    {
        if (World.Network.HasRetries && message is ITryRequest { TryId: not 0 } retry && !NamesTries)
        {
            Retries ??= new ReceivedRetries(Address);
            Retries.OnRetry(source, retry);
        }

        Connections?.Return(source);
        MessageReceived?.Invoke(source, message);
        if (Interceptor?.TryHandleMessage(source, message) != true)
        {
            OnMessage(source, message);
        }
    }

    private void Dispatch(Connection connection)
    {
        switch (connection.DequeueMessage())
        {
            case null:
            case { } message when Interceptor?.TryHandleConnection(connection, message) == true:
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

    private InvariantViolation NoHandlerError(string what) =>
        new($"{GetType().Name} has no handler for {what}");
}
