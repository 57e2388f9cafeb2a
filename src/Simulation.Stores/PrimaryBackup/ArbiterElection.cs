using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// Replaces the primary through an arbiter. A candidate polls the arbiter and its peers, and claims an epoch if the
/// primary is down and no eligible peer outranks it.
/// </summary>
/// <remarks>
/// Invariants: a replica enters an epoch only after a majority has granted it, so a failed attempt does not disturb the
/// primary. It is promoted only if the rule allows it under the latest record in those grants, and then uses only
/// statuses from peers that have entered its epoch.
/// </remarks>
internal sealed class ArbiterElection : PrimaryElection
{
    /// <summary>The number of polls for which a candidate waits for a better peer that has not yet noticed.</summary>
    private const int CourtesyPollsMax = 2;

    private static readonly SimDuration FirstPatience = 2.Seconds;

    private readonly Arbiter _arbiter;
    private readonly RelayLogRule _relayLogs;
    private readonly ProcessTimer _timer;
    private Phase _phase;
    private ArbiterPoll _poll;
    private ArbiterPoll? _lastPoll;
    private Claim? _claim;
    private TermOrigin _origin;
    private ResumeRequest? _resume;
    private SimDuration _patience = FirstPatience;
    private string? _obstacle;
    private int _pollCount;
    private bool _isSuspected;

    /// <inheritdoc cref="PrimaryElection(GroupMember, PrimaryRole, ProcessTimer)"/>
    public ArbiterElection(GroupMember self, PrimaryRole role, ProcessTimer heartbeat)
        : base(self, role, heartbeat)
    {
        _arbiter = self.Group.Arbiter!;
        _relayLogs = new RelayLogRule(self);
        _timer = Context.CreateTimer("election", OnTimer);
        _poll = new ArbiterPoll(_arbiter);
    }

    private enum Phase
    {
        /// <summary>The replica has no reason to think that the primary is down.</summary>
        Idle,

        /// <summary>It waits for the decision to fail over, or for its next poll.</summary>
        Waiting,

        /// <summary>It collects opinions and, once it suspects the primary, statuses.</summary>
        Polling,

        /// <summary>It copies a peer's log before its claim.</summary>
        CatchingUp,

        /// <summary>It collects grants.</summary>
        Claiming,

        /// <summary>It has won its epoch, and collects the statuses of peers that have entered it.</summary>
        Fencing,

        /// <summary>It copies the most advanced log of those peers.</summary>
        Recovering,
    }

    /// <inheritdoc/>
    protected override bool IsCandidate => _isSuspected && _obstacle is null && !Self.IsStopping;

    /// <inheritdoc/>
    protected override bool MayBeElected => _obstacle is null && MayBeChosenBy(_arbiter, _isSuspected);

    /// <summary>The replica's own status and those of the peers that act as backups.</summary>
    private ReplicaStatus[] Reached =>
        [
            CreateStatus(),
            .. Survey.Statuses.Where(peer =>
                !peer.IsPrimary && (_phase < Phase.Fencing || peer.Epoch == Self.Epoch)
            ),
        ];

    /// <inheritdoc/>
    public override void StartResume(ResumeRequest claim)
    {
        _resume = claim;
        Poll();
    }

    /// <inheritdoc/>
    public override bool TryHandle(ProcessRef source, object message)
    {
        switch (message)
        {
            case Opinion opinion:
                OnOpinion(opinion);
                return true;
            case Grant grant:
                OnGrant(grant.Opinion);
                return true;
            case FailsafeCall call:
                if (TryFollow(source, call.Epoch))
                {
                    Context.Send(source, new FailsafeReply(Self.Index, call));
                }

                return true;
            case FailsafeReply reply:
                Role.Term?.Link?.Failsafe?.OnReply(reply);
                return true;
            default:
                return false;
        }
    }

    /// <summary>Claims the role on an operator's command, whether or not the primary is down.</summary>
    public void ClaimForOperator(ArbiterPoll poll)
    {
        if (_phase < Phase.Claiming)
        {
            SendClaim(TermOrigin.Operator, poll.Promised, poll.Record.Epoch);
        }
    }

    /// <inheritdoc/>
    protected override void TakeOver(TermOrigin origin)
    {
        if (_phase < Phase.Claiming)
        {
            SendClaim(origin, promised: 0, replacedEpoch: Self.Epoch);
        }
    }

    /// <inheritdoc/>
    protected override void OnStatus()
    {
        if (_phase == Phase.Fencing)
        {
            TryRecover();
        }
        else
        {
            TryEndPoll();
        }
    }

    /// <inheritdoc/>
    public override void OnCaughtUp()
    {
        if (_phase == Phase.CatchingUp)
        {
            SendClaim(TermOrigin.Failover, _lastPoll!.Promised, _lastPoll.Record.Epoch);
        }
        else if (_phase == Phase.Recovering)
        {
            TryRecover();
        }
    }

