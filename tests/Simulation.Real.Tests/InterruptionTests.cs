using System.Text.Json;
using Simulation.Language.Format;

namespace Simulation.Real.Tests;

/// <summary>Tests that an interrupted run leaves either valid partial results or nothing.</summary>
public sealed class InterruptionTests
{
    private const int Interrupted = 130;
    private const string Scenario = """
        scenario: v1
        name: ended
        duration: 60s
        topology: {regions: {here: {nodes: [n1]}}}
        components: {store: {kind: kv-store, protocol: raft, runs-on: [n1]}}
        workload: [{name: users, target: store, clients: {here: 5}, rate: 50/s, keys: {count: 5}}]
        expect: [{that: history(users) is linearizable}]
        real: {store: {speaks: redis, settings: [appendonly=yes], nodes: {n1: {start: redis-server}}}}
        """;

    [SlowFact]
    public void Interrupt_before_the_first_request_leaves_no_results()
    {
        Server.Program(RealLanguage.Redis);
        using TestFolder folder = new();
        using RealRunProcess lab = RealRunProcess.Start(
            Scenario,
            folder,
            "--out",
            Path.Combine(folder.Path, "made", "results")
        );

        Assert.True(SpinWait.SpinUntil(() => folder.Entries.Contains("made"), TimeSpan.FromSeconds(90)));
        lab.Interrupt();

        Assert.Equal(Interrupted, lab.Finish().Exit);
        Assert.Equal(["scenario.yaml"], folder.Entries);
    }

    [SlowFact]
    public void Interrupt_during_load_keeps_the_history_and_reports_unknown()
    {
        Server.Program(RealLanguage.Redis);
        using TestFolder folder = new();
        string results = Path.Combine(folder.Path, "results");
        using RealRunProcess lab = RealRunProcess.Start(Scenario, folder, "--out", results);

        Assert.True(SpinWait.SpinUntil(() => WritesLogged(folder) > 120, TimeSpan.FromSeconds(90)));
        lab.Interrupt();
        RealReport report = lab.Finish();

        Assert.Equal(Interrupted, report.Exit);
        JsonElement real = report.Runs[1];
        Assert.Equal("it was interrupted", real.GetProperty("stopped_because").GetString());
        Assert.Equal("unknown", real.GetProperty("expectations")[0].GetProperty("judgement").GetString());
        string[] histories = Directory.GetFiles(results, "history.jsonl", SearchOption.AllDirectories);
        Assert.Contains(histories, file => file.Contains("-real-") && File.ReadLines(file).Count() > 100);
        Assert.Equal(["results", "scenario.yaml"], folder.Entries.Order());
    }

    /// <summary>Counts the commands in the append-only file of the Redis server that the run started.</summary>
    private static int WritesLogged(TestFolder folder)
    {
        try
        {
            return Directory
                .EnumerateFiles(folder.Path, "*.incr.aof", SearchOption.AllDirectories)
                .Sum(file => File.ReadLines(file).Count(line => line.StartsWith('*')));
        }
        catch (IOException)
        {
            // The run creates and deletes folders while it starts.
            return 0;
        }
    }
}
