using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>The members of a primary-backup group. The lists are complete before any member starts.</summary>
internal sealed class PrimaryBackupGroup
{
    private readonly HashSet<long> _claimedEpochs = [];
    private readonly bool _defersRegions;
    private readonly SimTime _deployedAt;

    /// <summary>Describes a group whose processes are not yet deployed.</summary>
    /// <param name="deployment">The store or shard, with the nodes of its data replicas in index order.</param>
    /// <param name="options">The resolved options.</param>
    /// <param name="arbiter">The arbiter, or null if the members elect the primary.</param>
    public PrimaryBackupGroup(StoreDeployment deployment, PrimaryBackupOptions options, Arbiter? arbiter)
    {
        IReadOnlyList<Node> nodes = deployment.Nodes;
        StorageNodes = options is { Regions: not null, SharedStorage: true }
            ? Arbiter.AddRegionalStorage(deployment)
            : arbiter?.StorageNodes ?? [];
        int copies = StorageNodes.Count;
        Members =
        [
            .. nodes.Select(options.MemberOn),
            .. Enumerable.Repeat(MemberOptions.Default with { Priority = 0 }, copies),
        ];
        Storage =
            copies == 0 ? null : new InSyncSet([.. Enumerable.Range(nodes.Count, copies)], copies / 2 + 1);
        BestPreference = nodes.Select(options.PreferenceOf).DefaultIfEmpty().Max();
        CatchUpMetrics = new CatchUpMeters(deployment);
        Obstacles = new PromotionObstacles(
            deployment.World,
            deployment.Name,
            this,
            options.Promotion.Operator
        );
        IsPromotedByHand = options.Promotion.ByHand;
        KeyRules = deployment.KeyRules;
        Arbiter = arbiter;
        _deployedAt = deployment.World.Loop.Now;
        AwaitsKeys = deployment.Ownership is not null && _deployedAt > SimTime.Zero;
        ArbiterIndex = arbiter?.Add(this) ?? -1;
        Regions = options.Regions is null
            ? null
            : new RegionDirectory(deployment, options, this, [.. nodes, .. StorageNodes]);
        AnnouncesCommits =
            options.SharedStorage
            || Regions is not null
            || options
                is { Reads: ReadSource.Any }
                    and ({ Model.Order: not null } or { Mode: ReplicationMode.Sync });
        _defersRegions = options.RegionLag is not null;
    }

    /// <summary>The settings of each replica in <see cref="Replicas"/>.</summary>
    public IReadOnlyList<MemberOptions> Members { get; }

    /// <summary>The copies on shared storage and the number that each write waits for, or null without any.</summary>
    public InSyncSet? Storage { get; }

    public KeyRules KeyRules { get; }

    public IReadOnlyList<Node> StorageNodes { get; }

    public IReadOnlyList<ProcessRef> StorageCopies => [.. Replicas.Where((_, index) => IsStorage(index))];

    /// <summary>The regions of a group with two tiers, or null.</summary>
    public RegionDirectory? Regions { get; }

    /// <summary>
    /// Whether backups learn of a commit at once, instead of with the next record or heartbeat. The messages are saved
    /// until a caller asks to read from a backup.
    /// </summary>
    public bool AnnouncesCommits { get; set; }

    /// <summary>The end of the last record whose own write level is a number of replicas above one.</summary>
    public long CountedWritesEnd { get; set; }

    /// <summary>Whether any caller has read in a session, so that all writes must return a token.</summary>
    public bool HasSessions { get; set; }

    /// <summary>The operations whose reply waits for their write level. Only the count of rollbacks uses it.</summary>
    public HashSet<int> Unacknowledged { get; } = [];

    /// <summary>The arbiter, or null if the members elect the primary.</summary>
    public Arbiter? Arbiter { get; }

    /// <summary>The group's index among those of the arbiter.</summary>
    public int ArbiterIndex { get; }

    /// <summary>The highest preference of any replica as the primary.</summary>
    public (bool IsPreferred, int Priority) BestPreference { get; }

    public PromotionObstacles Obstacles { get; }

    /// <summary>The data replicas in index order, followed by the copies on shared storage.</summary>
    public IReadOnlyList<ProcessRef> Replicas { get; set; } = [];

    /// <summary>The witnesses, which only vote. Their indexes follow those of the data replicas.</summary>
    public IReadOnlyList<ProcessRef> Witnesses { get; set; } = [];

    /// <summary>The catch-up metrics.</summary>
    public CatchUpMeters CatchUpMetrics { get; }

    /// <summary>Whether a fail-back was requested and the primary has not yet handled it.</summary>
    public bool IsFailBackRequested { get; set; }

    /// <summary>The primary of the highest epoch. This represents configuration, so no fault erases it.</summary>
    public (int Index, long Epoch) LastPrimary { get; private set; }

    /// <summary>Called when another replica becomes <see cref="LastPrimary"/>.</summary>
    public Action? PrimaryReplaced { get; set; }

    /// <summary>Whether only a fault replaces a failed primary.</summary>
    public bool IsPromotedByHand { get; }

    /// <summary>The configurations that operators have forced, in epoch order.</summary>
    public List<ForcedConfiguration> Forced { get; } = [];

