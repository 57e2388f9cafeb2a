using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Topologies;

namespace Simulation.Components.Calls;

/// <summary>Whether a client uses the token-aware driver of a store that has one.</summary>
internal enum DriverUse
{
    /// <summary>Always, as a component does.</summary>
    Always,

    /// <summary>Except during the loss of its region, because it represents users who are redirected.</summary>
    UnlessRedirected,

    /// <summary>Never, because the scenario says how the client chooses a node.</summary>
    Never,
}

/// <summary>The progress of one call through the nodes that a <see cref="TokenAwarePolicy"/> offers.</summary>
/// <param name="TriedMask">A bit for each node that the call has tried, by the node's index modulo 64.</param>
/// <param name="IsEmpty">Whether no node was up for the latest attempt, which is therefore refused.</param>
/// <param name="HasRetried">Whether the driver has used its one retry after an Unavailable error.</param>
internal readonly record struct QueryPlan(ulong TriedMask, bool IsEmpty, bool HasRetried);

/// <summary>
/// Chooses a random replica of the key in the client's datacenter, and another local node if no replica is up. Among
/// three or more replicas, it takes the one of two that owes fewer replies.
/// </summary>
/// <remarks>Source: the Cassandra Java driver's DefaultLoadBalancingPolicy and DefaultRetryPolicy.</remarks>
internal sealed class TokenAwarePolicy
{
    /// <summary>The reason for refusing a call whose <see cref="QueryPlan"/> is empty.</summary>
    public const string NoNode = "no node is available";

    private readonly ProcessRef _client;
    private readonly ITokenRing _ring;
    private readonly Route _route;
    private readonly RandomStream _random;

    /// <summary>The nodes of each datacenter, nearest first. The first is the client's own.</summary>
    private readonly int[][] _datacenters;
    private readonly List<int> _candidates = [];
    private bool _isHomeLost;
    private bool _isRedirected;
    private ModelAssumption? _stayedLocal;

    /// <summary>Creates the policy of a running client.</summary>
    /// <param name="number">The client's index, which spreads clients over equally near datacenters.</param>
    /// <param name="nearest">The process that clients call on each node, nearest first.</param>
    public TokenAwarePolicy(
        ProcessRef client,
        int number,
        ProcessRef[] nearest,
        ITokenRing ring,
        Route route,
        DriverUse use
    )
    {
        (_client, _ring, _route) = (client, ring, route);
        _random = client.World.Random.Split(
            $"query-plans/{client.Name}/{client.Incarnation}/{Store(nearest)}"
        );
        Connections = new NodeConnections(client, ring, nearest);
        _datacenters = FindDatacenters(number, nearest);
        if (use == DriverUse.UnlessRedirected && _datacenters.Length > 1)
        {
            OnFaultsChanged();
            client.CurrentProcess!.ObserveFaults(OnFaultsChanged);
        }
    }

    public NodeConnections Connections { get; }

    private ProcessRef Home => Connections[_datacenters[0][0]];

    /// <summary>Returns false while the client's users are away. They return when a local node accepts them.</summary>
    public bool Applies()
    {
        _isRedirected = _isRedirected && (_isHomeLost || !HasLiveNode(_datacenters[0]));
        return !_isRedirected;
    }

    /// <summary>Returns the node for a call's next attempt. If its plan is then empty, the node is down.</summary>
    public ProcessRef Pick(RoutedCall call)
    {
        ProcessRef? picked = PickUntried(call);
        if (picked is null)
        {
            call.Plan = (call.Plan ?? default) with { TriedMask = 0 };
            picked = PickUntried(call);
        }

        call.Plan = call.Plan!.Value with { IsEmpty = picked is null };
        if (picked is null && _datacenters.Length > 1 && !_ring.FailsOver)
        {
            CountStay();
        }

        return picked ?? Home;
    }

