using System.Globalization;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Language.Format;

/// <summary>The options under <c>topology:</c>.</summary>
public sealed record TopologyOptions : IValidatedOptions
{
    [Option("The regions by name, with their cloud, zones and nodes.")]
    public IReadOnlyList<KeyValuePair<string, RegionOptions>> Regions { get; init; } = [];

    [Option(
        "The region that counts as the first of 'regions', and so has the first leader or primary of a replica group. "
            + "Log partitions and shards on their own nodes may lead elsewhere, and a run warns if they do. "
            + "A setting of a component that names a region or a node takes precedence.",
        Default = "the first region",
        Names = NameKind.Region
    )]
    public string? Home { get; init; }

    [Option(
        "The network links. The last entry that matches a pair of locations applies. If none "
            + "matches, a message takes 40ms between regions, 500us between zones and 200us within a "
            + "zone."
    )]
    public IReadOnlyList<LinkOptions> Links { get; init; } = [];

    [Option(
        "The CPU time that a node spends on each message it receives. Messages are processed one "
            + "at a time, so load causes queueing. With 0s, the CPU is never a bottleneck. In a database "
            + "without isolation, a node's server and its shard replicas are one process, and calls "
            + "between them are free."
    )]
    public SimDuration MessageCost { get; init; }

    [Option("The prices of nodes and traffic. If off, only the prices set on regions apply.")]
    public CostOptions? Cost { get; init; }

    [Option("The offset and drift of the nodes' clocks.")]
    public ClockOptions Clock { get; init; } = new();

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        IEnumerable<string> repeated = Regions
            .SelectMany(region => region.Value.NodeNames(region.Key))
            .GroupBy(name => name, StringComparer.Ordinal)
            .Where(sameName => sameName.Count() > 1)
            .Select(sameName => sameName.Key);
        foreach (string name in repeated)
        {
            yield return ("regions", $"duplicate node name '{name}'");
        }

        string[] occupied =
        [
            .. Regions.Where(one => one.Value.NodeNames(one.Key).Count > 0).Select(one => one.Key),
        ];
        if (occupied is [] && Regions.Any(one => one.Value.Count == 0))
        {
            yield return ("regions", "no region has a node: set 'nodes' to at least 1 in one of them");
        }

        foreach ((string name, RegionOptions region) in Regions.Where(one => one.Value.ByNode.Count > 0))
        {
            foreach (
                string node in region
                    .ByNode.Select(one => one.Key)
                    .Except(region.NodeNames(name), StringComparer.Ordinal)
            )
            {
                yield return ($"regions/{name}/by-node", $"'{node}' is not a node of '{name}'");
            }
        }

        if (occupied is [var first, ..] && Regions.Any(one => one.Key == Home) && !occupied.Contains(Home))
        {
            yield return ("home", $"region '{Home}' has no nodes: add some, or choose one such as '{first}'");
        }

        foreach (string message in Links.SelectMany(link => LinkMatrix.CoverageErrors(link, this)))
        {
            yield return ("links", message);
        }
    }
}

/// <summary>An entry of <c>topology.regions</c>.</summary>
public sealed record RegionOptions : IValidatedOptions
{
    private const int NodeCountMax = 100_000;

    private readonly Dictionary<string, NodeSettings>? _settingsByNode;

    [Option("The name of the cloud provider that hosts the region.")]
    public string Cloud { get; init; } = "";

    [Option("The region's zones. Nodes are assigned to them round-robin.")]
    public IReadOnlyList<string> Zones { get; init; } = [];

    [Option(
        "The region's nodes: a list of names, or a count. Counted nodes are named after the region. "
            + "A region with 0 nodes can still have clients.",
        Default = "one node in each zone"
    )]
    [MainFact]
    public IReadOnlyList<string> Nodes { get; init; } = [];

    [Option(
        "The number of CPU cores of each node. Concurrent work in its services, caches and shards "
            + "shares the cores and slows down if there are too few.",
        Default = "unlimited",
        Min = "1"
    )]
    [MainFact("1", "2", "4")]
    public int? Cores { get; init; }

    [Option("The hourly price of a node in this region.", Default = "topology.cost.node-hour")]
    public HourlyPrice? NodeHour { get; init; }

    [Option(
        "The price of sending data from this region out of its cloud.",
        Default = "topology.cost.leaving-cloud"
    )]
    public TransferPrice? Egress { get; init; }

    [Option("The settings of single nodes, by name. A component's 'servers' fills them in.")]
    public IReadOnlyList<KeyValuePair<string, NodeSettings>> ByNode
    {
        get;
        init => (field, _settingsByNode) = (value, value.ToDictionary(StringComparer.Ordinal));
    } = [];

    /// <summary>Returns the cores and the price of a node, and its zone if it does not take its turn.</summary>
    internal NodeSettings SettingsOf(string node)
    {
        NodeSettings own = _settingsByNode?.GetValueOrDefault(node) ?? new();
        return own with { Cores = own.Cores ?? Cores, NodeHour = own.NodeHour ?? NodeHour };
    }

    /// <summary>Returns the node names. They are generated if the region gives a count or only zones.</summary>
    /// <param name="region">The region's name.</param>
    public IReadOnlyList<string> NodeNames(string region) =>
        Count is { } count
            ?
            [
                .. Enumerable
                    .Range(1, Math.Clamp(count, 0, NodeCountMax))
                    .Select(number => $"{region}-{number}"),
            ]
        : Nodes.Count == 0 ? [.. Zones.Select(zone => $"{region}-{zone}")]
        : Nodes;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Count is < 0 or > NodeCountMax)
        {
            yield return ("nodes", $"a region must have between 0 and {NodeCountMax} nodes");
        }

        foreach (
            string zone in ByNode
                .Select(one => one.Value.Zone)
                .OfType<string>()
                .Except(Zones, StringComparer.Ordinal)
        )
        {
            yield return ("by-node", $"'{zone}' is not a zone of this region");
        }

        if (Nodes.Contains("", StringComparer.Ordinal))
        {
            yield return ("nodes", "a node name must not be empty");
        }
    }

    /// <summary>The node count, or null if the nodes are listed by name.</summary>
    internal int? Count =>
        Nodes is [string single]
        && Int128.TryParse(
            single,
            NumberStyles.AllowLeadingSign,
            CultureInfo.InvariantCulture,
            out Int128 count
        )
            ? (int)Int128.Clamp(count, int.MinValue, int.MaxValue)
            : null;
}

/// <summary>The options under <c>cost:</c>.</summary>
public sealed record CostOptions
{
    [Option("The hourly price of a node, unless its region overrides it.")]
    public HourlyPrice NodeHour { get; init; }

    [Option("The price of sending data to another zone in the same region.")]
    public TransferPrice BetweenZones { get; init; }

    [Option("The price of sending data to another region in the same cloud.")]
    public TransferPrice BetweenRegions { get; init; }

    [Option("The price of sending data out of a cloud. Inbound traffic is free.")]
    public TransferPrice LeavingCloud { get; init; }
}

/// <summary>The options under <c>clock:</c>.</summary>
public sealed record ClockOptions
{
    [Option(
        "The initial offset of each node's clock: a duration, or a distribution sampled for each "
            + "node. Nodes are alternately ahead and behind."
    )]
    public Distribution Offset { get; init; } = Distribution.Constant(0);

    [Option(
        "The drift of each node's clock, in parts per million. Nodes are alternately fast and slow.",
        Min = "0",
        Max = "900000"
    )]
    public int DriftPpm { get; init; }
}
