using Simulation.Components.Sharding.Partitioning;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;

namespace Simulation.Components.Services.Balancing;

/// <summary>A client-side load balancer, which picks replicas using only what its own caller has observed.</summary>
/// <remarks>
/// Source: Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing", IEEE TPDS 12(10), 2001, for
/// <see cref="BalancerStrategy.Choices"/>; Karger et al., "Consistent Hashing and Random Trees", STOC 1997, for
/// <see cref="BalancerStrategy.ConsistentHash"/>.
/// </remarks>
internal sealed class LoadBalancer
{
    private readonly BalancerOptions _options;
    private readonly ProcessRef[] _replicas;
    private readonly int[] _inFlightCounts;
    private readonly int[] _pickedAt;
    private readonly int[] _replicaOrder;
    private readonly int[] _nearbyReplicas;
    private readonly RandomStream _random;
    private readonly ConsistentHashRing? _ring;
    private readonly OutlierDetector? _outliers;
    private readonly bool[] _isExcluded;
    private readonly long[] _weights;
    private readonly PeakEwma? _latencies;
    private Func<int, bool>? _isDiscovered;
    private Func<int, bool>? _isHealthy;
    private bool[]? _discoveredMask;
    private IReadOnlyList<ProcessRef>? _group;
    private int _excludedCount;
    private bool _ignoresHealth;
    private int _roundRobinIndex;

    /// <summary>Creates the load balancer of one caller.</summary>
    /// <param name="options">The load balancing options.</param>
    /// <param name="replicas">The replicas, nearest first; at least one.</param>
    /// <param name="callerPlace">The caller's location.</param>
    /// <param name="random">The random stream.</param>
    /// <param name="outliers">The outlier detector, or null to never eject a replica.</param>
    /// <param name="clock">The caller's clock, which <see cref="BalancerStrategy.Fastest"/> requires.</param>
    public LoadBalancer(
        BalancerOptions options,
        ProcessRef[] replicas,
        Place callerPlace,
        RandomStream random,
        OutlierDetector? outliers = null,
        NodeClock? clock = null
    )
    {
        Invariant.That(replicas.Length > 0);
        _options = options;
        _replicas = replicas;
        _inFlightCounts = new int[replicas.Length];
        _pickedAt = new int[replicas.Length];
        _isExcluded = new bool[replicas.Length];
        _random = random;
        _outliers = outliers;
        _replicaOrder = [.. Enumerable.Range(0, replicas.Length)];
        int[] near = [.. _replicaOrder.Where(index => replicas[index].Node.Place == callerPlace)];
        if (options.By == BalancerStrategy.ConsistentHash)
        {
            _ring = new ConsistentHashRing([.. replicas.Select(replica => replica.Name)], virtualNodes: 128);
        }

        _nearbyReplicas = near.Length > 0 ? near : _replicaOrder;
        _weights = [.. _replicaOrder.Select(WeightOf)];
        _latencies = options.By == BalancerStrategy.Fastest ? new PeakEwma(replicas.Length, clock!) : null;
    }

    /// <summary>
    /// The priority levels and their panic threshold. If null, health is ignored only when no replica is healthy.
    /// </summary>
    public PriorityLevels? Priorities { get; init; }

    /// <summary>The number of open requests to all replicas.</summary>
    public int InFlightCount { get; private set; }

    /// <summary>The number of replicas.</summary>
    public int Count => _replicas.Length;

    /// <summary>All replicas, nearest first.</summary>
    public IReadOnlyList<ProcessRef> Replicas => _replicas;

    /// <summary>Returns the replica at an index.</summary>
    public ProcessRef ReplicaAt(int index) => _replicas[index];

    /// <summary>Returns the index of a replica, or -1 if it is unknown.</summary>
    public int IndexOf(ProcessRef? replica) => Array.IndexOf(_replicas, replica);

    /// <summary>Picks an eligible replica for a request and returns its index.</summary>
    /// <param name="key">The request's key.</param>
    /// <param name="group">The subset of discovered replicas to pick from, or null for all.</param>
    public int Pick(string key, IReadOnlyList<ProcessRef>? group = null)
    {
        _group = group;
        bool maySeeNone = _discoveredMask is not null || _excludedCount > 0 || _outliers is not null;
        _ignoresHealth = Priorities?.ChooseLevel(_isDiscovered ??= IsDiscovered, _isHealthy ??= IsHealthy)
            ?? (maySeeNone && !HasHealthyReplica(group));
        int picked = PickByStrategy(key);
        Invariant.That(IsEligible(picked));
        _group = null;
        return picked;
    }

