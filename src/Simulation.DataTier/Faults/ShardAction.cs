using Simulation.Components.Sharding;
using Simulation.DataTier.Sharding;
using Simulation.Kernel.Faults;

namespace Simulation.DataTier.Faults;

/// <summary>The steps that all faults that change a shard map have in common.</summary>
internal static class ShardAction
{
    /// <summary>The event and the metric that record the end of a change.</summary>
    public static IReadOnlyList<string> CompletionNames { get; } =
    [ShardMapController.ChangeDone, "move-time"];

    /// <summary>Returns the store, or records why it cannot move a replica of the shard and returns null.</summary>
    public static ShardedStore? FindStore(FaultContext context, string component, int? shard)
    {
        if (context.World.Installed<ShardedStore>(component) is not { SupportsMigration: true } store)
        {
            context.Activation.Miss(
                $"the model of '{component}' cannot move data between shards or nodes",
                "use a database with Raft shards and no 'isolation'"
            );
            return null;
        }

        if (shard >= store.Groups.Count)
        {
            context.Activation.Miss(
                $"'{component}' has no shard {shard}",
                $"set 'shard' to at most {store.Groups.Count - 1}"
            );
            return null;
        }

        return store;
    }

    /// <summary>Returns the component to reshard, or records why the change is impossible and returns null.</summary>
    public static IReshardable? FindTarget(FaultContext context, IReshardingOptions options)
    {
        var target = IReshardable.Of(context.World, options.Component);
        FaultShortfall? obstacle =
            target is null
                ? new(
                    $"the model of '{options.Component}' cannot move data between shards or nodes",
                    "use a sharded database, a quorum ring or a cache, and write the fault under 'faults'"
                )
            : options.Command.Shard >= target.ShardCount
                ? new(
                    $"'{options.Component}' has no shard {options.Command.Shard}",
                    $"set 'shard' to at most {target.ShardCount - 1}"
                )
            : target.FindObstacle(options.Command);
        if (obstacle is null)
        {
            return target;
        }

        context.Activation.Miss(obstacle.Reason, obstacle.Remedy);
        return null;
    }
}