    /// <summary>Returns the node for the retry after a call's first Unavailable error, or null for no retry.</summary>
    public ProcessRef? PickAfterUnavailable(RoutedCall call)
    {
        if (call.Plan is not { HasRetried: false } plan)
        {
            return null;
        }

        call.Plan = plan with { HasRetried = true };
        return PickUntried(call);
    }

    private static string Store(ProcessRef[] servers) => servers[0].Owner!.Component;

    private int[][] FindDatacenters(int number, ProcessRef[] nearest)
    {
        ProcessRef[][] regions =
        [
            .. nearest
                .GroupBy(server => server.Node.Place.Region, (_, servers) => servers.ToArray())
                .OrderBy(servers => !Array.Exists(servers, IsMember)),
        ];
        ProcessRef[][] equallyNear =
        [
            .. regions
                .TakeWhile(one => CandidateOrder.AreEquallyNear(_client.Node.Place, one[0], regions[0][0]))
                .OrderBy(servers => servers.Min(server => server.Index)),
        ];
        ProcessRef[] home = equallyNear[number % equallyNear.Length];
        return
        [
            .. regions
                .OrderBy(servers => servers != home)
                .Select(servers => Array.ConvertAll(servers, server => _ring.IndexOf(server.Node))),
        ];
    }

    private bool IsMember(ProcessRef server) => _route.DiscoveredReplicas?.Contains(server) != false;

    private bool IsLive(int node) => Connections.IsUp(node) && IsMember(Connections[node]);

    private bool HasLiveNode(int[] datacenter) => Array.Exists(datacenter, IsLive);

    private ProcessRef? PickUntried(RoutedCall call)
    {
        QueryPlan plan = call.Plan ?? default;
        bool IsUntried(int node) => (plan.TriedMask & (1UL << node)) == 0;

        int[] datacenter = (_ring.FailsOver ? Array.Find(_datacenters, HasLiveNode) : null)
            ?? _datacenters[0];
        string region = Connections[datacenter[0]].Node.Place.Region;
        _candidates.Clear();
        foreach (
            int node in call.KeyRequest is { IsOfManyKeys: false } keyed ? _ring.ReplicasOf(keyed.Key) : []
        )
        {
            if (Connections[node].Node.Place.Region == region && IsUntried(node) && Connections.IsUp(node))
            {
                _candidates.Add(node);
            }
        }

        bool comparesLoad = _candidates.Count > 2;
        foreach (int node in _candidates.Count == 0 ? datacenter : [])
        {
            if (IsUntried(node) && IsLive(node))
            {
                _candidates.Add(node);
            }
        }

        if (_candidates.Count == 0)
        {
            return null;
        }

        int first = TakeRandomCandidate();
        int second = comparesLoad ? TakeRandomCandidate() : first;
        int picked = Connections.CountOwed(first) > Connections.CountOwed(second) ? second : first;
        call.Plan = plan with { TriedMask = plan.TriedMask | (1UL << picked) };
        return Connections[picked];
    }

    private int TakeRandomCandidate()
    {
        int index = _random.NextBelow(_candidates.Count);
        int node = _candidates[index];
        _candidates.RemoveAt(index);
        return node;
    }

    /// <summary>Users in a region without nodes are remote, so every fault of their datacenter spares them.</summary>
    private void OnFaultsChanged()
    {
        Place home = Home.Node.Place;
        _isHomeLost = _client.World.ActiveFaults.SelectRegionOf(
            home,
            mustSpareClients: home.Region == _client.Node.Place.Region
        );
        _isRedirected |= _isHomeLost;
    }

    private void CountStay()
    {
        _stayedLocal ??= RunNotes
            .Of(_client.World)
            .Assume(
                "dc-failover",
                $"Clients of '{Home.Owner!.Component}' had no node in their datacenter, so their requests failed, as "
                    + "with the Java driver's defaults. If yours use another datacenter, set 'dc-failover: true'."
            );
        _stayedLocal.Count++;
    }
}
