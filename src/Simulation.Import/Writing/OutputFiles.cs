using System.Globalization;
using System.Text.RegularExpressions;
using Simulation.Import.Input;

namespace Simulation.Import.Writing;

/// <summary>
/// The files of an import. The scenario's last line has checksums, which reveal edits to it or its tables.
/// </summary>
/// <param name="folder">The output folder, or an empty string for the current one.</param>
/// <param name="name">The scenario's name.</param>
/// <param name="writeAll">Writes either all of the given files or none.</param>
internal sealed partial class OutputFiles(
    string folder,
    string name,
    Action<IReadOnlyList<(string Path, string Text)>> writeAll
)
{
    public string ScenarioPath => Path.Combine(folder, name + ".yaml");

    public string FactsPath => Path.Combine(folder, name + ".facts.yaml");

    public string TablesPath => Path.Combine(folder, name);

    /// <summary>
    /// Returns the existing file that an import did not write in this form, or null if there is none.
    /// </summary>
    /// <param name="newTables">The relative paths of the tables that are about to be written.</param>
    public string? FindEdited(IEnumerable<string> newTables)
    {
        string text = ReadScenario();
        Match checksums = ChecksumLine().Match(text);
        if (
            File.Exists(ScenarioPath)
            && (!checksums.Success || checksums.Groups["text"].Value != Checksum(text[..checksums.Index]))
        )
        {
            return ScenarioPath;
        }

        // A deleted table hides whether the others were edited, so they count as edited unless all are gone.
        string[] owned = TablesIn(text);
        string[] present = [.. owned.Select(Resolve).Where(File.Exists)];
        return
            present.Length > 0
            && checksums.Groups["tables"].Value != Checksum(string.Concat(present.Select(File.ReadAllText)))
            ? Path.Combine(TablesPath, "*.csv")
            : newTables
                .Except(owned, StringComparer.Ordinal)
                .Select(Resolve)
                .FirstOrDefault(path => File.Exists(path) && !IsTable(path));
    }

    /// <summary>
    /// Writes the scenario and its tables, and deletes the tables that only the previous scenario used.
    /// </summary>
    public void Write(ScenarioDraft draft)
    {
        string previous = ReadScenario();
        Directory.CreateDirectory(
            Path.GetFullPath(draft.Tables.Count > 0 ? TablesPath : Path.Combine(folder, "."))
        );
        string text = draft.Text.ToString();
        string checksums = $"{Checksum(text)} {Checksum(string.Concat(draft.Tables.Values))}";
        writeAll([
            .. draft.Tables.Select(table => (Resolve(table.Key), table.Value)),
            (ScenarioPath, $"{text}# Checksums, to detect edits: {checksums}\n"),
        ]);
        if (ChecksumLine().IsMatch(previous))
        {
            TablesIn(previous)
                .Except(draft.Tables.Keys, StringComparer.Ordinal)
                .Select(Resolve)
                .Where(File.Exists)
                .ToList()
                .ForEach(File.Delete);
        }
    }

    /// <summary>Creates the facts file unless it exists, and returns whether it did.</summary>
    public bool CreateFacts(string text)
    {
        if (File.Exists(FactsPath))
        {
            return false;
        }

        writeAll([(FactsPath, text)]);
        return true;
    }

    private static string Checksum(string text) =>
        StableHash.Of(text.ReplaceLineEndings("\n")).ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>
    /// Returns whether a file has the form of a table, as one does that a deleted scenario left behind.
    /// </summary>
    private static bool IsTable(string path) => File.ReadLines(path).All(TableLine().IsMatch);

    private string ReadScenario() =>
        File.Exists(ScenarioPath) ? File.ReadAllText(ScenarioPath).ReplaceLineEndings("\n") : "";

    private string Resolve(string table) => Path.Combine(folder, table);

    private string[] TablesIn(string scenario) =>
        [
            .. TableReference()
                .Matches(scenario)
                .Select(match => match.Groups["path"].Value)
                .Where(path => path.StartsWith(name + "/", StringComparison.Ordinal))
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];

    [GeneratedRegex(
        @"^# Checksums, to detect edits: (?<text>\w+) (?<tables>\w+)\s*\z",
        RegexOptions.Multiline
    )]
    private static partial Regex ChecksumLine();

    [GeneratedRegex(
        @"(?:service-time|store-time|delay): \{empirical: (?<path>[a-z0-9-]+/[a-z0-9.-]+\.csv)\}"
    )]
    private static partial Regex TableReference();

    [GeneratedRegex("^[0-9.]+(?:us|ms|s)$")]
    private static partial Regex TableLine();
}
