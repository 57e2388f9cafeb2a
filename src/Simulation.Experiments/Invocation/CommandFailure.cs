using Simulation.Reports;
using Simulation.Reports.Files;

namespace Simulation.Experiments.Invocation;

/// <summary>An error that ends a command and is not a bug. Its message is shown to the user.</summary>
internal sealed class CommandFailure(ExitCode exit, string message) : Exception(message)
{
    /// <summary>The process exit code.</summary>
    public ExitCode Exit { get; } = exit;

    /// <summary>The path of the scenario's setting that was refused, or null if the error has none.</summary>
    internal string? ScenarioPath { get; init; }

    /// <summary>
    /// Returns the error for a missing file, suggesting a bundled scenario with a similar name.
    /// </summary>
    public static CommandFailure Missing(string path)
    {
        string? meant = Likeness.Nearest(Path.GetFileNameWithoutExtension(path), BundledScenarios.Names);
        return new(
            ExitCode.NoSuchFile,
            Directory.Exists(path) ? $"{path} is a folder, not a file"
                : meant is null ? $"no such file: {path}"
                : $"no such file: {path}; did you mean the bundled scenario {meant}?"
        );
    }

    /// <summary>Writes a file atomically, or throws a <see cref="CommandFailure"/> with the reason.</summary>
    public static void Write(string path, string text)
    {
        try
        {
            AtomicFiles.Write((path, text));
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.CannotWrite, $"cannot write {path}: {refused.Message}");
        }
    }

    /// <summary>Reads a file, or throws a <see cref="CommandFailure"/> with the reason.</summary>
    public static string Read(string path) => Try(path, File.ReadAllText);

    /// <summary>Opens a file for reading, or throws a <see cref="CommandFailure"/> with the reason.</summary>
    public static FileStream Open(string path) => Try(path, File.OpenRead);

    /// <summary>Calls a function that writes to a folder, or throws a <see cref="CommandFailure"/>.</summary>
    internal static T WriteTo<T>(string folder, Func<T> write)
    {
        try
        {
            return write();
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.CannotWrite, $"cannot write to {folder}: {refused.Message}");
        }
    }

    private static T Try<T>(string path, Func<string, T> read)
    {
        try
        {
            return read(path);
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            throw Missing(path);
        }
        catch (UnauthorizedAccessException) when (Directory.Exists(path))
        {
            throw Missing(path);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailure(ExitCode.NoSuchFile, $"cannot read {path}: {refused.Message}");
        }
    }
}
