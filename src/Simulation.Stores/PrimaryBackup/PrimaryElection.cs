using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// Tracks the current primary and changes the replica's role. A subclass decides who replaces the primary.
/// </summary>
/// <remarks>
/// Invariants: a replica's epoch never decreases, it accepts no records from an earlier epoch, and it acts as primary
/// only in an epoch that no other primary has had.
/// </remarks>
internal abstract class PrimaryElection
{
    private readonly MemberCheck? _memberCheck;
    private SimTime _lastHeartbeatAt;

    /// <summary>Starts with no known primary.</summary>
    /// <param name="self">The replica.</param>
    /// <param name="role">The primary role, which starts when the replica is elected.</param>
    /// <param name="heartbeat">The primary's heartbeat timer.</param>
    protected PrimaryElection(GroupMember self, PrimaryRole role, ProcessTimer heartbeat)
    {
        Self = self;
        Context = self.Context;
        Options = self.Options;
        Role = role;
        HeartbeatTimer = heartbeat;
        Rule = new PromotionRule(self.Options, self.Group);
        Survey = new PeerSurvey(self);
        _memberCheck = Options.Promotion.WaitsForMembers is { } timeout
            ? new MemberCheck(self, timeout)
            : null;
        _lastHeartbeatAt = Self.Now;
    }

    /// <summary>The known primary, or null if there is none.</summary>
    public ProcessRef? Primary { get; private set; }

    /// <summary>The number of times that the replica has become the primary since it started.</summary>
    public int TermCount { get; private set; }

    /// <summary>Carries out an operator's promotion of this replica.</summary>
    public OperatorPromotion Operator => field ??= new OperatorPromotion(Self, this);

    /// <inheritdoc cref="IFailsOver.IsFailingOver"/>
    public bool IsFailingOver =>
        Role.Term is { } term
            ? !term.IsPromoted
            : Options.Promotion.IsAutomatic
                && !Self.IsStorage
                && Self.Group.Members[Self.Index].Priority > 0
                && Silence > Options.HeartbeatInterval * 2
                && MayBeElected;

    /// <summary>Whether a backup that misses its primary is still on the way to an election that it can win.</summary>
    protected virtual bool MayBeElected => false;

    protected GroupMember Self { get; }

    protected IProcessContext Context { get; }

    protected PrimaryBackupOptions Options { get; }

    protected PrimaryRole Role { get; }

    protected ProcessTimer HeartbeatTimer { get; }

    protected PromotionRule Rule { get; }

    protected PeerSurvey Survey { get; }

    /// <summary>Whether the replica has followed a primary since it started.</summary>
    protected bool HasFollowed { get; private set; }

    /// <summary>The time since the replica last heard a primary, or since it started.</summary>
    protected SimDuration Silence => Self.Now - _lastHeartbeatAt;

    /// <summary>
    /// Whether the monitors have timed out on a primary whose heartbeats still arrive here. A primary that has
    /// stopped would have been silent for about the whole timeout.
    /// </summary>
    private bool IsStillHeard =>
        Options.Arbiter.By == ArbiterKind.Monitors && Silence < Options.ArbiterTimeout / 2;

    /// <summary>The duration of a step of a failover from which the report mentions it.</summary>
    private static SimDuration SlowStep => 5.Seconds;

    private RemoteOptions? OwnRemote => Self.Group.IsRemote(Self.Index) ? Options.Remote : null;

    /// <summary>The same for the detection of a failure, which takes most of a quick failover.</summary>
    private static SimDuration SlowDetection => 500.Milliseconds;

    /// <inheritdoc cref="ReplicaStatus.IsCandidate"/>
    protected virtual bool IsCandidate => false;

    /// <summary>Becomes a backup.</summary>
    public void Follow(ProcessRef? primary)
    {
        _memberCheck?.OnFollow(Role.Term);
        bool wasPrimary = Role.EndTerm();
        Primary = primary;
        HasFollowed |= primary is not null;
        HeartbeatTimer.Cancel();
        Context.TakeRole(Self.IsStorage ? StorageReplica.Role : "backup");
        if (wasPrimary)
        {
            Context.Announce(PrimaryBackupStore.SteppedDown, $"epoch {Self.Epoch}");
            if (Self.Group.Replicas.Any(one => one.IsListening && !Context.Address.Reaches(one)))
            {
                CircumstanceLog.Record(Context.Address, Circumstance.SteppedDownCutOff);
            }
        }

        Self.Group.Obstacles.Clear(Self.Index);
        Reset();
    }

    /// <summary>Moves to the given epoch without voting, if it is higher than the current one.</summary>
    public void AdoptEpoch(long epoch, ProcessRef? primary)
    {
        if (epoch > Self.Epoch)
        {
            Self.EnterEpoch(epoch, votedFor: -1);
            Self.SyncQueue.Add(null, null);
            Follow(primary);
        }
    }

