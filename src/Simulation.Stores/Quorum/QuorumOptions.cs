using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>Options for a Dynamo-style quorum store.</summary>
internal sealed record QuorumOptions : IValidatedOptions
{
    [Option(
        "The number of replicas of each key (N). If the store has fewer nodes, every node holds every "
            + "key.",
        Min = "1"
    )]
    [Decision]
    public int Copies { get; init; } = 3;

    [Option(
        "The number of replicas of each key in the named regions, such as {us: 3, eu: 3}, instead of 'copies'. A "
            + "write crosses to each other region once, and a replica there forwards it. Models Cassandra's "
            + "NetworkTopologyStrategy.",
        Default = "none",
        Min = "0",
        Max = "10000"
    )]
    public IReadOnlyList<KeyValuePair<string, int>> Regions { get; init; } = [];

    [Option(
        "The number of replicas of each key in every region that 'regions' does not name, instead of 'copies'.",
        Min = "1",
        Max = "10000"
    )]
    public int? CopiesPerRegion { get; init; }

    [Option("The number of replicas that must respond to a read (R), from 1 to 'copies'.", Min = "1")]
    [Decision(IsMain = true)]
    public int ReadQuorum { get; init; } = 2;

    [Option("The number of replicas that must sync a write (W), from 1 to 'copies'.", Min = "1")]
    [Decision(IsMain = true)]
    public int WriteQuorum { get; init; } = 2;

    [Option(
        "The replicas that must respond to a read: one, two, three, local-one, local-majority, majority, "
            + "each-majority or all. The local region is the coordinator's. A caller's 'reads.level' overrides it.",
        Default = "'read-quorum' replicas"
    )]
    [Decision(IsOnlyIfSet = true)]
    public QuorumLevel? ReadLevel { get; init; }

    [Option(
        "The replicas that must have a write, with the values of 'read-level'. A caller's 'writes.ack' overrides it.",
        Default = "'write-quorum' replicas"
    )]
    [Decision(IsOnlyIfSet = true)]
    public QuorumLevel? WriteLevel { get; init; }

    [Option(
        "Where the coordinator sends a request: to all replicas of the key, using the first responses "
            + "(all), or only to a randomly chosen quorum (quorum). With nearest, writes go to all and reads to the "
            + "nearest quorum, as in Cassandra: one replica returns the data, the others return a digest, and one "
            + "replica that is slower than usual is replaced."
    )]
    public QuorumReach Asks { get; init; } = QuorumReach.All;

    [Option(
        "Extra latency for each message type between the coordinator and a replica, as in the WARS "
            + "model. It also applies to the coordinator's own replica. If off, only network latency applies."
    )]
    public MessageLegs? Legs { get; init; }

    [Option(
        "Whether only a key's own replicas count towards a quorum (strict), or other nodes may replace "
            + "unresponsive ones (sloppy)."
    )]
    [Decision]
    public QuorumKind Quorum { get; init; } = QuorumKind.Strict;

    [Option(
        "How versions are ordered: vector-clocks keeps concurrent writes as siblings, but a read returns only "
            + "the latest, so the others count as lost. last-writer-wins uses the coordinator's clock."
    )]
    [Decision]
    public VersionOrder Versions { get; init; } = VersionOrder.VectorClocks;

    [Option(
        "Whether a write that a replica missed is stored as a hint and delivered when the replica is "
            + "reachable again."
    )]
    [Decision]
    public bool HintedHandoff { get; init; } = true;

    [Option("How often a node tries to deliver its stored hints.", Min = "1ms")]
    public SimDuration HandoffInterval { get; init; } = 1.Seconds;

    [Option("Whether a read sends the latest versions to the replicas that returned stale data.")]
    [Decision]
    public bool ReadRepair { get; init; } = true;

    [Option(
        "Whether a read replies only after the stale replicas in its quorum have stored the result, so that "
            + "quorum reads never go back in time. Other replicas are then not repaired."
    )]
    [Decision]
    public bool ReadRepairWaits { get; init; }

    [Option(
        "How long a replica may be unresponsive before coordinators stop storing hints for it. If off, they "
            + "never stop.",
        Min = "1ms"
    )]
    public SimDuration? HintWindow { get; init; }

    [Option(
        "How long replicas keep a delete's tombstone, and coordinators keep a hint. A replica that has not received "
            + "the delete by then brings the key back. If off, both are kept forever. Models Cassandra's "
            + "gc_grace_seconds."
    )]
    public SimDuration? TombstonesFor { get; init; }

    [Option(
        "How often a replica syncs its writes. It then acknowledges them before they are durable. If off, it "
            + "acknowledges each write after syncing it.",
        Min = "1ms"
    )]
    public SimDuration? SyncInterval { get; init; }

