using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;

namespace Simulation.Kernel.Faults;

/// <summary>How many of the nodes that match are taken.</summary>
public enum TargetMode
{
    /// <summary>Every one.</summary>
    All,

    /// <summary>One, drawn at random.</summary>
    One,

    /// <summary>As many as <c>value</c> says, drawn at random.</summary>
    Fixed,

    /// <summary>The share that <c>percent</c> says, rounded down, drawn at random.</summary>
    FixedPercent,

    /// <summary>At most the share that <c>percent</c> says; how many is drawn too.</summary>
    RandomMaxPercent,
}

/// <summary>What a fault of a place does to the clients in it.</summary>
public enum ClientFate
{
    /// <summary>It befalls them like all that is there.</summary>
    Struck,

    /// <summary>They go on, as people elsewhere who used the place would.</summary>
    Spared,
}

/// <summary>
/// Which nodes a fault is aimed at. Each key narrows the choice; without any, all nodes but the clients'
/// match.
/// </summary>
public abstract record NodeTarget : IValidatedOptions
{
    /// <summary>Nodes by name.</summary>
    [Option("Nodes by name.", Names = NameKind.Node)]
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>All nodes of these regions.</summary>
    [Option("All nodes of these regions.", Names = NameKind.Region)]
    public IReadOnlyList<string> Regions { get; init; } = [];

    /// <summary>All nodes of these zones.</summary>
    [Option("All nodes of these zones.", Names = NameKind.Zone)]
    public IReadOnlyList<string> Zones { get; init; } = [];

    /// <summary>All nodes of these clouds.</summary>
    [Option("All nodes of these clouds.", Names = NameKind.Cloud)]
    public IReadOnlyList<string> Clouds { get; init; } = [];

    /// <summary>Nodes by the groups whose replicas they hold.</summary>
    [Option(
        "Nodes that hold a replica of these shards, such as db.3; with roles, those that play one of them there."
    )]
    public IReadOnlyList<string> Shards { get; init; } = [];

    /// <summary>Nodes by the role they play when the fault begins.</summary>
    [Option(
        "Nodes by the role they play when the fault begins: client; of stores leader, replica, primary, backup, "
            + "witness, head, tail; of a message-broker controller; of sharded databases server; of caches and "
            + "derived stores cache, application, relay; of clusters control-plane, store-leader; of pipelines "
            + "master, worker, sink; map-keeper; name-server; member; operator.",
        Names = NameKind.Role
    )]
    public IReadOnlyList<string> Roles { get; init; } = [];

    /// <summary>Whether clients at the places named are meant too.</summary>
    [Option(
        "What becomes of clients in the regions, zones and clouds that are hurt: struck, so that they ask nothing and "
            + "no availability counts them; or spared: they go on asking."
    )]
    public ClientFate Clients { get; init; }

    /// <summary>How many of the matching nodes are taken.</summary>
    [Option("How many of the matching nodes are taken.")]
    public TargetMode Mode { get; init; } = TargetMode.All;

    /// <summary>With mode fixed, how many.</summary>
    [Option("With mode fixed: how many nodes.", Min = "1")]
    public int Value { get; init; } = 1;

    /// <summary>With the percent modes, which share.</summary>
    [Option(
        "With mode fixed-percent or random-max-percent: which share of the nodes.",
        Min = "0%",
        Max = "100%"
    )]
    public Ratio Percent { get; init; } = Ratio.One;

    /// <inheritdoc/>
    public virtual IEnumerable<(string Key, string Message)> Validate()
    {
        if (Value != 1 && Mode != TargetMode.Fixed)
        {
            yield return ("value", "'value' says how many nodes, with mode: fixed");
        }

        if (Percent != Ratio.One && Mode is not (TargetMode.FixedPercent or TargetMode.RandomMaxPercent))
        {
            yield return (
                "percent",
                "'percent' says which share of the nodes, with mode: fixed-percent or random-max-percent; "
                    + "how often it befalls a message or a sync is 'loss' or 'share'"
            );
        }
    }

    /// <summary>
    /// The nodes meant, in the order of their numbers; draws only where the mode leaves a choice.
    /// </summary>
    public IReadOnlyList<Node> Select(World world, RandomStream random)
    {
        List<Node> matching = [.. world.Topology.Nodes.Where(node => Matches(world, node))];
        return Draw(matching, random);
    }

    /// <summary>As many of some things as the mode says, in the order in which they came.</summary>
    private protected IReadOnlyList<T> Draw<T>(List<T> matching, RandomStream random)
    {
        int count = Mode switch
        {
            TargetMode.All => matching.Count,
            TargetMode.One => Math.Min(1, matching.Count),
            TargetMode.Fixed => Math.Min(Value, matching.Count),
            TargetMode.FixedPercent => Share(matching.Count),
            TargetMode.RandomMaxPercent => random.NextBelow(Share(matching.Count) + 1),
            _ => throw new InvariantViolation("every mode has a case"),
        };
        var left = new List<T>(matching);
        while (left.Count > count)
        {
            left.RemoveAt(random.NextBelow(left.Count));
        }

        return left;
    }

    /// <summary>Whether any key says which nodes are meant.</summary>
    protected bool Selects =>
        Nodes.Count + Regions.Count + Zones.Count + Clouds.Count + Shards.Count + Roles.Count > 0;

    private bool Matches(World world, Node node)
    {
        if (Roles.Count > 0 && !Roles.Any(role => PlaysRole(world, node, role)))
        {
            return false;
        }

        return (!node.IsClient || (Selects && Clients == ClientFate.Struck))
            && (Shards.Count == 0 || node.Processes.Any(IsOfShard))
            && Allows(Nodes, node.Name)
            && Allows(Regions, node.Place.Region)
            && Allows(Zones, node.Place.Zone)
            && Allows(Clouds, node.Place.Cloud);
    }

    private bool PlaysRole(World world, Node node, string role) =>
        Shards.Count == 0
            ? (node.IsClient && string.Equals(role, "client", StringComparison.Ordinal))
                || world.Roles.NodesIn(role).Contains(node)
            : node.Processes.Any(process =>
                IsOfShard(process) && string.Equals(world.Roles.Of(process), role, StringComparison.Ordinal)
            );

    private bool IsOfShard(ProcessRef process) => Shards.Contains(process.GroupName, StringComparer.Ordinal);

    private static bool Allows(IReadOnlyList<string> names, string name) =>
        names.Count == 0 || names.Contains(name, StringComparer.Ordinal);

    private int Share(int count) => (int)((long)count * Percent.Millionths / 1_000_000);
}
