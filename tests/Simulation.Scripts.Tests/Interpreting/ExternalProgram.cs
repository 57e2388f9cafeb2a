using System.Diagnostics;
using Simulation.Testing;

namespace Simulation.Scripts.Tests.Interpreting;

/// <summary>Runs a program in a temporary folder, with a timeout.</summary>
internal static class ExternalProgram
{
    public static string Find(string software, string program)
    {
        string? path = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Select(folder => Path.Combine(folder, program))
            .FirstOrDefault(File.Exists);
        Requirement.Unix(program);
        Requirement.Installed(software, path);
        return path;
    }

    public static async Task<(int Exit, string Output)> RunAsync(
        ProcessStartInfo start,
        params (string Name, string Text)[] files
    )
    {
        using var timeout = new CancellationTokenSource(SimlabProgram.HangTimeout);
        start.WorkingDirectory = Directory.CreateTempSubdirectory("simlab-script-").FullName;
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        foreach ((string name, string text) in files)
        {
            await File.WriteAllTextAsync(Path.Combine(start.WorkingDirectory, name), text, timeout.Token);
        }

        using Process process = Process.Start(start)!;
        try
        {
            string[] output = await Task.WhenAll(
                process.StandardOutput.ReadToEndAsync(timeout.Token),
                process.StandardError.ReadToEndAsync(timeout.Token)
            );
            await process.WaitForExitAsync(timeout.Token);
            return (process.ExitCode, string.Concat(output));
        }
        finally
        {
            process.Kill(entireProcessTree: true);
            Directory.Delete(start.WorkingDirectory, recursive: true);
        }
    }
}
