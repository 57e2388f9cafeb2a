using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Services.Scaling;

namespace Simulation.Services.Routing;

/// <summary>
/// A name server that health-checks every replica of the target and answers clients from its own results.
/// Name servers may disagree.
/// </summary>
/// <param name="number">The name server's index.</param>
/// <param name="name">The router's name.</param>
/// <param name="service">The state shared by the router's name servers.</param>
/// <param name="target">The component that receives the traffic.</param>
internal sealed class NameServer(int number, string name, NameService service, Component target)
    : Process,
        IFailsOver
{
    private readonly Dictionary<int, PendingCheck> _pendingChecks = [];
    private readonly SortedDictionary<int, DnsAnswer> _lastAnswers = [];
    private Endpoint[] _endpoints = [];
    private EndpointSelector _selector = null!;
    private CallIdAllocator _callIds = null!;
    private RandomStream _errorRandom = null!;
    private ProcessTimer _checkTimer = null!;
    private ProcessTimer _checkTimeoutTimer = null!;
    private ProcessTimer _holdDownTimer = null!;
    private ProcessTimer _convergenceTimer = null!;
    private CountSeries _checkCount = null!;
    private CountSeries _failedCheckCount = null!;
    private CountSeries _healthChangeCount = null!;
    private SimTime _changedAt;
    private bool _isPostponed;

    /// <summary>Whether an endpoint is left, and the checks or the clients have yet to notice a change.</summary>
    public bool IsFailingOver =>
        service.OutageCount == 0
        && target.Replicas.Any(Address.Reaches)
        && (
            Array.Exists(_endpoints, one => one.IsChangingFor(Address))
            || _convergenceTimer.IsSet
            || (
                _changedAt > SimTime.Zero
                && World.Loop.Now < _changedAt + Options.DnsTtl + Options.Health.Every
            )
        );

    private TrafficRouterOptions Options => service.Options;

    /// <inheritdoc/>
    public override string Describe() =>
        string.Join(
            ", ",
            _endpoints.Select(one => $"{one.Name} {(one.IsHealthy ? "healthy" : "unhealthy")}")
        );

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("name-server");
        ProbeReplied += (_, call) => CompleteCheck(call, isGood: true);
        _callIds = CallIdAllocator.Of(World);
        _endpoints =
        [
            .. Options.Order.Select(place => new Endpoint(
                place,
                [.. target.Replicas.Where(replica => replica.Node.IsIn(place))],
                Options.Weights.FirstOrDefault(weight => weight.Key == place).Value,
                Options.Health,
                target.ShouldBeRunning
            )),
        ];
        _errorRandom = Random.Split("errors");
        _selector = new EndpointSelector(Options, _endpoints, World, Random.Split("shares"));
        _checkCount = World.Metrics.Counts(name, "checks");
        _failedCheckCount = World.Metrics.Counts(name, "failed-checks");
        _healthChangeCount = World.Metrics.Counts(name, "health-changes");
        _checkTimer = CreateTimer("check", CheckHealth);
        _checkTimeoutTimer = CreateTimer("deadline", FailPendingChecks);
        _holdDownTimer = CreateTimer("hold-down", UpdateRouting);
        _convergenceTimer = CreateTimer("converged", PushRoutes);
        service.RecordActiveEndpoint(number, _selector.Current.Name);
        _checkTimer.Set(new SimDuration(1 + Random.NextBelow(Options.Health.Every.Nanoseconds)));
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case DnsQuery query when service.OutageCount == 0:
                AnswerQuery(source, query);
                break;
            case DnsQuery:
                break;
            case HealthAnswer answer:
                CompleteCheck(answer.Number, answer.IsHealthy);
                break;
            case KvReply reply:
                CompleteCheck(reply.Operation, IsGood(reply));
                break;
            default:
                throw new InvariantViolation($"a name server received an unexpected message: {message}");
        }
    }

    private void CheckHealth()
    {
        // If the timeout equals the interval, the previous checks expire now.
        FailPendingChecks();
        StartHealthChecks();
        if (_isPostponed)
        {
            UpdateRouting();
        }

        if (!_convergenceTimer.IsSet)
        {
            PushRoutes();
        }

        _checkTimer.Set(Options.Health.Every);
        _checkTimeoutTimer.Set(Options.Health.Timeout);
    }

    private bool IsGood(KvReply reply) =>
        reply.Status != KvStatus.Refused
        && (reply.Status != KvStatus.Redirect || Options.Health.Depth != HealthCheckDepth.Primary);

    private void StartHealthChecks()
    {
        foreach (Endpoint endpoint in _endpoints)
        {
            for (int replica = 0; replica < endpoint.Replicas.Count; replica++)
            {
                int call = _callIds.Next();
                bool isProvisioned = target.ShouldBeRunning(endpoint.Replicas[replica]);
                if (isProvisioned)
                {
                    _checkCount.Add();
                }

                _pendingChecks.Add(call, new PendingCheck(endpoint, replica, isProvisioned));
                SendCheck(endpoint.Replicas[replica], call);
            }
        }
    }

    private void SendCheck(ProcessRef replica, int call)
    {
        bool isShallow = Options.Health.Depth == HealthCheckDepth.Shallow;
        if (isShallow && target.AnswersProbes)
        {
            Send(replica, new HealthProbe(call));
        }
        else if (isShallow && (target.IsSharded || !service.TargetServesReads))
        {
            // A read would fail at every endpoint: always, or when the one shard of its key is down.
            Probe(replica, call);
        }
        else
        {
            Send(replica, new KvRequest(call, call, 0, KvFunction.Read, "health", Value.Nil, Value.Nil));
        }
    }

    private void FailPendingChecks()
    {
        foreach (int late in _pendingChecks.Keys.OrderDescending().ToArray())
        {
            CompleteCheck(late, isGood: false);
        }
    }

    private void CompleteCheck(int call, bool isGood)
    {
        if (!_pendingChecks.Remove(call, out PendingCheck check))
        {
            return;
        }

        Ratio errorRate = isGood ? Options.Health.FalseAlarms : Options.Health.Misses;
        bool seemsGood = isGood != errorRate.Happens(_errorRandom);
        bool isProvisioned = target.ShouldBeRunning(check.Endpoint.Replicas[check.Replica]);
        if (!seemsGood && check.WasProvisioned && isProvisioned)
        {
            _failedCheckCount.Add();
        }

        if (!isGood && check.Endpoint.IsHealthy && isProvisioned)
        {
            string stubborn =
                Options.IgnoreTtl.Millionths > 0 ? $", and {Options.IgnoreTtl} of them forever" : "";
            string afterwards =
                Options.Mode == RoutingMode.Anycast
                    ? "routes need time to converge"
                    : $"clients keep its cached answer for up to {Options.DnsTtl}{stubborn}";
            RecordInaction(check.Endpoint, $"{name} still rated it healthy; after that, {afterwards}");
        }

        if (isGood && Options.Health.Depth == HealthCheckDepth.Shallow && target.AnswersProbes)
        {
            Inactions.Of(World).ShallowChecks[check.Endpoint.Replicas[check.Replica]] = (
                name,
                check.Endpoint.Name,
                World.Loop.Now
            );
        }

        if (check.Endpoint.RecordCheck(check.Replica, seemsGood))
        {
            RecordInaction(check.Endpoint, reason: null);
            _healthChangeCount.Add();
            _changedAt = World.Loop.Now;
            Announce(
                check.Endpoint.IsHealthy ? TrafficRouter.EndpointHealthy : TrafficRouter.EndpointUnhealthy,
                check.Endpoint.Name
            );
            if (!check.Endpoint.IsHealthy)
            {
                ColdServers.OnUnhealthy(World, check.Endpoint.Name);
            }

            UpdateRouting();
        }
    }

    /// <summary>Records why an endpoint that fails its checks still gets traffic, or that it no longer does.</summary>
    private void RecordInaction(Endpoint endpoint, string? reason)
    {
        if (Options.Strategy != RoutingStrategy.Failover || ReferenceEquals(endpoint, _selector.Current))
        {
            Inactions
                .Of(World)
                .Record(
                    target.Name,
                    $"stayed in rotation in {endpoint.Name}",
                    reason,
                    gapMax: Options.Health.Every * 2
                );
        }
    }

    private void UpdateRouting()
    {
        if (Options.Mode == RoutingMode.Anycast && !_convergenceTimer.IsSet)
        {
            _convergenceTimer.Set(new SimDuration(Math.Max(1, Options.Convergence.Draw(Random))));
        }

        if (Options.Strategy != RoutingStrategy.Failover)
        {
            return;
        }

        if (
            Options.MovedBy == TrafficMover.ControlPlane
            && World.ControlPlane.PutsOff(isFirst: !_isPostponed)
        )
        {
            _isPostponed = true;
            RecordInaction(
                _selector.Current,
                _selector.Current.IsHealthy ? null : "the control plane was down"
            );
            return;
        }

        _isPostponed = false;
        Endpoint before = _selector.Current;
        if (!_selector.UpdateActive(Monotonic))
        {
            return;
        }

        _changedAt = World.Loop.Now;
        Announce(TrafficRouter.TrafficMoved, $"{before.Name} -> {_selector.Current.Name}");
        service.RecordMove(number, _selector.Current.Name);
        if (Options.HoldDown > SimDuration.Zero)
        {
            // Reconsider failback when the hold-down ends.
            _holdDownTimer.Set(Options.HoldDown);
        }
    }

    private void AnswerQuery(ProcessRef client, DnsQuery query)
    {
        bool isAnycast = Options.Mode == RoutingMode.Anycast;
        DnsAnswer answer =
            service.StaleAnswerTtls.Count > 0 && _lastAnswers.TryGetValue(client.Index, out DnsAnswer? before)
                ? before with
                {
                    Number = query.Number,
                    TimeToLive = isAnycast ? null : service.StaleAnswerTtls[^1] ?? before.TimeToLive,
                }
                : CurrentAnswer(client, query, isAnycast ? null : Options.DnsTtl);
        _lastAnswers[client.Index] = answer;
        if (isAnycast)
        {
            service.Subscribe(client, query.Client, number);
        }

        service.CountAnswer(answer.Endpoint);
        Send(client, answer);
    }

    private DnsAnswer CurrentAnswer(ProcessRef client, DnsQuery query, SimDuration? timeToLive)
    {
        Endpoint endpoint = _selector.SelectFor(client, query.Client);
        return new DnsAnswer(
            query.Number,
            endpoint.Name,
            endpoint.AdvertisedReplicas,
            timeToLive,
            _changedAt
        );
    }

    /// <summary>
    /// Pushes the converged anycast routes to clients. This is repeated, so that a lost message does not
    /// strand a client.
    /// </summary>
    private void PushRoutes()
    {
        if (service.StaleAnswerTtls.Count > 0)
        {
            return;
        }

        foreach ((ProcessRef client, int place) in service.SubscribersOf(number))
        {
            Send(client, CurrentAnswer(client, new DnsQuery(0, place), null));
        }
    }

    /// <summary>A check in flight. The metrics omit the checks of spare capacity.</summary>
    private readonly record struct PendingCheck(Endpoint Endpoint, int Replica, bool WasProvisioned);
}
