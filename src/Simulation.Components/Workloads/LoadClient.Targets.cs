using Simulation.Components.Calls;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Workloads;

/// <content>The called components.</content>
internal abstract partial class LoadClient<TOpen>
{
    /// <summary>Prepares to call a component.</summary>
    /// <param name="component">The component, or null if only its replicas are known or a library calls it.</param>
    protected Target AddTarget(
        IReadOnlyList<ProcessRef> replicas,
        Func<RouteClient, Route> routeOf,
        Component? component
    )
    {
        string stream = _targets.Count == 0 ? "dns" : $"dns/{_targets.Count}";
        Route route = routeOf(new RouteClient(Address, number, Calls, Random.Split(stream)));
        ProcessRef[] nearest = CandidateOrder.SortByProximity(Address.Node.Place, number, replicas);
        ReplicaSelector selector = new(Calls, number, nearest, route, Plan.DriverUse)
        {
            IsHttp = component is not null && workload.UsesHttpFor(component),
            HasRoam = Plan.HasRoam,
        };
        _targets.Add(new Target(this, selector, replicas, component));
        return _targets[^1];
    }

    /// <summary>Returns the request inside a message that a route has wrapped.</summary>
    protected object Unwrap(object message) =>
        _targets.Aggregate(message, (wrapped, target) => target.Route.Unwrap(wrapped));

    /// <summary>Returns the component that an operation calls.</summary>
    protected static Target TargetOf(TOpen open) => (Target)open.Target;

    /// <summary>Passes a routing update to its target. Returns false if it has none.</summary>
    private bool Deliver(ProcessRef source, IRoutingUpdate update) =>
        _targets.Exists(target =>
            (update is not IShardRedirect || _targets.Count == 1 || target.Replicas.Contains(source))
            && target.TryHandle(source, update)
        );

    /// <summary>The client's calls to one component.</summary>
    protected sealed class Target(
        LoadClient<TOpen> client,
        ReplicaSelector selector,
        IReadOnlyList<ProcessRef> replicas,
        Component? component
    ) : Caller<TOpen>(client.Calls, selector), IClientTarget
    {
        public IReadOnlyList<ProcessRef> Replicas => replicas;

        /// <summary>Whether each attempt carries its timeout.</summary>
        public bool SendsDeadlines { get; } = component?.SupportsDeadlines == true;

        protected override ProcessRef PickFirst(TOpen call) => Selector.PickFirst(call, call.Roam);

        protected override ProcessRef PickNext(TOpen call) =>
            client.CanChangeReplica(call) ? Selector.PickNext(call) : call.LastTarget!;

        protected override void Transmit(TOpen call, ProcessRef replica) =>
            client.StartAttempt(call, replica);

        protected override RefusalRule RuleFor(TOpen call, bool isRefusal) =>
            (isRefusal, client.Plan.WrittenFailFast) switch
            {
                (true, true) => RefusalRule.Fail,
                (true, null) when component is not null => component.RefusalRuleFor(Route),
                _ => RefusalRule.Wait,
            };

        protected override void Fail(TOpen call, string reason) => client.RetryOrEnd(call);

        protected override bool TryContinue(TOpen call) => client.TryContinue(call);

        protected override void GiveUp(TOpen call)
        {
            if (!call.IsRejected || Now >= call.Deadline || !client.Retry(call))
            {
                client.GiveUp(call);
            }
        }
    }
}
