using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>The commands decide from parsed values, whatever the text looks like.</summary>
[Landing]
public sealed class SpellingTests
{
    [SlowTheory]
    [InlineData("lost_writes > 0")]
    [InlineData("lost_writes(workload=users) > 0")]
    [InlineData("lost_writes{workload=users} > 0")]
    [InlineData("stale_reads > 0%")]
    public void A_gap_makes_every_spelling_of_a_gate_inconclusive(string rule) =>
        AssertPrints(
            2,
            "SENTINEL FAILOVER",
            "",
            "compare",
            PathOf("gate-baseline"),
            PathOf("gate-filter"),
            "--seeds=2",
            "--fail-on",
            rule
        );

    [SlowTheory]
    [InlineData("flag", 2, "Known gap")]
    [InlineData("workload-name", 1, "Needs fault outage")]
    [InlineData("fault-id", 0, "optional because its id starts with 'swarm-'")]
    public void A_run_gives_the_verdict_and_the_reason(string file, int exit, string text) =>
        AssertPrints(exit, text, "", "run", PathOf(file), "--no-report");

    [SlowFact]
    public void A_gate_with_a_window_covers_a_workload_with_a_space_in_its_name() =>
        AssertPrints(
            1,
            "availability during down of web shop",
            """
            duration: 6s
            params: {host: b}
            matrix: {host: [b, a]}
            topology: {regions: {dc: {nodes: [a, b]}}}
            components:
              shop: {kind: service, runs-on: ['${host}']}
              blog: {kind: service, runs-on: [b]}
            workload: [{name: web shop, target: shop, rate: 20/s, timeout: 100ms}, {name: readers, target: blog, rate: 20/s}]
            faults: [{id: down, at: 2s, for: 2s, inject: crash, nodes: [a], optional: true}]
            """,
            "compare",
            "-",
            "--seeds=2",
            "--fail-on",
            "availability during down < 50%"
        );

    private static string PathOf(string name) =>
        Repository.PathOf("tests", "data", "spellings", name + ".yaml");

    private static void AssertPrints(int exit, string text, string scenario, params string[] words)
    {
        var result = InProcessCli.Run(scenario, words);
        string printed = string.Join(
            ' ',
            (result.Output + result.Error).Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
        );

        Assert.True(
            result.Exit == exit && printed.Contains(text, StringComparison.Ordinal),
            $"exit {result.Exit}: {printed}"
        );
    }
}
