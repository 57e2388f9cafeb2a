using System.Xml.Linq;
using Simulation.Testing;

namespace Simulation.Tests.Cli;

/// <summary>Runs the regression gate end to end, as a CI job does.</summary>
public sealed class CompareProcessTests : IDisposable
{
    private const string Rule = "p99 worse by 5%";

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-gate-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SlowTheory]
    [InlineData("", 30, 1)]
    [InlineData("", 10, 0)]
    [InlineData("matrix: {seed: [1, 2, 3, 4]}", 30, 1)]
    [InlineData("matrix: {protocol: [raft, multi-leader]}", 10, 0)]
    [InlineData("matrix: {protocol: [raft, multi-leader]}", 30, 1)]
    public void Two_files_are_compared_over_paired_seeds(string matrix, int latency, int expected)
    {
        string[] files = [Scenario("old", 10, matrix), Scenario("new", latency, matrix)];

        (int exit, _, string error) = Simlab(["compare", .. files, "--set", "rate=40/s", "--fail-on", Rule]);

        Assert.True(exit == expected, error);
    }

    [SlowFact]
    public void Quiet_prints_only_the_verdict_and_needs_a_rule()
    {
        string[] command = ["compare", Scenario("old", 10), Scenario("new", 30), "-q"];

        (int exit, string output, string error) = SimlabProgram.Run([.. command, "--fail-on", Rule]);

        Assert.Equal((1, ""), (exit, output));
        Assert.Contains("regression:", error, StringComparison.Ordinal);
        Assert.Equal(64, Simlab(command).Exit);
    }

    [SlowFact]
    public void Stored_runs_with_one_seed_are_inconclusive_and_the_suggested_command_decides()
    {
        string[] stored = [Store("old", 10), Store("new", 30)];

        (int exit, _, string error) = Simlab(["compare", .. stored, "--fail-on", Rule]);
        string suggested = error.TrimEnd().Split('\n')[^1].Trim();
        (int again, _, _) = Simlab([.. Documentation.ShellLine.Simlab(suggested)!]);

        Assert.Equal((2, 1), (exit, again));
    }

    [SlowFact]
    public void A_file_runs_under_the_seeds_of_a_stored_baseline()
    {
        string baseline = Path.Combine(Store("old", 10, "--seed", "20", "--seeds", "6"), "result.json");

        (int same, _, _) = Simlab(["compare", baseline, Scenario("same", 10), "--fail-on", "any worse"]);
        (int slower, _, string error) = Simlab(["compare", baseline, Scenario("new", 30), "--fail-on", Rule]);

        Assert.Equal((0, 1), (same, slower));
        Assert.Contains("6 seeds", error, StringComparison.Ordinal);
    }

    [SlowFact]
    public void Several_scenarios_produce_one_junit_document()
    {
        string[] files = [Scenario("a", 10, "expect: [{that: availability > 50%}]"), Scenario("b", 10)];

        (_, string output, _) = Simlab(["run", .. files, "--seed=1", "--no-report", "-o", "junit"]);

        XElement root = XElement.Parse(output);
        Assert.Equal((2, "1"), (root.Elements().Count(), root.Attribute("tests")!.Value));
    }

    [SlowFact]
    public void Validate_warns_about_large_results()
    {
        (int exit, _, string error) = Simlab(["validate", Scenario("a", 10), "--set", "rate=1000000/s"]);

        Assert.Equal(0, exit);
        Assert.Matches("GB.*store: lean.*--store lean", error);
    }

    private static (int Exit, string Output, string Error) Simlab(string[] words) =>
        InProcessCli.Run("", words);

    private string Store(string name, int latency, params string[] options)
    {
        Simlab(["run", Scenario(name, latency), "--out", _folder, "--events", "none", .. options]);
        return Path.Combine(_folder, name, "latest");
    }

    private string Scenario(string name, int latency, string more = "")
    {
        string path = Path.Combine(_folder, name + ".yaml");
        File.WriteAllText(
            path,
            $$$"""
            scenario: v1
            name: {{{name}}}
            duration: 5s
            warmup: 2s
            params: {protocol: raft, rate: 20/s}
            topology:
              regions: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}
              links:
                - {between: [a, b], latency: {{{latency}}}ms}
                - {between: [a, c], latency: {{{latency}}}ms}
                - {between: [b, c], latency: {{{latency}}}ms}
            components: {db: {kind: kv-store, protocol: "${protocol}"}}
            workload: [{name: users, target: db, clients: {a: 1, b: 1, c: 1}, rate: "${rate}"}]
            {{{more}}}
            """
        );
        return path;
    }
}
