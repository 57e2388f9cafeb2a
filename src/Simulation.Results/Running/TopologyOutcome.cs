using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Scenarios.Running;

/// <summary>The data of a topology diagram. Nodes and members are referred to by their indexes.</summary>
/// <param name="Nodes">All nodes, including those of clients.</param>
/// <param name="Members">The workloads, each followed by the components that it reaches, and then the rest.</param>
/// <param name="Calls">The connections between members.</param>
/// <param name="Faults">The faults, in file order.</param>
/// <param name="Changes">The initial state and every later change, in chronological order.</param>
internal sealed record TopologyOutcome(
    IReadOnlyList<TopologyNode> Nodes,
    IReadOnlyList<TopologyMember> Members,
    IReadOnlyList<TopologyCall> Calls,
    IReadOnlyList<TopologyFault> Faults,
    IReadOnlyList<TopologyChange> Changes
);

/// <summary>A node in a topology diagram.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="Place">The node's location, or null if it is outside the scenario's regions.</param>
/// <param name="IsClient">Whether the node hosts clients.</param>
internal sealed record TopologyNode(string Name, Place? Place, bool IsClient);

/// <summary>A workload or a component.</summary>
/// <param name="Name">The name in the scenario.</param>
/// <param name="Kind">The component's or workload's kind.</param>
/// <param name="Role">The function of the member, which selects its shape.</param>
/// <param name="Description">A summary of the deployment, such as <c>raft on n1 n2 n3</c>.</param>
internal sealed record TopologyMember(string Name, string Kind, MemberRole Role, string Description);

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
internal sealed record TopologyFault(string Id, string Kind, IReadOnlyList<FaultActivation> Activations);

/// <summary>One period in which a fault was active.</summary>
/// <param name="Start">The time of injection.</param>
/// <param name="Target">The fault's own description of the target.</param>
/// <param name="Nodes">The targeted nodes. Empty if the fault targets links.</param>
/// <param name="Members">The targeted workloads and components.</param>
/// <param name="Links">The targeted links.</param>
internal sealed record FaultActivation(
    SimTime Start,
    string Target,
    IReadOnlyList<int> Nodes,
    IReadOnlyList<int> Members,
    IReadOnlyList<TopologyLink> Links
)
{
    /// <summary>The time of repair, or null if the fault lasted to the end of the run.</summary>
    public SimTime? End { get; init; }
}

/// <summary>The network path between two sets of nodes, which a fault cuts or only degrades.</summary>
internal sealed record TopologyLink(IReadOnlySet<int> From, IReadOnlySet<int> To, bool IsOneWay, bool IsCut);

/// <summary>A new value of one quantity on one node.</summary>
/// <param name="Time">The time of the change.</param>
/// <param name="Quantity">The quantity that changed.</param>
/// <param name="Member">The member that the value belongs to. Unused for the status of a node.</param>
/// <param name="Value">The new value.</param>
internal sealed record TopologyChange(
    SimTime Time,
    TopologyQuantity Quantity,
    int Node,
    int Member,
    int Value
);

/// <summary>A quantity that changes during a run.</summary>
internal enum TopologyQuantity
{
    /// <summary>The node's <see cref="NodeStatus"/>.</summary>
    Status,

    /// <summary>The number of a member's replicas, pods or clients on the node.</summary>
    Instances,

    /// <summary>The number of those instances that a fault has crashed without their node.</summary>
    CrashedInstances,

    /// <summary>The number of those instances that a fault has paused without their node.</summary>
    PausedInstances,

    /// <summary>The number of a member's replica groups or partitions whose leader is on the node.</summary>
    Leaders,
}

/// <summary>The state of a node in a topology diagram.</summary>
internal enum NodeStatus
{
    Up,
    Down,
    Paused,

    /// <summary>The node is a spare that an autoscaler has not started, or has stopped again.</summary>
    Off,
}
