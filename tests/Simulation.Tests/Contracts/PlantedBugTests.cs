using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>Checks that each negative scenario fails with its planted bug and passes without it.</summary>
public sealed partial class PlantedBugTests
{
    /// <summary>The failing run of each file, which two tests examine.</summary>
    private static readonly ConcurrentDictionary<string, RunResult> Runs = new(StringComparer.Ordinal);

    public static TheoryData<string> Planted =>
        [
            .. Directory
                .GetFiles(Repository.PathOf("scenarios", "negative"), "*.yaml")
                .Select(file => Path.GetFileName(file)!)
                .Where(file => !file.StartsWith("database-", StringComparison.Ordinal))
                .Order(StringComparer.Ordinal),
        ];

    public static TheoryData<string> PlantedAgainstLinearizability =>
        [
            .. Planted
                .Select(row => row.Data)
                .Where(file => TextOf(file).Contains("is linearizable", StringComparison.Ordinal)),
        ];

    [SlowTheory]
    [Landing]
    [MemberData(nameof(Planted))]
    public void A_planted_bug_is_caught(string file)
    {
        RunResult result = RunWithPlant(file);

        Assert.Contains(result.Expectations, outcome => outcome.Judgement == Judgement.Failed);
        Assert.DoesNotContain(result.Expectations, outcome => outcome.Judgement == Judgement.Unknown);
    }

    [SlowTheory]
    [Landing]
    [MemberData(nameof(PlantedAgainstLinearizability))]
    public void A_linearizability_violation_has_an_explanation(string file)
    {
        RunResult result = RunWithPlant(file);

        ModelOutcome verdict = Assert.Single(result.Models, model => model.Model == "linearizable");
        Assert.Equal(Judgement.Failed, verdict.Judgement);
        Assert.Matches(
            "^client [0-9]+ (read .* (although client [0-9]+ (wrote|tried to write) |but no client ever "
                + "wrote )|changed .* too)",
            verdict.Because
        );
        Assert.InRange(verdict.Operations.Count, 1, 8);
    }

    [SlowTheory]
    [Landing]
    [MemberData(nameof(Planted))]
    public void The_scenario_passes_without_the_planted_bug(string file)
    {
        string text = TextOf(file);
        string healthy = WithoutPlant(text);
        Assert.NotEqual(text, healthy);

        RunResult result = TestScenario.Run(TestScenario.Load(healthy)[0]);

        Assert.All(result.Expectations, outcome =>
            Assert.Equal((outcome.That, Judgement.Held), (outcome.That, outcome.Judgement))
        );
    }

    private static RunResult RunWithPlant(string file) =>
        Runs.GetOrAdd(file, name =>
            TestScenario.Run(TestScenario.LoadFile(Path.Combine("negative", name))[0])
        );

    private static string TextOf(string file) =>
        File.ReadAllText(Repository.PathOf("scenarios", "negative", file));

    private static string WithoutPlant(string text) => PlantedOption().Replace(text, "");

    [GeneratedRegex("(planted: [a-z-]+|truncate-by: watermark|commit: before)(, )?")]
    private static partial Regex PlantedOption();
}
