using Simulation.Applications.Processes;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Kinds;

/// <summary>The slot of an application on one node, and the supervisor that starts processes in it.</summary>
internal sealed class Instance
{
    private static readonly SimDuration DrainPollInterval = 100.Milliseconds;

    private readonly DotnetComponent _component;
    private readonly Slot _slot;
    private readonly ProcessRef _supervisor;
    private bool _wantsNewVersion;
    private bool _runsNewVersion;

    public Instance(DotnetComponent component, Node node)
    {
        _component = component;
        _slot = component.World.AddSlot(node, $"{component.Name}@{node.Name}", OnExit);
        _supervisor = component.World.Deploy(node, $"{component.Name}.supervisor@{node.Name}", () =>
            new Supervisor(this)
        );
    }

    public ProcessRef Address => _slot.Address;

    public Node Node => Address.Node;

    /// <summary>Whether a process has ever started in the slot.</summary>
    public bool HasStarted { get; private set; }

    /// <summary>Whether an operation of a workload has reached the instance's gateway.</summary>
    public bool HasReceivedRequest { get; set; }

    /// <summary>Whether the application is a job that has exited with code 0 without being asked to.</summary>
    public bool HasFinished =>
        (Options.MustFinish || Options.MayFinish)
        && _component.Exits.Exists(exit =>
            exit is { ExitCode: 0, WasTerminated: false }
            && exit.Node == Node.Name
            && (Options.MustFinish || exit.UnhandledException is null)
        );

    /// <summary>Whether the new version has started and listens on its port, if it has one.</summary>
    public bool IsUpdated =>
        HasFinished
        || (
            _runsNewVersion
            && (Options.ListenPort is not { } port || _component.Run.Host.IsListening(Node, port))
        );

    private DotnetOptions Options => _component.Options;

    /// <summary>Returns the state of the instance for replays.</summary>
    public string Describe() =>
        Node.State == NodeState.Down ? "down"
        : !_slot.IsOccupied ? (HasStarted ? "exited" : "not started")
        : Node.State == NodeState.Paused || Address.Faults?.IsPaused == true ? "paused"
        : Options.ListenPort is not { } port ? "running"
        : _component.Run.Host.IsListening(Node, port) ? $"running, listening on port {port}"
        : $"running, not listening on port {port}";

    /// <summary>Sends SIGTERM to the current process, and starts the new version when it has ended.</summary>
    public void Replace(SimDuration grace)
    {
        _wantsNewVersion = true;
        if (_slot.IsOccupied)
        {
            _slot.Stop(grace);
        }
        else
        {
            StartAfter(SimDuration.Zero);
        }
    }

    private void OnExit(SlotExit exit)
    {
        // A node that drains normally reboots. The instance must also come back if the reboot is cancelled.
        if (_wantsNewVersion != _runsNewVersion || Node.IsDraining)
        {
            StartAfter(SimDuration.Zero);
        }
        else if (exit != SlotExit.NodeLost && Options.RestartAfter is { } delay)
        {
            StartAfter(delay);
        }
    }

    private void StartAfter(SimDuration delay) =>
        (_supervisor.CurrentProcess as Supervisor)?.StartAfter(delay);

    private void Start()
    {
        if (Node.IsDraining)
        {
            StartAfter(DrainPollInterval);
        }
        else if (!_slot.IsOccupied && !HasFinished)
        {
            (HasStarted, _runsNewVersion) = (true, _wantsNewVersion);
            ApplicationOptions options = _component.StartOptions(Node, _runsNewVersion);
            _slot.Start(() => _component.Run.Host.CreateProcess(options));
        }
    }

    /// <summary>Owns the start timer, so that nothing starts while the node is down or paused.</summary>
    private sealed class Supervisor(Instance instance) : Process
    {
        private ProcessTimer? _timer;

        public void StartAfter(SimDuration delay) => _timer?.Set(delay);

        protected override void OnStart()
        {
            _timer = CreateTimer("start", instance.Start);
            SimTime first = SimTime.Zero + instance.Options.StartAfter;
            StartAfter(World.Loop.Now < first ? first - World.Loop.Now : SimDuration.Zero);
        }

        protected override void OnMessage(ProcessRef source, object message) { }
    }
}
