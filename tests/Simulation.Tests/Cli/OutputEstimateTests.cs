using Simulation.Cli.Lab;
using Simulation.Experiments.Lab;
using Simulation.Reports.Files;

namespace Simulation.Tests.Cli;

public sealed class OutputEstimateTests
{
    private const double Mebibyte = 1 << 20;

    [Theory]
    [InlineData("rate: 200/s", true, 53)]
    [InlineData("rate: 200/s", false, 23)]
    [InlineData("rate: 400/s, lasts: 5m", false, 23)]
    [InlineData("rate: 100/s, stages: [{for: 20m, to: 500/s}]", false, 23)]
    [InlineData("think: 48ms", false, 23)]
    public void Ten_minutes_at_200_operations_a_second_match_the_measured_size(
        string load,
        bool hasAllEvents,
        double mebibytes
    )
    {
        string text = $$$"""
            scenario: v1
            name: long
            duration: 10m
            topology: {regions: {r: {nodes: 3}} }
            components: {db: {kind: kv-store, protocol: raft}}
            workload: [{name: users, target: db, clients: {r: 10}, {{{load}}} }]
            """;
        LoadedScenario scenario = Laboratory
            .Create()
            .Load(new ScenarioSource { Path = "long.yaml", Text = text });

        Assert.Equal(
            mebibytes,
            OutputEstimate.EstimateBytes(
                scenario,
                new StorageChoice(null, hasAllEvents ? EventsKept.All : EventsKept.None)
            ) / Mebibyte,
            tolerance: 2
        );
    }
}
