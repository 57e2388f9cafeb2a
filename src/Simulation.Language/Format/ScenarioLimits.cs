namespace Simulation.Language.Format;

/// <summary>A limit on the size of a scenario. Loading fails quickly if it is exceeded.</summary>
/// <param name="What">The description of what is counted across the scenario.</param>
/// <param name="Most">The maximum count.</param>
/// <param name="Instead">The suggestion for getting under the limit.</param>
internal sealed record ScenarioLimits(string What, int Most, string Instead)
{
    /// <summary>Included files and fragments. Each inclusion counts.</summary>
    public static readonly ScenarioLimits Includes = new(
        "included files and fragments, counting each inclusion",
        1_000,
        "include each file only once"
    );

    /// <summary>The size of the values that the aliases of one file expand to.</summary>
    public static readonly ScenarioLimits AliasCharacters = new(
        "characters that the YAML aliases of one file expand to",
        250_000,
        "use fewer aliases, and avoid aliases of values that contain aliases"
    );

    /// <summary>Runs of a matrix.</summary>
    public static readonly ScenarioLimits Runs = new(
        "runs in a matrix (more than 256 need `--yes`)",
        100_000,
        "use fewer matrix keys or values"
    );

    /// <summary>Regions.</summary>
    public static readonly ScenarioLimits Regions = new(
        "regions",
        10_000,
        "use fewer regions with more nodes each"
    );

    /// <summary>Nodes of all regions.</summary>
    public static readonly ScenarioLimits Nodes = new(
        "nodes in all regions",
        100_000,
        "make the regions smaller"
    );

    /// <summary>Clients of all workloads.</summary>
    public static readonly ScenarioLimits Clients = new(
        "clients in all workloads",
        1_000_000,
        "use fewer clients with a higher rate each"
    );

    /// <summary>Replicas in one replication group, where every write involves all of them.</summary>
    public static readonly ScenarioLimits Replicas = new(
        "replicas of a store or shard",
        10_000,
        "write replication: {factor: 3}, or list fewer nodes under 'runs-on'"
    );

    /// <summary>Components, including the deployments of clusters.</summary>
    internal static readonly ScenarioLimits Components = new(
        "components and deployments",
        10_000,
        "use fewer components"
    );

    /// <summary>The entries of <c>workload</c>.</summary>
    internal static readonly ScenarioLimits Workloads = new(
        "workloads",
        2_000,
        "merge workloads that have the same target"
    );

    /// <summary>The entries of <c>faults</c>.</summary>
    internal static readonly ScenarioLimits Faults = new(
        "faults",
        10_000,
        "repeat a fault with 'every' instead of listing it again"
    );

    /// <summary>The activations of all faults that have <c>every</c>.</summary>
    internal static readonly ScenarioLimits FaultRepetitions = new(
        "fault repetitions",
        1_000_000,
        "increase 'every', or end the repetitions with 'until'"
    );

    /// <summary>The entries of <c>expect</c>, <c>stop</c>, <c>check</c> and <c>slo</c>.</summary>
    internal static readonly ScenarioLimits Expectations = new(
        "expectations, stop conditions, checks and SLOs",
        10_000,
        "remove some, or split the scenario"
    );

    /// <summary>Service replicas, consumers, pods and the like.</summary>
    internal static readonly ScenarioLimits Processes = new(
        "replicas, members and pods",
        200_000,
        "use fewer replicas, or limit components to fewer nodes with 'runs-on'"
    );

    /// <summary>The addresses that clusters reserve on each node for the pods of each deployment or step.</summary>
    internal static readonly ScenarioLimits PodSlots = new(
        "pod slots (nodes times the pods of each deployment that fit on a node)",
        2_000_000,
        "use fewer nodes or deployments, or reduce 'nodes.pods'"
    );

    /// <summary>Partitions times replicas, summed over all logs.</summary>
    internal static readonly ScenarioLimits PartitionReplicas = new(
        "partition replicas",
        500_000,
        "reduce 'partitions' or 'replicas'"
    );

    /// <summary>Shards times replicas, summed over all databases.</summary>
    internal static readonly ScenarioLimits ShardReplicas = new(
        "shard replicas",
        100_000,
        "reduce 'shards' or 'replication.factor'"
    );

    /// <summary>The steps of all pipelines and sagas.</summary>
    internal static readonly ScenarioLimits Steps = new("pipeline and saga steps", 50_000, "merge steps");

    /// <summary>The square of <c>parallel</c>, summed over all streams.</summary>
    internal static readonly ScenarioLimits StreamChannels = new(
        "channels between stream workers",
        1_000_000,
        "reduce 'parallel', because each worker has a channel to every worker"
    );

    /// <summary>Nodes times <c>virtual-nodes</c>, summed over all caches.</summary>
    internal static readonly ScenarioLimits VirtualNodes = new(
        "virtual nodes of caches",
        10_000_000,
        "reduce 'nodes' or 'virtual-nodes'"
    );

    /// <summary>The square of the member count, summed over all membership groups.</summary>
    internal static readonly ScenarioLimits MembershipEntries = new(
        "membership list entries",
        25_000_000,
        "use fewer nodes in 'runs-on', because each member tracks every member"
    );

    /// <summary>The keys, values, lists and maps of a scenario and the files that it includes.</summary>
    internal static readonly ScenarioLimits YamlNodes = new(
        "YAML nodes",
        1_000_000,
        "split the scenario, or write counts such as 'nodes: 1000' instead of lists"
    );

    /// <summary>The expected operations of all open-loop workloads, averaged over a run of more than an hour.</summary>
    internal static readonly ScenarioLimits Operations = new(
        "operations per simulated hour, or in a shorter run",
        800_000_000,
        "reduce 'rate', 'stages', load spikes or 'duration'"
    );

    /// <summary>Every limit.</summary>
    public static IReadOnlyList<ScenarioLimits> All { get; } =
    [
        Includes,
        AliasCharacters,
        Runs,
        Regions,
        Nodes,
        Clients,
        Replicas,
        Components,
        Workloads,
        Faults,
        FaultRepetitions,
        Expectations,
        Processes,
        PodSlots,
        PartitionReplicas,
        ShardReplicas,
        Steps,
        StreamChannels,
        VirtualNodes,
        MembershipEntries,
        YamlNodes,
        Operations,
    ];
}
