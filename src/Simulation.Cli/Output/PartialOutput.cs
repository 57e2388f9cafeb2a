using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Reports;
using Simulation.Reports.Files;

namespace Simulation.Cli.Output;

/// <summary>
/// Keeps the output of a stopped command from replacing a complete file. The output goes beside that file instead,
/// such as to <c>report.partial.html</c>.
/// </summary>
internal static class PartialOutput
{
    /// <summary>The comment that ends a partial file, so that another partial file may replace it.</summary>
    private const string Marker = "simlab was stopped, so this file is a partial result.";

    /// <summary>The last line of a partial scenario.</summary>
    public const string ScenarioMarker = $"# {Marker}\n";

    /// <summary>Writes an HTML page, and returns its path.</summary>
    /// <exception cref="CommandFailure">The write failed.</exception>
    public static string WritePage(Shell shell, string path, string html, bool isPartial) =>
        Write(shell, path, html, isPartial ? $"<!-- {Marker} -->\n" : null);

    /// <summary>Writes a scenario file, and returns its path.</summary>
    /// <exception cref="CommandFailure">The write failed.</exception>
    public static string WriteScenario(Shell shell, string path, string yaml, bool isPartial) =>
        Write(shell, path, yaml, isPartial ? ScenarioMarker : null);

    /// <summary>Returns the path for a partial result, and prints it if it is not the usual one.</summary>
    /// <param name="isComplete">Returns whether the text of an existing file is a complete result.</param>
    public static string ChoosePath(Shell shell, string path, Func<string, bool> isComplete)
    {
        if (path == "-" || !AtomicFiles.HasContent(path) || !isComplete(File.ReadAllText(path)))
        {
            return path;
        }

        shell.Say($"simlab: {path} keeps the earlier result; the partial one goes to {PathBeside(path)}");
        return PathBeside(path);
    }

    /// <summary>Returns the path of the partial result beside a complete one.</summary>
    public static string PathBeside(string path) =>
        Path.Join(
            Path.GetDirectoryName(path),
            FileName.Within(Path.GetFileNameWithoutExtension(path), ".partial" + Path.GetExtension(path))
        );

    private static string Write(Shell shell, string path, string text, string? comment)
    {
        string target = comment is null
            ? path
            : FileOutput.WriteTo(path, () =>
                ChoosePath(shell, path, old => !old.EndsWith(comment, StringComparison.Ordinal))
            );
        FileOutput.WriteFile(shell, target, text + comment);
        return target;
    }
}
