using System.Collections.Concurrent;
using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Simulation.Campaigns;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;
using Simulation.Reports;

namespace Simulation.Cli.Commands;

/// <summary>
/// The child process that runs trials. It reads the sweep specification and then one trial number per line,
/// and writes one JSON result per line. It exits when its input is closed.
/// </summary>
internal sealed class SlotCommand : Command
{
    private readonly Shell _shell;
    private readonly ILaboratory _laboratory;

    public SlotCommand(Shell shell, ILaboratory laboratory)
        : base("slot", "Run trials for 'sweep', which starts this command itself.")
    {
        _shell = shell;
        _laboratory = laboratory;
        Hidden = true;
        SetAction(_ => Run());
    }

    private int Run()
    {
        if (SweepBrief.Read(_shell.In.ReadLine() ?? "") is not { } spec)
        {
            return (int)ExitCode.WrongInput;
        }

        BlockingCollection<int> requests = new();
        new Thread(() => ReadRequests(requests)) { IsBackground = true, Name = "asked" }.Start();
        try
        {
            return (int)RunAll(spec, requests);
        }
        catch (Exception failure) when (Failures.IsOutOfMemory(failure))
        {
            return TrialProcess.OutOfMemoryExit;
        }
    }

    private ExitCode RunAll(SweepBrief spec, BlockingCollection<int> requests)
    {
        var trials = new SlotTrials(_laboratory, spec);
        var options = new RunWishes
        {
            IsCancelled = () => requests.IsAddingCompleted,
            RecordsCauses = false,
            RecordsStates = true,
        };
        foreach (int trial in requests.GetConsumingEnumerable())
        {
            try
            {
                if (trials.PlanTrial(trial).Run(options) is not { } run)
                {
                    return ExitCode.Interrupted;
                }

                Write(TrialResults.Of(trial, run, spec.IsGuided));
            }
            catch (Exception bug) when (InternalError.Is(bug))
            {
                // The simulator may be in an inconsistent state, so the next trial needs a new process.
                Write(TrialResults.Of(trial, bug));
                return ExitCode.LabBug;
            }
        }

        return ExitCode.Interrupted;
    }

    private void Write(TrialResult result)
    {
        _shell.Out.WriteLine(JsonSerializer.Serialize(result, CampaignJson.Default.TrialResult));
        _shell.Out.Flush();
    }

    /// <summary>
    /// Reads input on a separate thread, so that a hung trial cannot outlive the parent process.
    /// </summary>
    private void ReadRequests(BlockingCollection<int> requests)
    {
        while (_shell.In.ReadLine() is { } line)
        {
            if (line == TrialProcess.StopRequest)
            {
                requests.CompleteAdding();
                _shell.Interrupt();
            }
            else if (!requests.IsAddingCompleted)
            {
                requests.Add(int.Parse(line, CultureInfo.InvariantCulture));
            }
        }

        Process.GetCurrentProcess().Kill();
    }
}
