using System.Text.Json;
using Simulation.Experiments.Comparisons;
using Simulation.Server.Lab;
using Simulation.Tests.Server;

namespace Simulation.Tests.Cli;

/// <summary>Tests the verdicts and the changed keys that open a comparison.</summary>
public sealed class CompareOverviewTests : IDisposable
{
    private const string Written = "components.db.synchronous_mode: not set -> true";
    private const string Resolved = "components.db.primary-backup.";

    private readonly string _folder = Directory.CreateTempSubdirectory("simlab-compare-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [SlowTheory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_verdicts_and_the_written_key_come_before_the_metrics(bool isStored)
    {
        string output = isStored
            ? Simlab("compare", Store("lossy", _folder), Store("safe", _folder))
            : Simlab("compare", Write("lossy"), Write("safe"), "--seeds", "2", "--baseline", Write("lossy"));

        Assert.Matches(
            @"(?s)An expectation failed in\s+\S*lossy.*The expectations passed\s+in\s+\S*safe"
                + @".*lost_writes == 0 +failed in 2 of 2 seeds +passed"
                + $@".*availability > 90% before any fault +passed +passed.*{Written}.*95% CI",
            output
        );
        Assert.DoesNotContain(Resolved, output, StringComparison.Ordinal);
    }

    [SlowFact]
    public void A_stored_result_without_its_written_scenario_shows_the_resolved_keys()
    {
        string[] stored = [Store("lossy", _folder), Store("safe", _folder)];
        Array.ForEach(
            Directory.GetFiles(_folder, "scenario.written.yaml", SearchOption.AllDirectories),
            File.Delete
        );

        Assert.Contains(Resolved, Simlab(["compare", .. stored]), StringComparison.Ordinal);
    }

    [SlowFact]
    public void Json_has_the_verdicts_and_both_lists_of_settings()
    {
        JsonElement comparison = JsonElement
            .Parse(Simlab("compare", Write("lossy"), Write("safe"), "--seeds", "1", "-o", "json"))
            .GetProperty("comparisons")[0];
        JsonElement difference = comparison.GetProperty("differences")[0];

        Assert.Equal(
            ["failed", "held", "held", "held"],
            comparison
                .GetProperty("expectations")
                .EnumerateArray()
                .Select(one => one.GetProperty("judgement").GetString())
        );
        Assert.Equal(1, difference.GetProperty("written_settings").GetArrayLength());
        Assert.Contains(Resolved, difference.GetProperty("settings").GetRawText(), StringComparison.Ordinal);
    }

    [SlowFact]
    public async Task The_server_shows_the_verdicts_and_the_written_key()
    {
        await using ServedFolder folder = await ServedFolder.WithAsync();
        Store("lossy", folder.Root);
        Store("safe", folder.Root);
        await folder.ServeAsync(
            new ServerOptions { Root = folder.Root, AddSettings = ScenarioSettings.AddStored }
        );
        List<string> keys = await folder.KeysAsync();

        string page = await folder.TextAsync($"compare?run={keys[0]}&run={keys[1]}");

        Assert.Matches(@"(?s)An expectation failed in lossy\..*components\.db\.synchronous_mode: ", page);
    }

    [Fact]
    public void A_parameter_is_listed_where_it_is_used_unless_only_the_script_reads_it() =>
        Assert.Equal(
            ["components.api.workers=4", "params.retries=2"],
            ScenarioSettings
                .Of("params: {size: 4, retries: 2}\ncomponents: {api: {workers: '${size}'}}")!
                .Select(one => $"{one.Key}={one.Value}")
                .Order(StringComparer.Ordinal)
        );

    private static string Simlab(params string[] words) => InProcessCli.Run("", words).Output;

    private string Store(string name, string root)
    {
        Simlab("run", Write(name), "--out", root, "--events", "none", "--seeds", "2");
        return Path.Combine(root, name, "latest");
    }

    /// <summary>The primary is cut off for three seconds and then dies. Only a synchronous one loses nothing.</summary>
    private string Write(string name)
    {
        string path = Path.Combine(_folder, name + ".yaml");
        File.WriteAllText(
            path,
            $$$"""
            scenario: v1
            name: {{{name}}}
            duration: 60s
            warmup: 2s
            topology: {regions: {eu: {nodes: [p1, p2, p3]} }}
            components:
              db: {product: patroni{{{(name == "safe" ? ", synchronous_mode: true" : "")}}} }
            workload: [{name: buyers, target: db, rate: 10/s, keys: {count: 5000}, timeout: 2s}]
            faults:
              - {id: cut, at: 10s, for: 4s, inject: partition, groups: [[p1], [p2, p3]]}
              - {id: die, at: 13s, for: 35s, inject: crash, service: db, roles: [primary]}
            expect: [{that: lost_writes == 0}, {that: availability > 90%, during: steady}]
            """
        );
        return path;
    }
}
