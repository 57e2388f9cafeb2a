using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>Sends each read to the nearest quorum, and to one further replica if a reply is later than usual.</summary>
/// <remarks>Source: <c>maybeTryAdditionalReplicas</c> in Cassandra's AbstractReadExecutor.</remarks>
internal sealed class NearestReads
{
    private readonly IProcessContext _context;
    private readonly QuorumPeers _peers;
    private readonly int[] _rankOf;
    private readonly SimDuration[] _roundTrips;
    private readonly SpeculationThreshold _threshold = new();
    private readonly DynamicSnitch? _snitch;
    private readonly PriorityQueue<QuorumRequest, (SimTime Due, long Id)> _waiting = new();
    private readonly ProcessTimer _timer;

    public NearestReads(IProcessContext context, QuorumPeers peers, QuorumRules rules)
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
            .. all.Select(replica => context.World.Topology.TypicalLatency(context.Address, replica) * 2),
        ];
        _snitch = rules.RanksByLatency ? new DynamicSnitch(_roundTrips) : null;
        _timer = context.CreateTimer("speculative-retry", RetryDue);
    }

    /// <summary>Sends a read. With <paramref name="usesDigests"/>, only the nearest replica returns the data.</summary>
    public void Begin(QuorumRequest read, bool usesDigests)
    {
        int[] owners =
        [
            .. _peers.OwnersOf(read.Request.Key).Where(read.Rule.Counts).OrderBy(owner => _rankOf[owner]),
        ];
        read.Spares = [.. (_snitch?.Rank(owners) ?? owners).OrderBy(_peers.IsSuspect)];
        read.ReadAt = _context.Monotonic;
        List<int> targets = read.Rule.Choose(read.Spares);
        read.DigestSenders = usesDigests ? [.. targets.Skip(1)] : [];
        Send(read, targets);
        if (!read.HasRepliedToClient && read.Spares.Length > 0 && targets.Count > 0)
        {
            SimDuration wait = _threshold.WaitOf(targets.Max(replica => _roundTrips[replica]));
            _waiting.Enqueue(read, (_context.Monotonic + wait, read.Id));
        }

        SetTimer();
    }

    public void OnReply(int replica, Get request)
    {
        _threshold.OnReply(_context.Monotonic - request.SentAt);
        _snitch?.Add(replica, _context.Monotonic - request.SentAt, _context.Monotonic);
    }

    /// <summary>Records the latency of a request that has reached its quorum or timed out, if it is a read.</summary>
    public void OnEnded(QuorumRequest request)
    {
        if (request.ReadAt is { } start)
        {
            _threshold.OnRead(_context.Monotonic - start, _context.Monotonic);
        }
    }

    /// <summary>Counts the time that a read has waited in vain as the latency of each silent replica.</summary>
    public void OnTimeout(QuorumRequest request)
    {
        if (!request.HasRepliedToClient)
        {
            OnEnded(request);
        }

        foreach (int replica in request.ReadAt is null ? [] : request.UnresponsiveReplicas())
        {
            _snitch?.Add(replica, _context.Monotonic - request.ReadAt!.Value, _context.Monotonic);
        }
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
                Send(read, [.. quorum.Where(replica => !read.HasContacted(replica)).Take(1)]);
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
