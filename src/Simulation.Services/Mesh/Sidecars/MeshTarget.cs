using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Products;
using Simulation.Components.Services.Balancing;
using Simulation.Components.Services.Policies;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Services.Mesh.Sidecars;

/// <summary>The mesh rules for one process's calls to one member.</summary>
internal sealed class MeshTarget
{
    /// <summary>Istio's <c>host_selection_retry_max_attempts</c>.</summary>
    private const int ReselectionsMax = 5;
    private const int RetryBudgetReserve = 10;

    private static readonly GapCondition LinkerdQueue = GapCondition.Reported(
        "Calls failed at once while the breaker had ejected every replica. Linkerd first queues them for "
            + "up to 3 s, so they take longer, and succeed if a replica returns in that time.",
        "Keep one replica healthy",
        GapClaims.Service
    ) with
    {
        AffectsOnlyWork = true,
    };

    private static readonly SimDuration PauseMax = 250.Milliseconds;
    private static readonly SimDuration IdleTimeout = 60.Minutes;

    private readonly MeshRules _rules;
    private readonly MeshCaller _caller;
    private readonly int _memberIndex;
    private readonly RandomStream _random;
    private readonly RetryBudget? _budget;
    private readonly TokenBucket? _extraRetries;
    private (int Life, SimTime UsedAt)[] _connections = [];
    private int _activeRetries;
    private long _callCount;
    private long _budgetSpent;

    /// <summary>Creates the rules for one incarnation of a process.</summary>
    /// <param name="rules">The process's mesh state.</param>
    /// <param name="caller">The process's context.</param>
    /// <param name="member">The member's index.</param>
    public MeshTarget(MeshRules rules, MeshCaller caller, int member)
    {
        _rules = rules;
        _caller = caller;
        _memberIndex = member;
        _random = caller.Random.Split("mesh");
        if (Options.CallBudget is { } share)
        {
            _budget = new RetryBudget(share, RetryBudgetReserve);
            Rate? more = Options.Retries.More;
            _extraRetries = more is { } rate
                ? new TokenBucket(caller.World.Loop, rate, (int)Math.Clamp(BurstOf(rate), 1, int.MaxValue))
                : null;
        }
    }

    /// <summary>The options of the mesh.</summary>
    public MeshOptions Options => _rules.Mesh.Options;

    /// <summary>Counts ejections.</summary>
    public CountSeries Ejections => _rules.Mesh.Ejections;

    /// <summary>Counts the calls that a request or pending limit rejects.</summary>
    public CountSeries Overflows => _rules.Mesh.Overflows;

    /// <summary>Returns the route to the member's replicas.</summary>
    public MeshRoute RouteTo(Component target) =>
        new(_rules, _memberIndex, target.Replicas, _random.Split("subset"));

    /// <summary>Creates a load balancer with the mesh's settings.</summary>
    /// <param name="replicas">The replicas, nearest first.</param>
    /// <param name="onEjected">Called with the index of each ejected replica.</param>
    public LoadBalancer BalancerFor(ProcessRef[] replicas, Action<int> onEjected)
    {
        _connections = new (int, SimTime)[replicas.Length];
        BalancerOptions options = Options.Balance;
        RandomStream random = _random.Split("balance");
        bool isNear = Options.SupportsLocality && Options.Locality;
        int[] levels =
        [
            .. replicas.Select(replica =>
                isNear ? CandidateOrder.Distance(_caller.Self.Node.Place, replica.Node.Place) : 0
            ),
        ];
        return new LoadBalancer(
            options,
            replicas,
            _caller.Self.Node.Place,
            random,
            options.Outliers is { } limits
                ? new OutlierDetector(limits, replicas.Length, _caller.Line.Clock, onEjected)
                {
                    MergeWindow = Options.Like is MeshProduct.Envoy or MeshProduct.Istio
                        ? 1.Seconds
                        : SimDuration.Zero,
                    IsCircuitBreaker = Options.Breaker is not null,
                    ShareSubset = (one, other) =>
                        ReferenceEquals(SubsetOf(replicas[one]), SubsetOf(replicas[other])),
                }
                : null,
            _caller.Line.Clock
        )
        {
            Priorities = Options.Outliers is null
                ? null
                : new PriorityLevels(levels, Options.PanicBelow, random.Split("locality")),
        };
    }

    /// <summary>Starts a call. Returns the reason if it is rejected immediately, or null otherwise.</summary>
    /// <param name="balancer">The load balancer for the call.</param>
    public string? BeginCall(LoadBalancer balancer)
    {
        _callCount++;
        _rules.Mesh.Calls.Add();
        _rules.Mesh.Attempts.Add();
        _budget?.Earn();
        if (_rules.Config?.Refused[_memberIndex] is { Millionths: > 0 } share && share.Happens(_random))
        {
            return "a rule of the mesh refuses it";
        }

        return RejectionWithoutReplicas(balancer);
    }

    /// <summary>Returns the reason if all replicas are ejected and panic mode is off, or null otherwise.</summary>
    /// <param name="balancer">The load balancer for the call.</param>
    /// <param name="picked">The picked replica, whose side of a traffic split counts, or null for all replicas.</param>
    public string? RejectionWithoutReplicas(LoadBalancer balancer, ProcessRef? picked = null)
    {
        bool canReject =
            Options.Breaker is not null || (Options.Outliers is not null && Options.PanicBelow == Ratio.Zero);
        if (!canReject || balancer.HasHealthyReplica(picked is null ? null : SubsetOf(picked)))
        {
            return null;
        }

        if (Options.Like == MeshProduct.Linkerd)
        {
            RunNotes
                .Of(_caller.World)
                .Meet(_caller.Self.Owner!.Component, LinkerdQueue, _caller.World.Loop.Now, 1.Milliseconds);
        }

        return "every replica is left out";
    }

