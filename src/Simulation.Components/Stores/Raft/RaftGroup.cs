using Akka.Actor;
using Simulation.Components.Products;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Stores.Raft;

/// <summary>
/// An operator's view of a Raft group, with its replicas and current voters. The initial replicas have the lowest
/// indexes, and an index is never reused.
/// </summary>
internal sealed class RaftGroup
{
    private readonly StoreDeployment _deployment;
    private readonly Func<int, RaftGroup, Process> _createReplica;
    private readonly List<ProcessRef> _replicas = [];
    private readonly List<(ProcessRef Process, Queue<MembershipPlan> Plans)> _operators = [];
    private long _membersIndex;

    /// <summary>Deploys the initial replicas and registers the group so that faults can find it.</summary>
    /// <param name="deployment">The nodes, each of which gets one replica.</param>
    /// <param name="create">Creates an incarnation of the replica at an index.</param>
    internal RaftGroup(StoreDeployment deployment, Func<int, RaftGroup, Process> create)
    {
        _deployment = deployment;
        _createReplica = create;
        Founders = deployment.Nodes.Count;
        KeyRules = deployment.KeyRules;
        Members = RaftMembers.Initial(Founders);
        foreach (Node node in deployment.Nodes)
        {
            Add(node);
        }

        deployment.World.Install(PartName(deployment.Name), this);
    }

    /// <summary>All replicas, by index. The list grows when a replica is added.</summary>
    public IReadOnlyList<ProcessRef> Replicas => _replicas;

    /// <inheritdoc cref="StoreDeployment.Changes"/>
    internal ChangeRetention Changes => _deployment.Changes;

    /// <summary>The number of initial replicas.</summary>
    public int Founders { get; }

    /// <summary>The nodes of the voters, as of the latest membership change that any replica has applied.</summary>
    public IReadOnlyList<Node> Homes => [.. Members.Voters.ToArray().Select(place => _replicas[place].Node)];

    /// <summary>Whether the membership can change. A layout and the follower-read protocol fix it.</summary>
    public bool CanChange { get; internal init; } = true;

    /// <summary>Called when a membership change is first applied.</summary>
    public Action? Changed { get; set; }

    internal KeyRules KeyRules { get; }

    /// <summary>Whether the group is one of several in its component, as a shard or a region.</summary>
    internal bool IsPartOfComponent => _deployment.Component is not null;

    internal RaftMembers Members { get; private set; }

    /// <summary>Returns the group with a name, or null.</summary>
    public static RaftGroup? In(World world, string name) => world.Installed<RaftGroup>(PartName(name));

    /// <summary>Returns the index of the replica on a node, or -1 if there is none.</summary>
    public int PlaceOn(Node node) => _replicas.FindIndex(replica => ReferenceEquals(replica.Node, node));

    /// <summary>Deploys an empty replica on a node. It cannot vote until a membership change adds it.</summary>
    /// <returns>The index of the new replica, or of the one that the node already has.</returns>
    public int Add(Node node)
    {
        int place = PlaceOn(node);
        if (place >= 0)
        {
            return place;
        }

        place = _replicas.Count;
        if (place >= Founders)
        {
            node.Device.SyncLatency = _replicas[0].Node.Device.SyncLatency;
            node.Device.WriteRate = _replicas[0].Node.Device.WriteRate;
        }

        _replicas.Add(
            _deployment.World.Deploy(node, $"{_deployment.Name}@{node.Name}", () =>
                _createReplica(place, this)
            )
        );
        return place;
    }

    /// <summary>Queues membership changes, to be carried out in order by an operator process.</summary>
    /// <param name="node">The operator's node. Its requests are subject to network faults.</param>
    /// <param name="plan">The changes. They resume after the node crashes.</param>
    public void Change(Node node, MembershipPlan plan)
    {
        int known = _operators.FindIndex(other => ReferenceEquals(other.Process.Node, node));
        if (known < 0)
        {
            known = _operators.Count;
            var plans = new Queue<MembershipPlan>();
            ProcessRef process = _deployment.World.Deploy(
                node,
                $"{_deployment.Name}.members@{node.Name}",
                () => new MembershipOperator(this, plans)
            );
            _operators.Add((process, plans));
        }

        _operators[known].Plans.Enqueue(plan);
        _operators[known].Process.Tell(new MembershipOperator.PlansChanged(), ActorRefs.NoSender);
    }

    /// <summary>Returns the index of a replica.</summary>
    internal int IndexOf(ProcessRef replica) => IndexOf(_replicas, replica);

    /// <summary>Returns the index of a replica, in constant time if the replicas were deployed together.</summary>
    internal static int IndexOf(IReadOnlyList<ProcessRef> replicas, ProcessRef replica)
    {
        int place = replica.Index - replicas[0].Index;
        if (place < 0 || place >= replicas.Count || !ReferenceEquals(replicas[place], replica))
        {
            for (
                place = replicas.Count - 1;
                place >= 0 && !ReferenceEquals(replicas[place], replica);
                place--
            ) { }
        }

        Invariant.That(place >= 0);
        return place;
    }

    /// <summary>Records that a replica has applied a membership change.</summary>
    internal void OnApplied(long index, RaftMembers members)
    {
        if (index > _membersIndex)
        {
            _membersIndex = index;
            Members = members;
            Changed?.Invoke();
        }
    }

    private static string PartName(string name) => "raft/" + name;
}
