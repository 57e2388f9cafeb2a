using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Time;
using static Simulation.Components.Products.ModelGap;
using static Simulation.Components.Products.ModelSetting;

namespace Simulation.Stores.Products;

/// <summary>Citus, with Patroni for the coordinator and for each worker.</summary>
internal static class Citus
{
    public const string RecoveryInterval = "citus.recover_2pc_interval";
    private const string ConnectionTimeout = "citus.node_connection_timeout";

    public static ProductModel Model { get; } =
        new(
            "citus",
            "Citus",
            "Sharded PostgreSQL. The coordinator and each of the 'shards' workers is a Patroni cluster. Two-phase "
                + "commit makes transactions atomic, but the workers share no snapshot."
        )
        {
            Version = "12 with Patroni 4.1",
            Engines = ["PostgreSQL"],
            Source =
                "Citus, \"Transactions (2PC)\" in src/backend/distributed/README.md, and shared_library_init.c; "
                + "Patroni documentation, \"Citus support\"",
            Kinds = ["database"],
            Cpu = TypicalCpu.Citus,
            Order = CommitOrders.Postgres,
            KeyRules = StoreKeyRules.Sql,
            Promotion = new("patronictl failover"),
            Features = StoreFeatures.Citus,
            Transactions = StoreTransactions.PostgreSql,
            Example = "shards: 2",
            MainSettings = ["synchronous_mode", "ttl"],
            Settings = Settings,
            Refused =
            [
                .. Patroni.Model.Refused,
                new("citus.use_secondary_nodes", "write 'reads: {from: replica}' on the workload or step")
                {
                    Default = "never",
                },
                new(
                    "citus.distributed_deadlock_detection_factor",
                    "a deadlock between workers is found after twice deadlock_timeout"
                )
                {
                    Default = "2",
                },
                new("citus.shard_count", "set 'shards' to the number of workers"),
            ],
            Assumptions =
            [
                .. Patroni.Model.Assumptions,
                Approximation(
                    "The coordinator and each worker have one standby, unless 'replication.factor' is set."
                ),
                Conditional(
                    "The coordinator repeats a commit until a failed worker is replaced. Citus leaves that to "
                        + "its next recovery round, so the rows can stay locked for longer.",
                    StoreGaps.CitusRecovery
                ),
                Approximation("A worker rolls back an open transaction 10 s after it loses the coordinator."),
                Approximation(
                    "The coordinator's primary runs a move. A batch starts over if it fails or is cut off from the "
                        + "batch's workers."
                ),
                Approximation(
                    "The workers own a table's 32 shards in turn, so their shares can differ by one. They are equal "
                        + "after a move, with more than 32 workers, or with 'partition: {by: directory}'."
                ),
                ShardingGaps.MapKeepers,
            ],
            LeftOut =
            [
                .. Patroni.Model.LeftOut,
                Approximation("Reference tables, co-location, and queries sent to workers."),
            ],
            Offer = _ => new ConsistencyOffer { Sources = [ReadFrom.Primary, ReadFrom.Replica] },
            Validate = Validate,
            Expand = Expand,
        };

    private static ModelSetting[] Settings =>
        [
            .. Patroni.Model.Settings.Select(setting =>
                setting.Name == "synchronous_mode" ? setting with { Default = "quorum" } : setting
            ),
            Duration(
                RecoveryInterval,
                "60000",
                "ms",
                "How long a prepared transaction keeps its locks if the coordinator does not finish it. "
                    + "-1 turns recovery off."
            ) with
            {
                Min = -1,
                Max = 604_800_000,
            },
            Duration(
                ConnectionTimeout,
                "30000",
                "ms",
                "How long a statement waits for an unreachable worker."
            ) with
            {
                Min = 10,
                Max = 3_600_000,
            },
        ];

    private static IEnumerable<(string Key, string Message)> Validate(ProductValues values)
    {
        foreach ((string, string) problem in Patroni.Model.Validate(values))
        {
            yield return problem;
        }

        if (values.WrittenCount("shards") == 1 && !values.PartitionsTransactions())
        {
            yield return (
                "shards",
                "a single worker needs a table of its shards: set 'partition: {by: directory}'"
            );
        }

        if (values.Written("isolation") is { } level && StoreTransactions.PostgreSql.Find(level) is null)
        {
            yield return (
                "isolation",
                $"Citus isolates transactions only within a worker: use {StoreTransactions.PostgreSql.Choices}"
            );
        }
    }

    private static ProductExpansion Expand(ProductValues values)
    {
        int workers = values.WrittenCount("shards") ?? 2;
        SimDuration recovery = values.Duration(RecoveryInterval);
        return Patroni.Model.Expand(values) with
        {
            Nodes = (workers + 1) * (values.WrittenCount("replication.factor") ?? 2),
            Keys =
            [
                ("shards", $"{workers}"),
                .. values.FactorKey(2),
                ("isolation", "read-committed"),
                ("deadlock", "detect"),
                ("decision-log", "coordinator-group"),
                ("ask-after", Timing.Text(recovery > SimDuration.Zero ? recovery : TransactionRules.Never)),
                ("failover-wait", Timing.Text(values.Duration(ConnectionTimeout))),
            ],
        };
    }
}
