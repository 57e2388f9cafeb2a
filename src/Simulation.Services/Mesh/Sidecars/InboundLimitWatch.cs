using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Services.Balancing;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Mesh.Sidecars;

/// <summary>Reports the tries that Istio's receiving sidecar would have refused, as it counts all callers.</summary>
internal sealed class InboundLimitWatch : ProxyRuleWatch
{
    private const string PartName = "inbound limits";

    private static readonly GapCondition Gap = GapCondition.Reported(
        "A replica had more open requests from all callers than the connection pool allows. Istio also "
            + "applies that limit at the receiving sidecar, which refuses the excess.",
        "Raise the limits of the connection pool",
        GapClaims.GoodService
    );

    private readonly ProcessRef _caller;
    private readonly int _incarnation;
    private readonly LoadBalancer _balancer;
    private readonly long _limit;
    private readonly List<InboundLimitWatch> _all;

    private InboundLimitWatch(
        ProcessRef caller,
        LoadBalancer balancer,
        long limit,
        List<InboundLimitWatch> all
    ) =>
        (_caller, _incarnation, _balancer, _limit, _all) = (caller, caller.Incarnation, balancer, limit, all);

    private bool IsRunning => _caller.IsListening && _caller.Incarnation == _incarnation;

    /// <summary>Returns the watch of one caller, or null if the mesh does not limit the open requests.</summary>
    public static InboundLimitWatch? Create(
        ProcessRef caller,
        LoadBalancer balancer,
        MeshOptions options,
        bool isRpc
    )
    {
        // With HTTP/1.1, each open request has a connection or waits for one.
        long limit = isRpc
            ? options.RequestsMax
            : Math.Min(options.RequestsMax, (long)options.ConnectionsMax + options.PendingMax);
        if (limit >= int.MaxValue)
        {
            return null;
        }

        if (caller.World.Installed<List<InboundLimitWatch>>(PartName) is not { } all)
        {
            caller.World.Install(PartName, all = []);
        }

        all.RemoveAll(one => ReferenceEquals(one._caller, caller) && one._incarnation != caller.Incarnation);
        all.Add(new InboundLimitWatch(caller, balancer, limit, all));
        return all[^1];
    }

    /// <inheritdoc/>
    public override void OnTry(int replica)
    {
        ProcessRef receiver = _balancer.ReplicaAt(replica);
        long open = 0;
        foreach (InboundLimitWatch other in _all)
        {
            int index = other.IsRunning ? other._balancer.IndexOf(receiver) : -1;
            open += index < 0 ? 0 : other._balancer.InFlightAt(index);
        }

        if (open >= _limit)
        {
            RunNotes.Of(_caller.World).Meet(_caller.Owner!.Component, Gap, _caller.World.Loop.Now, 1.Seconds);
        }
    }
}
