using System.Globalization;
using Simulation.Components;
using Simulation.Components.Placement;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// The processes that decide the failovers of a store, or of all its shards. A decision needs a majority of the seats.
/// Each member has one seat, except on <see cref="ArbiterLocation.Primaries"/>, where each shard's primary has one.
/// </summary>
internal sealed class Arbiter
{
    /// <summary>The role that faults select.</summary>
    public const string Role = "arbiter";

    /// <summary>The smallest number of members that survives a failure.</summary>
    public const int MembersMin = 3;

    /// <summary>The largest number of members that an arbiter has by default.</summary>
    public const int MembersMax = 5;

    private readonly List<PrimaryBackupGroup> _groups = [];

    private Arbiter(PrimaryBackupOptions options) => Options = options;

    public PrimaryBackupOptions Options { get; }

    /// <summary>The members, one per node.</summary>
    public IReadOnlyList<ProcessRef> Members { get; private set; } = [];

    /// <summary>The groups that the arbiter decides for. Resharding adds groups during a run.</summary>
    public IReadOnlyList<PrimaryBackupGroup> Groups => _groups;

    /// <summary>The nodes of the shared storage. Empty if there is none.</summary>
    public IReadOnlyList<Node> StorageNodes { get; private set; } = [];

    /// <summary>Whether the shards' primaries hold the seats.</summary>
    public bool IsOnPrimaries => Options.Arbiter.Location == ArbiterLocation.Primaries;

    public int SeatCount => IsOnPrimaries ? _groups.Count : Members.Count;

    /// <summary>The seats of shards that own no keys. They have no vote, and their failure stops nothing.</summary>
    public HashSet<int> VacantSeats { get; } = [];

    public int VoteCount => SeatCount - VacantSeats.Count;

    public int Majority => VoteCount / 2 + 1;

    /// <summary>Whether some running member reaches a majority of the members, including itself.</summary>
    public bool HasQuorum =>
        Members.Any(one => one.IsListening && Members.Count(one.Reaches) > Members.Count / 2);

    /// <summary>The nodes that hold the seats at the start of a run.</summary>
    public IReadOnlyList<Node> InitialVoters =>
        [.. (IsOnPrimaries ? _groups.Select(group => group.Replicas[0]) : Members).Select(one => one.Node)];

    /// <summary>The processes that are not part of a database server, and that faults select only by role.</summary>
    public IReadOnlyList<ProcessRef> SeparateProcesses =>
        [.. IsOnPrimaries ? [] : Members, .. _groups.SelectMany(group => group.StorageCopies)];

    /// <summary>Returns the arbiter of a component, or null if it has none.</summary>
    public static Arbiter? Of(World world, string component) => world.Installed<Arbiter>(NameOf(component));

    /// <summary>Deploys the arbiter of a component, or returns null if its members elect the primary.</summary>
    /// <param name="store">The component and all its nodes.</param>
    /// <param name="options">The resolved options.</param>
    public static Arbiter? Deploy(StoreDeployment store, PrimaryBackupOptions options)
    {
        if (!options.HasArbiter)
        {
            return null;
        }

        var arbiter = new Arbiter(options);
        store = store with { Nodes = [.. store.Nodes.Where(node => !options.MemberOn(node).IsRemote)] };
        Place home = options.DataNodes(store.Nodes)[0].Place;
        StoreDeployment members = store with
        {
            Name = NameOf(store.Name),
            Nodes = ChooseNodes(store, options, home),
        };
        arbiter.Members = members.DeployReplicas((index, _) => new ArbiterMember(arbiter, index));
        arbiter.StorageNodes = options.SharedStorage
            ? AddProviderNodes(store, StorageReplica.Role, home)
            : [];
        store.World.Install(members.Name, arbiter);
        return arbiter;
    }

    /// <summary>Adds three storage nodes to each region of a store with two tiers.</summary>
    public static Node[] AddRegionalStorage(StoreDeployment store) =>
        [
            .. store
                .Nodes.DistinctBy(node => node.Place.Region, StringComparer.Ordinal)
                .SelectMany(node =>
                    AddNodes(store, $"{StorageReplica.Role}-{node.Place.Region}", node.Place, [])
                ),
        ];

    /// <summary>Adds a group and returns its index.</summary>
    public int Add(PrimaryBackupGroup group)
    {
        _groups.Add(group);
        return _groups.Count - 1;
    }

