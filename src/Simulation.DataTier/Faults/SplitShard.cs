using System.Globalization;
using Simulation.Components.Sharding;
using Simulation.DataTier.Transactions.Deployment;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;

namespace Simulation.DataTier.Faults;

/// <summary>The options of <c>inject: split-shard</c>.</summary>
internal sealed record SplitShardOptions : IReshardingOptions
{
    [Option("The sharded database.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option(
        "The zero-based index of the shard to split.",
        Min = "0",
        Default = "the shard with the most requests"
    )]
    public int? Shard { get; init; }

    [Option("How data moves to the new shard.")]
    public ShardMoveOptions Move { get; init; } = new();

    /// <inheritdoc/>
    ShardCommand IReshardingOptions.Command => new(ShardOperation.Split, Shard);
}

/// <summary>
/// Splits a shard of a running database by load. This is an operator action, so it is not reverted when the
/// fault ends.
/// </summary>
internal sealed class SplitShard(SplitShardOptions options) : Fault
{
    private string _targetLabel = options.Component;

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<SplitShardOptions>(
            "split-shard",
            "Permanently splits a shard of a running database. A new shard takes half of its load.",
            options => new SplitShard(options)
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
            int half = store.SplitShard(options.Shard ?? -1, options.Move.Rate);
            _targetLabel = string.Create(
                CultureInfo.InvariantCulture,
                $"{options.Component}, into shard {half}"
            );
            store.LatestProgress.Track(context, "shard split", "shards split");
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
