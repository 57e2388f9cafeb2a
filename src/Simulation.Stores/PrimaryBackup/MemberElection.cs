using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// Elects the primary by a majority of the members. An election has a pre-vote round and then a vote that each
/// voter syncs to disk.
/// </summary>
internal sealed class MemberElection : PrimaryElection
{
    private readonly ProcessTimer _electionTimer;
    private readonly ProcessTimer _decisionTimer;
    private readonly ProcessTimer _surveyTimer;
    private Candidacy? _candidacy;
    private int _lastPrimary = -1;
    private bool _isFailoverDecided;

    /// <inheritdoc cref="PrimaryElection(GroupMember, PrimaryRole, ProcessTimer)"/>
    public MemberElection(GroupMember self, PrimaryRole role, ProcessTimer heartbeat)
        : base(self, role, heartbeat)
    {
        _electionTimer = Context.CreateTimer("election", OnElectionTimeout);
        _decisionTimer = Context.CreateTimer("decision", PrepareElection);
        _surveyTimer = Context.CreateTimer("survey", EndSurvey);
    }

    /// <inheritdoc/>
    protected override bool MayBeElected =>
        (Primary is not null || _decisionTimer.IsSet || Silence < Options.ElectionTimeout * 2)
        && FindObstacle() is null
        && VotingRules.IsMajority(Self.VoterCount - CountUnreachable(Self.Group.Replicas), Self.VoterCount);

    private Vote Vote => Self.Vote;

    /// <inheritdoc/>
    public override bool TryHandle(ProcessRef source, object message)
    {
        switch (message)
        {
            case VoteRequest request:
                OnVoteRequest(source, request);
                return true;
            case ResumeRequest claim:
                OnVoteRequest(source, claim);
                return true;
            case VoteReply reply:
                OnVoteReply(reply);
                return true;
            default:
                return false;
        }
    }

    /// <inheritdoc/>
    public override void OnSynced(object message)
    {
        if (message is VoteRequest request)
        {
            RequestVotes(request);
        }
        else
        {
            OnHeartbeatTimer();
        }
    }

    /// <inheritdoc/>
    public override void OnCaughtUp()
    {
        if (_isFailoverDecided && Role.Term is null)
        {
            StartElection();
        }
    }

    /// <inheritdoc/>
    public override void StartResume(ResumeRequest claim)
    {
        _candidacy = new Candidacy(claim.Epoch, Self.VoterCount, Self.Index, TermOrigin.Resume, claim);
        _candidacy.StartRealVote();
        Self.EnterEpoch(claim.Epoch, Self.Index);
        Self.SyncQueue.Add(null, claim);
    }

    /// <summary>
    /// Sends the request to resume. The heartbeat timer repeats it until the attempt succeeds or is
    /// abandoned.
    /// </summary>
    public override void OnHeartbeatTimer()
    {
        if (_candidacy is { ResumeRequest: { } claim } candidacy)
        {
            Self.SendToVoters(claim);
            HeartbeatTimer.Set(Options.HeartbeatInterval);
            AdvanceElection(candidacy);
        }
    }

    /// <inheritdoc/>
    protected override void Reset()
    {
        _candidacy = null;
        ResetElectionTimer();
    }

    /// <inheritdoc/>
    protected override void OnHeartbeat()
    {
        _isFailoverDecided = false;
        Reset();
    }

    /// <inheritdoc/>
    protected override void OnPromoted()
    {
        _candidacy = null;
        _electionTimer.Cancel();
        _decisionTimer.Cancel();
        _surveyTimer.Cancel();
    }

    /// <inheritdoc/>
    protected override void OnStatus()
    {
        if (_surveyTimer.IsSet && Survey.IsCompleteWithout(_lastPrimary))
        {
            EndSurvey();
        }
    }

    /// <summary>Starts a planned handover, which skips the pre-vote.</summary>
    protected override void TakeOver(TermOrigin origin)
    {
        _candidacy = new Candidacy(Vote.Epoch + 1, Self.VoterCount, Self.Index, origin);
        _candidacy.StartRealVote();
        Self.EnterEpoch(_candidacy.Epoch, Self.Index);
        ResetElectionTimer();
        Self.SyncQueue.Add(null, CreateVoteRequest(isPreVote: false));
    }

    /// <summary>Requests votes if the candidacy is still current.</summary>
    private void RequestVotes(VoteRequest request)
    {
        if (
            _candidacy is not { } candidacy
            || candidacy.Epoch != request.Epoch
            || candidacy.IsPreVote != request.IsPreVote
        )
        {
            return;
        }

        Self.SendToVoters(request);
        if (!request.IsPreVote)
        {
            AdvanceElection(candidacy);
        }
    }

    private void OnVoteRequest(ProcessRef source, VoteRequest request)
    {
        bool awaitsHeartbeat =
            Silence < Options.ElectionTimeout && (HasFollowed || !Options.Rules.VotesAfterRestart);
        bool hasPrimary = !request.IsPlanned && (Role.Term is not null || awaitsHeartbeat);
        ReplicaJournal journal = Self.Journal;
        bool isGranted = VotingRules.ShouldGrantVote(
            request,
            Vote,
            journal.History.EpochOf(journal.End - 1),
            journal.End,
            hasPrimary
        );
        SendVote(
            source,
            request.Candidate,
            new VoteReply(request.Epoch, Vote.Epoch, Self.Index, isGranted, request.IsPreVote)
            {
                IsEmpty = journal.End == 0,
            }
        );
    }

    /// <summary>Handles a former primary's request to resume.</summary>
    private void OnVoteRequest(ProcessRef source, ResumeRequest claim)
    {
        bool isGranted = Role.Term is null && claim.IsGrantedBy(Vote);
        SendVote(
            source,
            claim.Candidate,
            new VoteReply(claim.Epoch, Vote.Epoch, Self.Index, isGranted, IsPreVote: false)
        );
    }

