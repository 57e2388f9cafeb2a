using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Faults;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Determinism;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Results.Running;
using Simulation.Scenarios.Causes;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Setup;
using FaultActivation = Simulation.Results.Running.FaultActivation;

namespace Simulation.Scenarios.Running;

/// <summary>
/// Records the data of the player without affecting the run. Node states, leaders and faults have exact
/// times. Instance counts are sampled after each step of the run.
/// </summary>
internal sealed class TopologyRecorder
{
    private static readonly BuiltFact RetryFact = new(
        new(FactTopic.Replication, "sessions", null, new("", "", "applies a retried write once")),
        FactSource.Default
    );

    private const int ActivationsMax = 1_000;
    private const int LinksMax = 64;

    private readonly ScenarioCell _cell;
    private readonly LiveRun _live;
    private readonly TopologyMembers _members;
    private readonly UnitRecorder _units;
    private readonly ActivityRecorder _activity;
    private readonly TopologyMember[] _described;
    private readonly FaultRoleRecorder _roles;
    private readonly Dictionary<int, string> _leaderRoles = [];
    private readonly Dictionary<string, List<TopologyLink[]>> _linksByFault = new(StringComparer.Ordinal);

    /// <summary>Starts to observe a run that has been built and has not started.</summary>
    public TopologyRecorder(ScenarioCell cell, LiveRun live)
    {
        _cell = cell;
        _live = live;
        _members = new TopologyMembers(cell, live.Components, live.Workloads);
        _units = new UnitRecorder(live.World, _members);
        _described = _members.Describe(cell, ReadLayouts());
        _roles = new FaultRoleRecorder(cell, live, ReadLayouts);
        _activity = new ActivityRecorder(live.World, _members, cell.Options.Duration);
        live.ObserveSteps(_activity.Step, () =>
        {
            _units.Sample();
            _activity.EndStep();
        });
        live.World.Roles.LeaderChanged += change =>
        {
            if (change is { Leads: true, Partition: null } && _members.Of(change.Process) is { } member)
            {
                _leaderRoles[member] = live.World.Roles.Of(change.Process);
            }
        };
        foreach (ScheduledFault scheduled in live.Faults)
        {
            Observe(scheduled);
        }
    }

    /// <summary>
    /// Returns the topology of a cell without running it. Faults whose targets depend on the run have no activation.
    /// </summary>
    public static TopologyOutcome Preview(ScenarioCell cell) =>
        cell.UserCode.Enforce(() =>
        {
            // Injecting a fault resolves its targets, so all faults start just after the drawn instant.
            SimTime start = SimTime.Zero + 2.Milliseconds;
            PlannedFault[] faults =
            [
                .. cell
                    .Faults.Where(HasFixedTargets)
                    .Select(fault => fault with { At = start, Every = null, Upon = null }),
            ];
            var options = new RunOptions { Until = start };
            using var live = new LiveRun(cell with { Faults = faults, Stops = [] }, options);
            var recorder = new TopologyRecorder(cell, live);
            live.ObserveSteps(1.Milliseconds, recorder._units.Sample);
            live.Run(options);
            return recorder.Finish(resources: null) with { Activity = null };
        });

    /// <summary>Returns the members of a cell with their facts, as a run would start. No event runs.</summary>
    public static IReadOnlyList<TopologyMember> Describe(ScenarioCell cell)
    {
        // Deploying a program would start it, so only its options describe such a cell.
        if (cell.HasPrograms || cell.Isolation == Isolation.Machine)
        {
            return new TopologyMembers(cell, [], []).Describe(cell, new Dictionary<string, ShardLayout[]>());
        }

        return ScratchThread.Run(() =>
            cell.UserCode.Enforce(() =>
            {
                using var live = new LiveRun(cell, new RunOptions());
                return new TopologyRecorder(cell, live)._described;
            })
        );
    }

