using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Reports.Designs;

namespace Simulation.Experiments.Comparisons;

/// <summary>An argument of <c>simlab compare</c> that is a scenario file.</summary>
/// <param name="Index">Its position among all arguments.</param>
internal sealed record ScenarioFile(int Index, ScenarioSource Source, LoadedScenario Scenario)
{
    /// <summary>The name among other files.</summary>
    public string Label { get; init; } = Source.Path;

    /// <summary>Labels files without their folders and extensions, if that leaves them distinct.</summary>
    public static List<ScenarioFile> WithShortLabels(List<ScenarioFile> files)
    {
        List<ScenarioFile> labelled = files.ConvertAll(file =>
            file with
            {
                Label = Path.GetFileNameWithoutExtension(file.Label),
            }
        );
        return labelled.DistinctBy(file => file.Label, StringComparer.Ordinal).Count() == files.Count
            ? labelled
            : files;
    }

    /// <summary>Describes the file's designs, optionally with its name as their first matrix value.</summary>
    public IEnumerable<BuiltDesign> Describe(bool isNamed) =>
        BuiltSystems
            .Of(Scenario.Runs)
            .Select(design => isNamed ? design with { Cell = [new("file", Label), .. design.Cell] } : design);

    /// <summary>The matrix keys that have several values.</summary>
    public string[] VariedKeys =>
        [
            .. Scenario
                .Runs.SelectMany(run => run.Cell)
                .Distinct()
                .GroupBy(value => value.Key)
                .Where(values => values.Count() > 1)
                .Select(values => values.Key),
        ];

    /// <summary>Returns the only matrix key of the file that has several values.</summary>
    public string FindOnlyVariedKey()
    {
        string[] keys = VariedKeys;
        return keys.Length == 1
            ? keys[0]
            : throw new CommandFailure(
                ExitCode.WrongCommand,
                keys.Length == 0
                    ? $"{Source.Path} has one design only; add a matrix, or name a second file to compare it with"
                    : $"{Source.Path} has several matrix keys; choose one: --by {string.Join(" or --by ", keys)}"
            );
    }
}
