using Simulation.Components.Calls;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Scripts;

/// <summary>The component whose replicas are instances of a script's class.</summary>
internal static class ScriptActors
{
    /// <summary>The catalogue entry of <c>kind: actors</c>.</summary>
    public static ComponentKind Kind { get; } = new ActorDefinition();
}

/// <summary>Defines <c>kind: actors</c>.</summary>
internal sealed class ActorDefinition : ModelDefinition<ActorOptions>
{
    private const int ReplicasMax = 100;

    public override string Name => "actors";

    public override string Summary =>
        "Your own protocol: each replica runs a JavaScript class, with peers and a disk.";

    public override string? Part => ComponentPart.Store;

    public override IReadOnlyList<string> Roles => ScriptClass.Roles;

    public override IReadOnlyList<string> Events => [ActorReplica.LeaderElected, ActorReplica.WritesLost];

    public override IReadOnlyList<Headline> Headlines =>
        [
            Headline.Total("availability", "availability").Charted(),
            Headline.EventCount("leader elections", ActorReplica.LeaderElected),
        ];

    public override IReadOnlyList<ClientLanguage> PossibleApis =>
        [ClientLanguage.Keys, ClientLanguage.Transactions];

    public override ClientLanguage ExposedApi(ActorOptions options) =>
        options.Class.Find(ScriptClass.Transaction) is null
            ? ClientLanguage.Keys
            : ClientLanguage.Transactions;

    public override CallKinds AcceptedCalls(ActorOptions options) => CallKinds.ReadsAndWrites;

    // A missing class has its own error.
    public override bool Supports(
        ActorOptions options,
        KvFunction function,
        Func<string, KvFunction, bool> dependencySupports
    ) => options.Code.Count == 0 || options.Class.Find(ScriptClass.MethodFor(function)?.Name) is not null;

    public override (IReadOnlyList<string> Places, int? Count) Replicas(ActorOptions options) =>
        (options.RunsOn, options.Replicas);

    public override IReadOnlyList<PlacementNeed> Placements(ActorOptions options) =>
        [new(options.Placement, options.RunsOn, options.Replicas, "replicas")];

    public override int DefaultNodeCount(WrittenOptions written) =>
        written.Count("replicas") ?? ComponentKind.CopiesUsual;

    public override TopologyProblem? CheckTopology(ActorOptions options, IReadOnlyList<NodeSite> nodes)
    {
        int count = nodes.Count(node => options.RunsOn.Count == 0 || options.RunsOn.Any(node.IsIn));
        return (options.Replicas ?? count) switch
        {
            > ReplicasMax => new(
                ["run"],
                $"a class can have at most {ReplicasMax} replicas, not {count}",
                "set 'replicas' or 'runs-on'"
            ),
            var needed when needed > count => new(
                ["replicas"],
                $"{needed} replicas need {needed} nodes, but only {count} can host them",
                $"add nodes, or set 'replicas' to {count}"
            ),
            _ => null,
        };
    }

    public override Component Deploy(ComponentDeployment deployment, ActorOptions options)
    {
        Node[] nodes = deployment.World.Topology.ServersIn(options.RunsOn);
        nodes = ReplicaPlacement.Choose(nodes, options.Replicas ?? nodes.Length, options.Placement);
        var group = new ActorGroup(deployment.Name, options);
        deployment.World.Install(ActorGroup.PartPrefix + deployment.Name, group);
        foreach ((int index, Node node) in nodes.Index())
        {
            options.Disk.ApplyTo(node.Device, deployment.Name);
            Queue<DiskWrite> unsynced = [];
            group.Replicas.Add(
                deployment.World.Deploy(node, $"{deployment.Name}@{node.Name}", () =>
                    new ActorReplica(group, index, unsynced)
                )
            );
        }

        string description = $"{options.Run} on {string.Join(' ', nodes.Select(node => node.Name))}";
        return new Component(deployment.Name, description, group.Replicas, deployment.Truth)
        {
            IsDataStore = true,
            RequiresWholeTransactions = true,
            HasStickySessions = true,
        };
    }

    internal override StoreAbilities? Abilities(ActorOptions options) => StoreAbilities.None;

    internal override IEnumerable<string> AbsentNames(ActorOptions options)
    {
        string[] absent =
        [
            .. Roles.Except(options.Code.SelectMany(one => one.Roles), StringComparer.Ordinal),
        ];
        return absent.Any(Kernel.Nodes.Roles.IsLeadingRole)
            ? [.. absent, ActorReplica.LeaderElected]
            : absent;
    }
}

/// <summary>The replicas of one component of kind <c>actors</c>.</summary>
internal sealed class ActorGroup(string name, ActorOptions options)
{
    public const string PartPrefix = "actors/";

    public string Name => name;

    public ActorOptions Options => options;

    public List<ProcessRef> Replicas { get; } = [];

    /// <summary>The replicas that have answered a client's read, for reports.</summary>
    public HashSet<ProcessRef> Readers { get; } = [];

    /// <summary>Whether a client has written anything but a number, so that a read may return any JSON.</summary>
    public bool HasTextValues { get; set; }

    /// <summary>Returns the replicas if they run a class, which has no ground truth. Otherwise null.</summary>
    public static ActorGroup? Of(Component component) =>
        component.Replicas is [var first, ..]
            ? first.World.Installed<ActorGroup>(PartPrefix + component.Name)
            : null;
}
