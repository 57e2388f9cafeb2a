using Simulation.Components.Clusters.Objects;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Operators;

/// <summary>The ways in which a fault can distort an operator's view of the cluster.</summary>
/// <remarks>Source: Sun et al., OSDI 2022: intermediate, stale and unobserved states.</remarks>
internal enum OperatorFaultPattern
{
    /// <summary>The operator crashes between two writes (intermediate state).</summary>
    Crash,

    /// <summary>The operator restarts and connects to a lagging API server (stale state).</summary>
    StaleStart,

    /// <summary>The operator sees only the result of several changes (unobserved state).</summary>
    MissedEvents,
}

/// <summary>A fault that fires at one of an operator's writes.</summary>
/// <param name="Pattern">The fault to inject.</param>
/// <param name="Write">The number of the write, starting from 1.</param>
/// <param name="Gap">The duration of the fault.</param>
/// <param name="OnInjected">Called when the fault is injected.</param>
internal sealed record WriteTrigger(
    OperatorFaultPattern Pattern,
    int Write,
    SimDuration Gap,
    Action OnInjected
)
{
    private int _writeCount;
    private bool _hasFired;

    /// <summary>Counts a successful write.</summary>
    public void CountWrite() => _writeCount++;

    /// <summary>
    /// Returns true once, when the fault is due. Missed events start when the write is sent, because its own
    /// watch event arrives before its response.
    /// </summary>
    public bool TryFire(bool isSending)
    {
        bool isDue =
            !_hasFired
            && _writeCount + (isSending && Pattern == OperatorFaultPattern.MissedEvents ? 1 : 0) >= Write;
        _hasFired |= isDue;
        return isDue;
    }
}

/// <summary>A request to delete a volume.</summary>
/// <param name="Sender">The operator's instance.</param>
/// <param name="Volume">The volume's name.</param>
/// <param name="CachedGroup">The volume's group in the sender's cache, or null if that had none.</param>
/// <param name="SentAt">The time at which it was sent.</param>
internal sealed record VolumeDelete(
    ProcessRef Sender,
    string Volume,
    ClusterObject? CachedGroup,
    SimTime SentAt
);

/// <summary>
/// The state of an operator that faults and metrics use. It survives crashes of its processes.
/// </summary>
internal sealed class OperatorControl
{
    private readonly HashSet<ProcessRef> _activeOperators = [];
    private readonly LevelSeries _activeGauge;

    /// <summary>Installs the instance in the world under the component's name.</summary>
    public OperatorControl(World world, string name)
    {
        _activeGauge = world.Metrics.Levels(name, "acting");
        world.Install("operator/" + name, this);
    }

    /// <summary>The requests to delete a volume that have had no reply. Only the report reads them.</summary>
    public List<VolumeDelete> Deletes { get; } = [];

    /// <summary>The pending write-triggered faults.</summary>
    public List<WriteTrigger> Triggers { get; } = [];

    /// <summary>
    /// A stale snapshot for the next active instance to start from, or null to use its API server.
    /// </summary>
    public ObjectSnapshot? StaleList { get; set; }

    /// <summary>Returns the named operator, or null.</summary>
    public static OperatorControl? In(World world, string name) =>
        world.Installed<OperatorControl>("operator/" + name);

    /// <summary>Returns a running instance that acts as the leader, other than a given one, or null.</summary>
    public ProcessRef? FindRival(ProcessRef process) =>
        _activeOperators.Where(one => one.IsAlive && !ReferenceEquals(one, process)).MinBy(one => one.Index);

    /// <summary>Records that an instance became active or inactive.</summary>
    public void SetActive(ProcessRef process, bool isActive)
    {
        if (isActive ? _activeOperators.Add(process) : _activeOperators.Remove(process))
        {
            _activeGauge.Set(_activeOperators.Count(one => ReferenceEquals(one, process) || one.IsAlive));
        }
    }
}
