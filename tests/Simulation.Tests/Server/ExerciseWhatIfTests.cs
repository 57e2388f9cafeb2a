using System.Text.Json;
using Simulation.Cli.Lab;
using Simulation.Cli.Learning;
using Simulation.Cli.Serving;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Yaml;
using Simulation.Server.Gallery;
using Simulation.Server.Lab;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Server;

public sealed class ExerciseWhatIfTests
{
    public static TheoryData<string> Playable =>
        [.. Exercise.All.Where(one => one.IsPlayable).Select(one => one.Name)];

    [SlowTheory]
    [Landing]
    [MemberData(nameof(Playable))]
    public void The_menu_offers_the_solution_and_its_download_is_the_run_that_was_played(string name)
    {
        Exercise exercise = Exercise.Find(name)!;
        Assert.Equal(["seed"], ((YamlMap)exercise.Rules.Start.Find("matrix")!).Keys);
        List<KeyValuePair<string, string?>> changes = [];
        string[] offered = [];
        foreach ((string path, string value) in LeavesOf(exercise.Solution, ""))
        {
            // Settings that need each other are chosen together, in the last menu that could be opened.
            Rerun described = Answer(name, new("", []) { Action = RerunAction.Describe, Changes = changes });
            offered = described.Settings is { } settings ? PathsIn(settings) : offered;
            Assert.Contains(path, offered);
            Assert.All(offered, one => Assert.True(exercise.Rules.Allows(one), one));
            changes.Add(new(path, value));
        }

        Rerun rerun = Answer(name, new("", []) { Changes = changes });

        Assert.Empty(rerun.Problems);
        Assert.True(
            ExerciseRules.AreEqual(
                ExerciseTests.Change(exercise, exercise.Solution).Root,
                ScenarioDocument.Parse(rerun.Scenario!).Root
            ),
            rerun.Scenario
        );
        Assert.Equal(
            JsonElement.Parse(rerun.Playback!).GetProperty("fingerprint").GetString(),
            $"{TestScenario.Run(TestScenario.Load(rerun.Scenario!)[0]).Fingerprint:x16}"
        );
    }

    [Theory]
    [InlineData(
        "survive-a-spike",
        "components.api.workers",
        "20",
        "is fixed in this exercise; you may change"
    )]
    [InlineData("survive-a-spike", "components.api.queue-time", "1s", "is fixed in this exercise")]
    [InlineData("survive-a-spike", "seed", "6", "seed is fixed")]
    [InlineData("survive-a-spike", "components.api.queue", "{limit: 1}", "needs a single value")]
    [InlineData("shard-the-orders", "components.db.shards", "60", "may be at most 6")]
    [InlineData("place-the-replicas", "components.ledger.runs-on", "[p1, m1, d1]", "needs an editor")]
    public void A_change_that_the_menu_does_not_offer_is_refused(
        string name,
        string path,
        string value,
        string reason
    ) => AssertRefused(reason, Answer(name, new("", []) { Changes = [new(path, value)] }));

    [Fact]
    public void Faults_and_the_search_are_refused()
    {
        AssertRefused(
            "no further faults",
            Answer("lose-a-cloud", new("", ["{at: 1s, inject: crash, mode: one}"]))
        );
        AssertRefused("no search", Answer("lose-a-cloud", new("", []) { Action = RerunAction.Vary }));
    }

    [Fact]
    public void A_refusal_names_the_path_of_the_setting_that_a_change_contradicts()
    {
        Rerun rerun = Answer(
            "lose-a-cloud",
            new("", []) { Changes = [new("components.edge.health.every", "500ms")] }
        );

        AssertRefused("'timeout' must be at most 'every'", rerun);
        Assert.Equal("components.edge.health.timeout", rerun.RefusedPath);
    }

    private static void AssertRefused(string reason, Rerun rerun)
    {
        Assert.Equal((null, null), (rerun.Playback, rerun.Scenario));
        Assert.Contains(reason, Assert.Single(rerun.Problems));
    }

    private static Rerun Answer(string name, RerunRequest request)
    {
        OfferedExercise page = ExerciseWhatIf.Pages.Single(one => one.Name == name);
        request = request with { Scenario = page.Start().Runs[0].Written, Exercise = name };
        return WhatIf.Run(Laboratory.Create(), request, _ => { }, () => false);
    }

    private static string[] PathsIn(string settings) =>
        [
            .. JsonElement
                .Parse(settings)
                .EnumerateArray()
                .Select(setting => setting.GetProperty("path").GetString()!),
        ];

    private static IEnumerable<(string Path, string Value)> LeavesOf(YamlNode node, string path) =>
        node is YamlMap map
            ? map.Entries.SelectMany(entry =>
                LeavesOf(entry.Value, $"{path}.{entry.Key.Text}".TrimStart('.'))
            )
            : [(path, ResolvedYamlWriter.Write(node).TrimEnd())];
}
