using Simulation.Components.Stores.Levels;
using Simulation.Stores.Protocols;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>The consistency that the callers of a primary-backup store may request.</summary>
internal static class PrimaryBackupOffer
{
    /// <summary>The offer of a store whose standbys serve reads from whatever they have applied.</summary>
    public static ConsistencyOffer StandbyReads { get; } =
        new() { Sources = [ReadFrom.Primary, ReadFrom.Replica, ReadFrom.Nearest] };

    public static ConsistencyOffer Of(PrimaryBackupOptions options, GroupTopology topology)
    {
        string[] counts = [ConsistencyOffer.AnyCount, "all"];
        return StandbyReads with
        {
            HasMaxStaleness = true,
            ReadLevels =
                options.Regions is { } regions ? LevelsUpTo(regions.Consistency)
                : options.HasArbiter ? ["local", "session"]
                : ["local", "majority", "session", "linearizable"],
            WriteLevels =
                options.Regions is not null || options.SharedStorage ? []
                : options.HasArbiter ? counts
                : ["majority", .. counts],
            Check = requested => Check(options, topology, requested),
        };
    }

    /// <summary>Returns the read levels of a store with two tiers, in which a request can only relax it.</summary>
    public static string[] LevelsUpTo(RegionConsistency strongest)
    {
        string[] stronger = ["session", "bounded-staleness", "strong"];
        return ["eventual", "consistent-prefix", .. stronger.Take((int)strongest)];
    }

    private static (string Key, string Message)? Check(
        PrimaryBackupOptions options,
        GroupTopology topology,
        RequestConsistency requested
    )
    {
        MemberOptions[] members =
        [
            .. topology
                .Nodes.Where(node => !options.Witnesses.Any(node.IsIn))
                .Select(node => options.MemberAt(node.IsIn)),
        ];
        int copies = Math.Clamp(members.Count(member => member.Acks), 1, Math.Max(1, topology.Replicas));
        bool isOnPrimary = options.ReadSourceOf(requested) == ReadFrom.Primary;
        return requested switch
        {
            { WriteLevel.Count: int count } when count > copies => (
                "writes.ack",
                $"a write cannot wait for {count} replicas, because only {copies} can acknowledge it: lower 'ack'"
            ),
            { From: ReadFrom.Replica or ReadFrom.Nearest } when isOnPrimary => (
                "reads.from",
                "only the primary serves linearizable reads: remove 'from', or use 'level: majority'"
            ),
            { From: ReadFrom.Replica } when Math.Min(members.Length, topology.Replicas) < 2 => (
                "reads.from",
                "the store has no standby: add a replica, or use 'from: nearest'"
            ),
            { MaxStaleness: not null } when isOnPrimary => (
                "reads.max-staleness",
                "'max-staleness' has no effect on reads from the primary: set 'from' to nearest or replica"
            ),
            _ => null,
        };
    }
}
