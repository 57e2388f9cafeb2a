using System.Diagnostics;
using Simulation.Runtime;

namespace Simulation.Applications.Tests;

/// <summary>The standard output and the exit code of a process outside the simulation.</summary>
internal sealed record RealProcess(string Output, int ExitCode)
{
    /// <summary>Runs an application with an empty folder as its current, home and temporary folder.</summary>
    public static RealProcess Run(string app, params string[] arguments)
    {
        using var folder = new TemporaryFolder();
        string host = Path.Combine(DotnetInstallation.Current.Root, DotnetInstallation.HostName);
        return Run(
            new ProcessStartInfo(host, ["exec", "--roll-forward", "Major", app, .. arguments])
            {
                WorkingDirectory = folder.Path,
                Environment =
                {
                    ["HOME"] = folder.Path,
                    ["TMPDIR"] = folder.Path,
                    ["LC_ALL"] = "C",
                    ["TZ"] = "UTC",
                    ["DOTNET_PROCESSOR_COUNT"] = "4",
                },
            }
        );
    }

    public static RealProcess Run(ProcessStartInfo start)
    {
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        using Process process = Process.Start(start)!;
        process.BeginErrorReadLine();
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return new RealProcess(output, process.ExitCode);
    }

    public override string ToString() => $"{Output}exit code {ExitCode}";
}