    /// <inheritdoc/>
    protected override void OnHeartbeat()
    {
        // The arbiter may replace a primary that this replica still hears.
        if (_phase == Phase.Idle)
        {
            Enter(Phase.Idle, Options.ArbiterTimeout + PeerSurvey.Window);
        }
    }

    /// <inheritdoc/>
    protected override void Reset()
    {
        _resume = null;
        _isSuspected = false;
        _obstacle = null;
        _pollCount = 0;
        _patience = FirstPatience;
        _relayLogs.Reset();
        Enter(Phase.Idle, Options.ArbiterTimeout + PeerSurvey.Window);
    }

    private void Enter(Phase phase, SimDuration timeout)
    {
        _phase = phase;
        _timer.Set(timeout);
    }

    private void OnTimer()
    {
        if (_phase == Phase.Polling)
        {
            EndPoll();
        }
        else if (_phase > Phase.Polling)
        {
            // The round trip or the copy may be slow, and rivals must not collide again.
            _patience = _patience < Options.ArbiterTimeout ? _patience * 2 : _patience;
            ClearAnswers();
            SimDuration retry = _phase == Phase.Claiming ? Options.Rules.ElectionRetry : SimDuration.Zero;
            var jitter = new SimDuration(Context.Random.NextBelow(FirstPatience.Nanoseconds));
            Enter(Phase.Waiting, retry + jitter);
        }
        else
        {
            Poll();
        }
    }

    private void ClearAnswers()
    {
        _poll = new ArbiterPoll(_arbiter);
        Survey.Clear();
    }

    /// <summary>
    /// Starts a poll. Late answers to the previous one count, so that a slow network does not stall it.
    /// </summary>
    private void Poll()
    {
        if (Role.Term is not null || Self.IsStorage)
        {
            return;
        }

        if (_pollCount == 0)
        {
            ClearAnswers();
        }

        Enter(Phase.Polling, PeerSurvey.Window);
        SendToArbiter(new OpinionRequest(Self.Group.ArbiterIndex));
        if (_isSuspected || _resume is not null)
        {
            Survey.Ask();
        }
    }

    private void OnOpinion(Opinion opinion)
    {
        if (_phase == Phase.Idle && opinion.IsDown)
        {
            Poll();
        }

        if (_phase is Phase.Waiting or Phase.Polling)
        {
            _poll.Add(opinion);
            TryEndPoll();
        }
    }

    private void TryEndPoll()
    {
        if (_phase != Phase.Polling || !_poll.HasMajority)
        {
            return;
        }

        bool hasStatuses = !_isSuspected || Survey.IsCompleteWithout(_poll.Record.Primary);
        if (_resume is not null || (_poll.IsPrimaryDown ? hasStatuses : _poll.IsComplete))
        {
            EndPoll();
        }
    }

    private void EndPoll()
    {
        ArbiterPoll poll = _lastPoll = _poll;
        ReplicaStatus[] reached = Reached;
        bool hasAllPeers =
            Survey.IsCompleteWithout(Self.Index) && reached.Length == Self.Group.Replicas.Count;
        ClearAnswers();
        _pollCount++;
        Enter(Phase.Waiting, PeerSurvey.Window);
        if (Self.IsStopping)
        {
            return;
        }

        if (!poll.HasMajority)
        {
            ContinueWithoutArbiter(hasAllPeers && reached.All(peer => peer.Epoch <= Self.Epoch));
        }
        else if (MayResume(poll.Record))
        {
            SendClaim(TermOrigin.Resume, poll.Promised, _resume!.LedEpoch);
        }
        else if (!poll.IsPrimaryDown)
        {
            Reset();
        }
        else if (IsPrimaryHeard(reached))
        {
            // An idle replica would start another poll on each late opinion of this one.
            Reset();
            Enter(Phase.Waiting, PeerSurvey.Window);
        }
        else if (!_isSuspected)
        {
            (_isSuspected, _resume, _obstacle, _pollCount) = (true, null, null, 0);
            Suspect();
            SimDuration spread = Options.DrawElectionTimeout(Context.Random) - Options.ElectionTimeout;
            Enter(Phase.Waiting, spread + DrawDecision());
        }
        else
        {
            Stand(poll, reached);
        }
    }

    /// <summary>
    /// Handles a poll without a majority. Monitors need not agree to a resumption that all peers accept.
    /// </summary>
    private void ContinueWithoutArbiter(bool isAcceptedByPeers)
    {
        if (
            _resume is not null
            && isAcceptedByPeers
            && Options is { Arbiter.By: ArbiterKind.Monitors, RecordsInSyncSet: false, StepDownAfter: null }
        )
        {
            ResumeUnasked(Self.Epoch + 1);
        }
        else if (Primary is not null && Silence < Options.ElectionTimeout)
        {
            Reset();
        }
        else
        {
            Block(
                Options.Arbiter.Location == ArbiterLocation.Primaries
                    ? PromotionRule.ReachesTooFewPrimaries
                    : PromotionRule.ReachesNoArbiter,
                isPrimaryLost: false
            );
        }
    }

