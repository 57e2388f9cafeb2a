using System.Globalization;
using Simulation.Components.Sharding;
using Simulation.DataTier.Sharding;
using Simulation.DataTier.Transactions.Deployment;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Options;

namespace Simulation.DataTier.Faults;

/// <summary>The options of <c>inject: move-replica</c>.</summary>
internal sealed record MoveReplicaOptions : IComponentTarget
{
    [Option("The sharded database.", Names = NameKind.Component)]
    public required string Component { get; init; }

    [Option("The zero-based index of the shard whose replica moves.", Min = "0", Default = "a random shard")]
    public int? Shard { get; init; }

    [Option(
        "The node that the replica moves from.",
        Names = NameKind.Node,
        Default = "a random replica of the shard"
    )]
    public string? Leaves { get; init; }

    [Option(
        "The node that the replica moves to.",
        Names = NameKind.Node,
        Default = "a random node without a replica of the shard"
    )]
    public string? Joins { get; init; }

    [Option("How data is copied to the new node.")]
    public ShardMoveOptions Move { get; init; } = new();
}

/// <summary>
/// Moves a shard's replica to another node of a running database. This is an operator action, so it is not
/// reverted when the fault ends.
/// </summary>
internal sealed class MoveReplica(MoveReplicaOptions options) : Fault
{
    private string _targetLabel = options.Component;

    /// <summary>The catalogue entry for this fault.</summary>
    public static FaultKind Kind { get; } =
        FaultKind.Define<MoveReplicaOptions>(
            "move-replica",
            "Moves a Raft shard's replica to another node. The new replica catches up and becomes a "
                + "voter, then the old one is removed.",
            options => new MoveReplica(options)
        ) with
        {
            Class = FaultClass.Store,
            CompletionNames = [.. ShardAction.CompletionNames, "replicas-moved"],
            ComponentKind = Database.Kind.Name,
            Requires = StoreAbilities.ReplicaMoves,
        };

    /// <inheritdoc/>
    public override string Target => _targetLabel;

    /// <inheritdoc/>
    public override void Inject(FaultContext context)
    {
        if (ShardAction.FindStore(context, options.Component, options.Shard) is not { } store)
        {
            return;
        }

        int shard = options.Shard ?? context.Random.NextBelow(store.Groups.Count);
        IReadOnlyList<int> replicas = store.ServerIndexesOf(store.CurrentMap, shard);
        int[] others =
        [
            .. Enumerable.Range(0, store.Servers.Count).Where(serverIndex => !replicas.Contains(serverIndex)),
        ];
        int leaves = ChooseServer(context, store, replicas, options.Leaves);
        int joins = ChooseServer(context, store, others, options.Joins);
        if (leaves < 0 || joins < 0)
        {
            context.Activation.Miss(
                leaves < 0
                    ? $"shard {shard} has no replica on {options.Leaves}"
                    : $"shard {shard} has no free node to move a replica to",
                "set 'leaves' to a node with a replica of the shard, and 'joins' to a node without one"
            );
            return;
        }

        context.Activation.HitNodes([store.Servers[leaves].Node, store.Servers[joins].Node]);
        store.MoveReplica(shard, leaves, joins, options.Move.Rate);
        _targetLabel = string.Create(
            CultureInfo.InvariantCulture,
            $"{options.Component}, shard {shard}: {ServerName(store, leaves)} to {ServerName(store, joins)}"
        );
        store.Resharder!.LatestProgress.Track(context, "replica moved", "replicas moved");
    }

    /// <inheritdoc/>
    public override void Heal(FaultContext context)
    {
        // The change is permanent.
    }

    /// <inheritdoc/>
    internal override bool IsFinished(World world) =>
        IReshardable.Of(world, options.Component) is not { IsResharding: true };

    private static string ServerName(ShardedStore store, int serverIndex) =>
        store.Servers[serverIndex].Node.Name;

    private static int ChooseServer(
        FaultContext context,
        ShardedStore store,
        IReadOnlyList<int> serverIndexes,
        string? name
    ) =>
        name is not null
            ? serverIndexes
                .Where(serverIndex => store.Servers[serverIndex].Node.Name == name)
                .DefaultIfEmpty(-1)
                .First()
        : serverIndexes.Count == 0 ? -1
        : serverIndexes[context.Random.NextBelow(serverIndexes.Count)];
}
