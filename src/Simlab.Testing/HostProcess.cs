using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;

namespace Simlab.Testing;

/// <summary>Runs the simulator in a child process, which ends as soon as its standard input is closed.</summary>
internal static class HostProcess
{
    /// <summary>The variables with which coverage tools and IDEs inject code that is not deterministic.</summary>
    private static readonly string[] InjectionVariables =
    [
        "CORECLR_ENABLE_PROFILING",
        "DOTNET_STARTUP_HOOKS",
    ];

    /// <summary>Allows one host at a time, because each starts a worker for every core.</summary>
    private static readonly SemaphoreSlim Turn = new(1);

    /// <summary>Runs a request to its end.</summary>
    /// <exception cref="SimulationException">The test did not pass.</exception>
    public static async Task Run(TestProject project, HostRequest request)
    {
        await Turn.WaitAsync().ConfigureAwait(false);
        try
        {
            using Process host = Start(project);
            Task<string> output = host.StandardOutput.ReadToEndAsync();
            Task<string> errors = ReadErrors(host.StandardError);
            using StreamWriter input = host.StandardInput;
            await Send(input, request).ConfigureAwait(false);
            await host.WaitForExitAsync().ConfigureAwait(false);
            string message = (await output.ConfigureAwait(false)).TrimEnd();
            string details = await errors.ConfigureAwait(false);
            if (host.ExitCode != 0)
            {
                throw new SimulationException(
                    message.Length > 0
                        ? message
                        : $"The simulator ended with exit code {host.ExitCode}.\n{details}"
                );
            }

            // Some test runners hide standard error, but show the console output of a test.
            Console.Write(details);
        }
        finally
        {
            Turn.Release();
        }
    }

    private static async Task Send(StreamWriter input, HostRequest request)
    {
        try
        {
            await input
                .BaseStream.WriteAsync(Encoding.UTF8.GetBytes(JsonSerializer.Serialize(request) + "\n"))
                .ConfigureAwait(false);
            await input.BaseStream.FlushAsync().ConfigureAwait(false);
        }
        catch (IOException)
        {
            // The host could not start, and its standard error has the reason.
        }
    }

    /// <summary>Collects the host's standard error, and shows it at once, before the test has ended.</summary>
    private static async Task<string> ReadErrors(StreamReader errors)
    {
        var text = new StringBuilder();
        using Stream terminal = Console.OpenStandardError();
        while (await errors.ReadLineAsync().ConfigureAwait(false) is { } line)
        {
            text.AppendLine(line);
            await terminal.WriteAsync(Encoding.UTF8.GetBytes(line + "\n")).ConfigureAwait(false);
        }

        return text.ToString();
    }

    private static Process Start(TestProject project)
    {
        string name = OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet";
        string own = Path.GetFullPath(
            Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../..", name)
        );
        var start = new ProcessStartInfo(File.Exists(own) ? own : name, ["exec", project.HostPath])
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
        };
        Array.ForEach(InjectionVariables, variable => start.Environment.Remove(variable));
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception failure)
        {
            throw new SimulationException(
                $"Cannot start '{start.FileName}': {failure.Message} Install .NET 11 and add it to the PATH."
            );
        }
    }
}
