using Simulation.Components.Waits;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>
/// Records the data of the topology diagram without affecting the run. Node states, leaders and faults have exact
/// times. Instance counts are sampled after each time slice of the run.
/// </summary>
internal sealed class TopologyRecorder
{
    private const int ActivationsMax = 1_000;
    private const int LinksMax = 64;

    private static readonly char[] TargetSeparators = [' ', ',', ':', '|', '@'];

    private readonly ScenarioCell _cell;
    private readonly LiveRun _live;
    private readonly TopologyMembers _members;
    private readonly InstanceCounter _instances;
    private readonly List<TopologyChange> _changes = [];
    private readonly Dictionary<string, List<FaultActivation>> _activations = new(StringComparer.Ordinal);
    private bool _hasSampled;

    /// <summary>Starts to observe a run that has been built and has not started.</summary>
    public TopologyRecorder(ScenarioCell cell, LiveRun live)
    {
        _cell = cell;
        _live = live;
        _members = new TopologyMembers(cell, live.Components);
        _instances = new InstanceCounter(live, _members);
        foreach (Node node in live.World.Topology.Nodes)
        {
            Observe(node);
        }

        foreach ((WorkloadOptions options, Workload workload) in cell.Workloads.Zip(live.Workloads))
        {
            int member = _members.FindWorkload(options.Name)!.Value;
            _changes.AddRange(
                workload.Clients.Select(client => new TopologyChange(
                    SimTime.Zero,
                    TopologyQuantity.Instances,
                    client.Node.Index,
                    member,
                    1
                ))
            );
        }

        foreach (ScheduledFault scheduled in live.Faults)
        {
            Observe(scheduled);
        }

        live.SliceEnded += SampleInstances;
    }

    private SimTime Now => _live.World.Loop.Now;

    /// <summary>
    /// Returns the topology of a cell without running it. Faults whose targets depend on the run have no activation.
    /// </summary>
    public static TopologyOutcome Preview(ScenarioCell cell) =>
        cell.UserCode.Enforce(() =>
        {
            // Injecting a fault resolves its targets, so all faults start just after the components.
            SimTime start = SimTime.Zero + 1.Milliseconds;
            PlannedFault[] faults =
            [
                .. cell
                    .Faults.Where(HasFixedTargets)
                    .Select(fault => fault with { At = start, Every = null, Upon = null }),
            ];
            var options = new RunOptions { Until = start };
            using var live = new LiveRun(cell with { Faults = faults, Stops = [] }, options);
            var recorder = new TopologyRecorder(cell, live);
            live.Run(options);
            return recorder.ToOutcome();
        });

    /// <summary>Returns everything recorded so far.</summary>
    public TopologyOutcome ToOutcome()
    {
        HashSet<string> regions = [.. _cell.Options.Topology.Regions.Select(region => region.Key)];
        return new TopologyOutcome(
            [
                .. _live.World.Topology.Nodes.Select(node => new TopologyNode(
                    node.Name,
                    regions.Contains(node.Place.Region) ? node.Place : null,
                    node.IsClient
                )),
            ],
            _members.All,
            [.. _members.Calls, .. ObservedCalls().Except(_members.Calls)],
            [
                .. _cell.Faults.Select(fault => new TopologyFault(
                    fault.Id,
                    fault.Kind.Name,
                    ActivationsOf(fault)
                )),
            ],
            [.. _changes.Concat(LeaderChanges()).OrderBy(change => change.Time)]
        );
    }

    private static bool HasFixedTargets(PlannedFault fault) =>
        fault.Options
            is not (
                NodeTarget { Roles.Count: > 0 }
                or NodeTarget { Mode: not TargetMode.All }
                or PartitionOptions { Shape: not null }
                or IReplicaTarget { Replicas: not null }
                or LeaderKillOptions
            )
        && (fault.Options is not OutageTarget outage || outage.Partial == Ratio.One);

    private static HashSet<int> IndexesOf(IEnumerable<Node> nodes) => [.. nodes.Select(node => node.Index)];

    /// <summary>Returns the connections from applications to other components.</summary>
    private IEnumerable<TopologyCall> ObservedCalls() =>
        from link in _live.World.Processes.SelectMany(ObservedLinks.Of(_live.World).From)
        let caller = _instances.MemberOf(link.Caller)
        let target = _instances.MemberOf(link.Target)
        where caller is not null && target is not null && caller != target
        select new TopologyCall(caller.Value, target.Value, CallRole.Request);