    [Option(
        "How often a replica compares Merkle trees with one peer, chosen round-robin. Set to off to "
            + "disable anti-entropy.",
        Min = "1ms"
    )]
    public SimDuration? AntiEntropyInterval { get; init; } = 5.Seconds;

    [Option(
        "How long a sloppy quorum waits for a replica before it sends the request to a fallback node.",
        Min = "1ms"
    )]
    public SimDuration FallbackAfter { get; init; } = 200.Milliseconds;

    [Option(
        "How long a coordinator waits for replicas before it suspects the unresponsive ones of being "
            + "down.",
        Min = "1ms"
    )]
    [Decision]
    public SimDuration RequestTimeout { get; init; } = 500.Milliseconds;

    [Option(
        "How long a coordinator considers an unresponsive replica down. Any message from the replica "
            + "ends the suspicion.",
        Min = "1ms"
    )]
    public SimDuration SuspectFor { get; init; } = 2.Seconds;

    [Option(
        "A deliberate bug for testing the checkers. One of none, count-hints or acknowledge-before-sync."
    )]
    public PlantedQuorumBug Planted { get; init; } = PlantedQuorumBug.None;

    internal bool CountsHints => Planted == PlantedQuorumBug.CountHints && HintedHandoff;

    /// <summary>The rules of the store's product.</summary>
    internal QuorumRules Rules { get; init; } = new();

    /// <summary>Whether each region has its own number of replicas.</summary>
    internal bool IsRegional => Regions.Count > 0 || CopiesPerRegion is not null;

    /// <summary>The level of a read that requests none.</summary>
    internal OperationLevel DefaultReadLevel => LevelOf(ReadLevel, ReadQuorum);

    /// <summary>The level of a write that requests none.</summary>
    internal OperationLevel DefaultWriteLevel => LevelOf(WriteLevel, WriteQuorum);

    /// <summary>Returns the number of replicas of each key in a region, if <see cref="IsRegional"/>.</summary>
    internal int CopiesIn(string region) =>
        Regions.Where(one => one.Key == region).Select(one => one.Value).FirstOrDefault(CopiesPerRegion ?? 0);

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (IsRegional && Quorum == QuorumKind.Sloppy)
        {
            yield return (
                "quorum",
                "'quorum: sloppy' cannot be combined with 'regions' or 'copies-per-region'"
            );
        }

        if (!IsRegional && ReadLevel is null && ReadQuorum > Copies)
        {
            yield return ("read-quorum", "must not exceed copies");
        }

        if (!IsRegional && WriteLevel is null && WriteQuorum > Copies)
        {
            yield return ("write-quorum", "must not exceed copies");
        }

        if (Asks != QuorumReach.All && Quorum == QuorumKind.Sloppy)
        {
            yield return ("asks", "'quorum: sloppy' requires 'asks: all'");
        }

        if (Quorum == QuorumKind.Sloppy && FallbackAfter >= RequestTimeout)
        {
            yield return ("fallback-after", "must be shorter than request-timeout");
        }
    }

    private static OperationLevel LevelOf(QuorumLevel? level, int count) =>
        OperationLevel.Parse(level?.ToString()) ?? new OperationLevel(LevelKind.Count, count);
}

/// <summary>The replicas of a key to which a request is sent.</summary>
internal enum QuorumReach
{
    /// <summary>All replicas of the key.</summary>
    All,

    /// <summary>A random subset of the quorum's size, with no additional requests.</summary>
    Quorum,

    /// <summary>All replicas for a write, and the nearest responsive quorum for a read.</summary>
    Nearest,
}

/// <summary>The replicas that count towards a quorum.</summary>
internal enum QuorumKind
{
    /// <summary>Only the key's own replicas.</summary>
    Strict,

    /// <summary>
    /// The first responsive nodes in the key's preference list. Fallback nodes hand their writes off later.
    /// </summary>
    Sloppy,
}

/// <summary>How versions of a key are ordered.</summary>
internal enum VersionOrder
{
    /// <summary>
    /// By vector clock. Concurrent versions remain as siblings until a later write supersedes them.
    /// </summary>
    VectorClocks,

    /// <summary>By the coordinator's clock. The earlier of two concurrent writes is lost.</summary>
    LastWriterWins,
}

/// <summary>A deliberate bug in the quorum store, used to show that a checker detects it.</summary>
internal enum PlantedQuorumBug
{
    /// <summary>No bug.</summary>
    None,

    /// <summary>
    /// A coordinator counts the hints that it stores towards the write quorum, so an acknowledged write may be on
    /// only one node.
    /// </summary>
    CountHints,

    /// <summary>A replica acknowledges a write when its sync starts, so a power failure can lose the write.</summary>
    AcknowledgeBeforeSync,
}
