using System.Security.Cryptography;
using System.Text;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Evidence;
using Simulation.Scenarios.Search;

namespace Simulation.Experiments.Sweeps;

/// <summary>
/// The trials of a sweep: every matrix cell under every seed, ordered by seed and then by cell.
/// </summary>
/// <param name="Name">The scenario's name.</param>
/// <param name="Cells">The matrix values of each cell.</param>
/// <param name="Brief">The specification that workers need to run a trial.</param>
/// <param name="Options">The user's overrides as command-line arguments.</param>
internal sealed record SweepPlan(
    string Name,
    IReadOnlyList<IReadOnlyList<CellValue>> Cells,
    SeedRange Seeds,
    SweepBrief Brief,
    IReadOnlyList<string> Options
)
{
    /// <summary>The campaign id: a hash of the seeds and of every input that affects the results.</summary>
    public string Id { get; } =
        Convert.ToHexStringLower(
            SHA256.HashData(
                Encoding.UTF8.GetBytes(
                    $"{Seeds}\n{(Brief with { TrialMilliseconds = 0, TrialMebibytes = 0 }).Write()}"
                )
            )
        )[..12];

    /// <summary>Whether any cell of the scenario has an expectation.</summary>
    public bool HasExpectations { get; init; } = true;

    /// <summary>The number of trials.</summary>
    public int Trials => Brief.Draws?.Length ?? Cells.Count * Seeds.Count;

    /// <summary>Returns the plan for one generation of a guided sweep.</summary>
    public SweepPlan WithDraws(IReadOnlyList<TrialDraw> draws) =>
        new(Name, Cells, Seeds, Brief with { Draws = [.. draws] }, Options)
        {
            HasExpectations = HasExpectations,
        };

    /// <summary>Returns a trial's seed and mutations, such as <c>17+3+1</c>.</summary>
    public string DrawOf(int trial) =>
        new TrialDraw(Brief.CellOf(trial), Brief.SeedOf(trial), Brief.MutationsOf(trial)).ToString();

    /// <summary>Returns the label of a trial's cell, such as <c>protocol=raft cut=20s</c>.</summary>
    public string LabelOf(int trial) => string.Join(' ', SettingsOf(trial));

    /// <summary>
    /// Returns a command that reproduces a trial, such as <c>simlab run swarm.yaml --seed 17 --swarm</c>.
    /// </summary>
    public string CommandFor(string verb, int trial, params string[] options)
    {
        string[] sets = SettingsOf(trial);
        return PrintedCommand.Of([
            verb,
            Brief.File,
            "--seed",
            $"{Brief.SeedOf(trial)}",
            .. Brief.Source(trial).SwarmArguments,
            .. sets.SelectMany(set => PrintedCommand.Option("--set", set)),
            .. Options.Where(option => !sets.Any(set => option == $"--set={set}")),
            .. options,
        ]);
    }

    /// <summary>Creates the plan for a scenario that was loaded with the first seed.</summary>
    public static SweepPlan Of(
        ScenarioSource source,
        LoadedScenario scenario,
        SeedRange seeds,
        TrialLimits limits,
        bool isGuided
    )
    {
        IReadOnlyList<CellValue>[] cells = CellsOf(scenario);
        var spec = new SweepBrief(
            SimlabExecutable.Version,
            source.Path,
            [.. source.Sets],
            source.ParamsPath,
            new(scenario.Texts.ToDictionary(), StringComparer.Ordinal),
            seeds.First,
            cells.Length
        )
        {
            TrialMilliseconds = (long)limits.Time.TotalMilliseconds,
            TrialMebibytes = limits.Mebibytes,
            IsSwarm = source.IsSwarm,
            IsGuided = isGuided,
            Extensions = source.Extensions.Count == 0 ? null : [.. source.Extensions],
            ExtensionHashes = scenario.NamesUserCode ? [.. scenario.ExtensionHashes] : null,
        }.WithoutSecrets();
        return new SweepPlan(scenario.Name, cells, seeds, spec, OptionsOf(spec))
        {
            HasExpectations = scenario.Runs.Any(run =>
                run.Scenario
                    is not { Expectations.Count: 0, Reached.Count: 0, LivenessLine: 0, HasPrograms: false }
                || run.Scenario.Options.Check.Any(RequiredModels.RequiresAny)
            ),
        };
    }

    /// <summary>Returns the plan of a stored sweep, for describing its trials. The plan has no name.</summary>
    public static SweepPlan OfStored(SweepBrief spec, IReadOnlyList<IReadOnlyList<CellValue>> cells) =>
        new("", cells, new SeedRange(spec.FirstSeed, spec.FirstSeed), spec, OptionsOf(spec));

    /// <summary>Returns the matrix cells of a stored sweep, or null if its scenario cannot be loaded.</summary>
    public static IReadOnlyList<IReadOnlyList<CellValue>>? CellsOf(SweepBrief spec, ILaboratory laboratory)
    {
        LoadedScenario scenario = laboratory.Load(
            spec.Source(0) with
            {
                // Loading only parses a script.
                AllowsScripts = true,
                Seed = spec.FirstSeed,
                Mutations = [],
            }
        );
        return scenario.ProblemCount > 0 || scenario.Runs.Count != spec.Cells ? null : CellsOf(scenario);
    }

    private static string[] OptionsOf(SweepBrief spec) =>
        [.. ScenarioSource.ToArguments(spec.Sets, spec.Params, spec.Extensions ?? [])];

    private static IReadOnlyList<CellValue>[] CellsOf(LoadedScenario scenario) =>
        [.. scenario.Runs.Select(run => run.Cell)];

    private string[] SettingsOf(int trial) =>
        [.. Cells[Brief.CellOf(trial)].Select(value => $"{value.Key}={value.Value}")];
}
