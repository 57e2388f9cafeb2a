using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Components.Transactions;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Scenarios.Auditing;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>Classifies a packet by its message and by the components at its ends, wherever they run.</summary>
internal sealed class ComponentTraffic(ScenarioCell cell, DataPaths paths) : TrafficClassifier
{
    private readonly Dictionary<(FlowNode Caller, FlowNode Callee), bool> _calls = [];

    public override bool IsReplication(in Packet packet)
    {
        if (
            OwnerOf(packet.Source) is not { } source
            || OwnerOf(packet.Target) is not { } target
            || Involves(packet, "application")
            || IsControl(packet)
        )
        {
            return false;
        }

        return source == target
            ? !IsCall(packet.Message) && (MayReplicate(source) || packet.Message is RaftMessage)
            : Involves(packet, "relay") || Follows(target, source);
    }

    public override ProcessRef? CalleeOf(in Packet packet)
    {
        if (
            OwnerOf(packet.Source) is not { } source
            || OwnerOf(packet.Target) is not { } target
            || source == target
            || packet.Message is IProbeMessage
            || Involves(packet, "name-server")
        )
        {
            return null;
        }

        return Calls(source, target) ? packet.Target
            : Calls(target, source) ? packet.Source
            : null;
    }

    /// <summary>Returns whether a packet belongs to a failover, a membership protocol or a lease.</summary>
    private static bool IsControl(in Packet packet) =>
        packet.Message is IControlMessage or IProbeMessage
        || packet.Source.IsControlPlane
        || packet.Target.IsControlPlane;

    /// <summary>Returns false for a built-in kind without data, such as a cluster.</summary>
    private static bool MayReplicate(FlowNode component) =>
        component.Plan.Kind is not { IsBuiltIn: true, HoldsData: false, Programs: null };

    private static bool IsCall(object message) =>
        message is KvRequest or KvReply or TransactionRequest or TransactionReply or ICallMessage;

    private static bool Involves(in Packet packet, string role) =>
        string.Equals(packet.Source.World.Roles.Of(packet.Source), role, StringComparison.Ordinal)
        || string.Equals(packet.Target.World.Roles.Of(packet.Target), role, StringComparison.Ordinal);

    /// <summary>Returns whether a component receives the changes of a store, as a consumer group does.</summary>
    private static bool Follows(FlowNode follower, FlowNode store) =>
        store.Relays.Exists(relay => relay.Owner == follower);

    private FlowNode? OwnerOf(ProcessRef process) =>
        !process.Node.IsClient && process.Owner?.Component is { } name ? paths.Flows.Find(name) : null;

    private bool Calls(FlowNode from, FlowNode to)
    {
        if (!_calls.TryGetValue((from, to), out bool calls))
        {
            _calls[(from, to)] = calls =
                HandlesRequests(from)
                && HandlesRequests(to)
                && ComponentGraph
                    .ReachableFrom(cell.Components, from.Name)
                    .Contains(to.Name, StringComparer.Ordinal);
        }

        return calls;
    }

    /// <summary>Returns false for a component that only controls or monitors others, such as a cluster.</summary>
    private static bool HandlesRequests(FlowNode component) =>
        component.Deployed.IsService
        || component.Plan.Kind.HoldsData
        || component.Forwards.Count > 0
        || component.Plan.Kind.WriteFlows(component.Plan.Options, component.Name).Count > 0;
}
