using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;

namespace Simulation.Components.Calls;

/// <summary>
/// Chooses the replica for each attempt of one client at one component, as a database driver does. It combines the
/// endpoints that the route lists, the shard map, the known leaders and the health of the hosts.
/// </summary>
/// <param name="callContext">The client process.</param>
/// <param name="number">The client's index among its peers, which spreads clients over equally near replicas.</param>
/// <param name="nearest">All replicas of the component, nearest first.</param>
/// <param name="route">The client's service discovery.</param>
/// <param name="use">When the client uses the store's token-aware driver, if the store has one.</param>
internal sealed class ReplicaSelector(
    CallContext callContext,
    int number,
    ProcessRef[] nearest,
    Route route,
    DriverUse use = DriverUse.Always
)
{
    private readonly HomeRegion? _home = route.ChoosesRegion
        ? null
        : HomeRegion.Of(callContext.Address, nearest);
    private readonly RingDriver? _driver = RingDriver.Of(callContext.Address, number, nearest, route, use);
    private readonly KeyRules _rules =
        nearest[0].Owner?.Component is { } component && component != callContext.Address.Owner?.Component
            ? KeyRules.Of(callContext.Address.World, component)
            : KeyRules.Generic;
    private StoreSessions? _sessions;
    private ReplicaChoice _defaultGroup = new(nearest, callContext.Hosts, number);
    private ShardChoices? _shards;
    private int _routeVersion;
    private long _turn;
    private (ProcessOwner? Owner, WeakReads? Reads) _weak;

    private RandomStream WeakReadRandom =>
        field ??= callContext.Address.World.Random.Split(
            $"weak-reads/{callContext.Address.Name}/{callContext.Address.Incarnation}/{number}"
        );

    /// <summary>All replicas of the component, nearest first.</summary>
    public ProcessRef[] Replicas => nearest;

    public Route Route => route;

    /// <summary>Whether a roaming call goes through a virtual address, which does not check for dead hosts.</summary>
    public bool IsHttp { get; init; }

    /// <summary>Whether the scenario says how many calls go to a random replica.</summary>
    public bool HasRoam { get; init; }

    /// <summary>Begins a call and returns the replica for its first attempt.</summary>
    /// <param name="roam">A random number that selects the replica; null for the nearest.</param>
    public ProcessRef PickFirst(RoutedCall call, int? roam = null)
    {
        Begin(call);
        call.IsRoaming = roam is not null;
        call.ConnectionDraw = IsHttp ? roam : null;
        return PickByToken(call)
            ?? route.Pick()
            ?? PickForConnection(call)
            ?? (roam is { } draw ? GroupOf(call).PickRandom(draw) : PickFirstIn(GroupOf(call), call));
    }

    /// <summary>Returns the node for a begun call's next attempt, or null without a token-aware driver.</summary>
    public ProcessRef? PickByToken(RoutedCall call) => _driver?.Pick(call);

    /// <summary>Returns why a call's latest pick is refused without being sent, or null if it is sent.</summary>
    public string? FindRefusal(RoutedCall call) =>
        route.HasNoEndpoints ? Route.NoEndpoints
        : call.Plan is { IsEmpty: true } ? TokenAwarePolicy.NoNode
        : null;

    /// <inheritdoc cref="StoreSessions.Renew"/>
    public KvRequest Renew(KvRequest request)
    {
        World world = callContext.Address.World;
        if (!_rules.RecognizesRetries)
        {
            return (_sessions ??= new(CallIdAllocator.Of(world))).Renew(request);
        }

        if (request.TryId != 0 && !KvFunctions.IsRead(request.Function) && nearest[0].Owner is { } store)
        {
            StoreSessions.RecordRetry(world, store.Component);
        }

        return request;
    }

    /// <inheritdoc cref="RingDriver.OnSending"/>
    public KvRequest OnSending(ProcessRef replica, KvRequest request) =>
        _driver?.OnSending(replica, request) ?? request;

    /// <inheritdoc cref="RingDriver.OnReply"/>
    public KvReply OnReply(RoutedCall call, ProcessRef source, KvReply reply) =>
        _driver?.OnReply(call, source, reply) ?? reply;

    /// <summary>
    /// Begins a call and returns the replica that its shard or its leader determines, or null if any of
    /// <see cref="EligibleReplicas"/> may serve it.
    /// </summary>
    public ProcessRef? RequiredReplica(RoutedCall call)
    {
        Begin(call);
        return call.Shard is not null
            ? PickFirstIn(GroupOf(call), call)
            : GroupOf(call).KnownLeader(call.IsRead);
    }

    /// <inheritdoc cref="ReplicaChoice.EligibleReplicas"/>
    public IReadOnlyList<ProcessRef> EligibleReplicas(RoutedCall call, bool isLocal) =>
        GroupOf(call).EligibleReplicas(isLocal);

    /// <summary>Returns a load balancer's pick, or a random replica of its region for a weak read.</summary>
    public ProcessRef SpreadIfWeak(RoutedCall call, ProcessRef picked)
    {
        if (!IsWeakRead(call, picked))
        {
            return picked;
        }

        ProcessRef[] peers =
        [
            .. EligibleReplicas(call, isLocal: false)
                .Where(one => one.Node.Place.Region == picked.Node.Place.Region),
        ];
        return peers.Length == 0 ? picked : DrawAmong(peers, picked);
    }

    /// <summary>Returns the replicas of a call's shard, or of the component if the shard is not known.</summary>
    public IReadOnlyList<ProcessRef> ReplicasFor(RoutedCall call) => GroupOf(call).Replicas;

    /// <summary>Returns the replica for the next attempt, after one that could not serve the call.</summary>
    public ProcessRef PickNext(RoutedCall call)
    {
        if (call.ConnectionDraw is { } previous)
        {
            call.ConnectionDraw = new RandomStream((ulong)previous).NextBelow(int.MaxValue);
        }

        return PickByToken(call)
            ?? route.Pick()
            ?? PickForConnection(call)
            ?? GroupOf(call).PickAfter(call.LastTarget!);
    }

    /// <inheritdoc cref="ReplicaChoice.OrPrimary"/>
    public ProcessRef OrPrimary(RoutedCall call, ProcessRef picked) =>
        GroupOf(call).OrPrimary(call.IsRead, picked);

    /// <summary>Learns from a redirect, and returns the replica to try now, or null to back off first.</summary>
    /// <param name="source">The replica that redirected it.</param>
    /// <param name="target">The replica that the redirect names; null for none.</param>
    /// <param name="hint">The cause; null if the call needs the leader.</param>
    public ProcessRef? Redirect(RoutedCall call, ProcessRef source, ProcessRef? target, RedirectHint? hint)
    {
        if (call.Plan is not null)
        {
            return target;
        }

        if (hint?.Directory is { } directory)
        {
            (_shards ??= new ShardChoices(callContext, number)).UpdateDirectory(directory);
            call.Shard = ShardOf(call);
        }

        ReplicaChoice group = GroupOf(call);
        call.HasLeftGroup |= hint?.Cause == RedirectCause.KeyMoved;
        if (!call.HasLeftGroup)
        {
            group.ForgetLeader(call.IsRead, source);
        }

        switch (hint?.Cause ?? RedirectCause.NotLeader)
        {
            case RedirectCause.NotLeader:
                call.NeedsLeader = true;
                if (call is { IsRead: true, ReadConsistency.From: ReadFrom.Replica })
                {
                    group.OnReadRedirected(source);
                }

                break;
            case RedirectCause.WrongShard:
                ProcessRef first = group.PickFirst(call.IsRead);
                return ReferenceEquals(first, source) ? group.PickAfter(source) : first;
            case RedirectCause.Unreachable when ChoosesHost(call):
                callContext.Hosts.OnFailure(source);
                break;
        }

        if (
            call is { ConnectionDraw: not null, ReadConsistency.From: ReadFrom.Replica }
            && target is not null
        )
        {
            // The address of the readers does not list the primary, which knows nothing about their health.
            do
            {
                target = PickNext(call);
            } while (
                ReferenceEquals(target, source)
                && !route.PicksPerCall
                && group.Replicas.Count(one => !callContext.Hosts.IsDraining(one)) > 1
            );

            return target;
        }

        // Followers name a dead leader until they elect another. The call waits for that instead of timing out.
        return target is not null && callContext.Hosts.IsUnreachable(target, isAwaited: true) ? null : target;
    }

    /// <summary>Returns whether an earlier redirect has sent this kind of call to a replica.</summary>
    public bool IsKnownLeader(RoutedCall call, ProcessRef replica) =>
        GroupOf(call).IsLeader(call.IsRead, replica);

    /// <summary>Records that a replica served a call.</summary>
    public void OnServed(RoutedCall call, ProcessRef replica)
    {
        callContext.Hosts.OnServed(replica, call.IsRead);
        if (call.Plan is null && _driver?.MayLeaveDatacenter != true)
        {
            _home?.OnServed(replica, call.ReadConsistency);
        }

        if (!call.HasLeftGroup)
        {
            GroupOf(call)
                .OnServed(
                    call.IsRead,
                    replica,
                    call.NeedsLeader || (_rules.RemembersPrimary && !call.IsRead)
                );
        }
    }

    /// <summary>Leaves a node that reports its cluster as down, because another may have replaced it.</summary>
    public void OnRefused(RoutedCall call, KvReply reply)
    {
        // A read that may use any replica would never be redirected back to the nearest.
        bool needsPrimary = call.ReadConsistency?.From is null or ReadFrom.Primary;
        if (reply.Hint == RedirectHint.ClusterDown && needsPrimary && call.LastTarget is { } node)
        {
            GroupOf(call).MoveOn(call.IsRead, node);
        }
    }

    /// <summary>Records that the latest attempt of a call timed out.</summary>
    public void OnTimeout(RoutedCall call)
    {
        if (call.Plan is not null)
        {
            _driver!.OnTimeout(call.LastTarget!);
        }
        else if (Rotates)
        {
            callContext.Hosts.OnFailure(call.LastTarget!);
        }
        else if (ChoosesHost(call))
        {
            GroupOf(call).OnTimeout(call.LastTarget!, call.IsRead);
        }
    }

    /// <summary>Stops treating the replica of the latest attempt as the leader, without probing it.</summary>
    public void ForgetLeader(RoutedCall call) => GroupOf(call).ForgetLeader(call.IsRead, call.LastTarget!);

    /// <summary>Records that a replica is shutting down.</summary>
    public void OnDraining(ProcessRef replica) => callContext.Hosts.OnDraining(replica);

    private bool Rotates =>
        _rules.RotatesCalls
        && !callContext.Address.Node.IsClient
        && !DriverOptions.AreWritten(callContext.Address.World);

    private bool ChoosesHost(RoutedCall call) => !route.PicksPerCall && call.ConnectionDraw is null;

    /// <summary>Returns the group's usual replica, or a random one of the nearest region for a weak read.</summary>
    private ProcessRef PickFirstIn(ReplicaChoice group, RoutedCall call)
    {
        if (Rotates && group.KnownLeader(call.IsRead) is null)
        {
            IReadOnlyList<ProcessRef> members = group.EligibleReplicas(isLocal: true);
            return members[(int)(_turn++ % members.Count)];
        }

        ProcessRef usual = group.PickFirst(call.IsRead);
        return IsWeakRead(call, usual) ? DrawAmong(group.EligibleReplicas(isLocal: true), usual) : usual;
    }

    private bool IsWeakRead(RoutedCall call, ProcessRef usual)
    {
        if (!ReferenceEquals(_weak.Owner, usual.Owner))
        {
            _weak = (usual.Owner, WeakReads.Of(callContext.Address, usual));
        }

        return _weak.Reads is { } weak
            && !(HasRoam && _rules.DrawsSecondaries)
            && call is { IsRead: true, KeyRequest: { } read }
            && weak.Includes(read, usual.Node);
    }

    private ProcessRef DrawAmong(IReadOnlyList<ProcessRef> replicas, ProcessRef usual)
    {
        ProcessRef drawn = replicas[WeakReadRandom.NextBelow(replicas.Count)];

        // A driver or request router that uses all replicas all the time knows which of them are down.
        return callContext.Hosts.AnswersHeartbeats(drawn) ? drawn : usual;
    }

    private ProcessRef? PickForConnection(RoutedCall call) =>
        call.ConnectionDraw is { } draw ? GroupOf(call).PickUnchecked(draw) : null;

    private void Begin(RoutedCall call)
    {
        call.NeedsLeader = call.HasLeftGroup = false;
        call.Plan = null;
        call.Shard = _shards is { Directory.IsCachedByClients: true } ? ShardOf(call) : null;
    }

    private ReplicaChoice? ShardOf(RoutedCall call) =>
        call.KeyRequest is { IsOfManyKeys: false } request ? _shards!.ChoiceForKey(request.Key) : null;

    private ReplicaChoice GroupOf(RoutedCall call)
    {
        if (route.Version != _routeVersion)
        {
            _routeVersion = route.Version;
            _defaultGroup = new ReplicaChoice(
                CandidateOrder.SortByProximity(
                    callContext.Address.Node.Place,
                    number,
                    route.DiscoveredReplicas ?? nearest
                ),
                callContext.Hosts,
                number
            );
        }

        ReplicaChoice group = call.Shard ?? _defaultGroup;
        return (RegionFor(call) is { } region ? group.Within(region) : group).ForReads(call.ReadConsistency);
    }

    /// <summary>Returns the region to which the product binds a call, unless the scenario says where it goes.</summary>
    private string? RegionFor(RoutedCall call)
    {
        bool hasOwnRouting = call.IsRoaming || (use == DriverUse.Never && !callContext.Address.Node.IsClient);
        return _driver is not null || hasOwnRouting
            ? null
            : _home?.RegionFor(call.ReadConsistency, callContext.Hosts);
    }
}
