using Simulation.Catalogue;
using Simulation.Components.Products;
using Simulation.DataTier.Transactions;
using Simulation.Testing;
using Simulation.Testing.Schedules;

namespace Simulation.DataTier.Tests.Transactions;

/// <summary>Generates the published table of isolation levels. <c>GOLDEN=update</c> rewrites it.</summary>
[Landing]
public sealed class IsolationTableTests
{
    private const string Introduction = """
        # Isolation levels and their anomalies

        Each cell is the result of playing one [schedule](../../tests/data/cases/isolation/outcomes.json) on the
        product's model. **yes** means that no serial order explains the outcome. The first level of each product is
        its default, unless its note says otherwise, and `simlab explain PRODUCT` describes the levels and timeouts.
        The guarantee assumes that no failover loses writes. Vitess and Citus have two shards here, with rows y and z
        on the second. MongoDB has one.

        A *measured* row was compared with a real server on 26 schedules. It gives the number in which every step has
        the same result and the same wait.
        [`RandomScheduleTests`](../../tests/Simulation.Real.Tests/Isolation/RandomScheduleTests.cs) also compares 500
        random schedules for each such row. A row that was *read in documents* was never run on the real product.

        The models leave out gap locks, the order in which several waiters get one row, and PostgreSQL's snapshots that
        show a deleted row beside its replacement. The test counts these, other deadlock victims and unnecessary
        serialization failures separately, and limits their sum.

        `IsolationTableTests` generates this page.

        """;

    private static readonly string[] Anomalies =
    [
        "dirty-write",
        "dirty-read",
        "non-repeatable-read",
        "phantom",
        "read-skew",
        "lost-update",
        "write-skew",
        "insert-if-none",
        "read-only-anomaly",
    ];

    [SlowFact]
    public void The_published_table_shows_what_the_models_do()
    {
        string[] columns = ["product", "`isolation`", "guarantee", .. Anomalies, "evidence", "note"];
        IEnumerable<IEnumerable<string>> rows =
        [
            columns,
            columns.Select(_ => "---"),
            .. from model in LabCatalog.Kinds.Models
            from level in model.Transactions?.Levels ?? []
            select RowOf(model, level),
        ];
        string page =
            $"{Introduction}\n{string.Concat(rows.Select(row => $"| {string.Join(" | ", row)} |\n"))}";
        string path = Repository.PathOf("results", "products", "isolation.md");
        if (Environment.GetEnvironmentVariable("GOLDEN") == "update")
        {
            File.WriteAllText(path, page);
        }

        Assert.Equal(File.ReadAllText(path), page);
    }

    private static string[] RowOf(ProductModel model, ProductLevel level)
    {
        string shards = model.Name is "vitess" or "citus" ? ProductIsolationTests.TwoShards : "";
        using var player = new ModelPlayer($"product: {model.Name}, isolation: {level.Name}{shards}");
        string sqlName = level.Name.Replace('-', ' ');
        return
        [
            $"`{model.Name}`",
            string.Join(", ", level.Aliases.Prepend(level.Name).Select(name => $"`{name}`")),
            DatabaseGuarantee.Of(player.Options),
            .. Anomalies.Select(name => CellOf(player, name)),
            model.Name switch
            {
                "patroni" => Measure(player, "postgresql", sqlName),
                "mysql-orchestrator" => Measure(player, "mysql", sqlName),
                "mongodb" => Measure(player, "mongodb", "default"),
                _ => "read in documents",
            },
            level.Requirement ?? "",
        ];
    }

    private static string CellOf(ModelPlayer player, string anomaly)
    {
        // Only a timeout ends a deadlock between the shards of Vitess.
        string wait = player.Options.Shards > 1 ? "; wait 31" : "";
        PlayedSchedule played = player.Play(RecordedSchedules.Schedules[anomaly] + wait);
        Assert.DoesNotContain("blocked", $"{played}", StringComparison.Ordinal);
        return played.IsSerializable ? "no" : "**yes**";
    }

    private static string Measure(ModelPlayer player, string server, string level)
    {
        IReadOnlyList<PlayedSchedule> recorded = RecordedSchedules.Measured($"{server}/{level}");
        int same = recorded.Count(real =>
            $"{real.WithoutReasons()}" == $"{player.Play(real.Steps).WithoutReasons()}"
        );
        return $"measured on version {RecordedSchedules.VersionOf(server)}: {same} of {recorded.Count}";
    }
}
