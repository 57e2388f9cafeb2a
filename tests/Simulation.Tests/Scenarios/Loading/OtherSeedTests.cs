using Simulation.Catalogue;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Loading;

/// <summary>Tests reseeding a loaded scenario, which lets a sweep parse the file only once.</summary>
public sealed class OtherSeedTests
{
    [Fact]
    public void Reseeding_a_cell_equals_loading_it_with_that_seed()
    {
        string text = File.ReadAllText(
            Repository.PathOf("scenarios", "negative", "stale-follower-read.yaml")
        );
        ScenarioCell first = Load(text, 1);
        ScenarioCell read = Load(text, 2);

        ScenarioCell moved = first.Under(2)!;

        Assert.Equal(read.Resolved, moved.Resolved);
        Assert.NotEqual(first.Resolved, moved.Resolved);
        RunResult expected = TestScenario.Run(read);
        RunResult actual = TestScenario.Run(moved);
        Assert.Equal(
            (expected.Id, expected.Seed, expected.Fingerprint),
            (actual.Id, actual.Seed, actual.Fingerprint)
        );
    }

    [Fact]
    public void A_swarm_scenario_cannot_be_reseeded_without_reloading()
    {
        string text = File.ReadAllText(Repository.PathOf("scenarios", "swarm.yaml"));

        Assert.Null(Load(text, 1).Under(2));
    }

    private static ScenarioCell Load(string text, ulong seed) =>
        ScenarioLoader
            .Load(
                "test.yaml",
                text,
                new LoadOptions
                {
                    Kinds = LabCatalog.Kinds,
                    ReadFile = _ => null,
                    Seed = seed,
                }
            )
            .Cells[0];
}
