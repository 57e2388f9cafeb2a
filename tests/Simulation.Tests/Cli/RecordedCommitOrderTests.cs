using System.Globalization;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Compares commits with those of the real servers in <c>results/validation/commit-order.md</c>.</summary>
[Landing]
public sealed class RecordedCommitOrderTests
{
    private const string TableRule = "|---|---|---|---|--:|--:|--:|--:|--:|--:|--:|\n";

    /// <summary>The measured servers had no Sentinels, which would share their disks.</summary>
    private const string Redis =
        "redis-sentinel, appendfsync: always, primary-backup: {arbiter: {runs-on: [other]} }";

    private static readonly string Recorded = Repository.PathOf("tests", "Throughput", "commits");

    /// <summary>The settings of the product and of its writes for each level that was measured.</summary>
    private static readonly Dictionary<(string Server, string Level), (string Product, string Write)> Levels =
        new()
        {
            [("postgres", "default")] = ("patroni", ""),
            [("postgres", "acknowledged")] = ("patroni, synchronous_mode: true", ""),
            [("postgres", "quorum")] = ("patroni, synchronous_mode: quorum", ""),
            [("postgres", "all")] = ("patroni, synchronous_mode: true, synchronous_node_count: 2", ""),
            [("mysql", "default")] = ("mysql-orchestrator, rpl_semi_sync_source_enabled: false", ""),
            [("mysql", "acknowledged")] = ("mysql-orchestrator", ""),
            [("mongodb", "default")] = ("mongodb, w: 1, j: true", ""),
            [("mongodb", "acknowledged")] = ("mongodb, w: majority", ""),
            [("mongodb", "two")] = ("mongodb, w: 2", ""),
            [("mongodb", "all")] = ("mongodb, w: 3", ""),
            [("redis", "default")] = (Redis, ""),
            [("redis", "acknowledged")] = (Redis, "ack: 2"),
            [("etcd", "default")] = ("etcd, serializable: true, raft: {forward: false}", ""),
        };

    /// <summary>Checks the measurements in the folder <c>SIMLAB_COMMITS</c>, or the recorded ones.</summary>
    /// <remarks>New measurements share the cores with other work. The page explains what that changes.</remarks>
    [SlowFact]
    public void Commits_are_within_20_percent_and_stale_reads_within_10_points_or_the_run_warns()
    {
        string? folder = Environment.GetEnvironmentVariable("SIMLAB_COMMITS");
        bool isBusy = folder is not null;
        Row[] rows = [.. RowsIn(folder ?? Recorded).Where(row => !IsKnownMiss(row, isBusy))];

        Assert.NotEmpty(rows);
        Assert.All(rows, row =>
        {
            (Figures simulated, bool warns) = Simulate(row, Levels[(row.Server, row.Level)].Product);
            Assert.Equal(row is { Server: "etcd", Clients: not null }, warns);
            Assert.True(
                warns || Agrees(row, simulated, mayRace: isBusy || row.Server == "etcd"),
                simulated.ToString()
            );
        });
    }

    [SlowFact]
    public void Parallel_syncs_do_not_agree_with_PostgreSQL() =>
        Assert.All(RowsIn(Recorded).Where(row => row is { Server: "postgres", Clients: null }), row =>
            Assert.False(
                Agrees(
                    row,
                    Simulate(row, row.Level == "default" ? "mongodb, w: 1, j: true" : "mongodb, w: 2").Figures
                )
            )
        );

    [SlowFact]
    public void The_page_shows_every_recorded_and_simulated_value()
    {
        string path = Repository.PathOf("results", "validation", "commit-order.md");
        string page =
            File.ReadAllText(path).Split(TableRule)[0]
            + TableRule
            + string.Concat(RowsIn(Recorded).Select(Format));

        Assert.Equal(Golden.ExpectedAt(path, page), page);
    }

    private static bool IsKnownMiss(Row row, bool isBusy) =>
        row switch
        {
            { Server: "redis", Level: "acknowledged", Clients: 32 } => true,
            { Server: "redis", Level: "default", Clients: 8 } => isBusy,
            { Server: not "postgres", Clients: 32 } or { Server: "mongodb", Level: "all", Clients: 1 } =>
                isBusy,
            _ => false,
        };

    private static bool Agrees(Row row, Figures simulated, bool mayRace = true) =>
        Math.Abs(simulated.CommitMs / row.Real.CommitMs - 1) <= 0.2
        && !(Math.Abs(simulated.Later - row.Real.Later) > 10)
        && !(
            Math.Abs(simulated.Stale - row.Real.Stale) > 10
            && (!mayRace || row.Real.Later > 10 || simulated.Stale > row.Real.Stale)
        );

