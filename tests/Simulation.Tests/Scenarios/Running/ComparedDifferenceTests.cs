using Simulation.Tests.Cli;

namespace Simulation.Tests.Scenarios.Running;

/// <summary>Tests that comparisons and surveys print the differences from a vendor that their runs met.</summary>
public sealed class ComparedDifferenceTests
{
    private const string TwoRegions = "east: {nodes: 3}, west: {nodes: 3}";
    private const string InEast = "rate: 5/s, clients: {east: 1}";
    private const string Moved = "a region other than their nearest";

    [Theory]
    [InlineData("east", true)]
    [InlineData("west", false)]
    public void A_comparison_names_the_design_whose_clients_left_their_region(string lost, bool warns)
    {
        string scenario = $$"""
            duration: 5s
            topology: {regions: { {{TwoRegions}} } }
            params: {p: cassandra}
            matrix: {p: [cassandra, patroni]}
            components: {db: {product: "${p}"} }
            workload: [{name: users, target: db, {{InEast}} }]
            faults: [{id: f, at: 2s, inject: crash, service: db, regions: [{{lost}}], clients: spared}]
            """;

        Assert.Equal(
            warns,
            Screen(scenario, "compare", "-", "--only", "as-written")
                .Contains("For cassandra: Assumption other-region", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("20/s", true)]
    [InlineData("90/s", false)]
    public void A_comparison_names_the_design_that_met_a_gap(string capacity, bool warns)
    {
        string scenario = $$"""
            duration: 20s
            params: {c: 20/s}
            matrix: {c: [{{capacity}}, 99/s]}
            components: {db: {product: dynamodb-global-tables, capacity: "${c}", queue: {limit: off} } }
            workload: [{name: users, target: db, clients: 1, rate: 40/s, starts: 15s, mix: {write: 100%} }]
            """;

        Assert.Equal(
            warns,
            Screen(scenario, "compare", "-", "--only", "as-written")
                .Contains($"For c={capacity}: Known gap in the model of db", StringComparison.Ordinal)
        );
    }

    [SlowTheory]
    [InlineData("east", true)]
    [InlineData("west", false)]
    public void A_survey_names_the_fault_under_which_clients_left_their_region(string lost, bool warns)
    {
        string scenario = $$"""
            duration: 10s
            topology: {regions: { {{TwoRegions}} } }
            components: {db: {product: cassandra} }
            workload: [{name: users, target: db, {{InEast}} }]
            """;

        Assert.Equal(
            warns,
            Screen(scenario, "survey", "-", "--fault", $"region:{lost}:lost", "--no-report")
                .Contains(Moved, StringComparison.Ordinal)
        );
    }

    /// <summary>Returns the output of a command that succeeds, without its line breaks.</summary>
    private static string Screen(string scenario, params string[] words)
    {
        (int exit, string output, string error) = InProcessCli.Run(scenario, words);
        Assert.True(exit == 0, output + error);
        return string.Join(' ', output.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }
}
