using System.Globalization;
using Simulation.Components.Sharding;
using Simulation.DataTier.Transactions.Deployment;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;

namespace Simulation.DataTier.Faults;

/// <summary>The options for moving data between shards.</summary>
internal sealed record ShardMoveOptions
{
    [Option("The bandwidth for moving data between shards.")]
    public Bandwidth Rate { get; init; } = new(20L << 20);
}

/// <summary>The options of <c>inject: add-shard</c>.</summary>
internal sealed record AddShardOptions : IReshardingOptions
{
    [Option("The database, ring or cache to add a shard to.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option("How data moves to the new shard.")]
    public ShardMoveOptions Move { get; init; } = new();

    /// <inheritdoc/>
    ShardCommand IReshardingOptions.Command => new(ShardOperation.Add);
}

/// <summary>
/// Adds a shard to a running database. This is an operator action, so it is not reverted when the fault ends.
/// </summary>
internal sealed class AddShard(AddShardOptions options) : Fault
{
    private string _targetLabel = options.Component;

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<AddShardOptions>(
            "add-shard",
            "Permanently adds a shard to a database, or a node to a ring or cache, and rebalances keys onto it.",
            options => new AddShard(options)
        ) with
        {
            Class = FaultClass.Store,
            CompletionNames = ShardAction.CompletionNames,
            ComponentKind = Database.Kind.Name,
            Requires = StoreAbilities.Resharding,
            Swarm = new(draw => draw.AtAComponent()),
        };

    /// <inheritdoc/>
    public override string Target => _targetLabel;

    /// <inheritdoc/>
    public override bool ReachesLeaders => false;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        if (ShardAction.FindTarget(context, options) is { } store)
        {
            int shard = store.AddShard(options.Move.Rate);
            _targetLabel = string.Create(CultureInfo.InvariantCulture, $"{options.Component}, shard {shard}");
            store.LatestProgress.Track(context, "shard added", "shards added");
        }
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        // The change is permanent.
    }

    /// <inheritdoc/>
    internal override bool IsFinished(World world) =>
        IReshardable.Of(world, options.Component) is not { IsResharding: true };
}