    private static string Format(Row row)
    {
        static string Cell(double value, string format, bool isMiss = false) =>
            double.IsNaN(value)
                ? ""
                : string.Format(
                    CultureInfo.InvariantCulture,
                    isMiss ? "**{0}**" : "{0}",
                    value.ToString(format, CultureInfo.InvariantCulture)
                );

        (Figures real, Figures simulated) = (
            row.Real,
            Simulate(row, Levels[(row.Server, row.Level)].Product).Figures
        );
        double error = simulated.CommitMs / real.CommitMs - 1;
        string[] cells =
        [
            row.Server,
            row.Level,
            row.Spread == 0 ? $"{row.SyncMs}" : $"{row.SyncMs} ± {row.Spread}%",
            row.Clients is { } count ? $"{count}" : "idle",
            Cell(real.CommitMs, "0"),
            Cell(simulated.CommitMs, "0"),
            Cell(error, "+0%;-0%;0%", Math.Abs(error) > 0.2),
            Cell(real.Stale, "0"),
            Cell(simulated.Stale, "0", Math.Abs(simulated.Stale - real.Stale) > 10),
            Cell(real.Later, "0"),
            Cell(simulated.Later, "0", Math.Abs(simulated.Later - real.Later) > 10),
        ];
        return $"| {string.Join(" | ", cells)} |\n";
    }

    private static (Figures Figures, bool Warns) Simulate(Row row, string product)
    {
        int spread = row.SyncMs * row.Spread / 100;
        string sync =
            spread == 0
                ? $"{row.SyncMs}ms"
                : $"\"uniform({row.SyncMs - spread}ms, {row.SyncMs + spread}ms)\"";
        int syncs =
            row.Clients is not null ? 60
            : spread == 0 ? 400
            : 4000;
        string text = $$"""
            scenario: v1
            name: commits
            duration: {{3000 + syncs * row.SyncMs}}ms
            topology: {regions: {dc: {nodes: 3}, other: {nodes: 3} }, links: [{within: [dc], latency: 25us}]}
            components: {db: {product: {{product}}, runs-on: [dc], disk: {fsync: {{sync}} } } }
            workload: [{name: users, target: db, run: user, clients: {dc: {{row.Clients
                ?? 1}} }, think: 0s, starts: 3s, timeout: 9s}]
            expect: [{that: mean(script.commit) > 0ms}]
            script: |
              export async function user({id}) {
                const [key, began] = [`k${id}`, Date.now()];
                await db.put(key, id, { {{Levels[(row.Server, row.Level)].Write}} });
                count("commits");
                timing("commit", Date.now() - began);
                if ({{row.Clients ?? 0}} > 0) return;
                if (await db.get(key, {from: "replica"}) !== id) count("stale");
                await sleep({{row.SyncMs}} / 4);
                if (await db.get(key, {from: "replica"}) !== id) count("later");
                await sleep({{row.SyncMs}} * (4 + 4 * Math.random()));
              }
            """;
        RunResult run = TestScenario.Run(TestScenario.Load(text).Single());
        double Measured(string key) => run.Headlines.First(one => one.Key == key).Value!.Value;
        double Percent(string name) =>
            row.Clients is null ? 100 * Measured($"script.{name}") / Measured("script.commits") : double.NaN;

        Assert.Equal(0, run.Script!.Errors);
        return (
            new(Measured("mean(script.commit)") / 1e6, Percent("stale"), Percent("later")),
            ClaimJudge.FindGap(Claim.GoodService, run.MetricDoubts) is not null
        );
    }

    private static IEnumerable<Row> RowsIn(string folder) =>
        from file in Directory
            .EnumerateFiles(folder, "*.tsv", SearchOption.AllDirectories)
            .Order(StringComparer.Ordinal)
        from line in File.ReadLines(file).Skip(1)
        let cells = line.Split('\t')
        let numbers = Array.ConvertAll(cells, cell =>
            double.TryParse(cell, CultureInfo.InvariantCulture, out double number) ? number : double.NaN
        )
        select new Row(
            Path.GetFileNameWithoutExtension(file),
            cells[3],
            (int)numbers[1],
            (int)numbers[2],
            cells[4] == "idle" ? null : (int)numbers[4],
            new(numbers[5], numbers[6], numbers[7])
        );

    /// <summary>One measurement. Its clients write without a pause, and are null for an idle cluster.</summary>
    private sealed record Row(
        string Server,
        string Level,
        int SyncMs,
        int Spread,
        int? Clients,
        Figures Real
    );

    /// <summary>The commit latency, and the percentages of stale reads, which are NaN under load.</summary>
    private sealed record Figures(double CommitMs, double Stale, double Later);
}
