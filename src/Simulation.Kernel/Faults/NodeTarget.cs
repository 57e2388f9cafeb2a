using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;

namespace Simulation.Kernel.Faults;

/// <summary>How many of the matching nodes a fault selects.</summary>
public enum TargetMode
{
    /// <summary>All matching nodes.</summary>
    All,

    /// <summary>One random node.</summary>
    One,

    /// <summary>The number of random nodes set by <c>value</c>.</summary>
    Fixed,

    /// <summary>The percentage of random nodes set by <c>percent</c>, rounded down.</summary>
    FixedPercent,

    /// <summary>A random number of nodes, up to the percentage set by <c>percent</c>.</summary>
    RandomMaxPercent,
}

/// <summary>Whether a fault in a zone, region or cloud affects the clients located there.</summary>
public enum ClientFate
{
    /// <summary>The fault affects the clients like any other node.</summary>
    Struck,

    /// <summary>The clients keep running, as if they were remote users.</summary>
    Spared,
}

/// <summary>
/// The options that select the nodes that a fault targets. Each key narrows the selection. With no keys, all
/// nodes except client nodes match.
/// </summary>
public abstract record NodeTarget : IValidatedOptions
{
    [Option("Selects nodes by name.", Names = NameKind.Node)]
    [AlsoWritten("node")]
    public IReadOnlyList<string> Nodes { get; init; } = [];

    [Option("The regions whose nodes are selected.", Names = NameKind.Region)]
    [AlsoWritten("region")]
    public IReadOnlyList<string> Regions { get; init; } = [];

    [Option("The zones whose nodes are selected.", Names = NameKind.Zone)]
    [AlsoWritten("zone")]
    public IReadOnlyList<string> Zones { get; init; } = [];

    [Option("The clouds whose nodes are selected.", Names = NameKind.Cloud)]
    [AlsoWritten("cloud")]
    public IReadOnlyList<string> Clouds { get; init; } = [];

    [Option(
        "Selects the nodes that hold a replica of these shards, such as db.3. With 'roles', only the "
            + "nodes that have one of those roles in the shard."
    )]
    [AlsoWritten("shard")]
    public IReadOnlyList<string> Shards { get; init; } = [];

    [Option(
        "Selects nodes by their role when the fault starts. Stores: leader, replica, primary, "
            + "backup, witness, arbiter, storage, head, tail. Message brokers: controller. Sharded "
            + "databases: server. Caches "
            + "and derived stores: cache, application, relay. Clusters: control-plane, store-leader. "
            + "Pipelines: master, worker, sink. Others: client, lock-holder, "
            + "map-keeper, name-server, member, operator. Actors: leader, follower, candidate. "
            + "With 'upon' or 'ends-upon', trigger is the node on which that "
            + "trigger last occurred. leader and primary are synonyms, unless the other keys select components "
            + "with both roles. standby and secondary select the other replicas of any component that has a leader. So "
            + "does a list of only replica, backup or follower, if no component has them and the fault "
            + "is not optional.",
        Names = NameKind.Role
    )]
    [AlsoWritten("role")]
    public IReadOnlyList<string> Roles { get; init; } = [];

    [Option(
        "Whether the fault affects clients in the selected regions, zones and clouds. With 'struck' "
            + "it does, and clients that are down send no requests and do not count toward availability. "
            + "With 'spared' they keep sending requests. The clients of a region are in none of its zones."
    )]
    public ClientFate Clients { get; init; }

    [Option("How many of the matching nodes are selected.")]
    public TargetMode Mode { get; init; } = TargetMode.All;

    [Option(
        "The number of nodes to select with mode: fixed.",
        Min = "1",
        Default = "1",
        SuggestedFor = "count"
    )]
    public int? Value { get; init; }

    [Option(
        "The percentage of nodes to select with mode: fixed-percent or random-max-percent.",
        Min = "0%",
        Max = "100%",
        Default = "100%"
    )]
    public Ratio? Percent { get; init; }

    /// <summary>Whether the fault may be meant for other designs, and so gets no synonym for a standby.</summary>
    internal bool HasLiteralRoles { get; init; }

    /// <summary>The component that a selected node must run, or null for any.</summary>
    private protected virtual string? Host => null;

    /// <inheritdoc/>
    public virtual IEnumerable<(string Key, string Message)> Validate()
    {
        if (Value is not null && Mode != TargetMode.Fixed)
        {
            yield return ("value", "'value' sets the number of nodes and requires mode: fixed");
        }

        if (Percent is not null && Mode is not (TargetMode.FixedPercent or TargetMode.RandomMaxPercent))
        {
            yield return (
                "percent",
                "'percent' sets the percentage of nodes and requires mode: fixed-percent or "
                    + "random-max-percent; for a percentage of messages or syncs, use 'loss' or 'share'"
            );
        }
    }

