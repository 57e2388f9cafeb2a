using System.Globalization;
using Simulation.Histories.Writing;
using Simulation.Reports.Files;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>Tests that stored histories grow with the operations, and not with the tenants that share them.</summary>
[Landing]
public sealed class HistoryGrowthTests : IDisposable
{
    private const int Seconds = 5;

    private readonly OutputFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [SlowTheory]
    [InlineData(20, 2, "full")]
    [InlineData(200, 2, "lean")]
    public void Tenants_store_about_200_bytes_per_operation(int tenants, int rate, string store)
    {
        _folder.Scenario = Tenants(tenants, rate);

        _folder.Expect(0, $"run - --store {store} --out @");

        AssertStoredOnce(tenants, rate);
    }

    [SlowTheory]
    [InlineData(2, "rm test/latest/history*")]
    [InlineData(600, "test $(stat -c %h test/latest/history-t3.jsonl.gz) = 4")]
    public void Fill_adds_a_shared_history_once(int rate, string beforeFill)
    {
        _folder.Scenario = Tenants(4, rate);
        _folder.Expect(0, "run - --store lean --events all --out @");
        _folder.Sh(beforeFill);

        _folder.Expect(0, "fill --out @");

        AssertStoredOnce(4, rate);
    }

    [Fact]
    public void Each_file_has_the_history_of_its_workload()
    {
        string scenario =
            $"scenario: v1\nname: test\n{Tenants(3, 2)}  - {{name: apart, target: other, rate: 2/s}}";
        RunResult run = TestScenario.Run(TestScenario.Load(scenario)[0]);

        HistoryFiles.Write(_folder[""], run, leanBytesMax: null);

        Assert.Equal(
            run.Workloads.Select(one => HistoryJsonl.ToText(one.Told)),
            run.Workloads.Select(one => _folder.Read($"history-{one.Name}.jsonl"))
        );
    }

    private static string Tenants(int count, int rate) =>
        $"duration: {Seconds}s\nwarmup: 0s\n"
        + "components: {db: {product: patroni}, other: {product: patroni}}\nworkload:\n"
        + string.Concat(
            Enumerable
                .Range(0, count)
                .Select(index =>
                    $"  - {{name: t{index}, target: db, rate: {rate}/s, keys: {{prefix: t{index}}}}}\n"
                )
        );

    private void AssertStoredOnce(int tenants, int rate)
    {
        string bytes = _folder.Sh("du -cb test/latest/history-*.jsonl | tail -1 | cut -f1");

        Assert.InRange(
            long.Parse(bytes, CultureInfo.InvariantCulture) / (tenants * rate * Seconds),
            100,
            300
        );
        Assert.Equal(tenants, Directory.GetFiles(_folder["test/latest"], "history-*.jsonl").Length);
    }
}