    /// <summary>Follows the sender as primary and returns true, unless its epoch is stale.</summary>
    public bool TryFollow(ProcessRef source, long epoch)
    {
        if (epoch < Self.Epoch)
        {
            return false;
        }

        AdoptEpoch(epoch, source);

        // An epoch has one primary.
        Invariant.That(Role.Term is null);
        Primary = source;
        HasFollowed = true;
        _lastHeartbeatAt = Self.Now;
        Self.Group.Obstacles.Clear(Self.Index);
        OnHeartbeat();
        return true;
    }

    /// <summary>Becomes the primary in the current epoch, and serves once the promotion has completed.</summary>
    /// <param name="takes">The duration of the promotion, or null for the usual one.</param>
    public void Promote(TermOrigin origin, Distribution? takes = null)
    {
        if (origin is not (TermOrigin.Start or TermOrigin.Resume))
        {
            Context.Announce(PrimaryBackupStore.Elected, $"epoch {Self.Epoch}");
        }

        if (origin == TermOrigin.Operator)
        {
            Self.Group.Obstacles.WithdrawNotes();
        }

        Primary = Context.Address;
        TermCount++;
        OnPromoted();
        Self.Group.Obstacles.Clear(Self.Index);
        long epoch = Self.Group.ClaimEpoch(Self.Epoch, Self.Index);
        if (epoch != Self.Epoch)
        {
            Self.EnterEpoch(epoch, Self.Index);
        }

        Self.FullSync?.OnPromoted();
        Role.BeginTerm(origin);
        if (origin == TermOrigin.Failover && _memberCheck is not null)
        {
            _memberCheck.Start(Silence, () => Role.StartServingAfter(DrawDelay(Options.Promotion.Takes)));
            return;
        }

        Role.StartServingAfter(
            origin switch
            {
                _ when takes is not null => DrawDelay(takes),
                TermOrigin.Failover => DrawDelay(Options.Promotion.Takes),
                TermOrigin.Operator => new SimDuration(
                    (OwnRemote?.Takes ?? Options.Promotion.Takes).Draw(Context.Random)
                ),
                TermOrigin.Resume => new SimDuration(Options.ResumesAfter!.Draw(Context.Random)),
                TermOrigin.Handover or TermOrigin.FailBack => new SimDuration(
                    Options.Handover.Takes.Draw(Context.Random)
                ),
                _ => SimDuration.Zero,
            }
        );
    }

    /// <summary>Resumes as the primary in a later epoch, and serves without waiting for the monitors.</summary>
    public void ResumeUnasked(long epoch)
    {
        Self.EnterEpoch(epoch, Self.Index);
        Promote(TermOrigin.Resume);
        Role.Term!.Link?.IsRegistered = true;
    }

    /// <summary>Becomes the primary of a new epoch without a vote. The voters stay as they are.</summary>
    public virtual void ForcePromote()
    {
        if (Role.Term is null)
        {
            PromoteIn(Self.Epoch + 1, TermOrigin.Forced);
        }
    }

    /// <summary>Enters a later epoch without a vote, and becomes its primary.</summary>
    public void PromoteIn(long epoch, TermOrigin origin)
    {
        Self.EnterEpoch(epoch, Self.Index);
        Self.SyncQueue.Add(null, null);
        Promote(origin);
    }

    /// <summary>Handles the primary's instruction to take over.</summary>
    public void OnHandOver(ProcessRef source, HandOver handOver)
    {
        if (handOver.Epoch == Self.Epoch && Role.Term is null && ReferenceEquals(source, Primary))
        {
            TakeOver(handOver.IsFailBack ? TermOrigin.FailBack : TermOrigin.Handover);
        }
    }

    /// <summary>Answers a candidate. An epoch that it asks the replica to enter is synced first.</summary>
    public void OnStatusRequest(ProcessRef source, StatusRequest request)
    {
        AdoptEpoch(request.Fence, null);
        if (request.Fence > 0)
        {
            Self.SyncQueue.Add(source, CreateStatus());
        }
        else
        {
            Context.Send(source, CreateStatus());
        }
    }

    /// <summary>Records a peer's answer.</summary>
    public void OnStatus(ReplicaStatus status)
    {
        Survey.Record(status);
        _memberCheck?.OnOutcome(Self.Group.Replicas[status.Index]);
        OnStatus();
    }

    /// <summary>Records that a peer's machine has refused a message, because the peer is not running.</summary>
    public void OnRefused(ProcessRef peer) => _memberCheck?.OnOutcome(peer);

    /// <summary>Starts a former primary's attempt to resume without a normal election.</summary>
    public virtual void StartResume(ResumeRequest claim) { }

    /// <summary>Handles a message of the election protocol. Returns false for any other message.</summary>
    public virtual bool TryHandle(ProcessRef source, object message) => false;

    /// <summary>Continues after the replica has copied a peer's log.</summary>
    public abstract void OnCaughtUp();

    /// <summary>Continues with a message that the replica held until its epoch was synced.</summary>
    public virtual void OnSynced(object message) { }

    /// <summary>Handles the heartbeat timer while the replica is not the primary.</summary>
    public virtual void OnHeartbeatTimer() { }

    /// <summary>Returns whether an arbiter is reachable, and suspects the primary or still may.</summary>
    protected bool MayBeChosenBy(Arbiter arbiter, bool isSuspected) =>
        (isSuspected || Silence < Options.ArbiterTimeout + Options.Arbiter.Interval + (PeerSurvey.Window * 2))
        && arbiter.VoteCount - CountUnreachable(arbiter.Members) >= arbiter.Majority;

