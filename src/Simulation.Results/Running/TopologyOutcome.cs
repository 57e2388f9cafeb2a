using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Results.Running;

/// <summary>The data of the player and the call graph. Nodes and members are referred to by their indexes.</summary>
/// <param name="Nodes">All nodes, including those of clients.</param>
/// <param name="Members">The workloads, each followed by the components that it reaches, and then the rest.</param>
/// <param name="Calls">The connections between members.</param>
/// <param name="Faults">The faults, in file order.</param>
/// <param name="Units">The replicas and clients, by member.</param>
internal sealed record TopologyOutcome(
    IReadOnlyList<TopologyNode> Nodes,
    IReadOnlyList<TopologyMember> Members,
    IReadOnlyList<TopologyCall> Calls,
    IReadOnlyList<TopologyFault> Faults,
    IReadOnlyList<TopologyUnit> Units
)
{
    /// <summary>What happened in each step, or null if it was not recorded.</summary>
    public ActivityOutcome? Activity { get; init; }

    /// <summary>The resource with the highest utilization over the run, or null if none was busy.</summary>
    public BusiestResource? Busiest { get; init; }

    /// <summary>The shard of each process that replicates one, by name. Single shards are left out.</summary>
    public IReadOnlyDictionary<string, int> ShardByProcess { get; init; } =
        new Dictionary<string, int>(StringComparer.Ordinal);
}

/// <summary>A node in a topology diagram.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Place">The node's location, or null if it is outside the scenario's regions.</param>
/// <param name="IsClient">Whether the node hosts clients.</param>
internal sealed record TopologyNode(string Name, Place? Place, bool IsClient)
{
    /// <summary>The periods in which the node was down. Empty for a spare, which is down until it is needed.</summary>
    public IReadOnlyList<(SimTime Start, SimTime? End)> Outages { get; init; } = [];
}

/// <summary>A workload or a component.</summary>
/// <param name="Name">The name in the scenario.</param>
/// <param name="Kind">The component's or workload's kind.</param>
/// <param name="Role">The function of the member, which selects its shape.</param>
/// <param name="Description">A summary of the deployment, such as <c>raft on n1 n2 n3</c>.</param>
internal sealed record TopologyMember(string Name, string Kind, MemberRole Role, string Description)
{
    /// <summary>The name of the member's leading role, which is <c>leader</c> or <c>primary</c>.</summary>
    public string LeaderRole { get; init; } = "leader";

    /// <summary>The product that a store models, or else the kind.</summary>
    public string Title
    {
        get => field ?? Kind;
        init;
    }

    /// <summary>What a store guarantees to all its callers, or null if that is unknown.</summary>
    public Assurance? Assurance { get; init; }

    /// <summary>How the member was built, whether or not the scenario says so.</summary>
    public IReadOnlyList<BuiltFact> Facts { get; init; } = [];
}

/// <summary>A fact with the origin of its value.</summary>
internal sealed record BuiltFact(SetupFact Fact, FactSource Source);

/// <summary>Who chose the value of a fact.</summary>
internal enum FactSource
{
    /// <summary>The scenario sets it, with the generic key or with a vendor's.</summary>
    Written,

    /// <summary>The scenario sets it, and lists it under <c>assumptions</c>.</summary>
    Assumed,

    /// <summary>An import assumed it.</summary>
    Guessed,

    /// <summary>It is a default, a product's rule, or follows from the topology.</summary>
    Default,
}

/// <summary>A resource and its mean utilization.</summary>
/// <param name="Kind">The resource's name, such as <c>workers</c>.</param>
/// <param name="Component">The component that owns it, or null for a node or link.</param>
/// <param name="Location">The node, shard or link.</param>
/// <param name="Setting">The key that determines its throughput.</param>
internal sealed record BusiestResource(
    string Kind,
    string? Component,
    string Location,
    string Setting,
    double Utilization
)
{
    /// <summary>The mean utilization of the component's other such resources if it is much lower, or null.</summary>
    public double? PeerUtilization { get; init; }
}

/// <summary>The function of a workload or component.</summary>
internal enum MemberRole
{
    Clients,
    Stateless,
    Stateful,
}

/// <summary>An arrow from one member to another.</summary>
internal sealed record TopologyCall(int From, int To, CallRole Role);

/// <summary>The meaning of an arrow between two members.</summary>
internal enum CallRole
{
    /// <summary>The source sends requests to the target.</summary>
    Request,

    /// <summary>The target consumes the messages of the source.</summary>
    Delivery,

    /// <summary>The source configures or monitors the target, outside the request path.</summary>
    Control,
}

/// <summary>A fault and the targets of its activations.</summary>
/// <param name="Id">The fault's id.</param>
/// <param name="Kind">The name of the fault kind.</param>
/// <param name="Activations">The activations, in chronological order. Empty if the fault was not injected.</param>
internal sealed record TopologyFault(string Id, string Kind, IReadOnlyList<FaultActivation> Activations)
{
    /// <summary>The factor by which the fault multiplies a request rate, or null.</summary>
    public int? LoadFactor { get; init; }

    /// <summary>The delay that the fault adds, such as <c>10s</c> or a distribution, or null.</summary>
    public string? Delay { get; init; }

    /// <summary>The roles that the first activation hit, or null if it hit no replica and cut no link.</summary>
    public FaultRoles? Roles { get; init; }

    /// <summary>The signals that start and end the fault, each null if there is none.</summary>
    public (string? Start, string? End) Triggers { get; init; }
}

/// <summary>What one activation of a fault hit.</summary>
/// <param name="Nodes">The targeted nodes. Empty if the fault targets links.</param>
/// <param name="Members">The targeted workloads and components.</param>
/// <param name="Links">The targeted links.</param>
internal sealed record FaultActivation(
    IReadOnlyList<int> Nodes,
    IReadOnlyList<int> Members,
    IReadOnlyList<TopologyLink> Links
)
{
    /// <summary>The targeted shards, if the fault spares the other shards on their nodes. Otherwise empty.</summary>
    public IReadOnlyList<int> Shards { get; init; } = [];
}

/// <summary>The network path between two sets of nodes, which a fault cuts or only degrades.</summary>
internal sealed record TopologyLink(IReadOnlySet<int> From, IReadOnlySet<int> To, bool IsOneWay, bool IsCut);

/// <summary>The replicas, pods or clients of one member, or of one of its shards, on one node.</summary>
/// <param name="States">Every change of state, in order. The unit is absent before the first.</param>
internal sealed record TopologyUnit(int Member, int? Shard, int Node, IReadOnlyList<UnitState> States);

/// <summary>The state of a unit from a time on.</summary>
/// <param name="Total">The number of instances that should be running.</param>
/// <param name="Down">The number of those that have crashed.</param>
/// <param name="Paused">The number of those that are paused.</param>
/// <param name="IsStarting">Whether the unit is an elected leader that does not serve yet.</param>
internal readonly record struct UnitState(SimTime Time, int Total, int Down, int Paused, bool IsStarting);
