using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;

namespace Simulation.Cli.Output;

/// <summary>Converts I/O errors during writing into a <see cref="CommandFailure"/>.</summary>
internal static class FileOutput
{
    /// <summary>Calls a function that writes to a folder.</summary>
    /// <exception cref="CommandFailure">The write failed.</exception>
    public static T WriteTo<T>(string folder, Func<T> write) => CommandFailure.WriteTo(folder, write);

    /// <inheritdoc cref="WriteTo{T}"/>
    public static void WriteTo(string folder, Action write) => WriteTo(folder, () =>
        {
            write();
            return 0;
        });

    /// <summary>Writes text to a file, or to standard output if the path is <c>-</c>.</summary>
    /// <returns>True if a file was written.</returns>
    /// <exception cref="CommandFailure">The write failed.</exception>
    public static bool WriteFile(Shell shell, string path, string text)
    {
        if (path == "-")
        {
            shell.Out.Write(text);
            return false;
        }

        CommandFailure.Write(path, text);
        return true;
    }
}