    /// <summary>Returns the observer of the rules that the real proxies have and the model lacks, or null.</summary>
    public ProxyRuleWatch? WatchOf(LoadBalancer balancer, bool isRpc) =>
        Options switch
        {
            { Like: MeshProduct.Envoy, Outliers: { } outliers } => new SuccessRateWatch(
                _caller.World,
                _caller.Self.Owner!.Component,
                balancer,
                outliers.ForgetAfter
            ),
            { Like: MeshProduct.Istio } => InboundLimitWatch.Create(_caller.Self, balancer, Options, isRpc),
            _ => null,
        };

    /// <summary>Ends a call that made the given number of retries.</summary>
    public void EndCall(int retries) => _activeRetries -= retries > 0 ? 1 : 0;

    /// <summary>Returns whether a new connection to a replica gets no answer at all.</summary>
    public bool IsUnreachable(ProcessRef replica) =>
        replica.Node.IsMachineDown
        || (
            !_caller.World.Network.Connects(_caller.Self, replica)
            && !_caller.World.Network.Refuses(_caller.Self, replica)
        );

    /// <summary>
    /// Connects to a replica if necessary. Returns the reason if either side has no valid certificate, or
    /// null otherwise.
    /// </summary>
    /// <param name="index">The replica's index in the load balancer.</param>
    public string? Connect(ProcessRef replica, int index)
    {
        SimTime now = _caller.World.Loop.Now;
        ref (int Life, SimTime UsedAt) last = ref _connections[index];
        int incarnation = (_rules.Mesh.SidecarOf(replica)?.Proxy ?? replica).Incarnation;
        bool isOpen = last.Life == incarnation && now < last.UsedAt + IdleTimeout;
        if (!isOpen && !(_rules.Mesh.IsCertified(_caller.Self) && _rules.Mesh.IsCertified(replica)))
        {
            _rules.Mesh.Handshakes.Add();
            return "a certificate has expired";
        }

        last = (incarnation, now);
        return null;
    }

    /// <summary>
    /// Returns the back-off before retrying a failed call, or null if no retry is allowed.
    /// </summary>
    /// <param name="retries">The number of retries so far.</param>
    /// <param name="openTries">The number of tries that are in flight or wait for a connection.</param>
    public SimDuration? RetryDelay(int retries, int openTries)
    {
        // A call holds its slot from the back-off until the end of the retry, and competes again for each retry.
        bool hasSlot = _activeRetries - (retries > 0 ? 1 : 0) < Options.RetriesAtOnce(openTries);
        if (retries >= Options.RetriesMax)
        {
            return null;
        }

        if (!hasSlot || !TrySpendBudget())
        {
            RetryBudget.RecordRefusal(_caller.Self);
            return null;
        }

        _activeRetries += retries > 0 ? 0 : 1;
        _rules.Mesh.Attempts.Add();
        if (Options.Like == MeshProduct.Linkerd)
        {
            return SimDuration.Zero;
        }

        SimDuration most = 25.Milliseconds * ((2L << Math.Min(retries, 10)) - 1);
        return new SimDuration(_random.NextBelow((most < PauseMax ? most : PauseMax).Nanoseconds));
    }

    /// <summary>
    /// Picks the replica for a retry on the same side of a traffic split, avoiding those already tried if the mesh is
    /// configured to.
    /// </summary>
    public int PickForRetry(LoadBalancer balancer, string key, List<int>? tried)
    {
        IReadOnlyList<ProcessRef>? subset = tried is null ? null : SubsetOf(balancer.ReplicaAt(tried[0]));
        int index = balancer.Pick(key, subset);
        int reselections = Options.AvoidsTriedReplicas ? ReselectionsMax : 0;
        while (reselections-- > 0 && tried?.Contains(index) == true)
        {
            index = balancer.Pick(key, subset);
        }

        return index;
    }

    private static long BurstOf(Rate rate) =>
        (long)((Int128)rate.Events * 10.Seconds.Nanoseconds / rate.Per.Nanoseconds);

    /// <summary>Returns the side of the traffic split that a replica is on, or null if there is no split.</summary>
    private IReadOnlyList<ProcessRef>? SubsetOf(ProcessRef replica) =>
        _rules.Config?.Endpoints[_memberIndex].Split is { } split
            ? (split.Weighted.Contains(replica) ? split.Weighted : split.Others)
            : null;

    /// <summary>Applies Linkerd's budget, which limits retries to a fraction of the calls.</summary>
    private bool TrySpendBudget()
    {
        if (_budget is null || Options.Planted == PlantedMeshBug.RetryOutsideBudget)
        {
            return true;
        }

        if (!_budget.TrySpend())
        {
            return _extraRetries?.AttemptAcquire(1).IsAcquired == true;
        }

        _budgetSpent++;
        Invariant.That(
            (_budgetSpent - RetryBudgetReserve) * Ratio.One.Millionths
                <= _callCount * Options.Retries.Budget!.Value.Millionths
        );
        return true;
    }
}
