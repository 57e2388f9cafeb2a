using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Kernel.Tracing;

namespace Simulation.Kernel.Nodes;

/// <summary>What a node does now.</summary>
public enum NodeState
{
    /// <summary>It runs.</summary>
    Up,

    /// <summary>It has crashed: its processes are gone, and with them all that was not synced.</summary>
    Down,

    /// <summary>It stands still, as in a long garbage collection: messages and timers wait.</summary>
    Paused,
}

/// <summary>
/// A machine of the simulated world: processes live on it and share its clock, disk and fate.
/// </summary>
public sealed class Node
{
    private readonly World _world;
    private readonly List<ProcessRef> _processes = [];
    private List<(SimTime Start, SimTime? End)>? _outages;
    private Queue<Waiting>? _waiting;
    private DiskDevice? _device;
    private int _downHolds;
    private int _pauseHolds;
    private int _drainHolds;
    private bool _isAlive = true;
    private bool _isStartedForGood;
    private SimTime _processorFreeAt;

    internal Node(World world, int index, string name, Place place, int placeIndex)
    {
        _world = world;
        Index = index;
        Name = name;
        Place = place;
        PlaceIndex = placeIndex;
        Clock = new NodeClock(world.Loop);
    }

    /// <summary>The node's number, counted from 0 in the order of the scenario.</summary>
    public int Index { get; }

    /// <summary>The node's name, unique in its world.</summary>
    public string Name { get; }

    /// <summary>Where it stands.</summary>
    public Place Place { get; }

    /// <summary>Whether clients live here rather than parts of the system under test.</summary>
    public bool IsClient { get; init; }

    /// <summary>Whether it is there for one component, so that no other moves to it.</summary>
    public bool IsDedicated { get; init; }

    /// <summary>What it believes the time to be.</summary>
    public NodeClock Clock { get; }

    /// <summary>What it does now.</summary>
    public NodeState State { get; private set; }

    /// <summary>Since when it has been down; null while its processes live.</summary>
    public SimTime? DownSince { get; private set; }

    /// <summary>When it was down or stood still; the end of the last is null while that lasts.</summary>
    public IReadOnlyList<(SimTime Start, SimTime? End)> Outages => _outages ?? [];

    /// <summary>It runs, stands still or is down from now on: for what is measured, since no process hears of
    /// it.</summary>
    public event Action? StateChanged;

    /// <summary>How many times it has been started, counted from 1.</summary>
    public int Incarnation { get; private set; } = 1;

    /// <summary>The processes deployed here, in the order of deployment.</summary>
    public IReadOnlyList<ProcessRef> Processes => _processes;

    /// <summary>The disk that its processes share.</summary>
    public DiskDevice Device => _device ??= new DiskDevice(_world, Name);

    /// <summary>
    /// How many times longer its processor takes than a healthy one; work at stations asks for it.
    /// </summary>
    public long Slowness { get; private set; } = 1;

    /// <summary>
    /// How long its processor works for each message that it takes; nothing when it has no limit.
    /// </summary>
    public SimDuration MessageCost { get; private set; }

    /// <summary>The cores that work at stations shares; null when there is no limit.</summary>
    public SharedProcessor? Processor { get; private set; }

    /// <summary>
    /// Whether it has been told that it will be stopped: who can, finishes what is in hand and refuses what
    /// is new.
    /// </summary>
    public bool IsDraining => _drainHolds > 0;

    /// <summary>
    /// How many connections to other nodes its processes have, those included that are about to be opened.
    /// </summary>
    public int ConnectionCount { get; internal set; }

    internal int PlaceIndex { get; }

    /// <summary>The number of crashes and pauses in force.</summary>
    internal int StopCount => _downHolds + _pauseHolds;

    /// <summary>
    /// Whether the whole machine is down, and not only its processes: nothing answers then, not even to say no.
    /// </summary>
    internal bool IsSilent { get; private set; }

    /// <summary>Counts from 1 how often the machine, and not only its processes, has been started.</summary>
    internal int MachineLife { get; private set; } = 1;

    /// <summary>
    /// Gives it a processor that takes one message at a time, in the order of arrival, so that load makes
    /// queues. Timers cost nothing. What <see cref="Slowness"/> adds is up to the fault that makes it slow.
    /// </summary>
    /// <param name="cost">The processor's time for one message; nothing takes the limit away.</param>
    public void LimitProcessor(SimDuration cost)
    {
        MessageCost = cost;
        foreach (ProcessRef process in _processes)
        {
            process.HasMessageCost = cost != SimDuration.Zero;
        }
    }

    /// <summary>Gives it so many cores, which all work at stations on it shares from now on.</summary>
    /// <param name="cores">From 1.</param>
    public void LimitCores(int cores) => Processor = new SharedProcessor(_world.Loop, cores);

    /// <summary>
    /// Tells it that it will be stopped; each time is undone by one <see cref="EndDrain"/>.
    /// </summary>
    public void Drain()
    {
        if (_drainHolds++ == 0)
        {
            _world.RecordChange(TraceKind.NodeChanged, this, null, "draining");
        }
    }

    /// <summary>Undoes one <see cref="Drain"/>: it has been stopped, or will not be.</summary>
    public void EndDrain()
    {
        Invariant.That(_drainHolds > 0);
        _drainHolds--;
    }

    /// <summary>
    /// Stops the node between two messages: its processes end without a word, their unsynced writes are lost.
    /// Each crash is undone by one <see cref="Restart"/>, so that overlapping faults do not undo each other.
    /// </summary>
    /// <param name="losesUnsynced">False when only the processes die and what they wrote still reaches the
    /// disk.</param>
    public void Crash(bool losesUnsynced = true)
    {
        if (losesUnsynced && !IsSilent && !_isStartedForGood)
        {
            IsSilent = true;
            MachineLife++;
        }

        EndProcesses(losesUnsynced);
    }

