using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>
/// One replica's view of its peers, including each key's owners and fallbacks and the suspected replicas.
/// </summary>
/// <param name="self">This replica's index.</param>
/// <param name="peers">All replicas, including this one.</param>
/// <param name="ring">The owners of each key.</param>
/// <param name="options">The quorum options.</param>
/// <param name="clock">This replica's clock.</param>
/// <param name="send">Sends a message from this replica.</param>
internal sealed class QuorumPeers(
    int self,
    IReadOnlyList<ProcessRef> peers,
    RingView ring,
    QuorumOptions options,
    NodeClock clock,
    Action<ProcessRef, object> send
)
{
    private readonly SuspectList _suspects = new(peers.Count, options.SuspectFor);
    private readonly SimTime?[] _unresponsiveSince = new SimTime?[peers.Count];
    private readonly OperationLevel _readLevel = options.DefaultReadLevel;
    private readonly OperationLevel _writeLevel = options.DefaultWriteLevel;

    /// <summary>The rule of each level and range. Validation ensures that all ranges share it until a move.</summary>
    private readonly Dictionary<(OperationLevel Level, IReadOnlyList<int>? Range), QuorumRule> _rules = [];

    public RingView Ring => ring;

    /// <inheritdoc cref="QuorumReplica.PartialQuorums"/>
    public PartialQuorums? PartialQuorums { get; init; }

    /// <summary>The failure detector that replaces suspicion after a timeout, or null.</summary>
    public GossipDetector? Detector { get; init; }

    /// <summary>The <see cref="ExpiringRequest.ExpiresAt"/> of a write, hint or Paxos request sent now.</summary>
    public SimTime WriteExpiry => ExpiryAfter(options.RequestTimeout);

    /// <summary>The <see cref="ExpiringRequest.ExpiresAt"/> of a read sent now.</summary>
    public SimTime ReadExpiry => ExpiryAfter(options.Rules.ReadTimeout ?? options.RequestTimeout);

    /// <summary>This replica's index.</summary>
    public int SelfIndex => self;

    /// <summary>The number of replicas.</summary>
    public int Count => peers.Count;

    /// <summary>A replica's address.</summary>
    public ProcessRef this[int replica] => peers[replica];

    public SimTime ExpiryAfter(SimDuration timeout) => peers[self].World.Loop.Now + timeout;

    /// <summary>Sends a message to a replica, which may be this one.</summary>
    public void Send(int replica, object message) => send(peers[replica], message);

    /// <summary>Returns the replicas that own a key, in preference order.</summary>
    public IEnumerable<int> OwnersOf(string key) => ring.Current.OwnersOf(key);

    /// <summary>Returns the replicas that get the writes to a key: its owners and then its pending owners.</summary>
    public IEnumerable<int> WritersOf(string key) =>
        ring.Pending is null ? OwnersOf(key) : OwnersOf(key).Concat(ring.PendingOwnersOf(key));

    /// <summary>Returns the number of a replica's region.</summary>
    public int RegionOf(int replica) => ring.Current.RegionOf[replica];

    /// <summary>Returns the replies that the read or the write of a request needs.</summary>
    public QuorumRule RuleOf(KvRequest request, bool isWrite) =>
        isWrite
            ? WriteRuleOf(request.Consistency?.WriteLevel ?? _writeLevel, request.Key)
            : RuleOf(request.Consistency?.ReadLevel ?? _readLevel, request.Key);

    /// <summary>Returns the replies that a level needs from <see cref="WritersOf"/>.</summary>
    public QuorumRule WriteRuleOf(OperationLevel level, string key) =>
        RuleOf(level, key).WithPending(ring.PendingOwnersOf(key));

    /// <summary>Returns the replies that a level needs.</summary>
    public QuorumRule RuleOf(OperationLevel level, string key)
    {
        IReadOnlyList<int>? range = ring.Epoch == 0 ? null : ring.Current.ForKey(key);
        if (!_rules.TryGetValue((level, range), out QuorumRule? rule))
        {
            _rules[(level, range)] = rule = QuorumRule.Of(
                level,
                [.. OwnersOf(key)],
                ring.Current.RegionOf,
                self
            );
        }

        return rule;
    }

    /// <summary>Returns the <see cref="ConflictEntry.MajorityOf"/> of a write.</summary>
    public short MajorityOf(KvRequest request)
    {
        OperationLevel level = request.Consistency?.WriteLevel ?? _writeLevel;
        bool countsOnlyOwners =
            !options.CountsHints && (options.Quorum == QuorumKind.Strict || Count == ring.Current.Copies);
        return !countsOnlyOwners ? ConflictEntry.NoReplicas
            : 2 * RuleOf(level, request.Key).Size > ring.Current.Copies ? ConflictEntry.AllReplicas
            : level.Kind == LevelKind.LocalMajority ? (short)(ConflictEntry.AllReplicas + 1 + RegionOf(self))
            : ConflictEntry.NoReplicas;
    }

    /// <summary>Returns whether both this replica and another own a key.</summary>
    public bool IsKeySharedWith(string key, int other)
    {
        IEnumerable<int> owners = OwnersOf(key);
        return owners.Contains(self) && owners.Contains(other);
    }

    /// <summary>
    /// Returns a fallback that seems to be up and has not been contacted, or -1 if there is none. Prefers a failure
    /// domain in which the request has no reachable replica yet.
    /// </summary>
    public int ChooseFallback(QuorumRequest coordination)
    {
        IReadOnlyList<int> list = ring.Current.ForKey(coordination.Request.Key);
        return ring.Current.Placement.ChooseNext(
            list.Skip(ring.Current.Copies)
                .Except(ring.PendingOwnersOf(coordination.Request.Key))
                .Where(replica => !coordination.HasContacted(replica) && !IsSuspect(replica)),
            list.Where(
                (replica, index) =>
                    (index < ring.Current.Copies || coordination.HasContacted(replica)) && !IsSuspect(replica)
            )
        );
    }

    /// <summary>Returns whether enough unsuspected replicas could accept a write.</summary>
    public bool CanWrite(KvRequest request)
    {
        IEnumerable<int> candidates =
            options.Quorum == QuorumKind.Sloppy
                ? ring.Current.ForKey(request.Key).Union(ring.PendingOwnersOf(request.Key))
                : WritersOf(request.Key);
        return RuleOf(request, isWrite: true).IsMetBy(candidates.Where(replica => !IsSuspect(replica)));
    }

    /// <summary>Returns whether enough replicas are up for a read. Mere suspicion never refuses one.</summary>
    public bool CanRead(KvRequest request) =>
        !HasDownOwner(request.Key)
        || RuleOf(request, isWrite: false).IsMetBy(OwnersOf(request.Key).Where(owner => !IsDown(owner)));

    /// <summary>Returns whether the <see cref="Detector"/> has marked a replica down.</summary>
    public bool IsDown(int replica) => Detector?.DowntimeOf(replica) is not null;

    /// <summary>Returns whether the <see cref="Detector"/> has marked an owner of a key down.</summary>
    public bool HasDownOwner(string key)
    {
        foreach (int owner in Detector is null ? [] : ring.Current.OwnerSpanOf(key))
        {
            if (IsDown(owner))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns whether a replica is up, or has sent a message since it was last suspected.</summary>
    public bool IsResponsive(int replica) => DowntimeOf(replica) is null;

    /// <summary>Returns whether a replica is down, or is suspected of being down.</summary>
    public bool IsSuspect(int replica) =>
        Detector is null ? _suspects.IsSuspect(replica, clock.Monotonic) : IsDown(replica);

    /// <summary>Marks unresponsive replicas as suspected.</summary>
    public void Suspect(params IEnumerable<int> replicas)
    {
        foreach (int replica in replicas.Where(one => one != self))
        {
            _suspects.Suspect(replica, clock.Monotonic);
            _unresponsiveSince[replica] ??= clock.Monotonic;
        }
    }

    /// <summary>Returns whether hints are still stored for a replica, however long it has been unresponsive.</summary>
    public bool IsWithinHintWindow(int replica) => !(DowntimeOf(replica) >= options.HintWindow);

    private SimDuration? DowntimeOf(int replica) =>
        Detector is null ? clock.Monotonic - _unresponsiveSince[replica] : Detector.DowntimeOf(replica);

    /// <summary>Clears the suspicion of a message's sender and returns its index.</summary>
    public int RecordContact(ProcessRef replica)
    {
        int index = IndexOf(replica);
        _suspects.Clear(index);
        _unresponsiveSince[index] = null;
        return index;
    }

    /// <summary>Returns the index of a replica.</summary>
    public int IndexOf(ProcessRef replica)
    {
        for (int index = 0; index < peers.Count; index++)
        {
            if (ReferenceEquals(peers[index], replica))
            {
                return index;
            }
        }

        throw new InvariantViolation($"{replica.Name} is not a replica of this store");
    }
}
