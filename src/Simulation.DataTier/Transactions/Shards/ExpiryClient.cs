using Simulation.Components.Calls;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// The client with which a shard's leader deletes expired rows. Each delete is an ordinary transaction, so it waits for
/// locks and removes index rows. A row whose delete fails stays until the next run of the job.
/// </summary>
internal sealed class ExpiryClient(ShardContext shard, ClientContext context)
    : DatabaseClient(shard.Layout.Coordinators, context, shard.Options)
{
    /// <summary>Creates a replica's job, which connects to the database when the first row expires.</summary>
    public static ExpiryJob CreateJob(ShardContext shard)
    {
        VersionedKeys keys = shard.State.Keys;
        IComponentClient? client = null;
        return new ExpiryJob(
            shard.Context,
            KeyRules.Of(shard.Options.Product).ExpiryInterval,
            () =>
                keys
                    .Keys.Where(key => !Records.IsTerm(key))
                    .Select(key => (key, keys.LatestVersion(key).Value)),
            expiry => (client ??= Connect(shard)).Begin(expiry, shard.Options.QueryTimeout)
        );
    }

    /// <summary>Also takes late replies, which the replica does not expect.</summary>
    public override bool TryHandle(ProcessRef source, object message) =>
        base.TryHandle(source, message) || message is TransactionReply;

    private static IComponentClient Connect(ShardContext shard)
    {
        var context = new ClientContext(shard.Context.Address, onCompleted: _ => { });
        return context.Attach(new ExpiryClient(shard, context), shard.Context.Address.GroupName);
    }
}