    /// <summary>Counts the voters that are not running, or that the replica cannot reach.</summary>
    protected int CountUnreachable(IEnumerable<ProcessRef> voters) =>
        voters.Count(voter => !voter.IsUp || !Context.World.Network.Connects(Context.Address, voter));

    /// <summary>Abandons any candidacy and starts to watch the primary.</summary>
    protected abstract void Reset();

    /// <summary>Handles a sign of life from the primary.</summary>
    protected abstract void OnHeartbeat();

    /// <summary>Ends the candidacy of a replica that becomes the primary.</summary>
    protected virtual void OnPromoted() => Reset();

    /// <summary>Continues after a peer has answered.</summary>
    protected abstract void OnStatus();

    /// <summary>Starts a candidacy that the primary has requested.</summary>
    protected abstract void TakeOver(TermOrigin origin);

    /// <summary>Gives up on the known primary.</summary>
    public void Suspect()
    {
        if (Primary is not null)
        {
            Context.Announce(PrimaryBackupStore.Suspected, $"epoch {Self.Epoch}");
            SimDuration delay = IsStillHeard ? Options.ArbiterTimeout : Silence;
            if (delay >= SlowDetection)
            {
                Explain("failure-detection")
                    ?.Describe("a failover could start only " + DescribeDetection(), delay);
            }

            Primary = null;
        }
    }

    /// <summary>Records for the report that a primary has restarted as a backup before it was replaced.</summary>
    public void ReportLostRole()
    {
        if (Options is { ResumesAfter: null, Regions: null } && Self.Group.LastPrimary.Index == Self.Index)
        {
            MechanismLog
                .Record(Context.Address, MechanismLog.LostRole, new Explained())
                ?.Text =
                    $"{Context.Address.Node.Name} had restarted, but as a standby ('resumes-after: off')";
        }
    }

    /// <summary>Describes for the report when the primary counted as failed.</summary>
    private string DescribeDetection() =>
        Options.Arbiter.By switch
        {
            ArbiterKind.Lease =>
                $"when the primary's lease expired, {Phrases.Format(Options.ArbiterTimeout)} after its last renewal",
            _ when IsStillHeard =>
                $"when the primary had not answered the monitors for {Phrases.Format(Options.ArbiterTimeout)}",
            _ => $"{Phrases.Format(Silence)} after the primary's last heartbeat, when it had timed out",
        };

    /// <summary>Draws the time from the detection of a failure to the decision to fail over.</summary>
    protected SimDuration DrawDecision() => ReportDecision(DrawDelay(Options.Promotion.Decision));

    /// <summary>Draws the time from an alert to the operator's decision to fail over.</summary>
    public SimDuration DrawOperatorDecision() =>
        OwnRemote?.Decision is { } remote
            ? new(remote.Draw(Context.Random))
            : ReportDecision(new SimDuration(Options.Promotion.Decision.Draw(Context.Random)));

    /// <summary>Records that a failover waits for a decision, and returns its delay.</summary>
    public SimDuration ReportDecision(SimDuration delay)
    {
        if (delay >= SlowStep)
        {
            Explain("failover-decision")
                ?.Describe($"the decision to fail over was due only after {Phrases.Format(delay)}", delay);
        }

        return delay;
    }

    public ReplicaStatus CreateStatus() =>
        new(
            Self.Index,
            Self.Epoch,
            Self.Journal.Position,
            Self.Journal.OffsetAt(Self.Journal.End),
            Silence,
            IsPrimary: Role.Term is not null,
            IsCandidate
        )
        {
            HasHadPrimary = (HasFollowed && Self.FullSync?.LacksHistory != true) || TermCount > 0,
            Executed = Self.Workers?.Executed ?? Self.Journal.Position,
        };

    /// <summary>
    /// Samples the duration of a promotion step. With manual failover only the former primary is elected, and
    /// it needs no promotion time.
    /// </summary>
    protected SimDuration DrawDelay(Distribution step) =>
        Options.Promotion.IsAutomatic ? new SimDuration(step.Draw(Context.Random)) : SimDuration.Zero;

    /// <summary>Records a step of a failover. Each backup takes it, so it is not counted.</summary>
    private MechanismLog.Episode? Explain(string name) =>
        MechanismLog.In(Context.World)?.Add(Context.Address.GroupName, name, Symptoms.Failures, count: 0);
}

/// <summary>How a replica became the primary.</summary>
internal enum TermOrigin
{
    /// <summary>It is the first primary.</summary>
    Start,

    /// <summary>It replaced a primary that had failed.</summary>
    Failover,

    /// <summary>A forced split brain promoted it instantly.</summary>
    Forced,

    /// <summary>An operator promoted it.</summary>
    Operator,

    /// <summary>It was the last primary and has not been replaced.</summary>
    Resume,

    /// <summary>The primary passed it the role on request or before a stop.</summary>
    Handover,

    /// <summary>The primary passed it the role because it is preferred.</summary>
    FailBack,
}
