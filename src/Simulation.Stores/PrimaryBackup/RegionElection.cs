using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// Replaces the primary of a group with two tiers. A replica in the write region checks that a majority there misses
/// the primary too, makes a majority enter a new epoch, and copies the most advanced log.
/// </summary>
/// <remarks>Every committed record is on a majority of the write region, so this loses nothing.</remarks>
internal sealed class RegionElection : PrimaryElection
{
    private readonly RegionDirectory _directory;
    private readonly ReplicaRegion _region;
    private readonly ProcessTimer _timer;

    /// <summary>The number of higher priorities in the region. Their replicas time out first.</summary>
    private readonly int _rank;

    private Phase _phase;
    private TermOrigin _origin;

    /// <inheritdoc cref="PrimaryElection(GroupMember, PrimaryRole, ProcessTimer)"/>
    public RegionElection(GroupMember self, PrimaryRole role, ProcessTimer heartbeat)
        : base(self, role, heartbeat)
    {
        _directory = self.Group.Regions!;
        _region = _directory.RegionOf(self.Index);
        _timer = Context.CreateTimer("election", OnTimeout);
        _rank = _region
            .Servers.Select(index => self.Group.Members[index].Priority)
            .Distinct()
            .Count(priority => priority > Priority);
    }

    private enum Phase
    {
        Idle,

        /// <summary>The replica asks whether its peers hear a primary.</summary>
        Polling,

        /// <summary>It collects the statuses of peers that have entered its epoch.</summary>
        Fencing,

        /// <summary>It copies the most advanced log of those peers.</summary>
        Recovering,
    }

    /// <inheritdoc/>
    protected override bool MayBeElected =>
        _region == _directory.Home
            ? 2 * CountUnreachable(_region.Servers.Select(index => Self.Group.Replicas[index]))
                < _region.Servers.Length
                && Silence < Options.ElectionTimeout * 2
            : _directory.AwaitsDecision;

    private int Priority => Self.Group.Members[Self.Index].Priority;

    /// <inheritdoc/>
    public override void ForcePromote() => TryFailOver(TermOrigin.Forced);

    /// <summary>Fails over at once, as an operator would. The directory fences the old primary.</summary>
    /// <returns>False if the replica's region may not become the write region.</returns>
    public bool TryFailOver(TermOrigin origin)
    {
        if (_region != _directory.Home && _directory.MayPromote(_region))
        {
            _directory.MoveTo(_region, isPlanned: false);
        }

        TakeOver(origin);
        return _region == _directory.Home;
    }

    /// <inheritdoc/>
    public override void OnCaughtUp()
    {
        if (_phase == Phase.Recovering)
        {
            TryRecover();
        }
    }

    /// <inheritdoc/>
    protected override void Reset()
    {
        _phase = Phase.Idle;
        if (!Self.IsStorage)
        {
            _timer.Set(Options.DrawElectionTimeout(Context.Random) + Options.ElectionDelayMax * _rank);
        }
    }

    /// <inheritdoc/>
    protected override void OnHeartbeat() => Reset();

    /// <inheritdoc/>
    protected override void OnPromoted()
    {
        _phase = Phase.Idle;
        _timer.Cancel();
    }

    /// <inheritdoc/>
    protected override void OnStatus()
    {
        // The peers may have heard the last heartbeat a little later.
        SimDuration silenceMin = (Options.ElectionTimeout + Options.HeartbeatInterval) / 2;
        if (_phase == Phase.Fencing)
        {
            TryRecover();
        }
        else if (_phase == Phase.Polling && HasMajority(Reached().Where(peer => peer.Silence >= silenceMin)))
        {
            TakeOver(TermOrigin.Failover);
        }
    }

    /// <inheritdoc/>
    protected override void TakeOver(TermOrigin origin)
    {
        if (_region != _directory.Home || Role.Term is not null)
        {
            return;
        }

        Self.EnterEpoch(_directory.IssueEpoch(), Self.Index);
        Self.SyncQueue.Add(null, null);
        _origin = origin;
        Ask(Phase.Fencing, fence: Self.Epoch);
    }

    private void OnTimeout()
    {
        Suspect();
        _directory.Review(Context.Random, isPrimaryCutOff: true);
        if (_region == _directory.Home && Priority > 0 && !Self.IsStopping)
        {
            Ask(Phase.Polling, fence: 0);
        }
        else
        {
            Reset();
        }
    }

    private void Ask(Phase phase, long fence)
    {
        Reset();
        _phase = phase;
        Survey.Clear();
        Survey.Ask(fence);
        OnStatus();
    }

    private void TryRecover()
    {
        ReplicaStatus[] fenced = [.. Reached().Where(peer => peer.Epoch == Self.Epoch)];

        // After a wipe, a majority may have forgotten committed records that another replica still has.
        bool hasAllWrites =
            fenced.Any(peer => peer.Position.Covers(_directory.Committed))
            || fenced.Length == Self.Group.Replicas.Count;
        if (!hasAllWrites || !HasMajority(fenced) || !_directory.IsCurrent(Self.Epoch))
        {
            return;
        }

        if (Survey.TryCatchUp(fenced))
        {
            _phase = Phase.Recovering;
        }
        else
        {
            Promote(_origin, _directory.IsMoving ? Options.Regions!.Takes : null);
        }
    }

    private IEnumerable<ReplicaStatus> Reached() =>
        Survey.Statuses.Where(peer => !peer.IsPrimary).Prepend(CreateStatus());

    private bool HasMajority(IEnumerable<ReplicaStatus> peers) =>
        peers.Count(peer => _region.Voters.Contains(peer.Index)) >= _region.Majority;
}
