using Simulation.Components.Placement;
using Simulation.Stores.Protocols;
using static Simulation.Stores.Protocols.GroupTopology;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Checks a primary-backup group against its nodes, and warns if it cannot survive one failure.</summary>
internal static class PrimaryBackupChecks
{
    private static readonly string[] ArbiterPath = ["primary-backup", "arbiter"];

    /// <summary>Returns the first problem, or null if there is none.</summary>
    public static TopologyProblem? Check(PrimaryBackupOptions options, GroupTopology topology) =>
        CheckGroup(options, topology) ?? CheckPrimary(options, topology.Nodes);

    private static TopologyProblem? CheckPrimary(PrimaryBackupOptions options, NodeSite[] nodes) =>
        options.Primary is { } place
        && !nodes.Any(node => node.IsIn(place) && !options.Witnesses.Any(node.IsIn))
            ? new(
                ["primary-backup", "primary"],
                $"'primary' has no effect, because no node in '{place}' holds the store's data",
                "add it to 'runs-on', or name another location"
            )
            {
                IsWarning = true,
            }
            : null;

    private static TopologyProblem? CheckGroup(PrimaryBackupOptions options, GroupTopology topology)
    {
        (NodeSite[] own, int count, IReadOnlyList<NodeSite> servers, int? shards) = topology;
        bool IsWitness(NodeSite node) => options.Witnesses.Any(node.IsIn);

        int witnesses = (shards is null ? own.Take(count) : own).Count(IsWitness);
        MemberOptions[] candidates =
        [
            .. own.Where(node => !IsWitness(node)).Select(node => options.MemberAt(node.IsIn)),
        ];
        int replicas = Math.Min(shards is null ? count - witnesses : count, candidates.Length);
        if (candidates.Length > 0 && candidates.All(member => member.Priority == 0))
        {
            return new(
                ["primary-backup", "members"],
                "every replica has priority 0, so none can be the primary",
                "give one a higher priority"
            );
        }

        if (options.Regions is not null)
        {
            return RegionChecks.Check(options, topology);
        }

        // If placement chooses among the nodes, assume that it chooses well.
        MemberOptions[] members = [.. candidates.OrderByDescending(member => member.Priority).Take(replicas)];
        int arbiters = options.Arbiter switch
        {
            { Location: ArbiterLocation.Primaries } => shards ?? 1,
            { Location: ArbiterLocation.Provider } => Arbiter.MembersMin,
            { RunsOn.Count: > 0 } => servers.Count(node => options.Arbiter.RunsOn.Any(node.IsIn)),
            _ => Math.Clamp(shards is null ? count : own.Length, Arbiter.MembersMin, Arbiter.MembersMax),
        };
        return CheckModes(options)
            ?? (options.HasArbiter ? CheckArbiter(options.Arbiter, arbiters) : null)
            ?? CheckMembers(options, members, witnesses);
    }

    private static TopologyProblem? CheckModes(PrimaryBackupOptions options) =>
        options switch
        {
            { SharedStorage: true, HasArbiter: false } => new(
                ["primary-backup", "shared-storage"],
                "'shared-storage' requires an arbiter",
                "set 'arbiter.by' to lease or monitors"
            ),
            { SharedStorage: true, Mode: not ReplicationMode.Async } => new(
                ["primary-backup", "shared-storage"],
                "with 'shared-storage', writes wait for the storage and for no standby",
                "remove the replication mode, or set 'shared-storage: false'"
            ),
            { HasArbiter: true, Mode: ReplicationMode.Majority } => new(
                ["primary-backup", "mode"],
                "'mode: majority' requires that the members elect the primary",
                "use 'mode: semi-sync' with 'promotion.from: quorum', or remove 'arbiter'"
            ),
            { HasArbiter: true, Arbiter.By: ArbiterKind.Lease, StepDownAfter: null } => new(
                ArbiterPath,
                "a primary that cannot renew its lease must step down",
                "set 'step-down-after', or use 'by: monitors'"
            ),
            { HasArbiter: true, Arbiter: { Location: ArbiterLocation.Primaries, By: ArbiterKind.Lease } }
            or { Arbiter.Location: ArbiterLocation.Primaries, RecordsInSyncSet: true } => new(
                ArbiterPath,
                "the shards' primaries change, so they cannot store a lease or an in-sync set",
                "use 'by: monitors' with asynchronous replication, or another 'location'"
            ),
            _ => null,
        };

    private static TopologyProblem? CheckArbiter(ArbiterOptions options, int members)
    {
        bool isOnPrimaries = options.Location == ArbiterLocation.Primaries;
        string remedy = isOnPrimaries
            ? "use a database with 3 or more shards"
            : "put 3 nodes in 'arbiter.runs-on'";
        int quorum = options is { By: ArbiterKind.Monitors, Quorum: { } given } ? given : 1;
        if (quorum > members)
        {
            return new(
                ArbiterPath,
                $"a quorum of {quorum} is more than the {members} monitors",
                "reduce it, or add monitors"
            );
        }

        return members < Arbiter.MembersMin
                ? Fragile(
                    ArbiterPath,
                    members == 1
                        ? "its arbiter has 1 member"
                        : "a majority of its arbiter's 2 members is both",
                    remedy
                )
            : quorum == members
                ? Fragile(ArbiterPath, $"a failover needs all {members} monitors", "reduce the quorum")
            : null;
    }

    private static TopologyProblem? CheckMembers(
        PrimaryBackupOptions options,
        MemberOptions[] members,
        int witnesses
    )
    {
        string[] path = ["primary-backup", "members"];
        int voters = members.Count(member => member.Votes) + witnesses;
        int ackers = members.Count(member =>
            member.Acks && (member.Votes || options.Mode != ReplicationMode.Majority)
        );
        if (
            options is { Mode: ReplicationMode.SemiSync, HasArbiter: false, SyncBackups: > 1 }
            && ackers <= options.SyncBackups
        )
        {
            return new(
                ["primary-backup", "sync-backups"],
                $"a write should wait for {options.SyncBackups + 1} copies, but only {ackers} replicas have data",
                "add a replica that holds data"
            )
            {
                IsWarning = true,
            };
        }

        if (members.Length + witnesses < 2 || !options.Promotion.IsAutomatic)
        {
            return null;
        }

        if (members.Count(member => member.Priority > 0) < 2)
        {
            return Fragile(
                path,
                "no standby may be promoted",
                "add a replica with data and a priority above 0"
            );
        }

        if (!options.HasArbiter && voters == 2)
        {
            return Fragile(
                ["replication", "factor"],
                "a failover needs a majority of 2 voters, which is both",
                "add a replica or a witness, or set 'primary-backup.arbiter'"
            );
        }

        return options.Mode == ReplicationMode.Majority && ackers <= voters / 2 + 1
            ? Fragile(
                path,
                $"a write needs all {ackers} voters that hold data",
                "add a replica that holds data"
            )
            : null;
    }
}
