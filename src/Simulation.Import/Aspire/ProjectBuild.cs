using System.Text.RegularExpressions;

namespace Simulation.Import.Aspire;

/// <summary>Finds the build of a project without MSBuild, which would run the project's code.</summary>
internal static partial class ProjectBuild
{
    private const string Suffix = ".runtimeconfig.json";

    private static readonly EnumerationOptions Search = new()
    {
        RecurseSubdirectories = true,
        MaxRecursionDepth = 4,
    };

    /// <summary>Returns the newest main assembly below <c>bin</c> or <c>artifacts/bin</c>, or null.</summary>
    public static string? Find(string project)
    {
        string stem = Path.GetFileNameWithoutExtension(project);
        string text = new FileInfo(project) is { Exists: true, Length: > 0 } ? File.ReadAllText(project) : "";
        string name = AssemblyName().Match(text) is { Success: true } match
            ? match.Groups["name"].Value.Trim()
            : stem;
        List<string> outputs = [Path.Join(Path.GetDirectoryName(project), "bin")];
        for (string? folder = project; (folder = Path.GetDirectoryName(folder)) is not null; )
        {
            outputs.Add(Path.Join(folder, "artifacts", "bin", stem));
        }

        return outputs
            .Where(Directory.Exists)
            .SelectMany(folder => Directory.EnumerateFiles(folder, name + Suffix, Search))
            .Select(file => file[..^Suffix.Length] + ".dll")
            .Where(File.Exists)
            .OrderByDescending(File.GetLastWriteTimeUtc)
            .ThenBy(file => file, StringComparer.Ordinal)
            .FirstOrDefault();
    }

    [GeneratedRegex(@"<AssemblyName>(?<name>[\w. -]+)</AssemblyName>")]
    private static partial Regex AssemblyName();
}
