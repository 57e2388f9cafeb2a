using System.ComponentModel;
using System.Diagnostics;
using Simulation.Real.Adapters;

namespace Simulation.Real.Guarding;

/// <summary>Runs short-lived external commands.</summary>
internal static class ExternalCommand
{
    private static readonly TimeSpan CommandTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Runs a command and returns its trimmed standard output.</summary>
    /// <param name="key">The key of <c>real:</c> at which a failure is reported.</param>
    /// <param name="arguments">The program and its arguments, which are not interpreted by a shell.</param>
    /// <param name="input">The standard input.</param>
    /// <param name="folder">The working directory, or an empty string for the current one.</param>
    /// <param name="returnsAllOutput">Whether to ignore the exit code and also return the standard error.</param>
    /// <exception cref="RealSystemException">The program is missing, fails or times out.</exception>
    public static async Task<string> Run(
        string key,
        IReadOnlyList<string> arguments,
        string input = "",
        string folder = "",
        bool returnsAllOutput = false
    )
    {
        using Process process = new();
        process.StartInfo = new ProcessStartInfo(arguments[0], arguments.Skip(1))
        {
            UseShellExecute = false,
            WorkingDirectory = folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        string command = string.Join(' ', arguments.Skip(1).Prepend(Path.GetFileName(arguments[0])));
        try
        {
            process.Start();
            Task<(string, string)> outputs = process.ReadAllTextAsync();
            await Task.WhenAll(WriteInput(process, input), process.WaitForExitAsync())
                .WaitAsync(CommandTimeout);
            (string output, string errors) = await outputs;
            if (returnsAllOutput)
            {
                return (output + errors).Trim();
            }

            return process.ExitCode == 0
                ? output.Trim()
                : throw new RealSystemException(key, $"'{command}' failed: {errors.Trim()}");
        }
        catch (Exception failure) when (failure is Win32Exception or IOException)
        {
            throw new RealSystemException(key, $"cannot run '{command}': {failure.Message}");
        }
        catch (TimeoutException)
        {
            process.Kill(entireProcessTree: true);
            throw new RealSystemException(
                key,
                $"'{command}' timed out after {CommandTimeout.TotalSeconds} s"
            );
        }
    }

    private static async Task WriteInput(Process process, string input)
    {
        try
        {
            await using StreamWriter writer = process.StandardInput;
            await writer.WriteAsync(input);
        }
        catch (IOException)
        {
            // The command has already exited. Its exit code and error output explain why.
        }
    }
}