    private void OnVoteReply(VoteReply reply)
    {
        if (_candidacy is not { } candidacy)
        {
            return;
        }

        if (reply.VoterEpoch > candidacy.Epoch)
        {
            AdoptEpoch(reply.VoterEpoch, null);
            return;
        }

        candidacy.RecordVote(reply, isWitness: reply.Voter >= Self.Group.Replicas.Count);
        AdvanceElection(candidacy);
    }

    /// <summary>Handles an election timeout by starting an election after the decision delay.</summary>
    private void OnElectionTimeout()
    {
        _lastPrimary = Primary is null ? _lastPrimary : Self.Group.IndexOf(Primary);
        Suspect();

        // With manual failover, only the former primary may be elected.
        string? ban =
            Self.Group.Members[Self.Index].Priority == 0 ? PromotionRule.HasPriorityZero
            : !Options.Promotion.IsAutomatic && Vote.VotedFor != Self.Index ? PromotionRule.NeedsOperator
            : null;
        if ((ban ?? FindObstacle()) is { } obstacle)
        {
            Self.Group.Obstacles.Report(Self.Index, obstacle);
        }

        if (ban is not null || Self.IsStopping)
        {
            ResetElectionTimer();
            return;
        }

        SimDuration delay = DrawDecision();
        if (_isFailoverDecided || delay == SimDuration.Zero)
        {
            PrepareElection();
        }
        else
        {
            _decisionTimer.Set(delay);
        }
    }

    /// <summary>Returns why the last election failed, or null if the next one may succeed.</summary>
    private string? FindObstacle() =>
        _candidacy switch
        {
            null or { ResumeRequest: not null } => null,
            { HasReachedMajority: false } => $"reaches no majority of the {Self.VoterCount} voters",
            { IsWon: true } => PromotionRule.ReachesTooFewCopies,
            { IsRefusedByWitness: true } when Options.Mode == ReplicationMode.Sync =>
                PromotionRule.IsNotInSync,
            _ => null,
        };

    /// <summary>
    /// Looks for a peer that is ahead if the replica may copy its log, and otherwise starts the election.
    /// </summary>
    private void PrepareElection()
    {
        _isFailoverDecided = true;
        if (!Options.Promotion.CatchUp && Self.Group.Members.All(member => member.Priority > 0))
        {
            StartElection();
            return;
        }

        ResetElectionTimer();
        Survey.Clear();
        Survey.Ask();
        _surveyTimer.Set(
            Options.ElectionTimeout > PeerSurvey.Window * 2 ? PeerSurvey.Window : Options.ElectionTimeout / 2
        );
    }

    /// <summary>
    /// A peer that cannot be elected would otherwise refuse its vote to every log that is behind its own.
    /// </summary>
    private void EndSurvey()
    {
        _surveyTimer.Cancel();
        IEnumerable<ReplicaStatus> sources = Survey.Statuses.Where(peer =>
            Options.Promotion.CatchUp || Self.Group.Members[peer.Index].Priority == 0
        );
        if (!Survey.TryCatchUp(sources))
        {
            StartElection();
        }
    }

    private void StartElection()
    {
        _candidacy = new Candidacy(Vote.Epoch + 1, Self.VoterCount, Self.Index, TermOrigin.Failover);
        ResetElectionTimer();
        RequestVotes(CreateVoteRequest(isPreVote: true));
        AdvanceElection(_candidacy);
    }

    private VoteRequest CreateVoteRequest(bool isPreVote)
    {
        ReplicaJournal journal = Self.Journal;
        return new VoteRequest(
            _candidacy!.Epoch,
            Self.Index,
            journal.History.EpochOf(journal.End - 1),
            journal.End,
            isPreVote,
            _candidacy.IsPlanned
        );
    }

    /// <summary>Sends a vote reply. A granted real vote is synced to disk first.</summary>
    private void SendVote(ProcessRef source, int candidate, VoteReply reply)
    {
        if (!reply.IsGranted || reply.IsPreVote)
        {
            Context.Send(source, reply);
            return;
        }

        if (Role.Term is not null)
        {
            Follow(null);
        }

        Self.EnterEpoch(reply.Epoch, candidate);
        _candidacy = null;
        ResetElectionTimer();
        Self.SyncQueue.Add(source, reply);
    }

    /// <summary>
    /// Starts the real vote after winning the pre-vote, or becomes primary after winning the real vote.
    /// </summary>
    private void AdvanceElection(Candidacy candidacy)
    {
        if (!candidacy.IsWon || MayLackWrites(candidacy))
        {
            return;
        }

        if (candidacy.IsPreVote)
        {
            candidacy.StartRealVote();
            Self.EnterEpoch(candidacy.Epoch, Self.Index);
            Self.SyncQueue.Add(null, CreateVoteRequest(isPreVote: false));
            return;
        }

        Promote(candidacy.Origin);
    }

    /// <summary>
    /// A resuming primary and the successor in a planned handover have all acknowledged writes.
    /// </summary>
    private bool MayLackWrites(Candidacy candidacy) =>
        Options.AckAcross is { } level
        && candidacy.Origin == TermOrigin.Failover
        && !Rule.CoversDomains(level, candidacy.HasVoteOf, index =>
            index == Self.Index ? Self.Journal.End == 0 : candidacy.HasEmptyLog(index)
        );

    private void ResetElectionTimer()
    {
        _decisionTimer.Cancel();
        _surveyTimer.Cancel();
        _electionTimer.Set(Options.DrawElectionTimeout(Context.Random));
    }
}
