using Simulation.Components.Consumers;
using Simulation.Components.Placement;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Format;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Real.Faults;

/// <summary>How a node of a real system is to be from an instant on.</summary>
/// <param name="At">The instant.</param>
/// <param name="Component">The component whose place the system takes.</param>
/// <param name="Member">The node of the scenario.</param>
/// <param name="Node">Whether its machine runs, stands still, or is down.</param>
/// <param name="Ways">The way of the clients of each region.</param>
internal sealed record Turn(
    SimTime At,
    string Component,
    string Member,
    NodeState Node,
    IReadOnlyDictionary<string, WayState> Ways
)
{
    /// <summary>The node of the script in whose place it is hurt; null for its own.</summary>
    public string? Part { get; init; }

    /// <summary>Whether all of the machine is down, so that nothing answers, not even to say no.</summary>
    public bool IsSilent { get; init; }

    /// <summary>Whether its disk is empty since it is back.</summary>
    public bool IsEmpty { get; init; }

    /// <summary>The links that bring it the packets of the other members, by their names.</summary>
    public IReadOnlyDictionary<string, WayState> Links { get; init; } = new Dictionary<string, WayState>();

    /// <summary>Whether a role is meant: the first node stands for whoever really leads.</summary>
    public bool IsOfLeader { get; init; }

    /// <summary>Whether nothing is wrong with it.</summary>
    public bool IsWhole =>
        Node == NodeState.Up && Ways.Values.Concat(Links.Values).All(way => way == WayState.Whole);
}

/// <summary>Where a member of a group of consumers lives that takes from a real queue.</summary>
/// <param name="Group">The group's component.</param>
/// <param name="Member">Its number there.</param>
/// <param name="Node">The node of the scenario.</param>
internal sealed record ConsumerPlace(string Group, int Member, string Node);

/// <summary>
/// What the faults of a scenario do to nodes and ways, and when: found out in a simulated world in which nothing
/// but them happens, so that they are the same in both worlds, chance included.
/// </summary>
internal sealed class FaultScript
{
    /// <summary>How often the world is looked at: a fault begins and ends as exactly as that.</summary>
    private static readonly SimDuration Step = 5.Milliseconds;

    private readonly World _world;
    private readonly IReadOnlyList<ScheduledFault> _faults;
    private readonly List<(string Component, ProcessRef Member)> _members = [];
    private readonly Dictionary<string, ProcessRef> _clients = [];
    private readonly List<Turn> _turns = [];
    private readonly Dictionary<string, string> _queues = new(StringComparer.Ordinal);
    private readonly HashSet<string> _watched = new(StringComparer.Ordinal);
    private IReadOnlyList<PacketRule> _rules = [];

    private FaultScript(World world, ScenarioCell cell)
    {
        _world = world;
        TopologyBuilder.Build(world, cell.Options.Topology);
        bool isOfBackups = cell.Faults.Any(fault =>
            fault.Options is NodeTarget target && target.Roles.Any(role => role is "primary" or "backup")
        );
        (string leader, string follower) = isOfBackups ? ("primary", "backup") : ("leader", "replica");
        foreach ((string component, RealOptions options) in cell.Options.Real)
        {
            if (options is { Route: RealRoute.Sentinel, Network: RealNetwork.Loopback })
            {
                _watched.Add(component);
            }

            foreach ((string name, _) in options.Nodes)
            {
                // One is as good as another until the real ones say who leads.
                string role = name == options.Nodes[0].Key ? leader : follower;
                Node node = world.Topology.Nodes.First(one => one.Name == name);
                _members.Add(
                    (component, world.Deploy(node, $"{component}@{name}", () => new Standing(role)))
                );
            }
        }

        foreach (PlannedComponent component in cell.Components)
        {
            if (
                component.Options is ConsumersOptions options
                && cell.Options.Real.Any(one => one.Key == options.Of)
            )
            {
                Place(component.Name, options);
            }
        }

        foreach (
            ClientGroup group in cell
                .Workloads.SelectMany(workload => WorkloadPlanner.Plan(cell, workload).Clients)
                .DistinctBy(group => group.Place.Region)
        )
        {
            string region = group.Place.Region;
            Node node = world.Topology.AddNode("client-" + region, group.Place, isClient: true);
            _clients.Add(region, world.Deploy(node, node.Name, () => new Standing("client")));
        }

        SimTime? healAt = cell.Options.Liveness is { } liveness ? SimTime.Zero + liveness.HealAt : null;
        _faults =
        [
            .. cell.Faults.Select(fault => ScheduledFault.Schedule(world, Bounded(fault, cell), healAt)),
        ];
    }

    /// <summary>Who takes from real queues.</summary>
    public List<ConsumerPlace> Consumers { get; } = [];

    /// <summary>What happens, in order; whatever is not named is whole.</summary>
    public IReadOnlyList<Turn> Turns => _turns;

    /// <summary>What is told of each fault, in the order of the file.</summary>
    public IReadOnlyList<FaultOutcome> Outcomes { get; private set; } = [];

    /// <summary>Finds out what the faults of a scenario do.</summary>
    public static FaultScript Of(ScenarioCell cell)
    {
        using World world = Simulator.Current.CreateWorld(cell.Seed);
        var script = new FaultScript(world, cell);
        for (SimTime now = SimTime.Zero; cell.Faults.Count > 0 && now < cell.End; now += Step)
        {
            world.RunUntil(now);
            script.Look(now);
        }

        script.Outcomes = [.. script._faults.Select(fault => Outcome(fault))];
        return script;
    }

    private static PlannedFault Bounded(PlannedFault fault, ScenarioCell cell) =>
        fault with
        {
            Kind = WayProbe.StandIn(fault.Kind),
            Until = fault.Until < cell.End ? fault.Until : cell.End,
        };

