using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// The provider's control plane, or the operator, of a group with two tiers. It chooses the write region and issues the
/// epochs. It is outside the topology, so no fault cuts it off and it uses the true time.
/// </summary>
/// <remarks>
/// Invariants: an epoch is issued once, and only to a replica in <see cref="Home"/>. A primary whose epoch is not
/// current commits nothing, unless it <see cref="EscapesFencing"/>. With strong consistency, the write region has
/// every committed record.
/// </remarks>
internal sealed class RegionDirectory
{
    /// <summary>The number of election timeouts that a running region gets to replace its own primary.</summary>
    private const int LocalAttempts = 4;

    private readonly StoreDeployment _store;
    private readonly PrimaryBackupOptions _options;
    private readonly PrimaryBackupGroup _group;
    private readonly ReplicaRegion[] _regionByReplica;
    private readonly ProductModel? _product;
    private long _primaryEpoch = 1;
    private SimTime _readersBackAt;
    private long _lastEpoch = 1;
    private long _epochMin = 1;
    private SimTime _primarySeenAt;
    private SimTime? _decidedAt;

    /// <summary>Groups the nodes of all replicas, given in index order, by region.</summary>
    public RegionDirectory(
        StoreDeployment store,
        PrimaryBackupOptions options,
        PrimaryBackupGroup group,
        Node[] nodes
    )
    {
        (_store, _options, _group) = (store, options, group);
        _product = options.Model;
        Regions =
        [
            .. Enumerable
                .Range(0, nodes.Length)
                .GroupBy(index => nodes[index].Place.Region, StringComparer.Ordinal)
                .Select(region => new ReplicaRegion(
                    region.Key,
                    [.. region.Where(index => !group.IsStorage(index))],
                    [.. region.Where(index => group.IsStorage(index) == options.SharedStorage)]
                )),
        ];
        _regionByReplica =
        [
            .. nodes.Select(node => Regions.First(region => region.Name == node.Place.Region)),
        ];
        Home = Regions[0];
    }

    public ReplicaRegion[] Regions { get; }

    /// <summary>The write region.</summary>
    public ReplicaRegion Home { get; private set; }

    /// <summary>Whether the write region has changed and has not yet had a primary that serves.</summary>
    public bool IsMoving { get; private set; }

    /// <summary>Whether the write region has ever changed without a switchover.</summary>
    public bool HasFailedOver { get; private set; }

    /// <summary>Whether a decision to promote another region is pending.</summary>
    public bool IsDeciding => _decidedAt is not null;

    /// <summary>The end of the committed log, as the primary last reported it.</summary>
    public LogPosition Committed { get; set; }

    public SimTime Now => _store.World.Loop.Now;

    public ReplicaRegion RegionOf(int replica) => _regionByReplica[replica];

    public long IssueEpoch() => ++_lastEpoch;

    /// <summary>Returns whether neither the primary nor the write region has changed since an epoch began.</summary>
    public bool IsCurrent(long epoch) => epoch >= _epochMin;

    /// <summary>Returns whether best-effort fencing misses a primary whose region has been given up.</summary>
    public bool EscapesFencing(int replica) =>
        _product is { HasBestEffortFencing: true }
        && _options.Regions is { IsSynchronous: false, MaxLag: null, MaxLagWrites: null }
        && !RegionOf(replica).IsOnline
        && !Home.Voters.Any(index =>
            _store.World.Network.Connects(_group.Replicas[replica], _group.Replicas[index])
        );

    /// <summary>Returns whether a reader outside the write region is restarting because of a new primary.</summary>
    public bool IsRestarting(int replica) => Now < _readersBackAt && RegionOf(replica) != Home;

    public bool IsMajority(int regions) => VotingRules.IsMajority(regions, Regions.Length);

    /// <summary>Records a sign of life from a current primary.</summary>
    public void OnPrimary(PrimaryTerm term)
    {
        Invariant.That(term.Epoch <= _lastEpoch);
        (_epochMin, _primarySeenAt) = (term.Epoch, Now);
        IsMoving &= !term.IsPromoted;
        if (term.Epoch > _primaryEpoch)
        {
            (_primaryEpoch, _readersBackAt) = (
                term.Epoch,
                Now + (_product?.ReaderRestart ?? SimDuration.Zero)
            );
        }
    }

