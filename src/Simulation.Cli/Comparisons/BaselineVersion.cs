using System.CommandLine;
using Simulation.Experiments.Comparisons;
using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Reports.Files;
using Simulation.Results.Running;

namespace Simulation.Cli.Comparisons;

/// <summary>
/// Finds stored results that other models wrote. Their seeds took other courses, so a gate would mistake chance and
/// corrected models for a change in the user's design.
/// </summary>
internal static class BaselineVersion
{
    /// <summary>Returns why the inputs are not comparable, or null if the same models ran them all.</summary>
    public static string? FindMismatch(IReadOnlyList<ComparedInput> inputs)
    {
        static bool AreSame<T>(IEnumerable<T> values) => values.Distinct().ToList() is [not null];
        if (
            inputs.Count == 1
            || AreSame(inputs.Select(input => input.Models))
            || AreSame(
                inputs.Select(input => input.IsStored ? StoredOrigin.Of(FolderOf(input)).Version : null)
            )
        )
        {
            return null;
        }

        IEnumerable<string> outdated =
            from input in inputs
            where input.Models != ModelVersion.Current
            select $"{input.Name} has {(input.Models is { } version ? $"version {version}" : "an unknown version")}";
        return $"the models of this simlab have version {ModelVersion.Current}, but {Prose.List(outdated)}, "
            + "so differences may come from simlab";
    }

    /// <summary>Returns the commands that record the outdated results again.</summary>
    public static string Advice(ParseResult parsed, IReadOnlyList<ComparedInput> inputs) =>
        "Record the baseline again, from the scenario as you last accepted it:"
        + string.Concat(
            from input in inputs
            where input.Models != ModelVersion.Current
            select $"\n  {RecordCommand(parsed, input, inputs.FirstOrDefault(one => !one.IsStored)?.Name)}"
        );

    private static string RecordCommand(ParseResult parsed, ComparedInput stored, string? scenario)
    {
        ulong[] seeds = [.. stored.Runs.Select(run => run.Seed).Distinct().Order()];
        bool isRange = seeds[^1] - seeds[0] == (ulong)seeds.Length - 1;
        IEnumerable<string> flags =
            from flag in (string[])["--set", "--params", "--extension"]
            from value in parsed.GetResult(flag)?.Tokens ?? []
            from word in (string[])[flag, value.Value]
            select word;
        string run = PrintedCommand.Of([
            "run",
            scenario ?? "FILE",
            .. flags,
            .. isRange ? ["--seeds", $"{seeds[0]}..{seeds[^1]}"] : (string[])[],
        ]);

        // Only a copy is replaced. A file in a folder of results belongs to the run that wrote it.
        bool isCopy = stored.Name == stored.ResultPath && StoredOrigin.Of(FolderOf(stored)).Version is null;
        return isCopy
            ? $"{run} --events none -o json > {PrintedCommand.Arguments(stored.Name)}"
            : run + OutFlagOf(stored);
    }

    /// <summary>Returns the flag that moves the link to the latest run which the baseline's path uses.</summary>
    private static string OutFlagOf(ComparedInput stored)
    {
        string[] parts = stored.Name.Split('/', '\\');
        string root = string.Join('/', parts.Take(Array.LastIndexOf(parts, LatestLink.Name) - 1));
        return root is "" or "results" ? "" : $" --out {PrintedCommand.Arguments(root)}";
    }

    private static string FolderOf(ComparedInput stored) => Path.GetDirectoryName(stored.ResultPath)!;
}