    private void Observe(Node node)
    {
        NodeStatus whenDown = node.State == NodeState.Down ? NodeStatus.Off : NodeStatus.Down;
        void Record()
        {
            NodeStatus status = node.State switch
            {
                NodeState.Up => NodeStatus.Up,
                NodeState.Paused => NodeStatus.Paused,
                _ => whenDown,
            };
            _changes.Add(new TopologyChange(Now, TopologyQuantity.Status, node.Index, 0, (int)status));
        }

        node.StateChanged += Record;
        if (node.State != NodeState.Up)
        {
            Record();
        }
    }

    private void Observe(ScheduledFault scheduled)
    {
        List<FaultActivation> activations = _activations[scheduled.Plan.Id] = [];
        void SampleReplicas()
        {
            if (
                scheduled.Plan.Options is IReplicaTarget { Service: not null }
                && activations.Count < ActivationsMax
            )
            {
                _instances.Sample(Now, _changes);
                _hasSampled = true;
            }
        }

        scheduled.Healed += SampleReplicas;
        scheduled.Injected += fault =>
        {
            SampleReplicas();
            if (activations.Count < ActivationsMax)
            {
                activations.Add(Describe(fault, scheduled.Plan));
            }
        };
    }

    /// <summary>Records the instance counts. The sample of the first slice serves as the initial state.</summary>
    private void SampleInstances()
    {
        _instances.Sample(_hasSampled ? Now : SimTime.Zero, _changes);
        _hasSampled = true;
    }

    private IEnumerable<TopologyChange> LeaderChanges()
    {
        Dictionary<(int Member, int Node), int> counts = [];
        foreach ((SimTime time, ProcessRef process, bool leads) in _live.World.Roles.LeaderChanges)
        {
            if (_instances.MemberOf(process) is { } member)
            {
                int node = process.Node.Index;
                int count = counts[(member, node)] =
                    counts.GetValueOrDefault((member, node)) + (leads ? 1 : -1);
                yield return new TopologyChange(time, TopologyQuantity.Leaders, node, member, count);
            }
        }
    }

    private FaultActivation[] ActivationsOf(PlannedFault plan) =>
        _live.Faults.FirstOrDefault(fault => fault.Plan.Id == plan.Id) is { } scheduled
            ?
            [
                .. _activations[plan.Id]
                    .Zip(scheduled.Activations, (one, period) => one with { End = period.End }),
            ]
            : [];

    /// <summary>Resolves the names in a fault's target to members, or else to nodes.</summary>
    private FaultActivation Describe(Fault fault, PlannedFault plan)
    {
        HashSet<string> names =
        [
            .. fault.Target.Split(TargetSeparators, StringSplitOptions.RemoveEmptyEntries),
        ];
        TopologyLink[] links =
        [
            .. fault
                .LinksIn(_live.World)
                .Where(link => link.From.Count > 0 && link.To.Count > 0)
                .Take(LinksMax)
                .Select(link => new TopologyLink(
                    IndexesOf(link.From),
                    IndexesOf(link.To),
                    link.IsOneWay,
                    link.IsCut
                )),
        ];
        if (links.Length > 0)
        {
            return new FaultActivation(Now, fault.Target, [], [], links);
        }

        bool selectsNodes =
            plan.Options is (NodeTarget and not IReplicaTarget { Service: not null })
            || plan.Kind.Class == FaultClass.Place;
        int? FindMember(string name) =>
            plan.Kind.Class == FaultClass.Client
                ? _members.FindWorkload(name)
                : _members.FindComponent(name) ?? _members.FindComponent(name.Split('.')[0]);
        int[] members = selectsNodes ? [] : [.. names.Select(FindMember).OfType<int>().Distinct().Order()];
        IEnumerable<Node> nodes = _live.World.Topology.Nodes.Where(node =>
            names.Contains(node.Name)
            || (selectsNodes && names.Overlaps([node.Place.Cloud, node.Place.Region, node.Place.Zone]))
        );
        return new FaultActivation(Now, fault.Target, [.. nodes.Select(node => node.Index)], members, []);
    }
}
