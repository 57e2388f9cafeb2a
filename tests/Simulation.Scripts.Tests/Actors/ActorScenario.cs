using Simulation.Catalogue;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Scripts.Tests.Actors;

/// <summary>Builds and runs the scenarios of classes.</summary>
internal static class ActorScenario
{
    /// <summary>The methods of a register that each replica keeps to itself.</summary>
    public const string Local =
        "rows = {}; get(key) { return this.rows[key]; } put(key, value) { this.rows[key] = value; }";

    /// <summary>Returns a scenario whose class has its members on line 3, from column 3.</summary>
    public static string Of(
        string members,
        string load = "kind: register",
        string rest = "",
        int replicas = 3
    ) =>
        $$"""
            script: |
              export class Mine {
              {{members}}
              }
            scenario: v1
            name: mine
            duration: 3s
            topology: {regions: {lab: {nodes: [a, b, c]} } }
            workload: [{name: load, target: store, clients: 3, rate: 20/s, keys: {count: 2}, {{load}} }]
            components:
              store: {kind: actors, run: Mine, replicas: {{replicas}} }
            {{rest}}
            """;

    public static string Read(string name) =>
        File.ReadAllText(Repository.PathOf("tests", "data", "actors", name + ".yaml"));

    public static RunResult Run(string text, params string[] sets) =>
        TestScenario.Run(TestScenario.Load(text, sets).Single());

    public static string Verdicts(RunResult run) =>
        string.Join(' ', run.Expectations.Select(one => one.Judgement));

    /// <summary>Returns the trial that a swarm draws for a seed.</summary>
    public static ScenarioCell SwarmTrial(string text, int seed, params string[] sets) =>
        ScenarioLoader
            .Load(
                "test.yaml",
                text,
                new LoadOptions
                {
                    Kinds = LabCatalog.Kinds,
                    ReadFile = _ => null,
                    Sets = sets,
                    Seed = (ulong)seed,
                    IsSwarm = true,
                }
            )
            .Cells.Single();

    /// <summary>
    /// Returns a failing trial among the seeds, and fails the test if there is none. Tries the recorded
    /// <paramref name="witness"/> first, and searches the other seeds only if it no longer fails.
    /// </summary>
    public static ScenarioCell FindFailure(
        string text,
        IEnumerable<int> seeds,
        int witness,
        params string[] sets
    )
    {
        ScenarioCell? found = seeds
            .OrderBy(seed => seed != witness)
            .Select(seed => SwarmTrial(text, seed, sets))
            .FirstOrDefault(Fails);
        Assert.NotNull(found);
        if (found.Seed != (ulong)witness)
        {
            TestContext.Current.AddWarning(
                $"replace the witness {witness} with {found.Seed} to avoid the search"
            );
        }

        return found;
    }

    public static bool Fails(ScenarioCell cell) =>
        TestScenario.RunWithNamedModels(cell).Expectations[0].Judgement == Judgement.Failed;

    /// <summary>Asserts that no trial fails, and that faults leave few of them without evidence.</summary>
    public static void AssertSwarmHolds(string text)
    {
        (ulong Seed, ExpectationOutcome Check)[] trials =
        [
            .. TestScale
                .Seeds(200)
                .Select(seed => SwarmTrial(text, seed))
                .Select(cell => (cell.Seed, TestScenario.RunWithNamedModels(cell).Expectations[0])),
        ];
        Assert.Empty(
            trials
                .Where(one => one.Check is { Judgement: not Judgement.Held, LacksEvidence: false })
                .Select(one => $"{one.Seed}: {one.Check.Because}")
        );
        Assert.InRange(trials.Count(one => one.Check.LacksEvidence), 0, trials.Length / 20);
    }
}
