using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>
/// A client's view of one replica group. A request goes to the nearest healthy replica, unless a redirect has shown
/// that its kind of request needs the leader. Reads and writes have separate leaders, because many protocols serve
/// reads on any replica, and chain replication serves them on the tail.
/// </summary>
/// <param name="candidates">The replicas, nearest first; at least one.</param>
/// <param name="hosts">The health of the client's hosts.</param>
/// <param name="number">The client's index among its peers, which spreads clients over the healthy replicas.</param>
/// <param name="primary">The primary that this view shares with the group's other views; null for the first.</param>
internal sealed class ReplicaChoice(
    ProcessRef[] candidates,
    HostMonitor hosts,
    int number = 0,
    KnownPrimary? primary = null
)
{
    private readonly KnownPrimary _primary = primary ?? new();
    private ProcessRef? _readLeader;
    private ProcessRef? _writeLeader;
    private ProcessRef? _avoidedPrimary;
    private SimTime _nextConfirmAt;
    private ReplicaChoice? _regionalView;
    private Dictionary<RequestConsistency, ReplicaChoice>? _viewsByConsistency;

    /// <summary>The replicas, nearest first.</summary>
    public IReadOnlyList<ProcessRef> Replicas => candidates;

    private ProcessRef[] NearestRegion =>
        field ??= Array.FindAll(candidates, one => IsInRegionOfFirst(one, candidates));

    private ProcessRef[] EquallyNear =>
        field ??= [
            .. candidates.TakeWhile(one => CandidateOrder.AreEquallyNear(hosts.Place, one, candidates[0])),
        ];

    /// <summary>
    /// Returns the view for reads with a given consistency. Each remembers its own replica, so that a read from the
    /// primary does not draw the client's other reads there.
    /// </summary>
    public ReplicaChoice ForReads(RequestConsistency? consistency)
    {
        if (consistency is null)
        {
            return this;
        }

        if (!(_viewsByConsistency ??= []).TryGetValue(consistency, out ReplicaChoice? view))
        {
            _viewsByConsistency.Add(
                consistency,
                view = new ReplicaChoice(candidates, hosts, number, _primary)
            );
        }

        return view;
    }

    /// <summary>Returns the view of a client that may use only one region, which never changes.</summary>
    public ReplicaChoice Within(string region) =>
        _regionalView ??= Array.FindAll(candidates, one => one.Node.Place.Region == region) is [_, ..] local
            ? new ReplicaChoice(local, hosts, number)
            : this;

    /// <summary>Returns the replica for the first attempt of a request.</summary>
    public ProcessRef PickFirst(bool isRead) => OrPrimary(isRead, KnownLeader(isRead) ?? PickNearest());

    /// <summary>
    /// Returns the picked replica, or the known primary if that replica is dead and could only have redirected the
    /// request there. So a process never times out to learn what its other requests have already shown.
    /// </summary>
    public ProcessRef OrPrimary(bool isRead, ProcessRef picked) =>
        _primary.For(this, isRead) is { } known
        && !ReferenceEquals(known, picked)
        && !hosts.AnswersHeartbeats(picked)
        && hosts.AnswersHeartbeats(known)
            ? known
            : picked;

    /// <summary>Returns the leader for reads or writes, or null if none is needed, known or healthy.</summary>
    public ProcessRef? KnownLeader(bool isRead)
    {
        // A reader that wants the nearest standby returns to a former primary, which may still have old data.
        if (isRead && _avoidedPrimary is { } former && !IsLeading(former) && hosts.AnswersHeartbeats(former))
        {
            _readLeader = _avoidedPrimary = null;
        }

        return
            (isRead ? _readLeader : _writeLeader) is { } leader
            && hosts.Check(leader) is HostHealth.Up or HostHealth.Unconfirmed
            ? leader
            : null;
    }

    /// <summary>Records that a replica redirected a read that asks for a standby, as a primary does.</summary>
    public void OnReadRedirected(ProcessRef source) => _avoidedPrimary ??= IsLeading(source) ? source : null;

    /// <summary>
    /// Returns the nearest healthy replica. The clients of a replica that is down move to different ones of its equally
    /// near peers, and each stays there.
    /// </summary>
    public ProcessRef PickNearest()
    {
        ProcessRef nearest = PickHealthiest(0, HostHealth.Up);
        if (ReferenceEquals(nearest, candidates[0]))
        {
            return nearest;
        }

        ProcessRef[] peers = EquallyNear;
        return number >= peers.Length && peers.Contains(nearest)
            ? PickAmong(peers, nearest, number / peers.Length)
            : nearest;
    }

    /// <summary>Returns one of the healthiest replicas, each with the same probability.</summary>
    /// <param name="draw">A uniform random number that is not negative.</param>
    public ProcessRef PickRandom(int draw)
    {
        int index = draw % candidates.Length;
        ProcessRef picked = PickHealthiest(index, HostHealth.Up);
        return ReferenceEquals(picked, candidates[index])
            ? picked
            : PickAmong(candidates, picked, draw / candidates.Length);
    }

    /// <summary>Returns a random replica that is not draining, whether it is alive or not.</summary>
    /// <param name="draw">A uniform random number that is not negative.</param>
    public ProcessRef PickUnchecked(int draw)
    {
        ProcessRef picked = candidates[draw % candidates.Length];
        return
            hosts.IsDraining(picked)
            && Array.FindAll(candidates, one => !hosts.IsDraining(one)) is [_, ..] others
            ? others[draw / candidates.Length % others.Length]
            : picked;
    }

    /// <summary>Returns the next live replica after one that could not serve a request.</summary>
    /// <remarks>An ejected replica takes its turn, because it may be the leader.</remarks>
    public ProcessRef PickAfter(ProcessRef asked) =>
        PickHealthiest(Array.IndexOf(candidates, asked) + 1, HostHealth.Ejected);

    /// <summary>Returns the healthiest replicas for a load balancer to pick from.</summary>
    /// <param name="isLocal">Whether to keep only those in the nearest region that has any.</param>
    public IReadOnlyList<ProcessRef> EligibleReplicas(bool isLocal)
    {
        if (hosts.AreAllUp)
        {
            return isLocal ? NearestRegion : candidates;
        }

        HostHealth best = HostHealth.Down;
        foreach (ProcessRef replica in candidates)
        {
            best = (HostHealth)Math.Min((int)best, (int)hosts.Check(replica));
        }

        List<ProcessRef> healthiest = new(candidates.Length);
        foreach (ProcessRef replica in candidates)
        {
            if (hosts.Check(replica) == best && (!isLocal || IsInRegionOfFirst(replica, healthiest)))
            {
                healthiest.Add(replica);
            }
        }

        return healthiest;
    }

    /// <summary>Records the replica that served a request. After a redirect, that replica is the leader.</summary>
    public void OnServed(bool isRead, ProcessRef replica, bool wasRedirected)
    {
        _primary.OnServed(this, isRead, replica, wasRedirected);
        if (wasRedirected)
        {
            (isRead ? ref _readLeader : ref _writeLeader) = replica;
        }
    }

    /// <summary>Sends the next requests to the replica after one that refuses them, until a redirect.</summary>
    public void MoveOn(bool isRead, ProcessRef replica)
    {
        _primary.Forget(replica);
        (isRead ? ref _readLeader : ref _writeLeader) = PickAfter(replica);
    }

    /// <summary>Returns whether a replica is the leader for reads or writes, whatever its health.</summary>
    public bool IsLeader(bool isRead, ProcessRef replica) =>
        ReferenceEquals(isRead ? _readLeader : _writeLeader, replica);

    /// <summary>Stops treating a replica as the leader for reads or writes.</summary>
    public void ForgetLeader(bool isRead, ProcessRef replica)
    {
        ref ProcessRef? leader = ref isRead ? ref _readLeader : ref _writeLeader;
        if (!isRead || ReferenceEquals(leader, replica))
        {
            _primary.Forget(replica);
        }

        if (ReferenceEquals(leader, replica))
        {
            leader = null;
        }
    }

    /// <summary>
    /// Records a timeout. The other replicas are probed too, so that the loss of a whole zone or cloud costs one
    /// timeout instead of one per replica.
    /// </summary>
    public void OnTimeout(ProcessRef replica, bool isRead)
    {
        ForgetLeader(isRead: true, replica);
        ForgetLeader(isRead: false, replica);
        if (candidates is [var only] && ReferenceEquals(only, replica))
        {
            return;
        }

        hosts.OnTimeout(replica, isRead);
        if (hosts.Now >= _nextConfirmAt)
        {
            _nextConfirmAt = hosts.Now + hosts.Options.DownAfter;
            foreach (ProcessRef candidate in candidates)
            {
                hosts.ProbeToConfirm(candidate);
            }
        }
    }

    private static bool IsLeading(ProcessRef replica) => replica.World.Roles.IsLeading(replica);

    private static bool IsInRegionOfFirst(ProcessRef replica, IReadOnlyList<ProcessRef> replicas) =>
        replicas.Count == 0 || replica.Node.Place.Region == replicas[0].Node.Place.Region;

    /// <summary>Returns one of the replicas that are as healthy as a given one. The index wraps around.</summary>
    private ProcessRef PickAmong(ProcessRef[] replicas, ProcessRef like, int index)
    {
        HostHealth health = hosts.Check(like);
        ProcessRef[] equals = Array.FindAll(replicas, replica => hosts.Check(replica) == health);
        return equals[index % equals.Length];
    }

    /// <summary>Returns the first replica from an index on that is healthy enough, or else the healthiest.</summary>
    private ProcessRef PickHealthiest(int start, HostHealth enough)
    {
        ProcessRef best = candidates[start % candidates.Length];
        HostHealth bestHealth = hosts.Check(best);
        for (int step = 1; step < candidates.Length && bestHealth > enough; step++)
        {
            ProcessRef candidate = candidates[(start + step) % candidates.Length];
            HostHealth health = hosts.Check(candidate);
            if (health < bestHealth)
            {
                (best, bestHealth) = (candidate, health);
            }
        }

        return best;
    }
}