    /// <summary>
    /// Returns the selected nodes in index order. Uses the random stream only if the mode requires a choice.
    /// </summary>
    public IReadOnlyList<Node> Select(World world, RandomStream random) =>
        SelectByMode(FindMatches(world), random);

    /// <summary>Returns the nodes from which the mode selects.</summary>
    internal List<Node> FindMatches(World world)
    {
        string[] roles = RolesIn(world);
        return [.. world.Topology.Nodes.Where(node => Matches(world, node, roles))];
    }

    /// <summary>Returns a random subset of the size set by the mode, in the original order.</summary>
    internal IReadOnlyList<T> SelectByMode<T>(List<T> matching, RandomStream random)
    {
        int count = Mode switch
        {
            TargetMode.All => matching.Count,
            TargetMode.One => Math.Min(1, matching.Count),
            TargetMode.Fixed => Math.Min(Value ?? 1, matching.Count),
            TargetMode.FixedPercent => PercentOf(matching.Count),
            TargetMode.RandomMaxPercent => random.NextBelow(PercentOf(matching.Count) + 1),
        };
        var selected = new List<T>(matching);
        while (selected.Count > count)
        {
            selected.RemoveAt(random.NextBelow(selected.Count));
        }

        return selected;
    }

    /// <summary>Whether any node selection key is set.</summary>
    protected bool Selects =>
        Nodes.Count + Regions.Count + Zones.Count + Clouds.Count + Shards.Count + Roles.Count > 0;

    /// <summary>Returns whether a node matches all selection keys, given the result of <see cref="RolesIn"/>.</summary>
    internal bool Matches(World world, Node node, string[] roles)
    {
        if (roles.Length > 0 && !roles.Any(role => HasRole(world, node, role)))
        {
            return false;
        }

        return (!node.IsClient || (Selects && Clients == ClientFate.Struck))
            && (!node.IsImplicit || Roles.Count > 0 || (Selects && Mode == TargetMode.All))
            && (Shards.Count == 0 || node.Processes.Any(IsInSelectedShard))
            && (Host is null || HasReplica(world, ComponentProcesses.Of(world, Host), node, roles))
            && IsInSelectedPlace(node);
    }

    private bool HasReplica(World world, ComponentProcesses component, Node node, string[] roles) =>
        component.All.Any(process =>
            process.Node == node
            && component.IsActive(process)
            && (
                roles is []
                || Roles.Contains(FaultTrigger.Role)
                || roles.Any(role => world.Roles.Has(process, role))
            )
        );

    /// <summary>The component whose replicas or nodes the fault selects, or null for any.</summary>
    internal string? SelectedComponent => (this as IReplicaTarget)?.Service ?? Host;

    /// <summary>Returns whether a node matches the keys that do not depend on the state of the run.</summary>
    internal bool IsInSelectedPlace(Node node) =>
        Allows(Nodes, node.Name)
        && Allows(Regions, node.Place.Region)
        && (Zones.Count == 0 || Zones.Any(node.Place.IsInZone))
        && Allows(Clouds, node.Place.Cloud);

    /// <summary>Returns <see cref="Roles"/> in the terms of the processes that the other keys select.</summary>
    internal string[] RolesIn(World world)
    {
        IEnumerable<ProcessRef> scope = SelectedComponent is { } service
            ? ComponentProcesses.Of(world, service).All
            : world.Processes;
        scope = scope.Where(one =>
            IsInSelectedPlace(one.Node) && (Shards.Count == 0 || IsInSelectedShard(one))
        );
        return world.Roles.Resolve(Roles, scope, HasLiteralRoles);
    }

    private bool HasRole(World world, Node node, string role) =>
        string.Equals(role, FaultTrigger.Role, StringComparison.Ordinal) ? node == world.Roles.TriggerNode
        : Shards.Count == 0
            ? (node.IsClient && string.Equals(role, "client", StringComparison.Ordinal))
                || node.Processes.Any(process => world.Roles.Has(process, role))
        : node.Processes.Any(process => IsInSelectedShard(process) && world.Roles.Has(process, role));

    internal bool IsInSelectedShard(ProcessRef process) =>
        Shards.Any(name => name == process.GroupName || name == process.ShardAlias);

    private static bool Allows(IReadOnlyList<string> names, string name) =>
        names.Count == 0 || names.Contains(name, StringComparer.Ordinal);

    internal int PercentOf(int count) => (int)((long)count * (Percent ?? Ratio.One).Millionths / 1_000_000);
}
