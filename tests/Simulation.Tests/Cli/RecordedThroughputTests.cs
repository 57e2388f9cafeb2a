using System.Globalization;
using Simulation.Catalogue;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Compares <c>cpu</c> with the saturated real servers of <c>results/validation/throughput.md</c>.</summary>
public sealed class RecordedThroughputTests
{
    private const int RealColumn = 2;
    private const int SimulatedColumn = 4;
    private const int LeaderCpuColumn = 8;

    [SlowFact]
    public void The_median_error_is_at_most_15_percent_and_large_misses_warn()
    {
        List<double> errors = [];
        foreach (string[] costs in Table("Costs"))
        {
            foreach (
                ScenarioCell cell in Load(
                    costs[0],
                    $"read={costs[2]}",
                    $"write={costs[3]}",
                    $"fsync={costs[4]}"
                )
            )
            {
                string name = cell.Cell[0].Value;
                RunResult run = TestScenario.RunWithNamedModels(cell);
                double rate =
                    run.Workloads[0].Windows[0].Succeeded
                    / (cell.Options.Duration - cell.Options.Warmup).TotalSeconds;
                double error = Math.Abs(rate / Recorded(costs[0], name, RealColumn) - 1);
                double published = Recorded(costs[0], name, SimulatedColumn);
                string context = $"{costs[0]} {name}: {rate:0}/s, error {error:P0}, published {published}/s";

                Assert.True(Math.Abs(rate / published - 1) < 0.05, context);
                Assert.True(error <= 0.4 || run.Gaps.Any(), context);
                Assert.True(error > 0.15 || !run.Gaps.Any(), context);
                errors.AddRange(name.StartsWith("fit-", StringComparison.Ordinal) ? [] : [error]);
            }
        }

        Assert.Equal(34, errors.Count);
        Assert.InRange(errors.Order().ElementAt(errors.Count / 2), 0, 0.15);
    }

    [Theory]
    [InlineData("postgres", "one-key-1", true)]
    [InlineData("postgres", "fit-write", false)]
    [InlineData("redis", "one-key-1", false)]
    [InlineData("redis", "write-3-acknowledged", true)]
    [InlineData("mongodb", "read-3-linearizable", true)]
    public void Work_that_costs_more_on_the_real_server_is_a_known_gap(
        string product,
        string name,
        bool isGap
    )
    {
        ScenarioCell cell = Load(product, "read=20ms", "write=20ms").Single(one => one.Cell[0].Value == name);

        Assert.Equal(isGap, TestScenario.RunWithNamedModels(cell).Gaps.Any());
    }

    /// <summary>The tolerance is about the range of a configuration's rounds.</summary>
    [Theory]
    [InlineData("redis", "redis-sentinel")]
    [InlineData("postgres", "patroni")]
    [InlineData("etcd", "etcd")]
    [InlineData("mysql", "mysql-orchestrator")]
    [InlineData("mongodb", "mongodb")]
    public void Typical_costs_match_the_recorded_CPU_times(string server, string product)
    {
        (SimDuration read, SimDuration write, _) = LabCatalog.Kinds.FindModel(product)!.Cpu.Typical!.Value;

        Assert.Equal(1, read.TotalSeconds * 1e6 / Recorded(server, "fit-read", LeaderCpuColumn), 0.25);
        Assert.Equal(1, write.TotalSeconds * 1e6 / Recorded(server, "fit-write", LeaderCpuColumn), 0.25);
    }

    private static IReadOnlyList<ScenarioCell> Load(string product, params string[] sets) =>
        TestScenario.Load(
            File.ReadAllText(Repository.PathOf("tests", "Throughput", "scenarios", $"{product}.yaml")),
            sets
        );

    private static double Recorded(string product, string name, int column) =>
        double.Parse(
            Table("Configurations").Single(row => row[0] == product && row[1] == name)[column],
            CultureInfo.InvariantCulture
        );

    private static IEnumerable<string[]> Table(string heading) =>
        File.ReadLines(Repository.PathOf("results", "validation", "throughput.md"))
            .SkipWhile(line => line != $"## {heading}")
            .SkipWhile(line => !line.StartsWith('|'))
            .TakeWhile(line => line.StartsWith('|'))
            .Skip(2)
            .Select(line => line[1..].Split('|', StringSplitOptions.TrimEntries));
}
