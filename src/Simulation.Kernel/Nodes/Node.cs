using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Kernel.Tracing;

namespace Simulation.Kernel.Nodes;

/// <summary>The state of a node.</summary>
public enum NodeState
{
    /// <summary>The node is running.</summary>
    Up,

    /// <summary>The node has crashed. Its processes are gone, and unsynced writes may be lost.</summary>
    Down,

    /// <summary>The node is frozen, as in a long garbage collection pause. Messages and timers wait.</summary>
    Paused,
}

/// <summary>A simulated machine. Its processes share its clock and disk, and fail together with it.</summary>
public sealed class Node
{
    private readonly World _world;
    private readonly List<ProcessRef> _processes = [];
    private List<(SimTime Start, SimTime? End)>? _outages;
    private Queue<DeferredEvent>? _deferredEvents;
    private DiskDevice? _device;
    private int _crashCount;
    private int _pauseCount;
    private int _drainCount;
    private bool _isAlive = true;
    private bool _isPermanentlyUp;
    private MessageCpu? _messageCpu;

    internal Node(World world, int index, string name, Place place, int placeIndex)
    {
        _world = world;
        Index = index;
        Name = name;
        Place = place;
        PlaceIndex = placeIndex;
        Clock = new NodeClock(world.Loop);
    }

    /// <summary>The zero-based index of the node, in scenario order.</summary>
    public int Index { get; }

    /// <summary>The node's name, unique in its world.</summary>
    public string Name { get; }

    /// <summary>The node's cloud, region and zone.</summary>
    public Place Place { get; }

    /// <summary>Whether the node hosts clients instead of the system under test.</summary>
    public bool IsClient { get; init; }

    /// <summary>Whether the node is reserved for one component.</summary>
    public bool IsDedicated { get; init; }

    /// <summary>
    /// Whether a component added the node although the scenario does not describe it. Faults never choose it at random.
    /// </summary>
    internal bool IsImplicit { get; set; }

    /// <summary>Whether a process has opened a file on the node's simulated disk, or synced it.</summary>
    internal bool UsesDisk { get; set; }

    /// <summary>Whether a process other than a real server has used its disk.</summary>
    internal bool HasSimulatedRecords { get; set; }

    /// <summary>Whether the machine has replaced another one, and so has started with an empty disk.</summary>
    internal bool WasWiped { get; private set; }

    /// <summary>The node's local clock.</summary>
    public NodeClock Clock { get; }

    /// <summary>The monotonic time of the latest restart, or null if the node has not restarted.</summary>
    internal SimTime? RestartedAt { get; private set; }

    /// <summary>The node's current state.</summary>
    public NodeState State { get; private set; }

    /// <summary>The time at which the node went down, or null while its processes are alive.</summary>
    public SimTime? DownSince { get; private set; }

    /// <summary>The periods in which the node was down or paused. The end is null during an outage.</summary>
    public IReadOnlyList<(SimTime Start, SimTime? End)> Outages => _outages ?? [];

    /// <summary>Raised when <see cref="State"/> changes. For metrics only, not for processes.</summary>
    public event Action? StateChanged;

    /// <summary>Raised when a crash or pause of a single process begins or ends. For metrics only.</summary>
    internal event Action? ProcessFaultChanged;

    /// <summary>Raised by <see cref="Wipe"/>, for data that is stored outside the simulated disks.</summary>
    internal event Action? Wiped;

    /// <summary>The number of times that the node has started. The first incarnation is 1.</summary>
    public int Incarnation { get; private set; } = 1;

    /// <summary>The processes deployed here, in the order of deployment.</summary>
    public IReadOnlyList<ProcessRef> Processes => _processes;

    /// <summary>The disk that the node's processes share.</summary>
    public DiskDevice Device => _device ??= new DiskDevice(_world, Name);

    /// <summary>
    /// The CPU slowdown factor, which is 1 when healthy. Service times on the node are multiplied by it.
    /// </summary>
    public long Slowness { get; private set; } = 1;

    /// <summary>The CPU time spent on each received message, or zero for no limit.</summary>
    public SimDuration MessageCost { get; private set; }

    /// <summary>The CPU cores shared by the work on this node, or null for no limit.</summary>
    public SharedProcessor? Processor { get; internal set; }

    /// <summary>
    /// Whether the node is about to stop. Processes that support draining finish in-flight work and refuse
    /// new work.
    /// </summary>
    public bool IsDraining => _drainCount > 0;

    /// <summary>The number of connections between this node and other nodes, including those being opened.</summary>
    public int ConnectionCount { get; internal set; }

    /// <summary>Whether the node is in <see cref="Topology.Home"/>.</summary>
    internal bool IsAtHome => Place.Region == _world.Topology.Home;

