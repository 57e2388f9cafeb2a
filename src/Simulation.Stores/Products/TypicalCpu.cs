using Simulation.Components.Products;
using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Products;

/// <summary>The CPU times behind <c>cpu: typical</c>, measured with small values on one fully loaded server.</summary>
/// <remarks>results/validation/throughput.md has the measurements.</remarks>
internal static class TypicalCpu
{
    private const string Machine = "on a 2 GHz Xeon";

    public static readonly ProductCpu Redis = Measured(12_400, 12_700, "Redis 7.0 without persistence") with
    {
        Threads = 1,
        DescribeExtraCost = (requested, isWrite) =>
            isWrite && requested.WriteLevel is { } level && level != OperationLevel.One
                ? "WAIT is a second command, which the model does not charge."
                : null,
    };

    public static readonly ProductCpu Postgres = Measured(
        138_000,
        256_000,
        "PostgreSQL 15 with unprepared one-row statements"
    ) with
    {
        HasRowContention = true,
    };

    /// <summary>In Citus's "Scaling Out Data Ingestion", two coordinator cores pass 10,200 updates a second.</summary>
    public static readonly ProductCpu Citus = Postgres with
    {
        Route = (new SimDuration(200_000), "an old benchmark in Citus's documentation"),
    };

    public static readonly ProductCpu MySql = Measured(
        217_000,
        424_000,
        "MySQL 9.6 with unprepared one-row statements"
    ) with
    {
        HasRowContention = true,
        DescribeExtraCost = (requested, isWrite) =>
            !isWrite && requested.From is ReadFrom.Replica or ReadFrom.Nearest
                ? "A real MySQL replica pays about the full cost of each write, not 30%, which leaves less for reads."
                : null,
    };

    /// <summary>Vitess's planning guide gives vttablet as much CPU as the MySQL server on the same machine.</summary>
    public static readonly ProductCpu Vitess = MySql with
    {
        Typical = MySql.Typical is var (read, write, source)
            ? (read * 2, write * 2, $"{source}, doubled for vttablet")
            : null,
    };

    public static readonly ProductCpu Mongo = Measured(
        314_000,
        854_000,
        "MongoDB 8.0 with journaled one-document updates"
    ) with
    {
        HasRowContention = true,
        DescribeExtraCost = (requested, isWrite) =>
            !isWrite && requested.ReadLevel?.Kind == LevelKind.Linearizable
                ? "A real linearizable read also writes to the oplog."
                : null,
    };

    /// <summary>The limit is <c>maxGapBetweenApplyAndCommitIndex</c>.</summary>
    public static readonly ProductCpu Etcd = Measured(179_000, 117_000, "etcd 3.4") with
    {
        Limits = new(MaxWait: null, Length: 5_000),
    };

    public static readonly ProductCpu Unmeasured = new();

    public static readonly ProductCpu RequestUnits = new()
    {
        Refusal =
            "this service limits throughput with a quota of request units: "
            + "remove 'cpu', and write 'kind: database' with 'capacity'",
    };

    private static ProductCpu Measured(long readNanoseconds, long writeNanoseconds, string server) =>
        new()
        {
            Typical = (
                new SimDuration(readNanoseconds),
                new SimDuration(writeNanoseconds),
                $"{server} {Machine}"
            ),
        };
}