    private bool MayResume(PrimaryRecord record) =>
        record.Epoch <= _resume?.LedEpoch
        && (!Options.RecordsInSyncSet || Self.Journal.Position.Covers(record.Committed));

    /// <summary>Returns whether contact between the primary and a backup prevents a failover.</summary>
    private bool IsPrimaryHeard(ReplicaStatus[] reached) =>
        Options.Arbiter switch
        {
            { By: ArbiterKind.Lease, Failsafe: true } => Silence
                < Options.Arbiter.Interval + Options.StepDownAfter,
            { By: ArbiterKind.Monitors, AsksStandbys: true } => reached.Any(backup =>
                backup.Silence < Options.ElectionTimeout
            ),
            _ => false,
        };

    /// <summary>Claims the role, unless the rule forbids it or a better peer will.</summary>
    private void Stand(ArbiterPoll poll, ReplicaStatus[] reached)
    {
        ReplicaStatus own = reached[0];
        string? obstacle = Rule.FindObstacle(own, reached, poll)
            ?? Rule.FindPossibleWriter(reached)
            ?? Rule.FindAbortedAttempt(poll);
        if (obstacle is not null)
        {
            Block(obstacle, isPrimaryLost: true);
            return;
        }

        _obstacle = null;
        Self.Group.Obstacles.Clear(Self.Index);
        bool IsBetter(ReplicaStatus peer) =>
            (peer.IsCandidate || _pollCount <= CourtesyPollsMax)
            && Rule.Outranks(peer, own)
            && Rule.FindObstacle(peer, reached, poll) is null;

        if (_relayLogs.Waits(reached) || reached.Any(IsBetter))
        {
            return;
        }

        if (Options.Promotion.CatchUp && Survey.TryCatchUp(_relayLogs.SourcesOf(reached)))
        {
            Enter(Phase.CatchingUp, _patience);
        }
        else
        {
            ReportTie(poll, reached);
            long promised = Math.Max(poll.Promised, reached.Max(peer => peer.Epoch));
            SendClaim(TermOrigin.Failover, promised, poll.Record.Epoch);
        }
    }

    /// <summary>Reports the peers that lose only by their index, because a real product could choose any.</summary>
    private void ReportTie(ArbiterPoll poll, ReplicaStatus[] reached)
    {
        ProcessRef[] equals =
        [
            .. from peer in reached
            where peer.Index >= Self.Index && Rule.Compare(peer, reached[0]) == 0
            where Rule.FindObstacle(peer, reached, poll) is null
            orderby peer.Index
            select Self.Group.Replicas[peer.Index],
        ];
        if (Options.Model is not null && equals.Length > 1)
        {
            Context.World.Roles.RecordTie(equals);
        }
    }

    /// <summary>Records an obstacle, and reports it if it has outlasted a poll.</summary>
    private void Block(string obstacle, bool isPrimaryLost)
    {
        if (_obstacle == obstacle)
        {
            Self.Group.Obstacles.Report(Self.Index, obstacle, isPrimaryLost);
        }

        _obstacle = obstacle;
    }

    private void SendClaim(TermOrigin origin, long promised, long replacedEpoch)
    {
        long epoch = Math.Max(Math.Max(promised, Self.Epoch), _claim?.Epoch ?? 0) + 1;
        _origin = origin;
        _claim = new Claim(
            Self.Group.ArbiterIndex,
            epoch,
            Self.Index,
            replacedEpoch,
            origin is not (TermOrigin.Failover or TermOrigin.Operator)
        );
        ClearAnswers();
        Enter(Phase.Claiming, _patience);
        SendToArbiter(_claim);
    }

    private void OnGrant(Opinion opinion)
    {
        if (_phase != Phase.Claiming || opinion.Promised != _claim!.Epoch)
        {
            return;
        }

        _poll.Add(opinion);
        if (!_poll.HasMajority)
        {
            return;
        }

        Self.EnterEpoch(_claim.Epoch, Self.Index);
        Self.SyncQueue.Add(null, null);
        if (_claim.IsReleased)
        {
            // A resuming primary and the successor in a handover have all acknowledged writes.
            Promote(_origin);
            return;
        }

        Enter(Phase.Fencing, _patience);
        if (Rule.NeedsPeers)
        {
            Survey.Ask(fence: Self.Epoch);
        }

        TryRecover();
    }

    /// <summary>Becomes the primary once the rule allows it and no fenced peer is ahead.</summary>
    private void TryRecover()
    {
        ReplicaStatus[] reached = Reached;
        string? obstacle =
            _origin == TermOrigin.Operator
                ? Rule.FindRiskOfLoss(reached[0], reached, _poll.Record)
                : Rule.FindObstacle(reached[0], reached, _poll);
        if (obstacle is not null)
        {
            return;
        }

        if (Survey.TryCatchUp(reached))
        {
            Enter(Phase.Recovering, _patience);
        }
        else
        {
            Promote(_origin);
        }
    }

    private void SendToArbiter(object message)
    {
        foreach (ProcessRef member in _arbiter.Members)
        {
            Context.Send(member, message);
        }
    }
}
