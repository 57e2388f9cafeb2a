using System.Text.Json;
using Jint;
using Simulation.Cli.Lab;
using Simulation.Cli.Learning;
using Simulation.Cli.Serving;
using Simulation.Components;
using Simulation.Experiments.Lab;
using Simulation.Kernel.Time;
using Simulation.Reports.Playbacks;
using Simulation.Reports.Rendering;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Server.Lab;
using Simulation.Testing;
using Simulation.Tests.Contracts;
using Simulation.Tests.Reports.Playbacks;

namespace Simulation.Tests.Server;

/// <summary>Passes the faults that the player's own scripts offer to the loader and the simulator.</summary>
public sealed class WhatIfMenuTests
{
    /// <summary>A scenario with every kind of target, and with a name that needs quotes.</summary>
    private const string Everything = """
        scenario: v1
        name: everything
        duration: 6s
        topology:
          regions:
            West Europe: {cloud: aws, zones: [a, b], nodes: [n1, n2]}
            us: {cloud: gcp, nodes: [n3]}
          links: [{between: [West Europe, us], latency: 10ms}]
        components:
          db: {kind: database, shards: 2}
          hot: {kind: cache, of: db}
        workload: [{name: users, target: hot, rate: 30/s, keys: {count: 10}, mix: {read: 90%, write: 10%}}]
        faults: [{id: noise, at: 1s, inject: packet-loss, loss: 1%}]
        """;

    private static readonly string[] Modules = ["model", "stage", "what-if-faults"];

    /// <summary>An exercise that needs an editor has no menu, and the server does not trust its script.</summary>
    public static TheoryData<string> Scenarios =>
        [
            .. FingerprintTests
                .SelectedScenarios.Select<TheoryDataRow<string>, string>(row => row.Data)
                .Except(
                    Exercise.All.Where(one => !one.IsPlayable).Select(one => $"exercises/{one.Name}"),
                    StringComparer.Ordinal
                ),
        ];

    [SlowTheory]
    [MemberData(nameof(Scenarios))]
    public void Every_entry_loads_for_every_bundled_scenario(string scenario)
    {
        // The menu depends on the deployment, which the start of a run shows. Requests that need the thread pool
        // cannot run in this process.
        ScenarioCell cell = TestScenario.LoadFile(scenario + ".yaml")[0];
        SimDuration start = cell.Isolation == Isolation.None ? 2.Seconds : 1.Milliseconds;
        RunResult run = ScenarioRunner.Run(
            cell,
            new RunOptions { Until = SimTime.Zero + start, NamesObserved = false }
        );
        string[] faults = EntriesOf(PlaybackJson.Write(run));

        ScenarioCell changed = WithFaults(cell, faults);

        Assert.NotEmpty(faults);
        Assert.Equal(cell.Faults.Count + faults.Length, changed.Faults.Count);
    }

    [SlowFact]
    public void Every_entry_takes_effect_at_its_start_and_leaves_the_past_unchanged()
    {
        ScenarioCell cell = TestScenario.Load(Everything)[0];
        string original = PlaybackJson.Write(TestScenario.Run(cell));
        string[] faults = EntriesOf(original);
        string[] hashes = HashesOf(original);
        ILaboratory laboratory = Laboratory.Create();

        Assert.All(
            [
                "nodes:",
                "shards:",
                "service:",
                "cache-flush",
                "zone:",
                "region:",
                "cloud:",
                "link:",
                "load-spike",
            ],
            key => Assert.Contains(faults, fault => fault.Contains(key, StringComparison.Ordinal))
        );
        Assert.All(faults, fault =>
        {
            Rerun rerun = WhatIf.Run(laboratory, new(cell.WrittenText!, [fault]), _ => { }, () => false);
            Assert.Equal("", string.Concat(rerun.Problems));
            Assert.Equal(hashes.Length / 2, hashes.AsSpan().CommonPrefixLength(HashesOf(rerun.Playback!)));
        });
    }

    [SlowFact]
    public void A_class_plays_with_its_leader_and_takes_every_entry()
    {
        ScenarioCell cell = TestScenario.LoadFile("leased-primary.yaml", "design=monotonic")[0];
        RunResult run = TestScenario.Run(cell);
        string playback = PlaybackJson.Write(run);
        ILaboratory laboratory = Laboratory.Create();

        PlaybackContract.AssertMatches(run);
        Assert.Single(PlaybackContract.AssertDraws(playback, times: 3).TooltipsAt(3), text =>
            text.Contains(", leader", StringComparison.Ordinal)
        );
        Assert.NotEmpty(EntriesOf(playback));
        Assert.All(EntriesOf(playback), fault =>
        {
            Rerun rerun = WhatIf.Run(laboratory, new(cell.WrittenText!, [fault]), _ => { }, () => false);
            Assert.Equal("", string.Concat(rerun.Problems));
            Assert.NotEqual(playback, rerun.Playback, StringComparer.Ordinal);
        });
    }

    [SlowTheory]
    [InlineData("product: patroni", 2)]
    [InlineData("product: redis-cluster", 3)]
    [InlineData("kind: database, primary: n1, replicas: [n2]", 1)]
    [InlineData("product: etcd", 0)]
    public void Each_standby_can_be_promoted(string store, int standbys)
    {
        ScenarioCell cell = TestScenario.Load(
            $$"""
            scenario: v1
            name: standbys
            duration: 10s
            topology: {regions: {dc: {nodes: [n1, n2, n3]} } }
            components: {db: { {{store}} } }
            workload: [{name: users, target: db, rate: 10/s}]
            """
        )[0];

        string[] faults = Array.FindAll(EntriesOf(PlaybackJson.Write(TestScenario.Run(cell))), fault =>
            fault.Contains("inject: promote", StringComparison.Ordinal)
        );

        Assert.Equal(standbys, faults.Length);
        Assert.All(faults.Select(fault => WithFaults(cell, [fault])), changed =>
            Assert.Equal(FaultStatus.Applied, TestScenario.Run(changed).Faults[0].Status)
        );
    }

    private static ScenarioCell WithFaults(ScenarioCell cell, string[] faults) =>
        new WhatIfScenario(Laboratory.Create(), new(cell.WrittenText ?? cell.Resolved, faults)).Cell;

    private static string[] HashesOf(string playback) =>
        [
            .. JsonElement
                .Parse(playback)
                .GetProperty("hashes")
                .EnumerateArray()
                .Select(hash => hash.GetString()!),
        ];

    private static string[] EntriesOf(string playback)
    {
        string modules = string.Join(
            ", ",
            Modules.Select(name => "..." + ScriptBundle.Of($"player/{name}.js"))
        );
        string script = File.ReadAllText(Repository.PathOf("tests", "data", "what-if", "menu-entries.js"));
        using Engine engine = new();
        return engine
            .Execute(script.MustReplace("export ", ""))
            .Evaluate($"menuEntries({{{modules}}}, {playback})")
            .AsString()
            .Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
