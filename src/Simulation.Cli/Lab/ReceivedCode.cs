using Simulation.Experiments.Lab;
using Simulation.Reports;
using Simulation.Reports.Files;

namespace Simulation.Cli.Lab;

/// <summary>Recognizes the programs that came with a stored result, which someone else may have sent.</summary>
internal static class ReceivedCode
{
    /// <summary>Returns whether a file lies in a stored scenario's results, and the user has not named it.</summary>
    public static bool Includes(ScenarioSource source, string file) =>
        Path.GetFileName(source.Path) is StoredResult.ScenarioFile or ResultsFolder.WrittenFile
        && IsWithin(file, ResultsOf(source.Path))
        && !source.CodeFolders.Concat(source.Extensions).Any(named => IsWithin(file, named));

    /// <summary>
    /// Returns the root of <c>ROOT/SCENARIO/ID</c>, or as much of it as does not contain the current folder, which
    /// is the user's own project.
    /// </summary>
    private static string ResultsOf(string scenario)
    {
        DirectoryInfo folder = Directory.GetParent(NativeFiles.RealPathOf(scenario))!;
        int levels = folder.Parent?.Name == "runs" ? 4 : 2;
        while (levels-- > 0 && folder.Parent is { } parent && !HoldsOwnWork(parent, levels))
        {
            folder = parent;
        }

        return folder.FullName;
    }

    /// <summary>A user who works inside the results is still in the results.</summary>
    private static bool HoldsOwnWork(DirectoryInfo folder, int levels) =>
        !folder
            .FullName.Split(Path.DirectorySeparatorChar)
            .TakeLast(levels + 1)
            .Contains(PrintedCommand.DefaultRoot)
        && IsWithin(Directory.GetCurrentDirectory(), folder.FullName);

    private static bool IsWithin(string path, string folder)
    {
        static bool Has(string outer, string inner) =>
            Path.Join(inner, "/").StartsWith(Path.Join(outer, "/"), StringComparison.Ordinal);
        return Has(Path.GetFullPath(folder), Path.GetFullPath(path))
            || Has(NativeFiles.RealPathOf(folder), NativeFiles.RealPathOf(path));
    }
}
