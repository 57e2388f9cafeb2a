using System.Diagnostics;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Reports;

namespace Simulation.Cli.Benchmarks;

/// <summary>Runs and times the processes of end-to-end benchmarks.</summary>
/// <param name="shell">Receives progress messages.</param>
/// <param name="root">The default working directory.</param>
internal sealed class ProcessSampler(Shell shell, string root)
{
    /// <summary>Runs a process several times.</summary>
    /// <param name="what">The label for progress and error messages.</param>
    /// <param name="start">Creates the start settings.</param>
    /// <param name="times">The number of runs.</param>
    /// <param name="maxExitCode">The highest acceptable exit code, because some scenarios fail by design.</param>
    public List<FinishedProcess> Measure(
        string what,
        Func<ProcessStartInfo> start,
        int times,
        ExitCode maxExitCode = ExitCode.Held
    )
    {
        List<FinishedProcess> runs = [];
        for (int round = 1; round <= times; round++)
        {
            shell.Say($"{what}, {round} of {times}");
            ProcessStartInfo info = start();
            info.WorkingDirectory = info.WorkingDirectory.Length == 0 ? root : info.WorkingDirectory;
            FinishedProcess run = FinishedProcess.Run(info);
            if (shell.IsInterrupted)
            {
                throw new CommandFailure(ExitCode.Interrupted, "interrupted");
            }

            if (run.ExitCode > (int)maxExitCode)
            {
                throw new CommandFailure(
                    ExitCode.WrongCommand,
                    $"'{what}' exited with code {run.ExitCode}:\n{run.Output}{run.Error}"
                );
            }

            runs.Add(run);
        }

        return runs;
    }
}
