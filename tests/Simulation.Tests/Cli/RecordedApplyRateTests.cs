using System.Globalization;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Compares replicas with the real ones in <c>results/validation/apply-rate.md</c>.</summary>
[Landing]
public sealed class RecordedApplyRateTests
{
    private const string TableRule = "|---|--:|--:|--:|--:|--:|--:|--:|--:|--:|\n";

    private static readonly string Recorded = Repository.PathOf("tests", "Throughput", "bursts");

    /// <summary>Checks the measurements in the folder <c>SIMLAB_BURSTS</c>, or the recorded ones.</summary>
    [SlowFact]
    public void Rates_are_within_a_factor_of_two_and_the_same_replicas_keep_up()
    {
        Row[] rows = [.. RowsIn(Environment.GetEnvironmentVariable("SIMLAB_BURSTS") ?? Recorded)];

        Assert.NotEmpty(rows);
        Assert.All(rows, row =>
        {
            Figures simulated = Simulate(row);
            Assert.InRange(simulated.Source / row.Real.Source, 0.5, 2);
            Assert.InRange(simulated.Replica / row.Real.Replica, 0.5, 2);
            Assert.Equal(row.Real.KeepsUp, simulated.KeepsUp);
        });
    }

    [SlowFact]
    public void The_page_shows_every_recorded_and_simulated_value()
    {
        string path = Repository.PathOf("results", "validation", "apply-rate.md");
        string page =
            File.ReadAllText(path).Split(TableRule)[0]
            + TableRule
            + string.Concat(RowsIn(Recorded).Select(Format));

        Assert.Equal(Golden.ExpectedAt(path, page), page);
    }

    private static string Format(Row row)
    {
        (Figures real, Figures model) = (row.Real, Simulate(row));
        return string.Create(
            CultureInfo.InvariantCulture,
            $"| {row.Server} | {row.Workers} | {row.Clients} | {row.Seconds} | {real.Source:0} | {model.Source:0} "
                + $"| {real.Replica:0.0} | {model.Replica:0.0} | {real.CaughtUp:0.0} | {model.CaughtUp:0.0} |\n"
        );
    }

    private static Figures Simulate(Row row)
    {
        string product = row.Workers is { } workers
            ? $"mysql-orchestrator, replica_parallel_workers: {workers}"
            : "patroni, synchronous_mode: true";
        string text = $$"""
            scenario: v1
            name: burst
            duration: 100s
            topology: {regions: {dc: {nodes: 3} }, links: [{within: [dc], latency: 25us}]}
            components: {db: {product: {{product}}, disk: {fsync: {{row.SyncMs}}ms} } }
            workload:
              - {name: burst, target: db, run: insert, clients: {dc: {{row.Clients}} }, think: 0s, starts: 3s, lasts: {{row.Seconds}}s}
              - {name: probe, run: probe, starts: {{3 + row.Seconds}}s}
            expect: [{that: max(script.lag) >= 0ms}]
            script: |
              export async function insert({id}) {
                await db.put(`k${id}`, id);
                count("rows");
              }
              export async function probe() {
                await db.put("last", 1);
                const began = Date.now();
                while (await db.get("last", {from: "replica"}) !== 1) await sleep("100ms");
                timing("lag", Date.now() - began);
              }
            """;
        RunResult run = TestScenario.Run(TestScenario.Load(text).Single());
        double Measured(string key) => run.Headlines.First(one => one.Key == key).Value!.Value;

        (double rows, double lag) = (Measured("script.rows"), Measured("max(script.lag)") / 1e9);
        return new(rows / row.Seconds, rows / (row.Seconds + lag), lag);
    }

    private static IEnumerable<Row> RowsIn(string folder) =>
        from file in Directory.EnumerateFiles(folder, "*.tsv").Order(StringComparer.Ordinal)
        from line in File.ReadLines(file).Skip(1)
        let numbers = Array.ConvertAll(line.Split('\t')[1..], cell =>
            cell == "-" ? 0 : double.Parse(cell, CultureInfo.InvariantCulture)
        )
        select new Row(
            Path.GetFileNameWithoutExtension(file),
            (int)numbers[0],
            numbers[1] > 0 ? (int)numbers[1] : null,
            (int)numbers[2],
            (int)numbers[3],
            new(numbers[4], numbers[5], numbers[6])
        );

    /// <summary>One burst. Its workers are null for PostgreSQL.</summary>
    private sealed record Row(
        string Server,
        int SyncMs,
        int? Workers,
        int Clients,
        int Seconds,
        Figures Real
    );

    /// <summary>The rows per second, and the seconds after the burst until the replicas had all of them.</summary>
    private sealed record Figures(double Source, double Replica, double CaughtUp)
    {
        public bool KeepsUp => CaughtUp < 2;
    }
}
