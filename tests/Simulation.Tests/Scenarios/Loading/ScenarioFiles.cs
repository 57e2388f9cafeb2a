using System.Text;
using Simulation.Catalogue;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Loading;

/// <summary>The valid and the deliberately broken scenario files in the repository.</summary>
internal static class ScenarioFiles
{
    /// <summary>All files in <c>scenarios</c>, as sorted paths relative to the repository root.</summary>
    public static IReadOnlyList<string> Valid { get; } = YamlFilesIn(Repository.PathOf("scenarios"));

    /// <summary>
    /// All scenario files in <c>tests/data/broken</c>, without the files that others include.
    /// </summary>
    public static IReadOnlyList<string> Broken { get; } =
    [
        .. YamlFilesIn(Repository.PathOf("tests", "data", "broken"))
            .Where(file => !file.Contains("/parts/", StringComparison.Ordinal)),
    ];

    /// <summary>Reads a file as simlab does, turning invalid UTF-8 into replacement characters.</summary>
    public static string Text(string file) =>
        File.ReadAllText(Repository.PathOf(file.Split('/')), Encoding.UTF8);

    /// <summary>Loads text as if it were the content of the given file.</summary>
    public static LoadResult Load(string file, string text) =>
        ScenarioLoader.Load(file, text, new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = TextOrNull });

    /// <summary>Returns the text of a file, or null if it does not exist.</summary>
    public static string? TextOrNull(string file) =>
        File.Exists(Repository.PathOf(file.Split('/'))) ? Text(file) : null;

    private static IReadOnlyList<string> YamlFilesIn(string folder) =>
        [
            .. Directory
                .EnumerateFiles(folder, "*.yaml", SearchOption.AllDirectories)
                .Select(file => Path.GetRelativePath(Repository.Root, file).Replace('\\', '/'))
                .Order(StringComparer.Ordinal),
        ];
}
