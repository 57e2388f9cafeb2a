using Simulation.Components.Stores.Raft;
using Simulation.Stores.Failover;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Stores;

/// <summary>Finds the keys of a store that contradict its product.</summary>
internal static class ProductConflicts
{
    /// <summary>Returns the errors, given the protocol that the store's own keys select, or null.</summary>
    public static IEnumerable<(string Key, string Message)> Validate(KvStoreOptions options, string? protocol)
    {
        if (options.Product is not { } product)
        {
            yield break;
        }

        if (protocol is not null && protocol != product.Protocol)
        {
            yield return (
                "product",
                options.Protocol is null
                    ? $"'consistency: {options.Consistency}' selects a protocol that {product} does not use: "
                        + "remove 'consistency' or 'product'"
                    : $"'{product.Name}' is a product of protocol '{product.Protocol}', not '{protocol}': "
                        + "remove 'protocol' or 'product'"
            );
        }

        ReplicationOptions replication = options.Replication;
        bool shipsLog = product.Protocol == PrimaryBackupStore.Name;
        if (replication.UsesLogShipping && !shipsLog)
        {
            string rule = product.Protocol == "raft" ? "commits every write by consensus" : "has no primary";
            yield return ("replication", $"{product} {rule}: remove 'mode'");
        }

        if (
            replication is { Lag: not null, UsesLogShipping: false }
            && !(shipsLog && options.PrimaryBackup is { Mode: ReplicationMode.Async } or { Remote: not null })
        )
        {
            yield return (
                "replication",
                $"{product} waits for standbys on every write: set 'mode: async' to use 'lag'"
            );
        }

        if (product.Protocol != "raft" && options.Raft != new RaftOptions())
        {
            yield return (
                "raft",
                $"{product} uses the {product.Protocol} protocol: put its settings under '{product.Protocol}'"
            );
        }
    }
}