    /// <summary>Returns whether a process is running and has a connection to a member.</summary>
    public static bool Connects(ProcessRef member, ProcessRef other) =>
        other.IsListening && (other.Node == member.Node || member.World.Network.Connects(member, other));

    /// <summary>Returns whether a replica has a connection to a majority of an epoch's voters.</summary>
    public bool ReachesMajority(int replica, long epoch)
    {
        ProcessRef[] others = [.. VotersExcept(replica, epoch)];
        return VotingRules.IsMajority(
            1 + others.Count(one => Connects(Replicas[replica], one)),
            1 + others.Length
        );
    }

    /// <summary>Returns the forced configuration that applies in an epoch, or null if there is none.</summary>
    public ForcedConfiguration? ForcedIn(long epoch) =>
        CountForcedUpTo(epoch) is > 0 and int count ? Forced[count - 1] : null;

    /// <summary>Returns the forced promotion that has replaced the primary of an epoch, or null.</summary>
    public PromotionOrder? OrderReplacing(long epoch) =>
        CountForcedUpTo(epoch) is var count && count < Forced.Count ? Forced[count].Order : null;

    /// <summary>Makes the primaries that operators have replaced rejoin as soon as they hear their successor.</summary>
    public void RejoinOldPrimaries() => Forced.ForEach(forced => forced.Order.Rejoin());

    /// <summary>Returns the first epoch from a given one on that has had no primary, and marks it as used.</summary>
    /// <remarks>
    /// A forced promotion or a wiped voter can give two replicas the same epoch, which would make their logs
    /// indistinguishable. A unique epoch models the random ids with which real systems identify a history.
    /// </remarks>
    public long ClaimEpoch(long epoch, int primary)
    {
        while (!_claimedEpochs.Add(epoch))
        {
            epoch++;
        }

        if (epoch > LastPrimary.Epoch && primary != LastPrimary.Index)
        {
            PrimaryReplaced?.Invoke();
        }

        LastPrimary = epoch > LastPrimary.Epoch ? (primary, epoch) : LastPrimary;
        return epoch;
    }

    /// <summary>Returns the index of a data replica.</summary>
    public int IndexOf(ProcessRef replica)
    {
        int index = 0;
        while (!ReferenceEquals(Replicas[index], replica))
        {
            index++;
        }

        return index;
    }

    /// <summary>Returns whether the replica with an index is a copy on shared storage.</summary>
    public bool IsStorage(int index) => Storage?.Backups[0] <= index;

    /// <inheritdoc cref="MemberOptions.IsRemote"/>
    public bool IsRemote(int index) => index < Members.Count && Members[index].IsRemote;

    /// <summary>Creates a new primary's progress records for all other members, in index order.</summary>
    /// <param name="primary">The primary's index.</param>
    /// <param name="epoch">The primary's epoch.</param>
    /// <param name="end">The end of the primary's log.</param>
    /// <param name="now">The primary's local time.</param>
    public BackupProgress[] BackupsOf(int primary, long epoch, long end, SimTime now) =>
        [
            .. Replicas
                .Concat(Witnesses)
                .Select(
                    (peer, index) =>
                        new BackupProgress(
                            peer,
                            end,
                            now,
                            isWitness: index >= Replicas.Count,
                            Regions is null
                                ? Members.ElementAtOrDefault(index)
                                : Members[index] with
                                {
                                    Votes = Regions.RegionOf(primary).Voters.Contains(index),
                                }
                        )
                        {
                            Index = index,
                            IsRemoved = ForcedIn(epoch)?.IsRemoved(index) == true,
                            IsStorage = IsStorage(index),
                            IsInOtherRegion = Regions?.RegionOf(index) != Regions?.RegionOf(primary),
                            IsDeferred =
                                _defersRegions
                                && (
                                    Regions is null
                                        ? IsRemote(index) && !IsRemote(primary)
                                        : Regions.RegionOf(index) != Regions.RegionOf(primary)
                                ),
                        }
                )
                .Where(backup => backup.Index != primary),
        ];

    /// <summary>Returns the voters of an epoch in index order, without the replica with an index.</summary>
    public IEnumerable<ProcessRef> VotersExcept(int self, long epoch) =>
        Replicas
            .Concat(Witnesses)
            .Where(
                (_, index) =>
                    index != self
                    && (index >= Members.Count || Members[index].Votes)
                    && ForcedIn(epoch)?.IsRemoved(index) != true
            );

    /// <summary>Whether the group is an added shard that has received nothing, so any replica may lead it.</summary>
    public bool AwaitsKeys { get; set; }

    /// <summary>The epoch and true time of the request that began the latest wait for a full copy, or null.</summary>
    public (long Epoch, SimTime At)? PendingCopy { get; set; }

    /// <summary>Returns whether a starting replica has run before, or has missed the group's start.</summary>
    /// <remarks>The node of an added shard may have restarted before the shard existed.</remarks>
    public bool IsRestart(ProcessRef replica) =>
        replica.Incarnation > 1 && !(AwaitsKeys && replica.World.Loop.Now == _deployedAt);

    private int CountForcedUpTo(long epoch)
    {
        int count = Forced.Count;
        while (count > 0 && Forced[count - 1].Epoch > epoch)
        {
            count--;
        }

        return count;
    }
}
