using Simulation.Components.Calls;
using Simulation.Components.Stores.FollowerReads;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Stores.Raft;

/// <summary>A replica of a Raft-based key-value store.</summary>
/// <param name="place">The replica's zero-based index in the group.</param>
/// <param name="group">The Raft group.</param>
/// <param name="options">The group's options.</param>
/// <param name="truth">Reports the replica's state to the ground truth.</param>
/// <param name="bound">The staleness bounds for follower reads, or null to disable them.</param>
internal partial class RaftReplica(
    int place,
    RaftGroup group,
    RaftOptions options,
    ReplicaTruth truth,
    BoundedStalenessOptions? bound = null
) : ReplicatedProcess(place, group.Founders, group.Replicas, options)
{
    private readonly PendingWrites _pendingWrites = new();
    private KvStateMachine _stateMachine = null!;
    private RowLocks? _rowLocks;

    /// <summary>The applied state.</summary>
    public KvStateMachine StateMachine => _stateMachine;

    private MoveEndpoint Moves =>
        field ??= new(
            this,
            () => CanPropose ? Term : null,
            step => Propose(step),
            step => _stateMachine.Export(step)
        );

    private ReadServer Reads => field ??= new ReadServer(this, group.Replicas, Options);

    /// <inheritdoc/>
    public override string Describe() => Core.State.Describe(LastApplied, Leader?.Node.Name);

    /// <inheritdoc/>
    protected override void OnRequest(ProcessRef source, object message)
    {
        switch (message)
        {
            case KvRequest request:
                Serve(source, request);
                break;
            case Forwarded forwarded when Core.IsLeader:
                Serve(source, forwarded.Request);
                break;
            case Forwarded forwarded:
                LostMessages.Report(Address, source, new DroppedRequest(forwarded.Request.Operation));
                break;
            case KvReply reply when _forwarding?.TakeClient(reply.Operation, reply.TryId) is { } client:
                Reads.Replay?.OnReplied();
                Send(client, reply);
                break;
            case KvReply:
                break;
            case ChangesRequest changes:
                Send(
                    source,
                    IsWitness || IsNonMember
                        ? changes.Decline()
                        : _stateMachine.Changes!.Read(changes, _stateMachine)
                );
                break;
            case MoveMessage move:
                Moves.Handle(source, move);
                break;
            case ChangeMembers change:
                HandleMemberChange(source, change);
                break;
            case TransferLeadership transfer:
                Core.TransferTo(Now, transfer.Target);
                break;
            case ReadIndexRequest request:
                Reads.Handle(source, request);
                break;
            case ReadIndexReply reply:
                Reads.Handle(reply);
                break;
            case AgeProof proof:
                Handle(source, proof);
                break;
            case AgeNoted noted:
                Handle(source, noted);
                break;
            default:
                throw new InvariantViolation($"a Raft replica handles {message.GetType().Name}");
        }
    }

    /// <inheritdoc/>
    protected override void Apply(ISized command, long term)
    {
        if (command is MoveStep step)
        {
            Reads.Replay?.CatchUp();
            truth.OnMoved(_stateMachine.Apply(step));

            // An import lacks the renewals of its leases, and a fence voids the expiries in flight.
            bool restarts = HasLeases && step.Action is MoveAction.Import or MoveAction.Fence;
            StartLeases(restarts ? _stateMachine.ExportRows(step.Keys) : []);
            Moves.OnDurable(step);
            return;
        }

        var request = (KvRequest)command;
        Reads.BeforeWrite(request);
        ApplyResult result = _stateMachine.Apply(request);
        if (result.Replaced is { } replaced)
        {
            truth.OnApplied(request, replaced, LastApplied);
            if (IsLeading && MayChangeLease(request))
            {
                Lessor.Track(request.Key, _stateMachine.Read(request.Key));
            }
        }

        // A follower answers a forwarded write as soon as it applies it, because the leader may have crashed.
        ProcessRef? client = _pendingWrites.Take(LastApplied, term)
            ?? _forwarding?.TakeClient(request.Operation, request.TryId);
        if (client is not null && result.Status is not null)
        {
            AnswerWrite(client, request, result);
        }

        if (IsLeading)
        {
            _rowLocks?.Release(LastApplied);
        }
    }

    /// <inheritdoc/>
    protected override ISized TakeSnapshot() => _stateMachine.TakeSnapshot();

    /// <inheritdoc/>
    protected override void Restore(ISized? state)
    {
        _stateMachine = new KvStateMachine(group.Changes);
        _stateMachine.Restore(state);
        truth.SwitchTo(_stateMachine);
        Reads.OnRestored(isEmpty: state is null);
    }

    /// <inheritdoc/>
    protected override void OnApplied() => _stalenessGuard?.OnApplied(LastApplied);

    /// <inheritdoc/>
    protected override void OnHeartbeat()
    {
        SendAgeProofs();
        DeleteExpiredRows();
        ProposeHeldWrites();
    }

    /// <inheritdoc/>
    protected override void OnRoleChanged(bool isLeader)
    {
        if (!isLeader)
        {
            Lessor.Demote();
            _rowLocks?.ReleaseAll();
            ProposeHeldWrites();
            return;
        }

        _stalenessGuard?.Versions?.Begin(Now, Core.Leadership.TermStartIndex);
        if (Core.IsTransfer)
        {
            Announce(RaftStore.LeadershipTransferred, FormattableString.Invariant($"term {Term}"));
        }
    }

    private void Serve(ProcessRef client, KvRequest request)
    {
        bool isRead = KvFunctions.IsRead(request.Function);
        if (isRead && !IsNonMember && Reads.TryServe(client, request))
        {
            return;
        }

        if (IsNonMember || IsWitness)
        {
            Redirect(client, request);
        }
        else if (request.IsOfManyKeys && Core.IsLeader)
        {
            Core.Read(Now, request, client);
        }
        else if (request.IsOfManyKeys)
        {
            Redirect(client, request);
        }
        else if (isRead && _stalenessGuard?.IsFresh(Now, Core.IsLeader) == true)
        {
            _stalenessGuard.Explain(Address);
            Reads.Answer(client, request);
        }
        else if (!Core.IsLeader && _forwarding is not null && (Leader is not null || !OnlyRelays))
        {
            Forward(_forwarding, client, request);
        }
        else if (!Core.IsLeader)
        {
            Redirect(client, request);
        }
        else if (isRead && Options.Planted == PlantedRaftBug.AnswerReadsWithoutReadIndex)
        {
            Reads.Answer(client, request);
        }
        else if (isRead || (request.Function == KvFunction.Renew && HasLeases))
        {
            Core.Read(Now, request, client);
        }
        else if (group.KeyRules.RefusalOf(request) is { } refusal)
        {
            Send(client, KvReply.Refused(request.Operation, refusal));
        }
        else if (_stateMachine.StatusOf(request) is not null && !request.ReplacesEarlierTries)
        {
            AnswerWrite(client, request, _stateMachine.RecordedResultOf(request));
        }
        else if (Core.Leadership.Transfer.Target != HardState.None)
        {
            Redirect(client, request);
        }
        else
        {
            Propose(client, request);
        }
    }
}
