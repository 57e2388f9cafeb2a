using Simulation.Results.Running;

namespace Simulation.Reports.Setup;

/// <summary>One thing that a fault did in one run.</summary>
/// <param name="Topic">What it is about. The statements of several runs on one topic are alternatives.</param>
/// <param name="Text">The sentence without its period. The names of the designs follow it.</param>
internal sealed record RoleStatement(string Topic, string Text)
{
    /// <summary>The rest of the sentence, after the names of the designs.</summary>
    public string Rest { get; init; } = "";

    /// <summary>Whether it is the harmless alternative, which goes without saying beside another.</summary>
    public bool IsHarmless { get; init; }
}

/// <summary>Words the roles that one run's fault hit.</summary>
/// <param name="leader">Returns the word for a component's leading role.</param>
internal sealed class RoleSentences(
    TopologyOutcome topology,
    TopologyFault fault,
    Func<string, string> leader
)
{
    /// <summary>The topic of the statement on unsynced writes.</summary>
    public const string CrashTopic = "crash";

    private const int NamesMax = 3;

    private readonly FaultRoles _roles = fault.Roles!;
    private readonly bool _hasOneComponent =
        topology.Members.Count(one => one.Role != MemberRole.Clients) == 1;

    /// <summary>Returns the statements on components, then those on clients, then the kind of crash.</summary>
    public IEnumerable<RoleStatement> All()
    {
        ILookup<bool, ComponentRoles> byState = _roles.Components.ToLookup(one =>
            one.Shards > 1 || one.Leaders + one.Voters + one.Arbiter.All > 0
        );
        return
        [
            .. byState[true].Take(NamesMax).SelectMany(OfGroups),
            .. _roles.Coordinators.SelectMany(OfCoordinator),
            .. OfPeers([.. byState[false].Where(one => one.HitReplicas > 0 && !IsEvident(one))]),
            .. _roles.Workloads.Take(NamesMax).SelectMany(OfClients),
            .. OfAll(),
        ];
    }

    private static string Part(int part, int whole, string noun) =>
        part < whole ? $"{Figures.Count(part)} of {Figures.Some(whole, noun)}"
        : whole == 1 ? $"the only {noun}"
        : whole == 2 ? $"both {noun}s"
        : $"all {Figures.Some(whole, noun)}";

    private static string QuorumOf(ComponentRoles component) =>
        component.HasOtherQuorum ? "quorum" : "majority";

    /// <summary>Returns whether a group loses the quorum of its own members. An arbiter has its own sentence.</summary>
    private static bool LosesOwnQuorum(ComponentRoles component) =>
        component is { ShardsWithoutQuorum: > 0, Arbiter.All: 0 };

    private string Of(ComponentRoles component) => _hasOneComponent ? "" : $" of {component.Name}";

    /// <summary>Returns a phrase such as <c>1 of 3 nodes of cache</c>, with the noun of the setup.</summary>
    private string Instances(ComponentRoles component)
    {
        string? noun = topology
            .Members.First(one => one.Role != MemberRole.Clients && one.Name == component.Name)
            .Facts.Select(one => one.Fact.InstanceNoun)
            .FirstOrDefault(one => one is not null);
        return Part(component.HitReplicas, component.Replicas, noun ?? "replica") + Of(component);
    }

    /// <summary>Returns whether the fault's own sentence already says that it hits all of a component.</summary>
    private bool IsEvident(ComponentRoles component) =>
        component.HitReplicas == component.Replicas
        && fault.Activations is [var first, ..]
        && (
            first.Nodes.Count == 0
            || first.Members.Count > 0
            || first.Nodes.Count >= topology.Nodes.Count(node => !node.IsClient)
        );

    private IEnumerable<RoleStatement> OfGroups(ComponentRoles component)
    {
        if (component.HitReplicas > 0 && !IsEvident(component))
        {
            yield return component.Shards > 1 ? OfShards(component) : OfGroup(component);
        }

        if (component.SynchronousStandbys is { Count: > 0 } standbys)
        {
            yield return new(
                $"synchronous {component.Name}",
                standbys.Count == 1
                    ? $"The synchronous standby{Of(component)} is {standbys[0]}"
                    : $"The synchronous standbys{Of(component)} are on {Prose.List(standbys, NamesMax)}"
            );
        }

        if (component.TiedSuccessors is [var first, ..] tied)
        {
            yield return new(
                $"tie {component.Name}",
                $"Of {tied.Count} equal successors{Of(component)}, the model always picks {first}"
            );
        }

        if (component.HitsUnnamedShards)
        {
            yield return new($"sharing {component.Name}", $"The shards{Of(component)} share nodes")
            {
                Rest = "; 'placement: dedicated' gives each its own",
            };
        }

        // An arbiter on the replicas' own nodes matters only once it loses its majority.
        (int hit, int all) = component.Arbiter;
        if (hit > 0 && (component.HitVoters > 0 || 2 * hit >= all) && !IsEvident(component))
        {
            yield return new(
                $"voters {component.Name}",
                $"It hits {Part(hit, all, "node")} of the failover vote{Of(component)}"
            );
        }

        if (component.IsolatedLeaders > 0)
        {
            int isolated = component.IsolatedLeaders;
            string leaders =
                component.Leaders == 1 ? "the leader" : Part(isolated, component.Leaders, "partition leader");
            yield return new(
                $"side {component.Name}",
                $"It cuts {leaders}{Of(component)} off from all {(isolated == 1 ? "its" : "their")} followers"
            );
        }

        if (component.SplitLeaders > 0)
        {
            yield return new($"side {component.Name}", DescribeSides(component))
            {
                IsHarmless = component.MinorityLeaders == 0,
            };
        }
    }

    /// <summary>Names a coordinator's leader that is hit, or that reaches no majority.</summary>
    private IEnumerable<RoleStatement> OfCoordinator(ComponentRoles coordinator)
    {
        string subject = $"coordinator's {leader(coordinator.Name)}{Of(coordinator)}";
        if (coordinator.HitLeaders + coordinator.MinorityLeaders > 0)
        {
            yield return new(
                $"coordinator {coordinator.Name}",
                coordinator.HitLeaders > 0
                    ? $"It hits the {subject}"
                    : $"It cuts the {subject} off from a majority"
            )
            {
                Rest = "; all requests pass through that node",
            };
        }
    }

    private RoleStatement OfShards(ComponentRoles component)
    {
        string Lose(int count, string singular, string plural) =>
            component.HitShards == 1 ? $"which loses {singular}"
            : count == 1 ? $"1 loses {singular}"
            : $"{Figures.Count(count)} lose {plural}";
        List<string> losses = [];
        if (component.LostShards > 0)
        {
            losses.Add(Lose(component.LostShards, "every replica", "every replica"));
        }

        if (LosesOwnQuorum(component))
        {
            losses.Add(
                Lose(
                    component.ShardsWithoutQuorum,
                    $"its {QuorumOf(component)}",
                    $"their {QuorumOf(component)}"
                )
            );
        }

        string role = leader(component.Name);
        if (losses is [] && component.HitLeaders > 0)
        {
            losses.Add(Lose(component.HitLeaders, $"its {role}", $"their {role}"));
        }

        // A slow or misbehaving replica is still there.
        bool stops = Playbacks.FaultSentences.StopsReplicasAtOnce(fault.Kind);
        return new(
            $"hit {component.Name}",
            $"It hits {Part(component.HitShards, component.Shards, "shard")}{Of(component)}"
        )
        {
            Rest =
                stops && losses.Count > 0
                    ? (component.HitShards == 1 ? ", " : ": ") + string.Join(", and ", losses)
                    : "",
        };
    }

    private RoleStatement OfGroup(ComponentRoles component)
    {
        string role = leader(component.Name);
        string replicas = Instances(component);
        string hit = component switch
        {
            { Leaders: 0 } or { LostShards: 1 } => replicas,
            { Leaders: > 1 } => $"{replicas}, with {Part(component.HitLeaders, component.Leaders, role)}",
            { HitLeaders: 0 } => $"{replicas}, but not the {role}",
            { HitReplicas: 1 } => $"the {role}{Of(component)}",
            _ => $"{replicas}, including the {role}",
        };
        bool isMajority =
            LosesOwnQuorum(component) && Playbacks.FaultSentences.StopsReplicasAtOnce(fault.Kind);
        return new($"hit {component.Name}", $"It hits {hit}")
        {
            Rest = isMajority ? $", and leaves no {QuorumOf(component)}" : "",
        };
    }

    private string DescribeSides(ComponentRoles component)
    {
        string role = leader(component.Name);
        bool hasMajority = component.MinorityLeaders == 0;
        if (component.Shards > 1)
        {
            return hasMajority
                ? $"Every {role}{Of(component)} is in the majority"
                : $"The {role} of {Part(component.MinorityLeaders, component.Shards, "shard")}{Of(component)} "
                    + "has no majority on its side";
        }

        return $"The {role}{Of(component)} "
            + component switch
            {
                { Voters: > 0 } => hasMajority
                    ? "still reaches a majority of the voters"
                    : "reaches no majority of the voters",
                { TiedLeaders: 1 } => "has half of the replicas on its side",
                _ => hasMajority ? "is in the majority" : "is in the minority",
            };
    }

    /// <summary>Returns one statement for all components whose replicas have the same role.</summary>
    private IEnumerable<RoleStatement> OfPeers(ComponentRoles[] components)
    {
        // With a single component, the fault's own sentence names the same nodes.
        if (components.Length > 0 && !_hasOneComponent)
        {
            yield return new(
                "hit peers",
                "It hits " + Prose.List(components.Select(one => Instances(one)), NamesMax)
            );
        }
    }

    private IEnumerable<RoleStatement> OfClients(WorkloadRoles workload)
    {
        string of = _roles.Workloads.Count > 1 ? $" of {workload.Name}" : "";
        if (workload.HitClients > 0)
        {
            yield return new(
                $"clients {workload.Name}",
                $"It also hits {Part(workload.HitClients, workload.Clients, "client")}{of}"
            );
        }

        bool isCut = fault.Activations is [{ Links.Count: > 0 }, ..];
        if (workload.ClientsLosingReplica is > 0 and int losing)
        {
            string clients = Part(losing, workload.Clients, "client");
            yield return new(
                $"using {workload.Name}",
                $"{char.ToUpperInvariant(clients[0])}{clients[1..]}{of} {(losing == 1 ? "was" : "were")} "
                    + (workload.UsesRouters ? "using a router on " : "using ")
                    + (
                        !isCut ? "an affected node"
                        : workload.UsesRouters ? "the other side"
                        : "a node on the other side"
                    )
            );
        }
    }

    private IEnumerable<RoleStatement> OfAll()
    {
        if (_roles.Workloads.Count > 0 && _roles.Workloads.All(one => one.ReachesEveryNode))
        {
            yield return new("reach", "The clients still reach every node");
        }

        if (_roles.LosesUnsynced is { } isLost)
        {
            yield return new(
                CrashTopic,
                isLost ? "Unsynced writes are lost" : "The disks keep their unsynced writes"
            )
            {
                Rest = isLost && _roles.IsDefaultCrash ? " by default, as in a power failure" : "",
                IsHarmless = !isLost,
            };
        }
    }
}
