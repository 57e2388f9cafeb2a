using Simulation.Components.Calls;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Nodes;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters;

/// <summary>The pod slots and current endpoints of a deployment.</summary>
internal sealed class DeployedPods(World world, string name)
{
    /// <summary>
    /// The maximum delay before a client sees an endpoint change. Each client has its own delay.
    /// </summary>
    /// <remarks>Models kube-proxy's <c>--iptables-min-sync-period</c>.</remarks>
    private static readonly SimDuration PropagationDelayMax = 1.Seconds;

    private readonly List<ProcessRef> _slots = [];
    private Endpoints? _endpoints;
    private HashSet<ProcessRef>? _servingSlots;
    private long _revision;

    /// <summary>The component name, such as <c>shop.web</c>.</summary>
    public string Name => name;

    /// <summary>All pod slots, indexed by pod address.</summary>
    public IReadOnlyList<ProcessRef> Slots => _slots;

    /// <summary>The pods that receive traffic.</summary>
    public Endpoints Endpoints => _endpoints!;

    public void AddSlots(Machine machine, string deployment, int count)
    {
        for (int number = 1; number <= count; number++)
        {
            var podSlot = new PodSlot(_slots.Count);
            string suffix = number == 1 ? "" : $".{number}";
            podSlot.Slot = world.AddSlot(machine.Node, $"{name}@{machine.Node.Name}{suffix}", _ =>
                machine.OnProcessExit?.Invoke()
            );
            machine.AddSlot(deployment, podSlot);
            _slots.Add(podSlot.Slot.Address);
        }
    }

    /// <summary>
    /// Sets the initial endpoints. If there are none, requests go to an empty slot and fail.
    /// </summary>
    public void InitializeEndpoints(IReadOnlyList<int> addresses, IReadOnlyList<ProcessRef> servers) =>
        _endpoints = new Endpoints(
            addresses.Count == 0 ? [_slots[0]] : [.. addresses.Select(address => _slots[address])]
        )
        {
            Publishers = servers,
        };

    /// <summary>Applies an endpoint slice from an API server, unless a newer revision is known.</summary>
    public void Apply(EndpointSlice slice)
    {
        if (slice.Revision > _revision)
        {
            _revision = slice.Revision;
            _servingSlots = null;
            EndpointSplit? split =
                slice is { Split: { } wanted, SplitAddresses.Count: > 0 }
                && SlotsAt(slice.Addresses.Except(slice.SplitAddresses)) is [_, ..] others
                    ? new EndpointSplit(wanted.Weight, SlotsAt(slice.SplitAddresses), others)
                    : null;
            Endpoints.Change(
                SlotsAt(slice.Addresses.Concat(slice.TerminatingAddresses)),
                world.Loop.Now,
                split
            );
        }
    }

    /// <summary>Returns whether a pod slot is among the latest endpoints.</summary>
    public bool IsServing(ProcessRef podSlot) =>
        (_servingSlots ??= new(Endpoints.Latest.Serving, ReferenceEqualityComparer.Instance)).Contains(
            podSlot
        );

    /// <summary>Creates a client's route to the endpoints.</summary>
    public Route CreateRoute(RouteClient client) =>
        new WatchingRoute(world, Endpoints, client, PropagationDelayMax);

    private ProcessRef[] SlotsAt(IEnumerable<int> addresses) =>
        [.. addresses.Select(address => _slots[address])];
}