    private int PickByStrategy(string key)
    {
        switch (_options.By)
        {
            case BalancerStrategy.Nearest:
                return PickFirstEligible(_replicaOrder);
            case BalancerStrategy.RoundRobin:
                return PickRoundRobin(_replicaOrder);
            case BalancerStrategy.Random:
                return PickRandom();
            case BalancerStrategy.LeastRequests:
                return PickLeastLoaded();
            case BalancerStrategy.Choices:
                return PickBestOfSample();
            case BalancerStrategy.Fastest:
                return PickFasterOfTwo();
            case BalancerStrategy.Weighted:
                return PickWeighted();
            case BalancerStrategy.ZoneAware:
                return Array.Exists(_nearbyReplicas, IsEligible)
                    ? PickRoundRobin(_nearbyReplicas)
                    : PickRoundRobin(_replicaOrder);
            case BalancerStrategy.ConsistentHash:
                ulong hash = KeyHash.Of(key);
                int owner = _ring!.PlaceOf(hash);
                return IsEligible(owner) ? owner : PickFirstEligible(_ring.PlacesOf(hash, _replicas.Length));
            default:
                throw new InvariantViolation("every strategy has a case");
        }
    }

    /// <summary>Returns the index of the next discovered replica, wrapping around.</summary>
    public int NextIndexAfter(int index)
    {
        int next = index;
        do
        {
            next = (next + 1) % _replicas.Length;
        } while (!IsDiscovered(next) && next != index);

        return next;
    }

    /// <summary>Limits future picks to the replicas that service discovery returned.</summary>
    public void SetDiscovered(IReadOnlyList<ProcessRef> named)
    {
        Invariant.That(named.Count > 0);
        _discoveredMask = [.. _replicas.Select(replica => named.Contains(replica))];
        _outliers?.SetDiscovered(_discoveredMask);
        foreach (int index in _replicaOrder.Where(index => !_discoveredMask[index]))
        {
            _latencies?.Forget(index);
        }
    }

    /// <summary>Whether service discovery lists a replica and it is in the current traffic group.</summary>
    public bool IsDiscovered(int index) =>
        _discoveredMask?[index] != false && _group?.Contains(_replicas[index]) != false;

    /// <summary>Excludes a replica, for example because it is shutting down.</summary>
    public void Exclude(int index)
    {
        _excludedCount += _isExcluded[index] ? 0 : 1;
        _isExcluded[index] = true;
    }

    /// <summary>Includes an excluded replica again.</summary>
    public void Include(int index)
    {
        _excludedCount -= _isExcluded[index] ? 1 : 0;
        _isExcluded[index] = false;
    }

    /// <summary>Whether a replica is excluded.</summary>
    public bool IsExcluded(int index) => _isExcluded[index];

    /// <summary>Records a successful reply.</summary>
    public void RecordSuccess(int index) => _outliers?.RecordSuccess(index);

    /// <summary>Records how long a request took until it was answered or abandoned.</summary>
    public void RecordLatency(int index, SimDuration latency) => _latencies?.Record(index, latency);

    /// <summary>Records a refusal or a timeout.</summary>
    public void RecordFailure(int index) => _outliers?.RecordFailure(index);

    /// <summary>Records the start of a request to a replica.</summary>
    public void BeginRequest(int index)
    {
        _inFlightCounts[index]++;
        InFlightCount++;
    }

    /// <summary>Returns whether a replica has an open request.</summary>
    public bool IsBusy(int index) => _inFlightCounts[index] > 0;

    /// <summary>Returns the number of open requests at a replica.</summary>
    public int InFlightAt(int index) => _inFlightCounts[index];

    /// <summary>Records the end of a request to a replica.</summary>
    public void EndRequest(int index)
    {
        Invariant.That(_inFlightCounts[index] > 0);
        _inFlightCounts[index]--;
        InFlightCount--;
    }

