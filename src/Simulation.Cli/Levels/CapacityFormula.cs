namespace Simulation.Cli.Levels;

/// <summary>
/// Calculates a setup's capacity from the CPU time that an operation takes on the busiest node. It shares no code
/// with the simulation, which it checks.
/// </summary>
internal static class CapacityFormula
{
    public const int ReadMilliseconds = 2;
    public const int WriteMilliseconds = 4;

    /// <summary>
    /// The accepted relative error. It adds one step of the search (4%), the overload that batches and queues hide
    /// in a short run (4%), and two standard deviations of about 1,000 Poisson arrivals at the busiest node (6%).
    /// </summary>
    public const double Tolerance = 0.15;

    private const double Sent = 0.1;
    private const double Received = 0.3;
    private const double QuorumRead = 0.4;

    /// <summary>The mean number of steps in a transaction of the usual workload.</summary>
    private const int Steps = 2;

    /// <summary>Returns the operations per second, or null if the setup has no formula.</summary>
    public static double? RateOf(LevelSetup setup)
    {
        int live = setup.Replicas - (setup.HasReplicaDown ? 1 : 0);
        double reads = ReadMilliseconds * setup.ReadPercent / 100.0;
        double writes = WriteMilliseconds * (100 - setup.ReadPercent) / 100.0;
        double atLeader = 1 + (Sent * (live - 1));
        double atAll = 1 + ((Sent + (setup.Level.IsQuorum ? 1 : Received)) * (live - 1));
        double? milliseconds = setup switch
        {
            { Pattern: not null } => PerShard(
                setup,
                reads + (writes * atLeader),
                WriteMilliseconds * atLeader
            ),
            { Shards: > 1 } => null,
            { Level.IsIsolation: true } => Steps * (reads + (writes * atLeader)),
            { Level.Name: "leader-reads" } => reads + (writes * atLeader),
            { Level.UsesRaft: true } => (reads / live) + (writes * atLeader),
            { Level.Name: "read-one-write-all", HasReplicaDown: true } => double.PositiveInfinity,
            _ => ((reads * ReadFactorOf(setup, live)) + (writes * atAll)) / live,
        };
        return 1_000 / milliseconds;
    }

    /// <summary>Returns the busiest leader's milliseconds per transaction of a scaling workload.</summary>
    private static double PerShard(LevelSetup setup, double singleKey, double write) =>
        setup.Pattern switch
        {
            KeyPattern.HotKey => singleKey
                * (ShardScaling.HotFraction + ((1 - ShardScaling.HotFraction) / setup.Shards)),

            // A transfer has two writes, and two prepare records if it crosses shards.
            KeyPattern.CrossShard when ShardScaling.TransferFractionOf(setup.Shards) is var transfers => (
                ((1 - transfers) * singleKey)
                + (2 * write * (transfers + (setup.Shards > 1 ? ShardScaling.CrossFraction : 0)))
            ) / setup.Shards,
            _ => singleKey / setup.Shards,
        };

    /// <summary>Returns the busiest node's read work as a multiple of that for its own clients' reads.</summary>
    private static double? ReadFactorOf(LevelSetup setup, int live) =>
        (setup.Level.Name, setup.Replicas) switch
        {
            ("quorum", 3) when live == 2 => 1 + Sent + QuorumRead,

            // Among three replicas, one is the nearest for both of the others.
            ("quorum", 3) when setup.Topology.RegionCount > 1 => 1 + Sent + (2 * QuorumRead),
            ("quorum", _) when setup.Topology.RegionCount > 1 => null,
            ("quorum", 3) => 1 + Sent + QuorumRead,

            // Five or seven replicas fill three zones unevenly, so one of them is asked by one replica more.
            ("quorum", int replicas) => 1 + ((Sent + QuorumRead) * (replicas / 2)) + QuorumRead,
            ("local-quorum", _) => 1 + Sent + QuorumRead,
            _ => 1,
        };
}
