using System.Text.Json;
using Simulation.Experiments.Lab;
using Simulation.Testing;
using Simulation.Tests.Contracts;
using Simulation.Tests.Guards;

namespace Simulation.Tests.Cli;

/// <summary>A verdict rests on five seeds, and the screen shows one of them.</summary>
public sealed class SeedTests : IDisposable
{
    /// <summary>The client uses the crashed replica in some seeds, and the other one in the rest.</summary>
    private static readonly string EitherReplica = Rule("either-replica");

    private readonly Site _site = new();

    /// <summary>The main scenarios. <c>BundledSwarmTests</c> sweeps the swarms.</summary>
    public static TheoryData<string> Bundled =>
        [
            .. BundledRuns.Selected.Where(name =>
                !name.Contains('/', StringComparison.Ordinal)
                && !name.StartsWith("swarm", StringComparison.Ordinal)
            ),
        ];

    public void Dispose() => _site.Dispose();

    [Theory]
    [InlineData("")]
    [InlineData("--seeds=5")]
    public void The_table_has_one_seed_and_the_range_but_no_mean(string flag)
    {
        string screen = Run(EitherReplica, flag).Output;

        Assert.Matches(@"served during 'down' +0\.0% +\(0\.0% to 100\.0%\)", screen);
        Assert.Contains("with seeds 1 to 5", screen, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("availability > 90%", 1)]
    [InlineData("availability < 90%", 1)]
    [InlineData("availability > 30%", 0)]
    public void A_limit_must_hold_in_every_seed(string that, int exit) =>
        Assert.Equal(exit, Run($"{EitherReplica}expect: [{{that: '{that}'}}]").Exit);

    [Fact]
    public void What_if_takes_as_many_seeds_as_a_run() =>
        Assert.Contains(
            $"SEED_COUNT = {SeedSeries.DefaultCount};",
            File.ReadAllText(Repository.PathOf("src", "Simulation.Server", "Assets", "what-if.js")),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_written_seed_is_one_run()
    {
        JsonElement result = JsonElement.Parse(Run($"seed: 1\n{EitherReplica}", "-o=json").Output);

        Assert.Single(result.GetProperty("runs").EnumerateArray());
        Assert.False(result.TryGetProperty("other_seeds", out _));
    }

    [Fact]
    public void One_seed_suffices_to_show_wrong_data()
    {
        // One write a second, which a standby gets after 400 ms, is lost in a third of the crashes.
        const string Scenario = """
            duration: 15s
            components:
              db: {kind: database, replication: {factor: 2, mode: async}, primary-backup: {shipping-delay: 400ms}}
            workload: [{name: users, target: db, rate: 1/s, mix: {write: 100%}}]
            faults: [{id: kill, at: 5s, inject: crash, roles: [leader]}]
            expect: [{that: lost_writes > 0}]
            """;

        int[] alone = [.. Enumerable.Range(1, 5).Select(seed => Run(Scenario, $"--seed={seed}").Exit)];

        Assert.Equal([0, 1], alone.Distinct().Order());
        Assert.Equal(0, Run(Scenario).Exit);
    }

    [SlowFact, Landing]
    public async Task The_failing_seed_is_stored_and_repeats_whatever_the_jobs()
    {
        string file = Repository.PathOf("tests", "data", "verdicts", "lucky-failover.yaml");
        string Stored(string root, string name) => _site.PathOf($"{root}/lucky-failover/latest/{name}");

        Assert.Equal(0, (await _site.RunAsync("run", file, "--seed=1", "--no-report")).Exit);
        Assert.Equal(1, (await _site.RunAsync("run", file, "--jobs=1", "--out=one")).Exit);
        Assert.Equal(1, (await _site.RunAsync("run", file, "--jobs=3", "--out=three")).Exit);

        string text = await File.ReadAllTextAsync(
            Stored("one", "result.json"),
            TestContext.Current.CancellationToken
        );
        Assert.Equal(
            text,
            await File.ReadAllTextAsync(Stored("three", "result.json"), TestContext.Current.CancellationToken)
        );
        JsonElement result = JsonElement.Parse(text);
        Assert.Equal(
            1,
            Assert.Single(result.GetProperty("runs").EnumerateArray()).GetProperty("exit").GetInt32()
        );
        Assert.Equal(4, result.GetProperty("other_seeds").GetArrayLength());
        Assert.Equal(
            1,
            (await _site.RunAsync("run", Stored("one", "scenario.resolved.yaml"), "--no-report")).Exit
        );
    }

    [SlowFact, Landing]
    public async Task A_run_of_one_seed_does_not_replace_the_result_of_five()
    {
        string file = Repository.PathOf("tests", "data", "verdicts", "either-replica.yaml");

        await _site.RunAsync("run", file);
        await _site.RunAsync("run", file, "--seed=1");

        Assert.Contains(
            Directory.GetFiles(_site.PathOf("results"), "result.json", SearchOption.AllDirectories),
            path => JsonElement.Parse(File.ReadAllText(path)).TryGetProperty("other_seeds", out _)
        );
    }

    /// <summary>After the fault, the load with its retries exceeds the capacity, so the queue grows for ever.</summary>
    [SlowTheory]
    [InlineData("short-overload")]
    [InlineData("metastable")]
    public void An_rto_is_judged_on_a_run_that_is_long_enough(string name)
    {
        JsonElement result = JsonElement.Parse(Run(Rule(name), "--seeds=20", "-o=json").Output);

        Assert.All(result.GetProperty("runs").EnumerateArray(), run =>
            Assert.Equal(1, run.GetProperty("exit").GetInt32())
        );
    }

    /// <summary>A copy from <c>simlab new</c> has no seed, so no lesson may depend on its own.</summary>
    [SlowTheory]
    [MemberData(nameof(Bundled))]
    public async Task A_bundled_scenario_keeps_its_verdict_under_five_seeds(string name)
    {
        await _site.RunAsync("new", name, "--file=copy.yaml");

        (int exit, string output) = await _site.RunAsync(
            "run",
            "copy.yaml",
            "--no-report",
            "--blame=none",
            "--quiet"
        );

        Assert.True(exit == (name == "hello-partition" ? 1 : 0), output);
    }

    internal static string Rule(string name) =>
        string.Concat(
            File.ReadLines(Repository.PathOf("tests", "data", "verdicts", $"{name}.yaml"))
                .Where(line => line.Split(':')[0] is not ("scenario" or "name"))
                .Select(line => line + "\n")
        );

    internal static (int Exit, string Output, string Error) Run(string scenario, params string[] flags) =>
        InProcessCli.Run(scenario, ["run", "-", "--no-report", .. flags.Where(flag => flag.Length > 0)]);
}
