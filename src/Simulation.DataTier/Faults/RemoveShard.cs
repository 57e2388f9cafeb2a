using System.Globalization;
using Simulation.Components.Sharding;
using Simulation.DataTier.Transactions.Deployment;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;

namespace Simulation.DataTier.Faults;

/// <summary>The options of <c>inject: remove-shard</c>.</summary>
internal sealed record RemoveShardOptions : IReshardingOptions
{
    [Option("The database, ring or cache to remove a shard from.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option("The zero-based index of the shard to remove.", Min = "0")]
    public required int Shard { get; init; }

    [Option("How the shard's data moves to the remaining shards.")]
    public ShardMoveOptions Move { get; init; } = new();

    /// <inheritdoc/>
    ShardCommand IReshardingOptions.Command => new(ShardOperation.Remove, Shard);
}

/// <summary>
/// Drains a shard of a running database. This is an operator action, so it is not reverted when the fault
/// ends.
/// </summary>
internal sealed class RemoveShard(RemoveShardOptions options) : Fault
{
    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<RemoveShardOptions>(
            "remove-shard",
            "Removes a shard of a database, or a node of a ring or cache. The others take over its keys.",
            options => new RemoveShard(options)
        ) with
        {
            Class = FaultClass.Store,
            CompletionNames = ShardAction.CompletionNames,
            ComponentKind = Database.Kind.Name,
            Requires = StoreAbilities.Resharding,
        };

    /// <inheritdoc/>
    public override string Target =>
        string.Create(CultureInfo.InvariantCulture, $"{options.Component}, shard {options.Shard}");

    /// <inheritdoc/>
    public override bool ReachesLeaders => false;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        if (ShardAction.FindTarget(context, options) is { } store)
        {
            store.RemoveShard(options.Shard, options.Move.Rate);
            store.LatestProgress.Track(context, "shard removed", "shards removed");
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
