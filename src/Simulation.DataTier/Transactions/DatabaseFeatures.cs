using Simulation.Components;
using Simulation.Components.Products;
using Simulation.DataTier.Sharding.Indexing;
using Simulation.Kernel.Faults;

namespace Simulation.DataTier.Transactions;

/// <summary>Checks a database's index, change log and storage against its product and its protocol.</summary>
internal static class DatabaseFeatures
{
    private const string ChangeLogKey = "change-log";

    public static IEnumerable<(string Key, string Message)> Validate(
        DatabaseOptions options,
        DatabasePlan plan
    ) => FindMissing(options, plan).Select(one => (one.Key, $"{one.Reason}: {one.Remedy}"));

    /// <summary>Returns why the changes of a database cannot be captured even with a change log, or null.</summary>
    public static string? ExplainNoCapture(DatabaseOptions options) =>
        CheckChangeLog(options, options.Plan)?.Reason;

    public static void NoteAssumptions(ComponentDeployment deployment, DatabaseOptions options)
    {
        if (
            options.ProductLevel is { Requirement: { } requirement } level
            && (!level.IsRequirementForShards || options.Shards > 1 || deployment.PlannedChanges.Count > 0)
        )
        {
            RunNotes
                .Of(deployment.World)
                .Add("isolation-requirement", $"'{deployment.Name}' runs at {level.Name}. {requirement}");
        }

        if (options is { ChangeLog: not null, Features.HasReplicationSlots: true })
        {
            RunNotes
                .Of(deployment.World)
                .State(
                    "replication-slot",
                    $"the replication slot of {deployment.Name} survives a failover",
                    $"Change capture assumes that the replication slot of '{deployment.Name}' survives a failover."
                );
        }
    }

    private static IEnumerable<Missing> FindMissing(DatabaseOptions options, DatabasePlan plan)
    {
        Missing?[] found =
        [
            options.Index is null ? null : CheckIndex(options, plan, options.Index),
            options.ChangeLog is null ? null : CheckChangeLog(options, plan),
            options.Storage is null
                ? null
                : InProduct(options, "storage", "configurable disk storage", options.Features.Storage),
        ];
        return found.OfType<Missing>();
    }

    private static Missing? CheckChangeLog(DatabaseOptions options, DatabasePlan plan) =>
        InProduct(options, ChangeLogKey, "change log", options.Features.ChangeLog)
        ?? (
            plan.Abilities.HasFlag(StoreAbilities.ChangeCapture)
                ? null
                : new(
                    ChangeLogKey,
                    $"the {plan.Store.Protocol.Name} protocol has no change log",
                    "use raft or primary-backup"
                )
        );

    private static Missing? CheckIndex(DatabaseOptions options, DatabasePlan plan, IndexOptions index)
    {
        ProductFeatures features = options.Features;
        (string name, Feature feature) =
            index.Kind == IndexKind.Local ? ("local index", features.LocalIndex)
            : options.HasAsyncIndex ? ("asynchronous global index", features.AsyncIndex)
            : ("transactional global index", features.TransactionalIndex);
        Missing? inProtocol = CheckIndexProtocol(options, plan, index);
        if (InProduct(options, "index", name, feature) is not { } missing)
        {
            return inProtocol;
        }

        return missing with
        {
            Remedy =
                features.TransactionalIndex.IsPresent ? "write 'kind: local', or add 'update: transactional'"
                : features.LocalIndex.IsPresent ? "write 'index: {kind: local}'"
                : features.AsyncIndex.IsPresent ? "write 'index: {kind: global}'"
                : missing.Remedy,
        };
    }

    private static Missing? CheckIndexProtocol(
        DatabaseOptions options,
        DatabasePlan plan,
        IndexOptions index
    ) =>
        options switch
        {
            { Isolation: not null, HasAsyncIndex: true } => new(
                "index",
                "with 'isolation', a global index is updated in the transaction",
                "add 'update: transactional'"
            ),
            { Isolation: null } when index.Update == IndexUpdate.Transactional => new(
                "index",
                "a transactional index requires 'isolation'",
                "set it, or remove 'update'"
            ),
            { Primary: null } when !plan.Abilities.HasFlag(StoreAbilities.Queries) => new(
                "index",
                $"this index is not modelled for shards of the {plan.Store.Protocol.Name} protocol",
                "use raft, or primary-backup with 'kind: local'"
            ),
            _ => null,
        };

    private static Missing? InProduct(DatabaseOptions options, string key, string name, Feature feature)
    {
        string? product = options.Product?.Model.Title;
        string reason =
            feature.Support == FeatureSupport.Lacking
                ? $"{product} has no {name}"
                : $"simlab does not model the {name} of {product}";
        return feature.IsPresent
            ? null
            : new(key, reason, $"remove '{key}', or remove 'product' to run the generic database");
    }

    /// <summary>A feature that is requested but missing.</summary>
    private sealed record Missing(string Key, string Reason, string Remedy);
}
