using System.Collections.Concurrent;
using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Simulation.Campaigns;
using Simulation.Cli.Invocation;
using Simulation.Cli.Lab;
using Simulation.Cli.Sweeps;
using Simulation.Reports;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Commands;

/// <summary>
/// Runs the trials that a sweep asks for: reads the sweep's brief, then a line with the number of each trial, and
/// writes a line of JSON for each. When its input ends, whoever asked is gone, and so is it.
/// </summary>
internal sealed class SlotCommand : Command
{
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public SlotCommand(Shell shell, ILaboratory laboratory)
        : base("slot", "Run trials for a sweep; sweeps start this by themselves.")
    {
        _shell = shell;
        _laboratory = laboratory;
        Hidden = true;
        SetAction(_ => Run());
    }

    private int Run()
    {
        if (SweepBrief.Read(_shell.In.ReadLine() ?? "") is not { } brief)
        {
            return (int)ExitCode.WrongInput;
        }

        using BlockingCollection<int> asked = new();
        new Thread(() => Listen(asked)) { IsBackground = true, Name = "asked" }.Start();
        try
        {
            RunAll(brief, asked);
            return (int)ExitCode.Held;
        }
        catch (Exception failure) when (Failures.IsOutOfMemory(failure))
        {
            return TrialProcess.OutOfMemoryExit;
        }
    }

    private void RunAll(SweepBrief brief, BlockingCollection<int> asked)
    {
        var trials = new SlotTrials(_laboratory, brief);
        foreach (int trial in asked.GetConsumingEnumerable())
        {
            RunResult run = trials.Of(trial).Run(new RunWishes())!;
            _shell.Out.WriteLine(
                JsonSerializer.Serialize(
                    TrialResults.Of(trial, run, brief.IsGuided),
                    CampaignJson.Default.TrialResult
                )
            );
            _shell.Out.Flush();
        }
    }

    /// <summary>Listens beside the trials, so that one that never ends does not outlive who asked for it.</summary>
    private void Listen(BlockingCollection<int> asked)
    {
        while (_shell.In.ReadLine() is { } line)
        {
            asked.Add(int.Parse(line, CultureInfo.InvariantCulture));
        }

        Process.GetCurrentProcess().Kill();
    }
}
