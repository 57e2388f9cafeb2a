using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>Sends each read to the nearest quorum, and to further replicas if a reply is later than usual.</summary>
/// <remarks>
/// Cassandra's speculative retry waits for the 99th percentile of its read latency. This class approximates that
/// with each replica's smoothed round trip plus four deviations, like TCP's retransmission timer.
/// </remarks>
internal sealed class NearestReads
{
    private static readonly SimDuration MarginMin = 1.Milliseconds;

    private readonly IProcessContext _context;
    private readonly QuorumPeers _peers;
    private readonly int[] _rankOf;
    private readonly (long MeanNanoseconds, long DeviationNanoseconds)[] _roundTrips;
    private readonly PriorityQueue<QuorumRequest, (SimTime Due, long Id)> _waiting = new();
    private readonly ProcessTimer _timer;

    public NearestReads(IProcessContext context, QuorumPeers peers)
    {
        _context = context;
        _peers = peers;
        ProcessRef[] all = [.. Enumerable.Range(0, peers.Count).Select(replica => peers[replica])];
        ProcessRef[] byProximity =
        [
            context.Address,
            .. CandidateOrder.SortByProximity(context.Address.Node.Place, peers.SelfIndex, all),
        ];
        _rankOf = [.. all.Select(replica => Array.IndexOf(byProximity, replica))];
        _roundTrips =
        [
            .. all.Select(replica =>
                    context.World.Topology.TypicalLatency(context.Address, replica).Nanoseconds
                )
                .Select(oneWay => (2 * oneWay, oneWay / 2)),
        ];
        _timer = context.CreateTimer("speculative-retry", RetryDue);
    }

    /// <summary>Sends a read. With <paramref name="usesDigests"/>, only the nearest replica returns the data.</summary>
    public void Begin(QuorumRequest read, bool usesDigests)
    {
        read.Spares =
        [
            .. _peers
                .OwnersOf(read.Request.Key)
                .Where(read.Rule.Counts)
                .OrderBy(owner => (_peers.IsSuspect(owner), _rankOf[owner])),
        ];
        List<int> targets = read.Rule.Choose(read.Spares);
        read.DigestSenders = usesDigests ? [.. targets.Skip(1)] : [];
        Send(read, targets);
        SetTimer();
    }

    /// <summary>Updates the estimate of a replica's round trip.</summary>
    public void OnReply(int replica, Get request)
    {
        (long mean, long deviation) = _roundTrips[replica];
        long error = (_context.Monotonic - request.SentAt).Nanoseconds - mean;
        _roundTrips[replica] = (mean + error / 8, deviation + (Math.Abs(error) - deviation) / 4);
    }

    private void Send(QuorumRequest read, List<int> targets)
    {
        read.Spares = [.. read.Spares.Where(spare => !targets.Contains(spare))];
        targets.ForEach(replica => read.AddContact(replica, replica));
        foreach (int replica in targets)
        {
            _peers.Send(
                replica,
                new Get(read.Id, read.Request.Key)
                {
                    WantsDigest = read.DigestSenders.Contains(replica),
                    SentAt = _context.Monotonic,
                    ExpiresAt = _peers.ReadExpiry,
                }
            );
        }

        if (!read.HasRepliedToClient && read.Spares.Length > 0 && targets.Count > 0)
        {
            _waiting.Enqueue(read, (_context.Monotonic + targets.Max(LongestUsualRoundTrip), read.Id));
        }
    }

    private SimDuration LongestUsualRoundTrip(int replica)
    {
        (long mean, long deviation) = _roundTrips[replica];
        return new SimDuration(mean + Math.Max(4 * deviation, MarginMin.Nanoseconds));
    }

    private void RetryDue()
    {
        while (
            _waiting.TryPeek(out QuorumRequest? read, out (SimTime Due, long Id) first)
            && (read.HasRepliedToClient || first.Due <= _context.Monotonic)
        )
        {
            _waiting.Dequeue();
            if (!read.HasRepliedToClient)
            {
                List<int> quorum = read.Rule.Choose(
                    read.Replies.Select(reply => reply.Place).Concat(read.Spares)
                );
                quorum.RemoveAll(read.HasContacted);
                Send(read, quorum);
            }
        }

        SetTimer();
    }

    private void SetTimer()
    {
        if (_waiting.TryPeek(out _, out (SimTime Due, long Id) first))
        {
            _timer.Set(first.Due > _context.Monotonic ? first.Due - _context.Monotonic : SimDuration.Zero);
        }
    }
}
