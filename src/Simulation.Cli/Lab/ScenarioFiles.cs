using System.IO.Enumeration;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;

namespace Simulation.Cli.Lab;

/// <summary>Finds scenario files and reads their titles.</summary>
internal static class ScenarioFiles
{
    /// <summary>Returns the scenarios below a folder, sorted by path.</summary>
    public static List<CatalogueEntry> List(string folder) =>
        ReadEntries(FilesUnder(folder), new ScenarioFileReader(null));

    /// <summary>Returns the scenarios in a folder, then the bundled ones without an identical copy there.</summary>
    public static List<CatalogueEntry> ListWithBundled(string folder)
    {
        List<CatalogueEntry> files = List(folder);
        ScenarioFileReader reader = new(null);
        return
        [
            .. files,
            .. from name in BundledScenarios.Names
            let text = BundledScenarios.Find(name)!
            where
                !files.Exists(file =>
                    Path.GetFileNameWithoutExtension(file.Name) == name && reader.Read(file.Name) == text
                )
            select new CatalogueEntry("scenarios", name, ParseTitle(text.Split('\n'))),
        ];
    }

    /// <summary>
    /// Returns the scenarios in the current folder and below its <c>scenarios</c> folder, except links to files
    /// outside it. Other folders are skipped because they may hold results.
    /// </summary>
    public static List<CatalogueEntry> ListNearby()
    {
        string folder = Directory.GetCurrentDirectory();
        IEnumerable<string> names = Directory
            .EnumerateFiles(folder, "*.yaml")
            .Select(path => Path.GetFileName(path))
            .Order(StringComparer.Ordinal);
        return ReadEntries(names.Concat(FilesUnder("scenarios")), new ScenarioFileReader(folder));
    }

    /// <summary>Links to folders are not followed, because they may form a cycle.</summary>
    private static IEnumerable<string> FilesUnder(string folder) =>
        !Directory.Exists(folder)
            ? []
            : new FileSystemEnumerable<string>(
                folder,
                (ref entry) => entry.ToSpecifiedFullPath().Replace('\\', '/'),
                new EnumerationOptions
                {
                    RecurseSubdirectories = true,
                    AttributesToSkip = FileAttributes.None,
                }
            )
            {
                ShouldIncludePredicate = (ref entry) =>
                    !entry.IsDirectory && entry.FileName.EndsWith(".yaml", StringComparison.Ordinal),
                ShouldRecursePredicate = (ref entry) =>
                    !entry.Attributes.HasFlag(FileAttributes.ReparsePoint),
            }.Order(StringComparer.Ordinal);

    /// <summary>The files are not parsed as YAML, so that a broken one is listed too.</summary>
    private static List<CatalogueEntry> ReadEntries(IEnumerable<string> paths, ScenarioFileReader reader) =>
        [
            .. from path in paths
            let lines = (reader.Read(path) ?? "").Split('\n')
            where lines.Any(line => line.Split(':')[0] is "scenario" or "duration" or "designs")
            select new CatalogueEntry("scenarios", path, ParseTitle(lines)),
        ];

    /// <summary>Returns the value of the <c>title:</c> line, or an empty string.</summary>
    public static string ParseTitle(IEnumerable<string> lines)
    {
        const string Key = "title:";
        string? line = lines.FirstOrDefault(line => line.StartsWith(Key, StringComparison.Ordinal));
        return line is null ? "" : line[Key.Length..].Trim().Trim('"', '\'');
    }
}