    internal int PlaceIndex { get; }

    /// <summary>The queue in which messages pay <see cref="MessageCost"/>.</summary>
    internal MessageCpu MessageCpu => _messageCpu ??= new MessageCpu(_world.Loop, this);

    /// <summary>The number of active crashes and pauses.</summary>
    internal int StopCount => _crashCount + _pauseCount;

    /// <summary>
    /// Whether the machine itself is down, not only its processes. It then sends no refusals or resets.
    /// </summary>
    internal bool IsMachineDown { get; private set; }

    /// <summary>The machine's incarnation, starting at 1. A crash of only the processes does not change it.</summary>
    internal int MachineIncarnation { get; private set; } = 1;

    /// <summary>
    /// Makes the node handle one message at a time in arrival order, so that load causes queueing. Timers
    /// cost no CPU time. Faults that set <see cref="Slowness"/> add their own per-message delay.
    /// </summary>
    /// <param name="cost">The CPU time per message, or zero to remove the limit.</param>
    public void LimitProcessor(SimDuration cost)
    {
        MessageCost = cost;
        foreach (ProcessRef process in _processes)
        {
            process.HasMessageCost = cost != SimDuration.Zero || process.Cpu is not null;
        }
    }

    /// <summary>Limits the node to a number of CPU cores, which all later work on the node shares.</summary>
    /// <param name="cores">The number of cores, at least 1.</param>
    public void LimitCores(int cores) => Processor = new SharedProcessor(_world.Loop, cores);

    /// <summary>Starts draining the node before a stop. Each call needs one <see cref="EndDrain"/> call.</summary>
    public void Drain()
    {
        if (_drainCount++ == 0)
        {
            _world.RecordChange(TraceKind.NodeChanged, this, null, "draining");
            _processes.ForEach(process => process.CurrentProcess?.OnDrainChanged());
        }
    }

    /// <summary>Undoes one <see cref="Drain"/> call, after the node has stopped or the stop was cancelled.</summary>
    public void EndDrain()
    {
        Invariant.That(_drainCount > 0);
        _drainCount--;
        _processes.ForEach(process => process.CurrentProcess?.OnDrainChanged());
    }

    /// <summary>
    /// Crashes the node between two messages, ending its processes without notice. Each call must be matched
    /// by one call to <see cref="Restart"/>, so that overlapping faults do not undo each other.
    /// </summary>
    /// <param name="losesUnsynced">True to lose unsynced writes, as in a power failure. False if only the
    /// processes die and their writes still reach the disk.</param>
    public void Crash(bool losesUnsynced = true)
    {
        if (losesUnsynced && !IsMachineDown && !_isPermanentlyUp)
        {
            IsMachineDown = true;
            MachineIncarnation++;
            _world.Network.Waiting.OnMachineDown(this);
        }

        EndProcesses(losesUnsynced);
    }

    /// <summary>Ends the processes like <see cref="Crash"/>, after the running ones have saved their state.</summary>
    internal void ShutDown()
    {
        foreach (ProcessRef process in _processes.Where(process => process.IsUp))
        {
            process.CurrentProcess?.OnShutDown();
            process.HasShutDown = true;
        }

        Crash(losesUnsynced: false);
    }

    /// <summary>
    /// Ends the processes like <see cref="Crash"/>, but keeps the machine up, so connected peers are
    /// notified.
    /// </summary>
    internal void EndProcesses(bool losesUnsynced)
    {
        if (_isPermanentlyUp)
        {
            return;
        }

        if (_crashCount++ == 0)
        {
            Kill(losesUnsynced);
        }

        UpdateState("crashed");
    }

    /// <summary>Undoes one crash. If none remain, new incarnations of the processes start from their disks.</summary>
    public void Restart()
    {
        if (_isPermanentlyUp)
        {
            return;
        }

        Invariant.That(_crashCount > 0);
        _crashCount--;
        UpdateState("restarted");
    }

    /// <summary>
    /// Freezes the node, so that messages and timers wait. Each call must be matched by one call to
    /// <see cref="Resume"/>.
    /// </summary>
    public void Pause()
    {
        if (_isPermanentlyUp)
        {
            return;
        }

        _pauseCount++;
        UpdateState("paused");
    }

    /// <summary>Undoes one pause. If none remain, the waiting messages and timers are handled in order.</summary>
    public void Resume()
    {
        if (_isPermanentlyUp)
        {
            return;
        }

        Invariant.That(_pauseCount > 0);
        _pauseCount--;
        UpdateState("resumed");
    }

    /// <summary>
    /// Restarts or resumes the node regardless of active faults, and ignores later crashes and pauses. Used
    /// after a run to find out which data survived on disk.
    /// </summary>
    public void StartForGood()
    {
        _isPermanentlyUp = true;
        _crashCount = 0;
        _pauseCount = 0;
        UpdateState("started for good");
    }

