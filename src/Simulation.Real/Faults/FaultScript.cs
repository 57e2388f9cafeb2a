using Simulation.Components.Placement;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Messaging.Consumers;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Real.Faults;

/// <summary>The required state of a real node from a given time on.</summary>
/// <param name="At">The time of the change.</param>
/// <param name="Component">The component that the system replaces.</param>
/// <param name="Member">The scenario node.</param>
/// <param name="Node">Whether the node is up, paused or down.</param>
/// <param name="ProxyLinks">The state of the link from each place with clients or proxied peer.</param>
internal sealed record NodeStateChange(
    SimTime At,
    string Component,
    string Member,
    NodeState Node,
    IReadOnlyDictionary<string, LinkState> ProxyLinks
)
{
    /// <summary>The scripted node whose fault this node receives, or null if the fault is its own.</summary>
    public string? ScriptedNode { get; init; }

    /// <summary>
    /// Whether the whole machine is down, so that connections time out instead of being refused.
    /// </summary>
    public bool IsMachineDown { get; init; }

    /// <summary>Whether the node restarted with an empty disk.</summary>
    public bool IsWiped { get; init; }

    /// <summary>The state of the inbound link from each other node, by node name.</summary>
    public IReadOnlyDictionary<string, LinkState> Links { get; init; } = new Dictionary<string, LinkState>();

    /// <summary>Whether the fault targets a role. The first node then represents the actual leader.</summary>
    public bool TargetsLeader { get; init; }

    /// <summary>Whether the node is up and all its links are healthy.</summary>
    public bool IsHealthy =>
        Node == NodeState.Up
        && ProxyLinks.Values.Concat(Links.Values).All(state => state == LinkState.Healthy);
}

/// <summary>The placement of a consumer of a real queue.</summary>
/// <param name="Group">The consumer group's component.</param>
/// <param name="Member">The consumer's index in the group.</param>
/// <param name="Node">The scenario node.</param>
internal sealed record ConsumerPlacement(string Group, int Member, string Node);

/// <summary>
/// The timeline of node and link states that a scenario's faults produce. It is recorded from a simulation
/// that contains only the faults, so the real run makes the same random choices as the simulated run.
/// </summary>
internal sealed class FaultScript
{
    /// <summary>The sampling interval, which is also the precision of fault start and end times.</summary>
    private static readonly SimDuration SampleInterval = 5.Milliseconds;

    private readonly World _world;
    private readonly IReadOnlyList<ScheduledFault> _faults;
    private readonly List<(string Component, ProcessRef Member)> _members = [];
    private readonly Dictionary<string, ProcessRef> _clientsByPlace = [];
    private readonly List<NodeStateChange> _changes = [];
    private readonly Dictionary<string, string> _queues = new(StringComparer.Ordinal);
    private readonly HashSet<string> _sentinelComponents = new(StringComparer.Ordinal);
    private IReadOnlyList<PacketRule> _packetRules = [];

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
            if (options.Route == RealRoute.Sentinel && !NetworkChoice.IsUsedBy(cell, options))
            {
                _sentinelComponents.Add(component);
            }