    /// <summary>Puts members where the simulated world has them.</summary>
    private void Place(string group, ConsumersOptions options)
    {
        _queues.Add(group, options.Of);
        Node[] nodes = _world.Topology.ServersIn(options.RunsOn);
        Node[] homes = ReplicaPlacement.ChooseInstances(nodes, options.Members, options.Placement);
        for (int member = 0; member < options.Members; member++)
        {
            Node node = homes[member];
            Consumers.Add(new ConsumerPlace(group, member, node.Name));
            if (member < nodes.Length)
            {
                _members.Add(
                    (group, _world.Deploy(node, $"{group}@{node.Name}", () => new Standing("consumer")))
                );
            }
        }
    }

    private void Look(SimTime now)
    {
        bool isSame = ReferenceEquals(_rules, _world.Network.Rules);
        _rules = _world.Network.Rules;
        WayProbe probe = new(_rules, IsRejecting() ? Passage.Refused : Passage.Cut);
        foreach ((string component, ProcessRef system) in _members)
        {
            Turn? last = _turns.FindLast(turn =>
                turn.Component == component && turn.Member == system.Node.Name
            );
            Dictionary<string, WayState> ways = new(StringComparer.Ordinal);
            foreach ((string region, ProcessRef client) in _clients.Concat(PeersOf(component, system)))
            {
                WayState way = probe.Stream(client, system);
                WayState before = last?.Ways[region] ?? WayState.Whole;

                // While the rules stay, only what passes or not can change; delays are drawn anew with each look.
                ways[region] = isSame && way.Passage == before.Passage ? before : way;
            }

            Dictionary<string, WayState> links = new(StringComparer.Ordinal);
            foreach (ProcessRef peer in IsProxied(component) ? [] : Others(component, system))
            {
                WayState before = last?.Links[peer.Node.Name] ?? WayState.Whole;
                links[peer.Node.Name] = probe.Packets(peer, system, isSame ? before : null);
            }

            Node node = system.Node;
            bool isChanged =
                node.State != (last?.Node ?? NodeState.Up)
                || links.Any(link => link.Value != (last?.Links[link.Key] ?? WayState.Whole))
                || ways.Any(way => way.Value != (last?.Ways[way.Key] ?? WayState.Whole));
            if (isChanged)
            {
                _turns.Add(
                    new Turn(now, component, node.Name, node.State, ways)
                    {
                        Links = links,
                        IsSilent = node.IsSilent,
                        IsEmpty = system.Living is Standing { HasForgotten: true },
                        IsOfLeader = _faults.Any(IsAtLeader) && !_faults.Any(fault => Names(fault, node)),
                    }
                );
            }
        }
    }

    /// <summary>Whether its nodes reach others through proxies: consumers, and Redis on loopback.</summary>
    private bool IsProxied(string component) =>
        _queues.ContainsKey(component) || _watched.Contains(component);

    /// <summary>The nodes that a node reaches through proxies.</summary>
    private IEnumerable<KeyValuePair<string, ProcessRef>> PeersOf(string component, ProcessRef system) =>
        IsProxied(component)
            ? Others(_queues.GetValueOrDefault(component, component), system)
                .Select(peer => KeyValuePair.Create(PeerGate.KeyOf(peer.Node.Name), peer))
            : [];

    private IEnumerable<ProcessRef> Others(string component, ProcessRef system) =>
        _members.Where(one => one.Component == component && one.Member != system).Select(one => one.Member);

    /// <summary>Whether a fault is in force that is aimed at a role.</summary>
    private static bool IsAtLeader(ScheduledFault fault) =>
        fault.Activations is [.., (_, null)]
        && (
            fault.Plan.Kind == LeaderKill.Kind
            || fault.Plan.Options
                is NodeTarget { Roles.Count: > 0 }
                    or PartitionOptions { Shape: PartitionShape.LeaderAndFollower }
        );

    /// <summary>Whether a fault is in force that names a node.</summary>
    private static bool Names(ScheduledFault fault, Node node) =>
        fault.Activations is [.., (_, null)]
        && !IsAtLeader(fault)
        && fault.Plan.Options is NodeTarget target
        && target.Nodes.Contains(node.Name);

    private bool IsRejecting() =>
        _faults.Any(fault =>
            fault.Plan.Kind.Name == Reject.Kind.Name && fault.Activations is [.., (_, null)]
        );

    private static FaultOutcome Outcome(ScheduledFault fault)
    {
        SimTime start = fault.Activations.Count > 0 ? fault.Activations[0].Start : fault.Plan.At;
        return new FaultOutcome(
            fault.Plan.Id,
            fault.Plan.Kind.Name,
            start,
            fault.Activations is [.., (_, { } end)] ? end : null,
            fault.Target,
            "",
            TouchedNothing: false
        )
        {
            Activations = [.. fault.Activations],
            Class = fault.Plan.Kind.Class,
        };
    }

    /// <summary>Is there to be hurt.</summary>
    private sealed class Standing(string role) : Process
    {
        /// <summary>Whether nothing is on its disk of what it wrote when it first lived.</summary>
        public bool HasForgotten { get; private set; }

        protected override void OnStart()
        {
            TakeRole(role);
            DiskCell<bool> written = Disk.OpenCell("written", false);
            HasForgotten = !written.Value;
            written.Value = true;
            Disk.Sync();
        }

        protected override void OnSynced(long ticket)
        {
            // From now on it is known.
        }

        protected override void OnMessage(ProcessRef source, object message)
        {
            // Nobody asks for more than whether it would arrive.
        }
    }
}
