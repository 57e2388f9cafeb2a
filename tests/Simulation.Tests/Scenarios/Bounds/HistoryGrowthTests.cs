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

    [SlowFact]
    public void Copies_of_a_shared_history_are_limited_and_every_tenant_can_be_checked()
    {
        _folder.Scenario = Tenants(200, 2);

        _folder.Expect(0, "run - --out @");

        Assert.InRange(BytesOfHistories(), 0, HistoryFiles.LeanBytesMax + (200 * 2 * Seconds * 300));
        File.Delete(_folder["test/latest/scenario.resolved.yaml"]);
        _folder.Expect(0, "check @/test/latest/history-t199.jsonl --model linearizable");
    }

    [SlowTheory]
    [InlineData(2, "rm test/latest/history*")]
    [InlineData(600, "rm test/latest/history-t3.jsonl.gz")]
    public void Fill_adds_a_shared_history_for_each_workload(int rate, string beforeFill)
    {
        _folder.Scenario = Tenants(4, rate);
        _folder.Expect(0, "run - --store lean --events all --out @");
        _folder.Sh(beforeFill);

        _folder.Expect(0, "fill --out @");

        Assert.Equal(
            _folder.Read("test/latest/history-t0.jsonl"),
            _folder.Read("test/latest/history-t3.jsonl")
        );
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

    private long BytesOfHistories() =>
        new DirectoryInfo(_folder["test/latest/"]).GetFiles(HistoryFiles.Pattern).Sum(file => file.Length);
}
