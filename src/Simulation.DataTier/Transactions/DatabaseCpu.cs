using Simulation.Components.Stores;
using Simulation.DataTier.Sharding;

namespace Simulation.DataTier.Transactions;

/// <summary>Interprets a database's <c>cpu</c>.</summary>
internal static class DatabaseCpu
{
    /// <inheritdoc cref="ICpuOptions.CpuPlan"/>
    public static CpuPlan? PlanOf(DatabaseOptions options) =>
        options.Cpu is not { } cpu
            ? null
            : new(
                cpu,
                options.ProductCpu,
                options.Primary is { } primary ? [primary, .. options.Replicas] : options.RunsOn
            )
            {
                Limits = options.Queue.Limit is { } length
                    ? new(MaxWait: null, length, options.Queue.WhenFull != FullQueueRule.Reject)
                    : options.ProductCpu.Limits,
                HasShardMetrics = true,
                HasSingleCoordinator = options.DecisionLog == DecisionLog.CoordinatorGroup,
                HasFreeRouters =
                    options
                        is {
                            Shards: > 1,
                            Routing: RoutingRule.Proxy,
                            DecisionLog: not DecisionLog.CoordinatorGroup
                        },
                ConflictingKey = options.ServiceTime is null ? null : "service-time",
            };
}