    /// <summary>Whether a replica can be picked. Health is ignored in panic mode.</summary>
    private bool IsEligible(int index) =>
        IsDiscovered(index)
        && (_ignoresHealth || IsHealthy(index))
        && Priorities?.IsInChosenLevel(index) != false;

    private Int128 CostOf(int index) => _latencies!.CostOf(index, _inFlightCounts[index]);

    private bool IsHealthy(int index) => !_isExcluded[index] && _outliers?.IsEjected(index) != true;

    /// <summary>Whether a replica is discovered, and neither excluded nor ejected.</summary>
    public bool IsAvailable(int index) => IsDiscovered(index) && IsHealthy(index);

    /// <summary>Whether any discovered replica is neither excluded nor ejected.</summary>
    /// <param name="group">The subset of discovered replicas to check, or null for all.</param>
    public bool HasHealthyReplica(IReadOnlyList<ProcessRef>? group = null)
    {
        for (int index = 0; index < _replicas.Length; index++)
        {
            if (
                _discoveredMask?[index] != false
                && IsHealthy(index)
                && group?.Contains(_replicas[index]) != false
            )
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the first eligible candidate. There must be one.</summary>
    private int PickFirstEligible(IReadOnlyList<int> candidates)
    {
        int place = 0;
        while (!IsEligible(candidates[place]))
        {
            place++;
        }

        return candidates[place];
    }

    /// <summary>Returns the next eligible candidate in round-robin order. There must be one.</summary>
    private int PickRoundRobin(int[] candidates)
    {
        int index = candidates[_roundRobinIndex++ % candidates.Length];
        while (!IsEligible(index))
        {
            index = candidates[_roundRobinIndex++ % candidates.Length];
        }

        return index;
    }

    private int PickRandom()
    {
        int index = _random.NextBelow(_replicas.Length);
        while (!IsEligible(index))
        {
            index = _random.NextBelow(_replicas.Length);
        }

        return index;
    }

    /// <summary>Returns the replica's part of the weight of the first listed location that contains it.</summary>
    private long WeightOf(int index)
    {
        Node node = _replicas[index].Node;
        (string? place, Ratio share) = _options.Weights.FirstOrDefault(weight => node.IsIn(weight.Key));
        return place is null
            ? 0
            : share.Millionths * 1_000L / _replicas.Count(replica => replica.Node.IsIn(place));
    }

    /// <summary>Picks an eligible replica by weight, or uniformly if all their weights are zero.</summary>
    private int PickWeighted()
    {
        long all = _replicaOrder.Sum(index => IsEligible(index) ? _weights[index] : 0);
        if (all == 0)
        {
            return PickRandom();
        }

        long point = _random.NextBelow(all);
        int index = 0;
        while (!IsEligible(index) || point >= _weights[index])
        {
            point -= IsEligible(index) ? _weights[index] : 0;
            index++;
        }

        return index;
    }

    /// <summary>
    /// Picks the least loaded replica, breaking ties by least recent use. Resuming where the last search ended
    /// would give a busy replica's turns to its neighbour.
    /// </summary>
    private int PickLeastLoaded()
    {
        int least = -1;
        for (int index = 0; index < _replicas.Length; index++)
        {
            if (
                IsEligible(index)
                && (
                    least < 0
                    || (_inFlightCounts[index], _pickedAt[index]).CompareTo(
                        (_inFlightCounts[least], _pickedAt[least])
                    ) < 0
                )
            )
            {
                least = index;
            }
        }

        _pickedAt[least] = ++_roundRobinIndex;
        return least;
    }

    /// <summary>Picks the cheaper of two distinct random replicas, or the only eligible one.</summary>
    private int PickFasterOfTwo()
    {
        int one = PickRandom();
        int other = one;
        do
        {
            other = (other + 1) % _replicas.Length;
        } while (other != one && !IsEligible(other));

        if (other == one)
        {
            return one;
        }

        do
        {
            other = PickRandom();
        } while (other == one);

        return CostOf(other) < CostOf(one) ? other : one;
    }

    private int PickBestOfSample()
    {
        int least = PickRandom();
        for (int draw = 1; draw < _options.Choices; draw++)
        {
            int index = PickRandom();
            if (_inFlightCounts[index] < _inFlightCounts[least])
            {
                least = index;
            }
        }

        return least;
    }
}
