using System.CommandLine;
using System.ComponentModel;
using System.Runtime.InteropServices;
using Simulation.Applications.Processes;
using Simulation.Applications.Servers;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Experiments.Invocation;
using Simulation.Reports;
using Simulation.Runtime;

namespace Simulation.Cli.Commands;

/// <summary>
/// Checks that runs on this machine are deterministic, that .NET applications and real servers can run, and that the
/// results and cache folders are writable.
/// </summary>
internal sealed class DoctorCommand : Command
{
    public DoctorCommand(Shell shell)
        : base("doctor", "Check that runs on this machine are deterministic and results can be written.")
    {
        Option<string> root = CommonOptions.OutOption();
        Add(root);
        SetAction(parsed =>
        {
            string folder = parsed.GetValue(root)!;
            List<string> problems = [.. shell.DeterminismProblems];
            if (WriteError(folder) is { } refusal)
            {
                problems.Add(refusal);
            }

            shell.Print($"runtime    {RuntimeInformation.FrameworkDescription}\n");
            shell.Print(
                $"system     {RuntimeInformation.OSDescription}, {RuntimeInformation.OSArchitecture}\n"
            );
            shell.Print($"results    {Path.GetFullPath(folder)}\n");
            CheckHooks(shell, problems);
            problems.ForEach(problem => shell.Print("PROBLEM    " + problem + "\n"));
            shell.Print(
                problems.Count == 0 ? "OK         runs are deterministic and results can be written\n" : ""
            );
            return (int)(problems.Count == 0 ? ExitCode.Held : ExitCode.Failed);
        });
    }

    /// <summary>Looks up each hook's target in the installed runtime, and then tests the patched copy.</summary>
    private static void CheckHooks(Shell shell, List<string> problems)
    {
        using var patcher = new FrameworkPatcher(DotnetInstallation.Current, ApplicationRuntime.Hooks);
        IReadOnlyList<string> mismatches = PatchedRuntime.FindProblems(DotnetInstallation.Current, patcher);
        problems.AddRange(mismatches.Select(mismatch => ".NET applications cannot run: " + mismatch));
        if (mismatches.Count == 0)
        {
            shell.Print(
                $"hooks      all {patcher.TargetCount} hooks for .NET applications match this runtime\n"
            );
        }

        string cache = RuntimeCache.Default.Root;
        shell.Print($"cache      {cache}\n");
        if (WriteError(cache) is { } refusal)
        {
            problems.Add(
                $"{refusal} To run .NET applications, set {RuntimeCache.LocationVariable} to another folder."
            );
        }
        else if (mismatches.Count == 0)
        {
            RunSelfTest(shell, problems);
            TestServers(shell, problems);
        }
    }

    private static void TestServers(Shell shell, List<string> problems)
    {
        foreach ((string text, bool isProblem) in ServerChecks.TestInstallation())
        {
            if (isProblem)
            {
                problems.Add(text);
            }
            else
            {
                shell.Print($"servers    {text}\n");
            }
        }
    }

    private static void RunSelfTest(Shell shell, List<string> problems)
    {
        string? problem;
        try
        {
            problem = new ApplicationWorkers(shell).RunSelfTest();
        }
        catch (Exception failure) when (failure is CommandFailure or Win32Exception)
        {
            problem = failure.Message;
        }

        if (problem is null)
        {
            shell.Print("self-test  simulated time, threads, randomness, DNS and TCP work\n");
        }
        else
        {
            problems.Add(".NET applications cannot run: " + problem);
        }
    }

    private static string? WriteError(string folder)
    {
        string probe = Path.Combine(folder, ".doctor-" + Environment.ProcessId);
        bool exists = Directory.Exists(folder);
        try
        {
            Directory.CreateDirectory(probe);
            Directory.Delete(probe);
            if (!exists && Directory.GetFileSystemEntries(folder).Length == 0)
            {
                Directory.Delete(folder);
            }

            return null;
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return $"cannot write to {folder}: {refused.Message}";
        }
    }
}
