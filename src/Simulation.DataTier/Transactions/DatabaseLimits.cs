using Simulation.Components.Stores.Levels;
using Simulation.Components.Workloads;
using Simulation.DataTier.Sharding;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions;

/// <summary>Implements <see cref="IReplicaLimits"/> for a database.</summary>
internal static class DatabaseLimits
{
    /// <inheritdoc cref="IReplicaLimits.IsServedByAnyReplica"/>
    public static bool IsServedByAnyReplica(DatabaseOptions options, RequestType request, Node node)
    {
        bool routersPay =
            node.MessageCost > SimDuration.Zero
            && options
                is {
                    Cpu: null,
                    Shards: > 1,
                    Routing: RoutingRule.Proxy,
                    DecisionLog: not DecisionLog.CoordinatorGroup
                };
        bool needsNoLeader = options.Isolation is null
            ? options.Plan.Store.IsServedByAnyReplica(request)
            : request
                is {
                    IsRead: true,
                    Consistency: { From: ReadFrom.Replica or ReadFrom.Nearest }
                        or { From: null, MaxStaleness: not null }
                };

        // A quota limits the whole partition, so using more of its replicas must not raise it.
        bool hasQuota = options.Product?.Model.PartitionLimit is not null;
        return !hasQuota && (routersPay || needsNoLeader);
    }

    /// <inheritdoc cref="IReplicaLimits.BusySecondsOf"/>
    /// <remarks>Each shard has its own workers, but all shards may share the node's CPU.</remarks>
    public static double BusySecondsOf(DatabaseOptions options, RequestType request, Node node)
    {
        double work = options.ServiceTime?.EstimateMeanSeconds() ?? 0;
        double[] byResource =
        [
            DatabaseCpu.PlanOf(options)?.BusySecondsOf(request.IsRead, node) ?? node.MessageCost.TotalSeconds,
            (options.Capacity?.Interval.TotalSeconds / options.Shards) ?? 0,
            (work / options.Limits.Workers / options.Shards) ?? 0,
            (work / node.Processor?.Cores) ?? 0,
        ];
        return byResource.Max();
    }
}
