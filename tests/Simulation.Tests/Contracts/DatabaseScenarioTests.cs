using Simulation.Checkers;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>Checks that the transaction scenarios demonstrate what they claim.</summary>
public sealed class DatabaseScenarioTests
{
    /// <summary>Each file with the text that plants its bug and the text that fixes it.</summary>
    public static TheoryData<string, string, string> Planted =>
        new()
        {
            { "database-lost-update", ", planted: lost-update", "" },
            { "database-dirty-read", ", planted: dirty-read", "" },
            { "database-write-skew", "isolation: snapshot-isolation", "isolation: serializable" },
            { "database-long-fork", ", planted: local-snapshots", "" },
            { "database-unilateral-abort", "    planted: unilateral-abort\n", "" },
            { "database-lying-clocks", "uncertainty: 5ms", "uncertainty: 100ms" },
            { "database-trust-stale-maps", "    planted: trust-stale-maps\n", "" },
            { "database-abort-undetermined", "    planted: abort-undetermined\n", "" },
            { "database-forget-locks", "    planted: forget-locks\n", "" },
            { "database-forget-ownership", "    planted: forget-ownership\n", "" },
        };

    public static TheoryData<string> Levels =>
        [
            "read-uncommitted",
            "read-committed",
            "cursor-stability",
            "repeatable-read",
            "snapshot-isolation",
            "serializable",
            "strict-serializable",
        ];

    [SlowTheory]
    [MemberData(nameof(Planted))]
    public void A_planted_database_bug_is_caught_with_an_explanation(
        string file,
        string planted,
        string healthy
    )
    {
        string text = TextOf(file);
        Assert.Contains(planted, text, StringComparison.Ordinal);
        Assert.NotEqual(planted, healthy);

        RunResult result = TestScenario.RunWithNamedModels(TestScenario.Load(text)[0]);

        ModelOutcome verdict = Assert.Single(result.Models);
        Assert.Equal(Judgement.Failed, verdict.Judgement);
        Assert.False(string.IsNullOrEmpty(verdict.Because));
        AssertWhiteBoxAgrees(result);
    }

    [SlowTheory]
    [MemberData(nameof(Planted))]
    public void The_database_passes_without_the_planted_bug(string file, string planted, string healthy)
    {
        string text = TextOf(file).MustReplace(planted, healthy);

        AssertHolds(TestScenario.Load(text)[0]);
    }

    [SlowTheory]
    [MemberData(nameof(Levels))]
    public void Each_isolation_level_meets_its_guarantees(string level) =>
        AssertHolds(TestScenario.LoadFile("isolation-ladder.yaml", "isolation=" + level)[0]);

    private static string TextOf(string file) =>
        File.ReadAllText(Repository.PathOf("scenarios", "negative", file + ".yaml"));

    private static void AssertHolds(ScenarioCell cell)
    {
        RunResult result = TestScenario.Run(cell);

        AssertWhiteBoxAgrees(result);
        TestScenario.AssertHeld(result);
    }

    /// <summary>Asserts that the white-box check finds a violation whenever the black-box check does.</summary>
    private static void AssertWhiteBoxAgrees(RunResult result)
    {
        WhiteBoxOutcome[] outcomes = [.. result.Workloads.SelectMany(workload => workload.WhiteBox)];
        Assert.Equal(
            result.Models.Any(outcome => ConsistencyModels.Find(outcome.Model)!.Checker == "transactions"),
            outcomes.Length > 0
        );
        Assert.All(outcomes, outcome =>
            Assert.True(outcome.Breaches > 0 || outcome.Clients != Judgement.Failed, $"{outcome}")
        );
    }
}
