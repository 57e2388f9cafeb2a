using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Whether a replica serves a read or a read-only transaction, and where the client goes if not.</summary>
/// <param name="IsLocal">Whether this replica serves it.</param>
/// <param name="Target">The replica to redirect to, or null if none is known.</param>
/// <param name="IsTemporary">Whether the client should send its next read here again.</param>
/// <param name="Refusal">The reason why no replica can serve it, or null.</param>
internal readonly record struct ReadRoute(
    bool IsLocal,
    ProcessRef? Target = null,
    bool IsTemporary = false,
    string? Refusal = null
)
{
    /// <summary>Applies <c>reads.from</c> and <c>reads.max-staleness</c> at a replica.</summary>
    /// <param name="primary">The primary if it is another replica and is known, and otherwise null.</param>
    public static ReadRoute At(
        GroupMember self,
        PrimaryRole role,
        ProcessRef? primary,
        ProcessRef client,
        RequestConsistency? requested
    )
    {
        ReadFrom from = self.Options.ReadSourceOf(requested);
        bool fallsBack =
            self.Options.Rules.ReadsFallBack
            && requested?.From is null
            && requested?.ReadLevel?.Kind != LevelKind.Linearizable;
        if (from == ReadFrom.Replica && role.Term is { } term)
        {
            ReadRoute route = ToStandby(self, term, client);
            return fallsBack && route.Refusal is not null ? new(role.IsServing) : route;
        }

        if (fallsBack && role.Term is null && !SeesPrimary(client, self.Group))
        {
            from = ReadFrom.Nearest;
        }

        if (from == ReadFrom.Primary || !self.Group.Members[self.Index].Reads)
        {
            return new(role.IsServing, primary);
        }

        self.Group.AnnouncesCommits |= requested is not null;
        bool isFresh =
            requested?.MaxStaleness is not { } limit
            || role.IsServing
            || self.TrueTime - self.CurrentAt <= limit;
        bool isRestarting = role.Term is null && self.Group.Regions?.IsRestarting(self.Index) == true;
        return new(isFresh && !isRestarting, from == ReadFrom.Replica ? null : primary, IsTemporary: true);
    }

    /// <summary>Returns the reply to a key-value read that this replica does not serve.</summary>
    public KvReply ToReply(int operation) =>
        Refusal is not null ? KvReply.Refused(operation, Refusal)
        : IsTemporary ? KvReply.RedirectOnce(operation, Target)
        : KvReply.Redirect(operation, Target);

    /// <summary>Returns whether a driver's heartbeats find a primary, without simulating their packets.</summary>
    private static bool SeesPrimary(ProcessRef client, PrimaryBackupGroup group) =>
        group.Replicas.Any(replica => client.World.Roles.IsLeading(replica) && client.Reaches(replica));

    private static ReadRoute ToStandby(GroupMember self, PrimaryTerm term, ProcessRef client)
    {
        ProcessRef[] standbys =
        [
            .. term
                .Backups.Where(backup =>
                    backup is { IsWitness: false, IsStorage: false }
                    && self.Group.Members[backup.Index].Reads
                    && self.Now - backup.LastContactAt < self.Options.HeartbeatInterval + 1.Seconds
                )
                .Select(backup => backup.Address),
        ];
        return standbys.Length == 0
            ? new(IsLocal: false, Refusal: "no standby serves reads")
            : new(
                IsLocal: false,
                CandidateOrder.SortByProximity(client.Node.Place, client.Index, standbys)[0]
            );
    }
}