            foreach ((string name, _) in options.Nodes)
            {
                // The first node represents the leader until the real run finds the actual one.
                string role = name == options.Nodes[0].Key ? leader : follower;
                Node node = world.Topology.Nodes.First(one => one.Name == name);
                _members.Add(
                    (component, world.Deploy(node, $"{component}@{name}", () => new FaultTarget(role)))
                );
                world.Roles.Declare(_members[^1].Member, leader);
            }
        }

        foreach (PlannedComponent component in cell.Components)
        {
            if (
                component.Options is ConsumersOptions options
                && cell.Options.Real.Any(one => one.Key == options.Of)
            )
            {
                PlaceConsumers(component.Name, options);
            }
        }

        foreach (
            ClientGroup group in cell
                .Workloads.SelectMany(workload => WorkloadPlanner.Plan(cell, workload).Clients)
                .DistinctBy(group => group.Place)
        )
        {
            string place = group.Place.FullName();
            Node node = world.Topology.AddNode("client-" + place, group.Place, isClient: true);
            _clientsByPlace.Add(place, world.Deploy(node, node.Name, () => new FaultTarget("client")));
        }

        SimTime? healAt = cell.Options.Liveness is { } liveness ? SimTime.Zero + liveness.HealAt : null;
        _faults =
        [
            .. cell.Faults.Select(fault =>
                ScheduledFault.Schedule(world, ClampToRunEnd(fault, cell), healAt)
            ),
        ];
    }

    /// <summary>The consumers of real queues.</summary>
    public List<ConsumerPlacement> Consumers { get; } = [];

    /// <summary>The state changes in time order. A node is healthy until its first change.</summary>
    public IReadOnlyList<NodeStateChange> Changes => _changes;

    /// <summary>The report entry of each fault, in scenario order.</summary>
    public IReadOnlyList<FaultOutcome> Outcomes { get; private set; } = [];

    /// <summary>Simulates the scenario's faults and records their effects.</summary>
    public static FaultScript Of(ScenarioCell cell)
    {
        using World world = Simulator.Current.CreateWorld(cell.Seed);
        var script = new FaultScript(world, cell);
        for (SimTime now = SimTime.Zero; cell.Faults.Count > 0 && now < cell.End; now += SampleInterval)
        {
            world.RunUntil(now);
            script.Sample(now);
        }

        var reach = new RealFaultReach(
            cell,
            [.. script._members.Select(one => one.Member.Node)],
            [.. script.ControlledLinks(cell)],
            [.. script.ServerLinks(cell)]
        );
        script.Outcomes = [.. script._faults.Select(fault => OutcomeOf(fault, reach.FindShortfall(fault)))];
        return script;
    }

    private static PlannedFault ClampToRunEnd(PlannedFault fault, ScenarioCell cell) =>
        fault with
        {
            Kind = LinkProbe.ForProbing(fault.Kind),
            Until = fault.Until < cell.End ? fault.Until : cell.End,
        };

    /// <summary>Places a group's consumers on the same nodes as the simulated run does.</summary>
    private void PlaceConsumers(string group, ConsumersOptions options)
    {
        _queues.Add(group, options.Of);
        Node[] nodes = _world.Topology.ServersIn(options.RunsOn);
        Node[] placements = ReplicaPlacement.ChooseInstances(nodes, options.Members, options.Placement);
        for (int member = 0; member < options.Members; member++)
        {
            Node node = placements[member];
            Consumers.Add(new ConsumerPlacement(group, member, node.Name));
            if (member < nodes.Length)
            {
                _members.Add(
                    (group, _world.Deploy(node, $"{group}@{node.Name}", () => new FaultTarget("consumer")))
                );
            }
        }
    }

    private void Sample(SimTime now)
    {
        bool isSame = ReferenceEquals(_packetRules, _world.Network.Rules);
        _packetRules = _world.Network.Rules;
        LinkProbe probe = new(_packetRules, IsRejecting() ? Passage.Refused : Passage.Cut);
        foreach ((string component, ProcessRef system) in _members)
        {
            NodeStateChange? last = _changes.FindLast(change =>
                change.Component == component && change.Member == system.Node.Name
            );
            Dictionary<string, LinkState> proxyLinks = new(StringComparer.Ordinal);
            foreach ((string place, ProcessRef client) in _clientsByPlace.Concat(PeersOf(component, system)))
            {
                LinkState state = probe.ProbeConnection(client, system);
                LinkState before = last?.ProxyLinks[place] ?? LinkState.Healthy;

                // Each probe draws new delays. If the rules are unchanged, only a change of passage is a new
                // state.
                proxyLinks[place] = isSame && state.Passage == before.Passage ? before : state;
            }

            Dictionary<string, LinkState> links = new(StringComparer.Ordinal);
            foreach (ProcessRef peer in IsProxied(component) ? [] : OtherMembers(component, system))
            {
                LinkState before = last?.Links[peer.Node.Name] ?? LinkState.Healthy;
                links[peer.Node.Name] = probe.ProbeOneWay(peer, system, isSame ? before : null);
            }

            Node node = system.Node;
            bool isChanged =
                node.State != (last?.Node ?? NodeState.Up)
                || links.Any(link => link.Value != (last?.Links[link.Key] ?? LinkState.Healthy))
                || proxyLinks.Any(state => state.Value != (last?.ProxyLinks[state.Key] ?? LinkState.Healthy));
            if (isChanged)
            {
                _changes.Add(
                    new NodeStateChange(now, component, node.Name, node.State, proxyLinks)
                    {
                        Links = links,
                        IsMachineDown = node.IsMachineDown,
                        IsWiped = system.CurrentProcess is FaultTarget { IsWipedAtStart: true },
                        TargetsLeader =
                            _faults.Any(TargetsRole) && !_faults.Any(fault => TargetsNode(fault, node)),
                    }
                );
            }
        }
    }

    /// <summary>
    /// Returns whether a component's nodes reach their peers through proxies, as consumers and Redis on
    /// loopback do.
    /// </summary>
    private bool IsProxied(string component) =>
        _queues.ContainsKey(component) || _sentinelComponents.Contains(component);

    /// <summary>Returns the peers that a node reaches through proxies.</summary>
    private IEnumerable<KeyValuePair<string, ProcessRef>> PeersOf(string component, ProcessRef system) =>
        IsProxied(component)
            ? OtherMembers(_queues.GetValueOrDefault(component, component), system)
                .Select(peer => KeyValuePair.Create(PeerProxy.KeyOf(peer.Node.Name), peer))
            : [];

    /// <summary>Returns the links on which the real run can inject network faults.</summary>
    private IEnumerable<(Node, Node)> ControlledLinks(ScenarioCell cell) =>
        from one in _members
        let hasOwnNetwork = cell.Options.Real.Any(real =>
            real.Key == one.Component && NetworkChoice.IsUsedBy(cell, real.Value)
        )
        from peer in _clientsByPlace
            .Concat(PeersOf(one.Component, one.Member))
            .Select(entry => entry.Value)
            .Concat(hasOwnNetwork ? OtherMembers(one.Component, one.Member) : [])
        select (one.Member.Node, peer.Node);

    /// <summary>Returns the links between real servers. The user's own program may call any other system.</summary>
    private IEnumerable<(Node, Node)> ServerLinks(ScenarioCell cell) =>
        from system in cell.Options.Real
        from other in cell.Options.Real
        where system.Key == other.Key || system.Value.Speaks is RealLanguage.Http or RealLanguage.Custom
        from one in _members.Where(member => member.Component == system.Key)
        from peer in OtherMembers(other.Key, one.Member)
        where peer.Node != one.Member.Node
        select (one.Member.Node, peer.Node);

    private IEnumerable<ProcessRef> OtherMembers(string component, ProcessRef system) =>
        _members.Where(one => one.Component == component && one.Member != system).Select(one => one.Member);

    /// <summary>Returns whether a fault is active and targets a role.</summary>
    private static bool TargetsRole(ScheduledFault fault) =>
        fault.Activations is [.., (_, null)]
        && (
            fault.Plan.Kind == LeaderKill.Kind
            || fault.Plan.Options
                is NodeTarget { Roles.Count: > 0 }
                    or PartitionOptions { Shape: PartitionShape.LeaderAndFollower }
        );

    /// <summary>Returns whether a fault is active and targets a node by name.</summary>
    private static bool TargetsNode(ScheduledFault fault, Node node) =>
        fault.Activations is [.., (_, null)]
        && !TargetsRole(fault)
        && fault.Plan.Options is NodeTarget target
        && target.Nodes.Contains(node.Name);

    private bool IsRejecting() =>
        _faults.Any(fault =>
            fault.Plan.Kind.Name == Reject.Kind.Name && fault.Activations is [.., (_, null)]
        );

    private static FaultOutcome OutcomeOf(ScheduledFault fault, FaultShortfall? shortfall)
    {
        SimTime start = fault.Activations.Count > 0 ? fault.Activations[0].Start : fault.Plan.At;
        bool isMissed = shortfall is { Kind: not ShortfallKind.Unfinished };
        return new FaultOutcome(
            fault.Plan.Id,
            fault.Plan.Kind.Name,
            start,
            fault.Activations is [.., (_, { } end)] ? end : null,
            fault.Target,
            isMissed ? $"{FaultEffect.EmptyLine}: {shortfall!.Reason}" : "injected into the real system",
            TouchedNothing: isMissed
        )
            .WithActivations(fault)
            .WithStatus(shortfall);
    }

    /// <summary>An idle process that serves as the target of faults.</summary>
    private sealed class FaultTarget(string role) : Process
    {
        /// <summary>Whether the process started with an empty disk.</summary>
        public bool IsWipedAtStart { get; private set; }

        protected override void OnStart()
        {
            TakeRole(role);
            DiskCell<bool> written = Disk.OpenCell("written", false);
            IsWipedAtStart = !written.Value;
            written.Value = true;
            Disk.Sync();
        }

        protected override void OnSynced(long ticket)
        {
            // The marker is now durable.
        }

        protected override void OnMessage(ProcessRef source, object message)
        {
            // Probes only evaluate packet rules, so no message needs handling.
        }
    }
}
