using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// A member that votes but holds no data and never becomes primary. It gives exactly one of two partitioned
/// replicas a majority.
/// </summary>
/// <remarks>
/// A witness has no log, so it stores the view instead. In sync mode it votes only for members of the view,
/// which lets the last remaining replica continue alone. In other modes it may elect the replica with less
/// data. Source: Pâris, "Voting with Witnesses: A Consistency Scheme for Replicated Files", ICDCS 1986.
/// </remarks>
internal sealed class PrimaryBackupWitness(PrimaryBackupOptions options, int index) : Process
{
    private readonly Queue<(long Ticket, ProcessRef Target, object Message)> _pendingSyncs = new();
    private DiskCell<Vote> _vote = null!;
    private DiskCell<WitnessHeartbeat?> _view = null!;
    private SimTime? _lastHeartbeatAt;

    private long Epoch => _vote.Value.Epoch;

    /// <inheritdoc/>
    public override string Describe() => $"witness epoch {Epoch}";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        Address.IsControlPlane = true;
        _vote = Disk.OpenCell("vote", new Vote(Epoch: 1, VotedFor: 0));
        _view = Disk.OpenCell<WitnessHeartbeat?>("view", null);
        _lastHeartbeatAt = options.Rules.VotesAfterRestart ? null : options.Rules.TimeAt(Address);
        TakeRole("witness");
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case WitnessHeartbeat heartbeat:
                OnHeartbeat(source, heartbeat);
                break;
            case VoteRequest request:
                OnVoteRequest(source, request);
                break;
            case ResumeRequest claim:
                bool isGranted = claim.IsGrantedBy(_vote.Value);
                SendVote(
                    source,
                    claim.Candidate,
                    new VoteReply(claim.Epoch, Epoch, index, isGranted, IsPreVote: false)
                );
                break;
            case KvRequest request:
                Send(source, KvReply.Redirect(request.Operation, null));
                break;
            case TakeOver:
                // A forced split brain may choose a witness, which cannot lead.
                break;
            default:
                throw new InvariantViolation($"a witness received an unexpected message: {message}");
        }
    }

    /// <inheritdoc/>
    protected override void OnSynced(long ticket)
    {
        while (
            _pendingSyncs.TryPeek(out (long Ticket, ProcessRef Target, object Message) sync)
            && sync.Ticket <= ticket
        )
        {
            _pendingSyncs.Dequeue();
            Send(sync.Target, sync.Message);
        }
    }

    private void OnHeartbeat(ProcessRef source, WitnessHeartbeat heartbeat)
    {
        if (heartbeat.Epoch < _vote.Value.Epoch)
        {
            Send(source, new Diverged(_vote.Value.Epoch, [], 0, 0, heartbeat.SentAt));
            return;
        }

        _lastHeartbeatAt = options.Rules.TimeAt(Address);
        if (heartbeat.Epoch > _vote.Value.Epoch)
        {
            _vote.Value = new Vote(heartbeat.Epoch, VotedFor: -1);
        }

        var answer = new WitnessAck(heartbeat.Epoch, heartbeat.Number, heartbeat.SentAt);
        bool isNewView =
            heartbeat.ViewMembers.Count > 0
            && (
                _view.Value is not { } view
                || (heartbeat.Epoch, heartbeat.Number).CompareTo((view.Epoch, view.Number)) > 0
            );
        if (isNewView)
        {
            _view.Value = heartbeat;
        }

        // A view must be on disk before it is acknowledged.
        if (isNewView || _pendingSyncs.Count > 0)
        {
            SendAfterSync(source, answer);
        }
        else
        {
            Send(source, answer);
        }
    }

    private void OnVoteRequest(ProcessRef source, VoteRequest request)
    {
        bool hasPrimary = options.Rules.TimeAt(Address) - _lastHeartbeatAt < options.ElectionTimeout;
        bool isInView =
            options.Mode != ReplicationMode.Sync
            || _view.Value is not { } view
            || view.ViewMembers.Contains(request.Candidate);
        bool isGranted =
            isInView
            && VotingRules.ShouldGrantVote(request, _vote.Value, ownLastEpoch: 0, ownEnd: 0, hasPrimary);
        SendVote(
            source,
            request.Candidate,
            new VoteReply(request.Epoch, Epoch, index, isGranted, request.IsPreVote)
        );
    }

    private void SendVote(ProcessRef source, int candidate, VoteReply reply)
    {
        if (!reply.IsGranted || reply.IsPreVote)
        {
            Send(source, reply);
            return;
        }

        _vote.Value = new Vote(reply.Epoch, candidate);
        SendAfterSync(source, reply);
    }

    private void SendAfterSync(ProcessRef target, object message) =>
        _pendingSyncs.Enqueue((Disk.Sync(), target, message));
}