    /// <summary>Counts the given distinct seats, without the vacant ones.</summary>
    public int CountVotes(IEnumerable<int> seats) =>
        (VacantSeats.Count == 0 ? seats : seats.Where(seat => !VacantSeats.Contains(seat))).Count();

    private static string NameOf(string component) => $"{component}.{Role}";

    private static IReadOnlyList<Node> ChooseNodes(
        StoreDeployment store,
        PrimaryBackupOptions options,
        Place home
    )
    {
        switch (options.Arbiter)
        {
            case { Location: ArbiterLocation.Primaries }:
                return store.Nodes;
            case { Location: ArbiterLocation.Provider }:
                return AddProviderNodes(store, Role, home);
            case { RunsOn.Count: > 0 }:
                return store.World.Topology.ServersIn(options.Arbiter.RunsOn);
        }

        Node[] own = ReplicaPlacement.Choose(
            store.Nodes,
            Math.Min(store.Nodes.Count, MembersMax),
            new PlacementOptions(),
            [.. store.Nodes.Where(options.IsWitness)]
        );
        own = [.. own, .. FindThirdRegion(store, own)];
        Node[] added = AddNodes(store, Role, home, own);
        if (added.Length > 0)
        {
            RunNotes.Of(store.World).AddedVoters.AddRange(added.Select(node => node.Name));
            RunNotes
                .Of(store.World)
                .State(
                    "arbiter-nodes",
                    $"the arbiter of {store.Name} has "
                        + $"{(added.Length == 1 ? "an added node" : "two added nodes")} in {home.Region}",
                    $"The arbiter of '{store.Name}' runs on {string.Join(" and ", own.Select(node => node.Name))} "
                        + $"and on {(added.Length == 1 ? "an added node" : "two added nodes")} in {home.Region}. "
                        + "To place it, set 'primary-backup.arbiter.runs-on'."
                );
        }

        return [.. own, .. added];
    }

    /// <summary>Returns a node that breaks the tie between two voters in different regions, if there is one.</summary>
    private static IEnumerable<Node> FindThirdRegion(StoreDeployment store, Node[] own) =>
        own is [var one, var other] && one.Place.Region != other.Place.Region
            ? store
                .World.Topology.ServersIn([])
                .Where(node => Array.TrueForAll(own, voter => voter.Place.Region != node.Place.Region))
                .OrderBy(node => node.Processes.Count)
                .Take(1)
            : [];

    /// <summary>Adds a node in each of three regions if the store spans that many, or else three at home.</summary>
    private static Node[] AddProviderNodes(StoreDeployment store, string role, Place home)
    {
        Place[] regions =
        [
            .. store
                .Nodes.Select(node => node.Place)
                .Prepend(home)
                .DistinctBy(place => place.Region)
                .Take(MembersMin),
        ];
        return regions.Length < MembersMin
            ? AddNodes(store, role, home, [])
            :
            [
                .. regions.Select(
                    (place, index) =>
                        store.World.Topology.AddImplicitNode(
                            Numbered($"{store.Name}-{role}", index + 1),
                            place
                        )
                ),
            ];
    }

    /// <summary>Adds the nodes that some nodes lack to be three, each in a further zone of a region.</summary>
    private static Node[] AddNodes(StoreDeployment store, string role, Place home, Node[] existing)
    {
        Topology topology = store.World.Topology;
        IEnumerable<Place> zones = topology
            .ServersIn([])
            .Select(node => node.Place)
            .Prepend(home)
            .Where(place => place.Region == home.Region)
            .Except(existing.Select(node => node.Place));
        IEnumerable<Place> furtherZones = Enumerable
            .Range(1, MembersMin)
            .Select(number =>
                home.Zone.Length == 0 ? home : home with { Zone = Numbered($"{home.Region}-other", number) }
            );
        return
        [
            .. zones
                .Concat(furtherZones)
                .Take(MembersMin - existing.Length)
                .ToArray()
                .Select(
                    (place, index) =>
                        topology.AddImplicitNode(Numbered($"{store.Name}-{role}", index + 1), place)
                ),
        ];
    }

    private static string Numbered(string name, int number) =>
        string.Create(CultureInfo.InvariantCulture, $"{name}-{number}");
}
