using System.CommandLine;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Tests.Reports;

namespace Simulation.Tests.Cli;

public sealed class ProgressVerdictTests
{
    [Fact]
    public void The_progress_bar_shows_verdicts_of_finished_runs()
    {
        using StringWriter error = new();
        using Shell shell = new()
        {
            Out = error,
            Error = error,
            In = new StringReader(""),
            IsTerminal = true,
            HasProgress = true,
            Variable = _ => null,
            DeterminismProblems = [],
        };
        BatchFlags flags = new();
        Command command = new("run");
        Array.ForEach(flags.All, command.Add);
        BatchRunner runner = flags.Start(command.Parse("--jobs 1"), shell);
        PlannedRun run = new("quorum", 42, "", _ => null);

        runner.Execute([
            new BatchItem(run, _ => { })
            {
                Summarize = () => ProgressVerdict.Of("raft", SampleRuns.Run("linearizable", 42)),
            },
            new BatchItem(run, context => context.Options.Progress!(0.5)),
        ]);

        Assert.Contains("1/2  raft: lost writes", error.ToString(), StringComparison.Ordinal);
    }
}