    /// <summary>
    /// Asks each running process to report the writes that it stores but has not applied. The world must not run
    /// afterwards.
    /// </summary>
    public void Salvage()
    {
        foreach (ProcessRef process in _processes)
        {
            process.CurrentProcess?.Salvage();
        }
    }

    /// <summary>Slows down the CPU by a factor, on top of any existing slowdown.</summary>
    /// <param name="factor">The slowdown factor, at least 1.</param>
    public void SlowDown(int factor) => Slowness *= factor;

    /// <summary>Undoes one <see cref="SlowDown"/> by the same factor.</summary>
    public void SpeedUp(int factor) => Slowness /= factor;

    /// <summary>Erases the disk, as if the machine were replaced. The node must be down.</summary>
    public void Wipe()
    {
        if (_isPermanentlyUp)
        {
            return;
        }

        Invariant.That(State == NodeState.Down);
        _processes.ForEach(process => process.WipeDisk());
        WasWiped = true;
        Wiped?.Invoke();
    }

    /// <summary>Returns whether the name is that of this node or of its region, zone or cloud.</summary>
    public bool IsIn(string name) => name == Name || Place.IsIn(name);

    internal void Add(ProcessRef process) => _processes.Add(process);

    internal void OnProcessFaultChanged()
    {
        ProcessFaultChanged?.Invoke();
        _world.ActiveFaults.OnChanged();
    }

    /// <summary>Starts work that shares the node's cores, if they are limited. The timer fires at its end.</summary>
    internal void BeginWork(ProcessTimer timer, SimDuration work)
    {
        if (Processor is { } cores)
        {
            cores.Begin(timer, work);
        }
        else
        {
            timer.Set(work);
        }
    }

    /// <summary>Frees the core of the work whose timer has fired.</summary>
    internal void EndWork(ProcessTimer timer) => Processor?.End(timer);

    /// <summary>Defers an event until the node resumes. Returns false if the node is not paused.</summary>
    internal bool DeferIfPaused(Events.IEventTarget target, object? message, object? sender, long tag)
    {
        if (State != NodeState.Paused)
        {
            return false;
        }

        (_deferredEvents ??= new Queue<DeferredEvent>()).Enqueue(
            new DeferredEvent(target, message, sender, tag)
        );
        return true;
    }

    /// <summary>Updates the state from the active crashes and pauses.</summary>
    private void UpdateState(string verb)
    {
        NodeState state = (_crashCount, _pauseCount) switch
        {
            (> 0, _) => NodeState.Down,
            (_, > 0) => NodeState.Paused,
            _ => NodeState.Up,
        };
        if (state == State)
        {
            return;
        }

        if (State == NodeState.Up)
        {
            (_outages ??= []).Add((_world.Loop.Now, null));
        }
        else if (state == NodeState.Up)
        {
            _outages![^1] = (_outages[^1].Start, _world.Loop.Now);
        }

        State = state;
        foreach (ProcessRef process in _processes)
        {
            process.IsListening = process.IsUp && process.IsOccupied;
            process.CurrentProcess?.OnUpChanged();
        }

        _world.RecordChange(TraceKind.NodeChanged, this, null, verb);
        StateChanged?.Invoke();
        if (state == NodeState.Up)
        {
            ResumeProcesses();
        }

        _world.ActiveFaults.OnChanged();
    }

    private void Kill(bool losesUnsynced)
    {
        _isAlive = false;
        DownSince = _world.Loop.Now;
        _messageCpu?.Reset();
        _deferredEvents?.Clear();
        foreach (ProcessRef process in _processes)
        {
            _world.Roles.Take(process, "");
            process.Crash(losesUnsynced);
            process.Slot?.OnNodeDown();
        }

        _device?.Reset();
        Processor?.Reset();
    }

    private void ResumeProcesses()
    {
        if (!_isAlive)
        {
            _isAlive = true;
            IsMachineDown = false;
            DownSince = null;
            RestartedAt = Clock.Monotonic;
            Incarnation++;
            _world.Happenings.Signal(Signals.NodeRestarted, this);
            foreach (ProcessRef process in _processes)
            {
                if (process.IsOccupied)
                {
                    process.Boot();
                }
            }
        }

        while (_deferredEvents is not null && _deferredEvents.TryDequeue(out DeferredEvent waiting))
        {
            _world.Loop.After(SimDuration.Zero, waiting.Event, waiting.Message, waiting.Sender, waiting.Tag);
        }
    }

    private readonly record struct DeferredEvent(
        Events.IEventTarget Event,
        object? Message,
        object? Sender,
        long Tag
    );
}
