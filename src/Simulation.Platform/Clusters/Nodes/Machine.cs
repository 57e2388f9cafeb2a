using Simulation.Components.Clusters.Objects;
using Simulation.Kernel.Nodes;
using Simulation.Platform.Reconcilers;
using Simulation.Services;

namespace Simulation.Platform.Clusters.Nodes;

/// <summary>The state of a worker node that outlives its kubelet: pod slots and pulled images.</summary>
internal sealed class Machine(Node node, WorkerNode registration)
{
    private readonly Dictionary<string, List<PodSlot>> _slotsByDeployment = [];
    private readonly List<(PodSlot Slot, Pod Pod)> _startedPods = [];

    public Node Node => node;

    /// <summary>The node's API object.</summary>
    public WorkerNode Registration => registration;

    /// <summary>The pods on the node at the start of the run.</summary>
    public List<Pod> InitialPods { get; } = [];

    /// <summary>The images cached on the node's disk.</summary>
    public HashSet<string> PulledImages { get; } = [];

    /// <summary>The kubelet's callback for a process exit, or null if there is no kubelet.</summary>
    public Action? OnProcessExit { get; set; }

    /// <summary>Called when a pod's process has started.</summary>
    public Action<Pod>? OnStarted { get; set; }

    /// <summary>The pods whose processes are actually running, regardless of the kubelet's view.</summary>
    public IEnumerable<Pod> RunningPods =>
        _startedPods.Where(one => one.Slot.Slot.IsOccupied).Select(one => one.Pod);

    /// <summary>The workers of the running containers, which may belong to a kubelet that has crashed.</summary>
    public IEnumerable<PodWorker> RunningWorkers =>
        _startedPods.Where(one => one.Slot.Slot.IsOccupied).Select(one => one.Slot.Worker!);

    /// <summary>Returns whether the pods' combined requests fit on the node.</summary>
    public bool Fits(IEnumerable<Pod> pods)
    {
        (long count, long cores, long bytes) = (0, 0, 0);
        foreach (Pod pod in pods)
        {
            (count, cores, bytes) = (
                count + 1,
                cores + pod.Requests.Cores,
                bytes + pod.Requests.Memory.Bytes
            );
        }

        return count <= registration.PodsMax
            && cores <= registration.Allocatable.Cores
            && bytes <= registration.Allocatable.Memory.Bytes;
    }

    /// <summary>Records that a pod's process has started in a slot.</summary>
    public void RecordStart(PodSlot slot, Pod pod)
    {
        _startedPods.RemoveAll(one => one.Slot == slot);
        _startedPods.Add((slot, pod));
        OnStarted?.Invoke(pod);
    }

    /// <summary>Adds a slot for a pod of a deployment.</summary>
    public void AddSlot(string deployment, PodSlot slot)
    {
        if (!_slotsByDeployment.TryGetValue(deployment, out List<PodSlot>? slots))
        {
            _slotsByDeployment.Add(deployment, slots = []);
        }

        slots.Add(slot);
    }

    /// <summary>
    /// Returns a free slot, or null. After a process exits, its slot is free once the kubelet has noticed or
    /// has restarted.
    /// </summary>
    public PodSlot? FindFreeSlot(string deployment, object kubelet) =>
        _slotsByDeployment
            .GetValueOrDefault(deployment)
            ?.Find(slot => !slot.Slot.IsOccupied && !ReferenceEquals(slot.ReservedBy, kubelet));
}

/// <summary>A slot in which one pod's process can run.</summary>
internal sealed class PodSlot(int address)
{
    /// <summary>The slot's index among all slots of the deployment.</summary>
    public int Address => address;

    public Slot Slot { get; set; } = null!;

    /// <summary>The kubelet instance that has reserved the slot, or null.</summary>
    public object? ReservedBy { get; set; }

    /// <summary>The worker of the most recently started container, or null before the first.</summary>
    public PodWorker? Worker { get; set; }

    /// <summary>The most recently started process, or null if it is not a service replica.</summary>
    public ServiceReplica? Process { get; set; }
}
