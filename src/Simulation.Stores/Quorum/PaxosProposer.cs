using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>Chooses a coordinator's ballots, and collects the votes for its lightweight transactions.</summary>
/// <param name="context">The coordinator's process.</param>
/// <param name="peers">The replicas.</param>
/// <param name="timeout">How long a poll waits for votes.</param>
internal sealed class PaxosProposer(IProcessContext context, QuorumPeers peers, SimDuration timeout)
{
    private readonly Dictionary<long, (PaxosPoll Poll, ProcessTimer Timer, Action<PaxosPoll> Then)> _open =
    [];
    private long _lastNanoseconds = long.MinValue;

    /// <summary>The last poll's ID. A late vote for an earlier incarnation must not match a new poll.</summary>
    private long _lastId = (context.Address.Incarnation - 1L) << 32;

    /// <summary>Returns a new ballot that is after another.</summary>
    public Ballot NextBallot(Ballot after)
    {
        _lastNanoseconds = Math.Max(
            context.Now.Nanoseconds,
            Math.Max(_lastNanoseconds, after.Nanoseconds) + 1
        );
        return new Ballot(_lastNanoseconds, context.Address.Node.Index);
    }

    /// <summary>Sends the message for a new ID to the acceptors, and continues when they decide or time out.</summary>
    public void Begin(PaxosPoll poll, Func<long, object> createMessage, Action<PaxosPoll> then)
    {
        long id = ++_lastId;
        ProcessTimer timer = context.CreateTimer("paxos-timeout", () => OnTimeout(id));
        timer.Set(timeout);
        _open.Add(id, (poll, timer, then));
        object message = createMessage(id);

        // This replica may vote synchronously, and the next phase must not overtake this one.
        foreach (int acceptor in poll.Acceptors.OrderBy(one => one == peers.SelfIndex))
        {
            peers.Send(acceptor, message);
        }
    }

    public void OnVote(int replica, PaxosVote vote)
    {
        if (
            _open.TryGetValue(vote.Id, out var open)
            && open.Poll.Votes.TryAdd(replica, vote)
            && open.Poll.IsDecided
        )
        {
            _open.Remove(vote.Id);
            open.Timer.Cancel();
            open.Then(open.Poll);
        }
    }

    private void OnTimeout(long id)
    {
        _open.Remove(id, out var open);
        peers.Suspect(open.Poll.Acceptors.Except(open.Poll.Votes.Keys));
        open.Then(open.Poll);
    }
}