    /// <summary>Returns everything recorded so far.</summary>
    /// <param name="resources">The samples of the resources, or null if none were taken.</param>
    public TopologyOutcome Finish(ResourceHistory? resources)
    {
        HashSet<string> regions = [.. _cell.Options.Topology.Regions.Select(region => region.Key)];
        TopologyCall[] calls = [.. _members.Calls, .. ObservedCalls().Except(_members.Calls)];
        return new TopologyOutcome(
            [
                .. from node in _live.World.Topology.Nodes
                select new TopologyNode(
                    node.Name,
                    regions.Contains(node.Place.Region) ? node.Place : null,
                    node.IsClient
                )
                {
                    Outages = _units.IsSpare(node) ? [] : [.. node.Outages],
                },
            ],
            [
                .. _described.Select(
                    (member, index) =>
                        member with
                        {
                            LeaderRole = _leaderRoles.GetValueOrDefault(index, member.LeaderRole),
                            Facts = HasRecognizedRetry(member.Name)
                                ? [.. member.Facts, RetryFact]
                                : member.Facts,
                        }
                ),
            ],
            calls,
            [.. _cell.Faults.Select(ToFault)],
            [.. _units.ToUnits().Concat(ClientUnits())]
        )
        {
            Activity = _activity.Finish(calls, resources?.EverFull ?? []),
            Busiest = resources?.Busiest,
            ShardByProcess = _live
                .World.Processes.Where(process => process.Shard is not null)
                .GroupBy(_members.Of)
                .Where(replicas => replicas.Any(process => process.Shard > 0))
                .SelectMany(replicas => replicas)
                .DistinctBy(process => process.Name, StringComparer.Ordinal)
                .ToDictionary(
                    process => process.Name,
                    process => process.Shard!.Value,
                    StringComparer.Ordinal
                ),
        };
    }

    private Dictionary<string, ShardLayout[]> ReadLayouts()
    {
        _units.Sample();
        return _units
            .ToUnits()
            .GroupBy(unit => _members.All[unit.Member].Name, StringComparer.Ordinal)
            .ToDictionary(
                units => units.Key,
                units => ReplicaLayout.Of(_live.World, units.Key, units),
                StringComparer.Ordinal
            );
    }

    private TopologyFault ToFault(PlannedFault fault) =>
        new(fault.Id, fault.Kind.Name, ActivationsOf(fault))
        {
            Roles = _roles.Of(fault.Id),
            LoadFactor = (fault.Options as LoadSpikeOptions)?.Factor,
            Triggers = (fault.Upon?.Signal, fault.EndsUpon),
            Delay = (
                fault.Options switch
                {
                    ReplicationLagOptions lag => lag.Add,
                    AddedLatencyOptions latency => latency.Add,
                    DiskLatencyOptions disk => disk.Add,
                    SlowServiceOptions slow => Distribution.Constant(slow.Add.Nanoseconds),
                    _ => null,
                }
            )?.Describe(nanoseconds => new SimDuration(nanoseconds).ToString()),
        };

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
        let caller = _members.Of(link.Caller)
        let target = _members.Of(link.Target)
        where caller is not null && target is not null && caller != target && !link.Caller.Node.IsClient
        select new TopologyCall(caller.Value, target.Value, CallRole.Request);

    private IEnumerable<TopologyUnit> ClientUnits() =>
        from client in _live.Workloads.SelectMany(workload => workload.Clients).DistinctBy(one => one.Node)
        let member = _members.Of(client)
        where member is not null && client.Node.IsClient
        select new TopologyUnit(member.Value, Shard: null, client.Node.Index, [new UnitState { Total = 1 }]);

    private void Observe(ScheduledFault scheduled)
    {
        List<TopologyLink[]> activations = _linksByFault[scheduled.Plan.Id] = [];
        scheduled.Injected += fault =>
        {
            if (activations.Count < ActivationsMax)
            {
                _units.Sample();
                activations.Add([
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
                ]);
            }
        };
    }

    private FaultActivation[] ActivationsOf(PlannedFault plan) =>
        [
            .. from scheduled in _live.Faults
            where scheduled.Plan.Id == plan.Id
            from activation in scheduled.Hits.Zip(_linksByFault[plan.Id], (hit, links) =>
                (Hit: hit, Links: links)
            )
            let member = _members.FindComponent(activation.Hit.Component ?? "")
                ?? _members.FindWorkload(activation.Hit.Workload ?? "")
            select activation.Links.Length > 0
                ? new FaultActivation([], [], activation.Links)
                : new FaultActivation(
                    [.. IndexesOf(activation.Hit.Nodes).Order()],
                    member is null ? [] : [member.Value],
                    []
                )
                {
                    Shards =
                    [
                        .. (activation.Hit.ShardProcesses ?? [])
                            .Select(process => process.Shard)
                            .OfType<int>()
                            .Distinct()
                            .Order(),
                    ],
                },
        ];

    private bool HasRecognizedRetry(string component) =>
        StoreSessions.HasSeenRetry(_live.World, component)
        && ComponentGraph.Find(_cell.Components, component)?.Options is IKeyStoreOptions { Product: null };
}