    /// <summary>
    /// Does as <see cref="Crash"/>, but the machine lives on, and says so to whoever is connected with a process.
    /// </summary>
    internal void EndProcesses(bool losesUnsynced)
    {
        if (_isStartedForGood)
        {
            return;
        }

        if (_downHolds++ == 0)
        {
            Kill(losesUnsynced);
        }

        Settle("crashed");
    }

    /// <summary>
    /// Undoes one crash; after the last, new incarnations of the processes read their disks.
    /// </summary>
    public void Restart()
    {
        if (_isStartedForGood)
        {
            return;
        }

        Invariant.That(_downHolds > 0);
        _downHolds--;
        Settle("restarted");
    }

    /// <summary>
    /// Freezes the node: messages and timers wait. Each is undone by one <see cref="Resume"/>.
    /// </summary>
    public void Pause()
    {
        if (_isStartedForGood)
        {
            return;
        }

        _pauseHolds++;
        Settle("paused");
    }

    /// <summary>
    /// Undoes one pause; after the last, what waited happens, in the order in which it came.
    /// </summary>
    public void Resume()
    {
        if (_isStartedForGood)
        {
            return;
        }

        Invariant.That(_pauseHolds > 0);
        _pauseHolds--;
        Settle("resumed");
    }

    /// <summary>
    /// Starts it from its disk, or resumes it, whatever keeps it from running; nothing stops it again. For after a
    /// run, when somebody wants to know what its disk holds.
    /// </summary>
    public void StartForGood()
    {
        _isStartedForGood = true;
        _downHolds = 0;
        _pauseHolds = 0;
        Settle("started for good");
    }

    /// <summary>
    /// Asks each running process to report the writes that it stores but has not applied. The world must not run
    /// afterwards.
    /// </summary>
    public void Salvage()
    {
        foreach (ProcessRef process in _processes)
        {
            process.Living?.Salvage();
        }
    }

    /// <summary>Makes the processor slower, on top of what makes it slow already.</summary>
    /// <param name="factor">At least 1.</param>
    public void SlowDown(int factor) => Slowness *= factor;

    /// <summary>Undoes one <see cref="SlowDown"/> by the same factor.</summary>
    public void SpeedUp(int factor) => Slowness /= factor;

    /// <summary>Empties the disk of a node that is down: it comes back as a new machine would.</summary>
    public void Wipe()
    {
        if (_isStartedForGood)
        {
            return;
        }

        Invariant.That(State == NodeState.Down);
        foreach (ProcessRef process in _processes)
        {
            process.WipeDisk();
        }
    }

    /// <summary>Whether a name means this node, or the region, zone or cloud in which it stands.</summary>
    public bool IsIn(string name) =>
        string.Equals(name, Name, StringComparison.Ordinal)
        || string.Equals(name, Place.Region, StringComparison.Ordinal)
        || string.Equals(name, Place.Zone, StringComparison.Ordinal)
        || string.Equals(name, Place.Cloud, StringComparison.Ordinal);

    internal void Add(ProcessRef process) => _processes.Add(process);

    /// <summary>Queues a message at the processor; returns how long until it is handled.</summary>
    internal SimDuration Occupy()
    {
        SimTime now = _world.Loop.Now;
        _processorFreeAt = (_processorFreeAt > now ? _processorFreeAt : now) + MessageCost;
        return _processorFreeAt - now;
    }

    /// <summary>Keeps what reaches a paused node until it resumes; false when it is not paused.</summary>
    internal bool Holds(Events.IHappening happening, object? message, object? sender, long tag)
    {
        if (State != NodeState.Paused)
        {
            return false;
        }

        (_waiting ??= new Queue<Waiting>()).Enqueue(new Waiting(happening, message, sender, tag));
        return true;
    }

    /// <summary>Goes into the state that the crashes and pauses in force leave it.</summary>
    private void Settle(string verb)
    {
        NodeState state = (_downHolds, _pauseHolds) switch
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
            process.IsListening = state == NodeState.Up && process.IsOccupied;
        }

        _world.RecordChange(TraceKind.NodeChanged, this, null, verb);
        StateChanged?.Invoke();
        if (state == NodeState.Up)
        {
            GoOn();
        }
    }

    private void Kill(bool losesUnsynced)
    {
        _isAlive = false;
        DownSince = _world.Loop.Now;
        _processorFreeAt = SimTime.Zero;
        _waiting?.Clear();
        foreach (ProcessRef process in _processes)
        {
            _world.Roles.Take(process, "");
            process.Kill();
            process.CrashDisk(losesUnsynced);
            process.Slot?.Lose();
        }

        _device?.Reset();
        Processor?.Reset();
    }

    private void GoOn()
    {
        if (!_isAlive)
        {
            _isAlive = true;
            IsSilent = false;
            DownSince = null;
            Incarnation++;
            foreach (ProcessRef process in _processes)
            {
                if (process.IsOccupied)
                {
                    process.Boot();
                }
            }
        }

        while (_waiting is not null && _waiting.TryDequeue(out Waiting waiting))
        {
            _world.Loop.After(SimDuration.Zero, waiting.Event, waiting.Message, waiting.Sender, waiting.Tag);
        }
    }

    private readonly record struct Waiting(
        Events.IHappening Event,
        object? Message,
        object? Sender,
        long Tag
    );
}
