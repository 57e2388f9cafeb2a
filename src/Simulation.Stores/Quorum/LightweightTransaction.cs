using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>Runs one request through Paxos in four round trips: prepare, read, propose and commit.</summary>
/// <remarks>
/// A coordinator proposes its own update only if its quorum has no proposal in progress and has applied the latest
/// commit, so the read returns the result of all chosen updates. A request that changes nothing proposes an empty
/// update, after which no earlier proposal can be completed.
/// Source: Cassandra's StorageProxy.doPaxos and beginAndRepairPaxos.
/// </remarks>
/// <param name="coordinator">Reads and commits.</param>
/// <param name="proposer">Prepares and proposes.</param>
/// <param name="request">The client's request.</param>
/// <param name="level">The Paxos quorum.</param>
/// <param name="reply">Receives the outcome, exactly once.</param>
internal sealed class LightweightTransaction(
    QuorumCoordinator coordinator,
    PaxosProposer proposer,
    KvRequest request,
    OperationLevel level,
    Action<KvReply> reply
)
{
    private const string Contended = "Paxos contention";

    private static readonly SimDuration BackoffMax = 100.Milliseconds;

    private readonly SimTime _startedAt = coordinator.Context.Address.Node.Clock.Monotonic;
    private Ballot _ballot = Ballot.None;
    private int[] _acceptors = [];
    private QuorumRule _rule = null!;
    private int _epoch;

    /// <summary>Whether a quorum of an earlier ring has accepted this ballot's proposal.</summary>
    private bool _wasAccepted;

    private IProcessContext Context => coordinator.Context;

    private QuorumPeers Peers => coordinator.Peers;

    /// <summary>Starts a round with a new ballot.</summary>
    public void Prepare()
    {
        _wasAccepted = false;
        ChooseAcceptors();
        if (!_rule.IsMetBy(_acceptors))
        {
            reply(KvReply.Refused(request.Operation, KvReply.Unavailable));
        }
        else if (Context.Address.Node.Clock.Monotonic - _startedAt >= coordinator.Rules.ContentionTimeout)
        {
            Refuse(Contended);
        }
        else
        {
            _ballot = proposer.NextBallot(_ballot);
            proposer.Begin(
                new PaxosPoll(_acceptors, _rule, failsFast: true),
                id => new PaxosPrepare(id, request.Key, _ballot) { ExpiresAt = Peers.WriteExpiry },
                OnPrepared
            );
        }
    }

    private void ChooseAcceptors()
    {
        _epoch = Peers.Ring.Epoch;
        _rule = Peers.WriteRuleOf(level, request.Key);
        _acceptors =
        [
            .. Peers.WritersOf(request.Key).Where(one => _rule.Counts(one) && !Peers.IsSuspect(one)),
        ];
    }

    private void OnPrepared(PaxosPoll poll)
    {
        if (!poll.IsGranted)
        {
            BackOff(poll);
            return;
        }

        PaxosState latest = poll.Latest;
        int[] behind =
        [
            .. poll
                .Votes.Where(vote => latest.Committed.Ballot.IsAfter(vote.Value.State.Committed.Ballot))
                .Select(vote => vote.Key),
        ];
        if (_epoch < Peers.Ring.Epoch)
        {
            Prepare();
        }
        else if (latest.InProgress is { } unfinished)
        {
            Complete(new PaxosProposal(_ballot, unfinished));
        }
        else if (behind.Length > 0)
        {
            var commit = new Put(0, new StoredVersion(request.Key, latest.Committed.Version!), HintFor: -1)
            {
                Commit = latest.Committed,
            };
            Array.ForEach(behind, replica => Peers.Send(replica, commit));
            Prepare();
        }
        else
        {
            coordinator.Read(
                request,
                Peers.RuleOf(level, request.Key),
                new QuorumStep(OnRead, RefuseAfterTimeout)
            );
        }
    }

    /// <summary>Finishes another request's proposal, which may have been chosen, and then starts again.</summary>
    private void Complete(PaxosProposal proposal) => Propose(proposal, failsFast: true, poll =>
        {
            if (poll.IsGranted)
            {
                Commit(proposal, Prepare, RefuseAfterTimeout);
            }
            else
            {
                BackOff(poll);
            }
        });

    private void OnRead(KeyVersion[] versions)
    {
        (KeyVersion? version, KvReply result) = KvFunctions.IsRead(request.Function)
            ? (null, coordinator.Answer(request, versions))
            : Evaluate(versions);
        var proposal = new PaxosProposal(_ballot, version);
        Propose(proposal, failsFast: false, poll => OnProposed(poll, proposal, result));
    }

    private (KeyVersion? Version, KvReply Result) Evaluate(KeyVersion[] versions)
    {
        KvEffect effect = coordinator.Apply(request, versions);
        if (!effect.IsChange)
        {
            return (null, effect.ToReply(request));
        }

        // Paxos orders even an unconditional write after the version that it has read.
        coordinator.Conflicts.Receive(
            request with
            {
                Function = KvFunction.Cas,
            },
            Siblings.Shown(versions)?.Operation,
            coordinator.Peers.MajorityOf(request)
        );
        KeyVersion version = coordinator.ClientWrites.NewVersion(
            request,
            effect.Next,
            Siblings.Context(versions),
            new SimTime(_ballot.Nanoseconds)
        );
        return (version, effect.ToReply(request));
    }

    private void OnProposed(PaxosPoll poll, PaxosProposal proposal, KvReply result)
    {
        if (poll.IsGranted && proposal.Version is null)
        {
            reply(result);
        }
        else if (poll.IsGranted)
        {
            Commit(
                proposal,
                () => reply(result),
                () => reply(KvReply.Unknown(request.Operation, QuorumCoordinator.TimedOut))
            );
        }
        else if (!_wasAccepted && poll.IsRejectedByAll(proposal.Ballot))
        {
            BackOff(poll);
        }
        else
        {
            // Another coordinator may still complete a proposal that only a minority has accepted.
            string reason = poll.IsDecided ? Contended : QuorumCoordinator.TimedOut;
            reply(
                proposal.Version is null
                    ? KvReply.Refused(request.Operation, reason)
                    : KvReply.Unknown(request.Operation, reason)
            );
        }
    }

    private void Propose(PaxosProposal proposal, bool failsFast, Action<PaxosPoll> then) =>
        proposer.Begin(
            new PaxosPoll(_acceptors, _rule, failsFast),
            id => new PaxosPropose(id, request.Key, proposal) { ExpiresAt = Peers.WriteExpiry },
            poll =>
            {
                if (!poll.IsGranted || _epoch == Peers.Ring.Epoch)
                {
                    then(poll);
                    return;
                }

                // An acceptor may have voted after it streamed its state away.
                _wasAccepted = true;
                ChooseAcceptors();
                Propose(proposal, failsFast, then);
            }
        );

    private void Commit(PaxosProposal chosen, Action then, Action onTimeout) =>
        coordinator.Write(
            request,
            chosen.Version!,
            new QuorumStep(_ => then(), onTimeout) { Commit = chosen }
        );

    /// <summary>Starts again after a random delay if a poll was rejected, and gives up if it timed out.</summary>
    private void BackOff(PaxosPoll poll)
    {
        if (!poll.IsDecided || poll.Acceptors.Count == 0)
        {
            RefuseAfterTimeout();
            return;
        }

        _ballot = poll.Latest.Promised;
        Context
            .CreateTimer("paxos-backoff", Prepare)
            .Set(new SimDuration(Context.Random.NextBelow(BackoffMax.Nanoseconds)));
    }

    private void RefuseAfterTimeout() => Refuse(QuorumCoordinator.TimedOut);

    private void Refuse(string reason) => reply(KvReply.Refused(request.Operation, reason));
}