    /// <summary>Returns whether the consistency level allows a region to become the write region.</summary>
    public bool MayPromote(ReplicaRegion region) =>
        !_options.Regions!.IsSynchronous || region.Synced.Covers(Committed);

    /// <summary>Whether the write region is lost, and another will replace it once that has been decided.</summary>
    public bool AwaitsDecision =>
        _options.Regions!.Decision is not null
        && (_decidedAt is not null || !IsRunning(Home))
        && FindSuccessor(needsMajority: false) is not null;

    /// <summary>Fences the primary and makes another region the write region.</summary>
    /// <param name="isPlanned">Whether the old write region stays online.</param>
    public void MoveTo(ReplicaRegion region, bool isPlanned)
    {
        Home.IsOnline = isPlanned;
        HasFailedOver |= !isPlanned;
        (Home, region.IsOnline, IsMoving) = (region, true, true);
        (_epochMin, _primarySeenAt, _decidedAt) = (_lastEpoch + 1, Now, null);
        Committed = region.Synced.Covers(Committed) ? Committed : region.Synced;
        region.ClearBacklog();
    }

    /// <summary>Promotes another region once the write region has been out for the decision time.</summary>
    /// <param name="isPrimaryCutOff">Whether the caller has a reason to look for a partition.</param>
    /// <remarks>A working region is replaced only by one that, unlike it, reaches a majority of the regions.</remarks>
    public void Review(RandomStream random, bool isPrimaryCutOff)
    {
        bool isDown = Now - _primarySeenAt > _options.ElectionTimeout * LocalAttempts || !IsRunning(Home);
        ReplicaRegion? successor =
            isDown || (isPrimaryCutOff && !ReachesMajority(Home))
                ? FindSuccessor(needsMajority: !isDown)
                : null;
        if (successor is null)
        {
            _decidedAt = isDown ? _decidedAt : null;
            return;
        }

        if (_options.Regions!.Decision is not { } decision)
        {
            Note("No other region is promoted, because 'primary-backup.regions.decision' is off.");
            return;
        }

        if (_decidedAt is null)
        {
            var delay = new SimDuration(decision.Draw(random));
            _decidedAt = Now + delay;
            Note("Promoting another waits for the decision to fail over.");
            MechanismLog
                .Record(_group.Replicas[0], "region-decision", Symptoms.Failures)
                ?.Text =
                    $"the decision to replace the write region {Home.Name} was due only after {Phrases.Format(delay)}";
        }

        if (Now >= _decidedAt)
        {
            MoveTo(successor, isPlanned: false);
        }
    }

    private void Note(string outcome) =>
        RunNotes
            .Of(_store.World)
            .Add(
                "lost-region",
                $"'{_store.Component ?? _store.Name}' lost its write region {Home.Name}. {outcome}"
            );

    private ReplicaRegion? FindSuccessor(bool needsMajority) =>
        Regions
            .Where(region =>
                region != Home
                && IsRunning(region)
                && MayPromote(region)
                && (!needsMajority || ReachesMajority(region))
            )
            .MaxBy(region =>
                (
                    ReachesMajority(region),
                    region.IsOnline,
                    _options.Promotion.RankBy == PromotionRank.Log ? region.Synced.Order : default,
                    region.Servers.Max(index => _group.Members[index].Priority)
                )
            );

    private bool IsRunning(ReplicaRegion region) =>
        RunningVoters(region).Count() >= region.Majority
        && region.Servers.Any(index =>
            _group.Members[index].Priority > 0 && _group.Replicas[index].IsListening
        );

    private IEnumerable<ProcessRef> RunningVoters(ReplicaRegion region) =>
        region.Voters.Select(index => _group.Replicas[index]).Where(voter => voter.IsListening);

    private bool ReachesMajority(ReplicaRegion region) =>
        RunningVoters(region).Any(voter => IsMajority(Regions.Count(other => Reaches(voter, other))));

    private bool Reaches(ProcessRef replica, ReplicaRegion region) =>
        RunningVoters(region)
            .Count(voter => voter == replica || _store.World.Network.Connects(replica, voter))
        >= region.Majority;
}
