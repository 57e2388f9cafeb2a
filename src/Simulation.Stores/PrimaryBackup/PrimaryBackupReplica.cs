using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Waits;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// A replica that is either the primary, which orders writes and ships its log, or a backup, which follows
/// the primary and starts an election if its heartbeats stop. A subclass supplies the state machine and
/// serves clients.
/// </summary>
internal abstract class PrimaryBackupReplica(
    PrimaryBackupOptions options,
    int index,
    PrimaryBackupGroup group,
    ShownWrites shown
) : ComposedProcess, IHandsOver, IFailsOver
{
    /// <summary>The time without a commit from which the report mentions it.</summary>
    private static readonly SimDuration StallMin = 2.Seconds;

    /// <summary>The commit position at which writes wait for standbys, and since when. Otherwise null.</summary>
    private (long Committed, SimTime Since)? _stall;
    private GroupMember _member = null!;
    private PrimaryRole _primaryRole = null!;
    private PrimaryElection _election = null!;
    private BackupRole _backupRole = null!;
    private StopSequence _stop = null!;
    private BackgroundPersistence? _persistence;
    private ManualFailover? _manualFailover;
    private ProcessRef? _localArbiter;
    private StandbyReadWatch? _readWatch;

    /// <inheritdoc/>
    public bool DelaysStop => _stop?.IsPending == true;

    bool IHandsOver.LeadsByHandover =>
        _primaryRole.Term?.Origin is TermOrigin.Handover or TermOrigin.FailBack;

    /// <summary>
    /// Whether the node refuses all requests, because the primaries of too many shards are unreachable.
    /// </summary>
    public bool IsClusterDown => _localArbiter?.CurrentProcess is ArbiterMember { IsClusterDown: true };

    /// <inheritdoc/>
    public bool IsFailingOver => _election?.IsFailingOver == true || _manualFailover?.IsDeciding == true;

    public ReplicaStatus Status => _election.CreateStatus();

    /// <inheritdoc cref="OperatorPromotion.LacksMajority"/>
    public bool LacksMajority => _election.Operator.LacksMajority;

    /// <inheritdoc cref="GroupMember.CurrentAt"/>
    public SimTime? CurrentAt => _member.CurrentAt;

    public int Priority => group.Members[index].Priority;

    /// <inheritdoc cref="MemberOptions.IsRemote"/>
    public bool IsRemote => group.IsRemote(index);

    /// <summary>The primary's side of replication, which is inactive on a backup.</summary>
    protected PrimaryRole PrimaryRole => _primaryRole;

    /// <summary>The known primary, or null if there is none.</summary>
    protected ProcessRef? KnownPrimary => _election.Primary;

    /// <summary>The primary if it is another replica and is known, and otherwise null.</summary>
    protected ProcessRef? OtherPrimary => _primaryRole.Term is null ? KnownPrimary : null;

    protected GroupMember Member => _member;

    /// <summary>The state machine that applies the log.</summary>
    protected abstract IReplicatedState State { get; }

    /// <summary>Returns the running standbys among some members of a group, with the best successor first.</summary>
    public static IEnumerable<PrimaryBackupReplica> Standbys(IEnumerable<ProcessRef> members) =>
        members
            .Where(member => member.IsListening)
            .Select(member => member.CurrentProcess)
            .OfType<PrimaryBackupReplica>()
            .Where(replica => replica is { _member.IsStorage: false, Status.IsPrimary: false })
            .OrderByDescending(replica =>
                (replica.Priority > 0, replica.Status.Position.Order, replica.Priority)
            );

    /// <inheritdoc/>
    public override string Describe()
    {
        string role = _primaryRole.Term is null ? "backup" : "primary";
        return $"{role} epoch {_member.Epoch} end {_member.Journal.End} applied {_member.Journal.AppliedCount}";
    }

    /// <inheritdoc/>
    protected override void OnStart()
    {
        ProcessTimer heartbeat = CreateTimer("heartbeat", OnHeartbeatTimer);
        _member = new GroupMember(this, options, index, group, shown, State);
        _primaryRole = new PrimaryRole(_member, heartbeat);
        _election =
            options.Regions is not null ? new RegionElection(_member, _primaryRole, heartbeat)
            : options.HasArbiter ? new ArbiterElection(_member, _primaryRole, heartbeat)
            : new MemberElection(_member, _primaryRole, heartbeat);
        _backupRole = new BackupRole(_member, _election);
        _member.Replay?.Resumed += _backupRole.OnReplayResumed;
        _stop = new StopSequence(_member, _primaryRole, _election);
        _persistence = options.WaitsForDisk ? null : new BackgroundPersistence(_member);
        PrimaryBackupProbe.Register(_member, _primaryRole);
        if (options.Handover.OnStop != StopAction.Nothing)
        {
            CreateDrainTimer(_stop.OnDrainChanged);
        }

        if (
            IsRemote ? options.Remote!.Decision is not null : options.Promotion.Operator && !_member.IsStorage
        )
        {
            _manualFailover = new ManualFailover(_member, _election);
            _manualFailover.Start();
        }

        if (group.Arbiter is { IsOnPrimaries: true } arbiter)
        {
            _localArbiter = arbiter.Members.First(member => member.Node == Address.Node);
        }

        if (group.IsRestart(Address))
        {
            RecoverAfterRestart();
        }
        else if (index == 0)
        {
            _election.Promote(TermOrigin.Start);
        }
        else
        {
            _election.Follow(group.Replicas[0]);
        }
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        if (_primaryRole.Term?.DelaysDemotion(message, _member) == true)
        {
            return;
        }

        switch (message)
        {
            case AppendRecords append:
                _backupRole.Receive(source, append);
                break;
            case AppendAck ack:
                _election.AdoptEpoch(ack.Epoch, null);
                _primaryRole.OnAck(source, ack);
                break;
            case WitnessAck witnessAck:
                _election.AdoptEpoch(witnessAck.Epoch, null);
                _primaryRole.OnAck(source, witnessAck);
                break;
            case Diverged diverged:
                _election.AdoptEpoch(diverged.Epoch, null);
                _primaryRole.Rewind(source, diverged);
                break;
            case FullCopy copy:
                _backupRole.Install(source, copy);
                break;
            case RenewalAck renewalAck:
                _primaryRole.OnAck(renewalAck);
                break;
            case RenewalRefused refusal:
                OnRenewalRefused(refusal);
                break;
            case ChangesRequest changes:
                Send(source, ChangeStream.Read(changes, _member, _primaryRole, State.ChangeSource));
                break;
            case KvRequest:
                OnRequest(source, message);
                break;
            default:
                OnFailoverMessage(source, message);
                break;
        }

        _member.AssertOrder(_primaryRole.Term);
    }

    /// <inheritdoc/>
    protected override void OnRefused(ProcessRef target, object message)
    {
        _election.OnRefused(target);
        if (options.Rules.CountsOnlyConnected)
        {
            _primaryRole.Term?.FindBackup(target)?.IsDisconnected = true;
        }
    }

    private void OnFailoverMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case MemberHeartbeat heartbeat:
                _election.TryFollow(source, heartbeat.Epoch);
                Send(source, new MemberHeartbeatReply(_member.Epoch, heartbeat.SentAt));
                break;
            case MemberHeartbeatReply reply:
                _election.AdoptEpoch(reply.Epoch, null);
                _primaryRole.FindBackup(source, reply.Epoch)?.RecordHeartbeat(reply.SentAt);
                break;
            case TakeOver:
                _election.ForcePromote();
                break;
            case PromoteCommand command:
                _election.Operator.Start(command.Order);
                break;
            case HandoverRequest request:
                RejoinOldPrimaryIn(request.Places);
                _primaryRole.RequestHandover(request.Places);
                break;
            case HandOver handOver:
                _election.OnHandOver(source, handOver);
                break;
            case StatusRequest request:
                _election.OnStatusRequest(source, request);
                break;
            case ReplicaStatus status:
                _election.OnStatus(status);
                break;
            case LogRequest request:
                Send(source, _member.Journal.TailFor(request));
                break;
            case LogTail tail:
                if (_primaryRole.Term is null)
                {
                    _backupRole.Adopt(tail);
                }

                break;
            default:
                if (!_election.TryHandle(source, message))
                {
                    OnRequest(source, message);
                }

                break;
        }
    }

    /// <inheritdoc cref="ReadRoute.At"/>
    protected ReadRoute RouteRead(ProcessRef client, RequestConsistency? requested)
    {
        bool hadReaders = group.AnnouncesCommits;
        var route = ReadRoute.At(_member, _primaryRole, OtherPrimary, client, requested);
        if (group.AnnouncesCommits != hadReaders && _primaryRole.Term is null)
        {
            _backupRole.ApplyReady();
        }

        if (route.IsLocal && _primaryRole.Term is null)
        {
            _member.Replay?.OnRead();
            (_readWatch ??= new StandbyReadWatch(_member)).OnRead(requested);
        }

        return route;
    }

    /// <summary>Handles a message that is not part of the replication protocol.</summary>
    protected abstract void OnRequest(ProcessRef source, object message);

    /// <inheritdoc/>
    protected override void OnSynced(long ticket)
    {
        long durableEnd = _member.SyncQueue.DurableEnd;
        _member.SyncQueue.OnSynced();
        while (_member.SyncQueue.DequeueCompleted(ticket) is { } sync)
        {
            if (sync.Target is not null)
            {
                Send(sync.Target, sync.Message!);
            }
            else if (sync.Message is not null)
            {
                _election.OnSynced(sync.Message);
            }
        }

        _member.Workers?.OnSynced();
        _primaryRole.Commit();
        if (_primaryRole.Term is null)
        {
            _backupRole.ApplyReady();
        }
        else if (_member.SyncQueue.DurableEnd > durableEnd)
        {
            _primaryRole.ShipSynced();
        }

        _member.AssertOrder(_primaryRole.Term);
    }

    /// <inheritdoc/>
    internal override void OnShutDown() => _persistence?.Save();

    /// <inheritdoc/>
    protected override void OnSalvage()
    {
        while (_member.Journal.AppliedCount < _member.Journal.End)
        {
            _member.Journal.ApplyNext(isAcceptance: true);
        }
    }

    /// <summary>
    /// Follows a successor, or tries to resume if the epoch was granted to a candidate that vanished.
    /// </summary>
    private void OnRenewalRefused(RenewalRefused refusal)
    {
        _election.AdoptEpoch(refusal.SuccessorEpoch, null);
        if (refusal.Epoch == _primaryRole.Term?.Epoch && !_primaryRole.Term.IsReplaced)
        {
            Demote(CreateResumeRequest());
        }
    }

    private void RecoverAfterRestart()
    {
        ResumeRequest? claim = CreateResumeRequest();
        _persistence?.Restore();
        if (options is { KeepsRole: true, MayKeepRole: true } && group.LastPrimary.Index == index)
        {
            _election.ResumeUnasked(Math.Max(_member.Epoch, group.LastPrimary.Epoch) + 1);
        }
        else if (claim is not null && IsConfiguredAsPrimary())
        {
            _election.ResumeUnasked(claim.Epoch);
        }
        else
        {
            if (claim is not null && options.DemotedAfter > SimDuration.Zero)
            {
                _member.FullSync?.AwaitDemotion();
            }

            if (group.Arbiter is { } arbiter && arbiter.Members.Count(Address.Reaches) < arbiter.Majority)
            {
                CircumstanceLog.Record(Address, Circumstance.StandbyRestartedWithoutArbiter);
            }

            _election.ReportLostRole();
            Demote(claim);
        }
    }

    /// <summary>
    /// Returns whether a forced promotion has left this former primary outside the arbiter's control.
    /// </summary>
    private bool IsConfiguredAsPrimary() =>
        group.OrderReplacing(_member.Epoch)?.LeavesOldPrimary
        ?? (options.HasArbiter && _member.BypassesArbiter);

    /// <summary>
    /// Prepares a fail-back to some places, because an unfenced primary there must first become a standby.
    /// </summary>
    private void RejoinOldPrimaryIn(IReadOnlyList<string> places)
    {
        if (
            group.Forced.Count > 0
            && group.Replicas.Any(peer =>
                peer != Address
                && World.Roles.IsLeading(peer)
                && (places.Count == 0 || places.Any(peer.Node.IsIn))
            )
        )
        {
            group.RejoinOldPrimaries();
        }
    }

    /// <summary>Returns the request to resume as primary, or null if this replica has to win an election.</summary>
    private ResumeRequest? CreateResumeRequest() =>
        options.ResumesAfter is null ? null : ResumeRequest.Of(index, _member.Journal, _member.Vote);

    private void Demote(ResumeRequest? claim)
    {
        _election.Follow(null);
        if (claim is not null)
        {
            _election.StartResume(claim);
        }
    }

    private void OnHeartbeatTimer()
    {
        if (_primaryRole.Term is null)
        {
            _election.OnHeartbeatTimer();
        }
        else if (_primaryRole.MustStepDown)
        {
            if (_primaryRole.Term.HasLostMajority(options, _member.Now))
            {
                MechanismLog
                    .Record(Address, "self-demotion", Symptoms.Failures)
                    ?.Text =
                        $"the primary {Address.Node.Name} demoted itself, because it could not "
                        + (
                            options.Arbiter.By == ArbiterKind.Lease
                                ? "renew its lease at the arbiter"
                                : "reach a majority"
                        );
            }

            Demote(CreateResumeRequest());
        }
        else
        {
            RecordCommitStall(_primaryRole.Term);
            _primaryRole.SendHeartbeats();
        }
    }

    /// <summary>Records for the report the time in which writes on the primary's disk wait for standbys.</summary>
    private void RecordCommitStall(PrimaryTerm term)
    {
        if (
            MechanismLog.In(World) is not { } log
            || options.Mode == ReplicationMode.Async
            || term.Levels.IsUsed
        )
        {
            return;
        }

        long committed = Math.Max(term.CommittedEnd, term.StartPosition);
        _stall =
            committed >= _member.SyncQueue.DurableEnd ? null
            : _stall?.Committed == committed ? _stall
            : (committed, World.Loop.Now);
        if (_stall is var (_, since) && World.Loop.Now - since >= StallMin)
        {
            string where = options.AckAcross is { } domain
                ? $" in another {domain.ToString().ToLowerInvariant()}"
                : "";
            log.AddPeriod(Address.GroupName, "commit-stall", Symptoms.Failures, since)?.Text =
                $"the primary {Address.Node.Name} could not acknowledge writes, because too few "
                + $"standbys{where} confirmed them";
        }
    }
}
