using Simulation.Experiments.Invocation;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;
using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Server.Lab;

namespace Simulation.Cli.Serving;

/// <summary>Maps the trials of stored sweeps to their seeds and to commands that reproduce them.</summary>
/// <param name="laboratory">The scenario loader.</param>
/// <param name="root">The results folder that those commands write to.</param>
/// <param name="validator">The process that loads scenarios for the server, or null to load in this
/// process.</param>
internal sealed class StoredSweeps(ILaboratory laboratory, string root, ValidatorProcess? validator = null)
    : ISweptTrials
{
    /// <inheritdoc/>
    public SweptTrials? Read(string brief) =>
        SweepBrief.ReadOfAnyVersion(brief)
            is { File: not null, Sets: not null, Texts: not null, Cells: > 0, Draws: null or [_, ..] } read
        && CellsOf(read) is { } cells
        && SweepPlan.OfStored(read, cells) is var plan
            ? new SweptTrials(read.Engine == SimlabExecutable.Version, trial => DescribeTrial(plan, trial))
            {
                ResumeCommand = trials => ResumeCommandOf(plan, trials),
            }
            : null;

    private IReadOnlyList<IReadOnlyList<CellValue>>? CellsOf(SweepBrief brief) =>
        validator is null
            ? SweepPlan.CellsOf(brief, laboratory)
            : validator
                .SendAsync(new ValidatorRequest(null, brief.Write()), CancellationToken.None)
                .GetAwaiter()
                .GetResult()
                .Cells;

    /// <summary>A guided sweep stores each generation apart, so its own command is unknown.</summary>
    private string? ResumeCommandOf(SweepPlan plan, int trials) =>
        plan.Brief.IsGuided || plan.Brief.Draws is not null
            ? null
            : PrintedCommand.Of([
                "sweep",
                plan.Brief.File,
                "--seeds",
                $"{plan.Brief.FirstSeed}..{plan.Brief.SeedOf(trials - 1)}",
                .. plan.Brief.Source(0).SwarmArguments,
                .. plan.Options,
                .. PrintedCommand.Out(root),
            ]);

    private SweptTrial? DescribeTrial(SweepPlan plan, int trial) =>
        trial < 0 || trial >= (plan.Brief.Draws?.Length ?? int.MaxValue)
            ? null
            : new SweptTrial(
                plan.DrawOf(trial),
                plan.LabelOf(trial),
                plan.CommandFor("run", trial, PrintedCommand.Out(root))
            );
}
