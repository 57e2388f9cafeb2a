using System.Collections.Immutable;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Dags;

/// <summary>The master's durable state: the current run and the progress of each step.</summary>
internal sealed class DagJournal(Disk disk, IReadOnlyList<StepRun> steps)
{
    private readonly List<StepRun> _changedSteps = [];
    private readonly DiskCell<(int Run, ImmutableList<PersistedStep> Steps)> _cell = disk.OpenCell<(
        int,
        ImmutableList<PersistedStep>
    )>("steps", (0, []));

    /// <summary>The number of the registry request that triggered the run, or 0 if there was none.</summary>
    public int RunNumber => _cell.Value.Run;

    /// <summary>Restores the steps from the journal.</summary>
    public void Restore()
    {
        foreach ((StepRun step, PersistedStep kept) in steps.Zip(_cell.Value.Steps))
        {
            step.Reset(kept.Work);
            (step.State, step.FailureCount) = (kept.State, kept.Failures);
        }
    }

    /// <summary>Writes and syncs all steps of a run. A step that is in progress waits again after a crash.</summary>
    public void PersistAll(int run) => Write(run, [.. steps.Select(ToPersisted)]);

    /// <summary>Writes and syncs a step that has changed.</summary>
    public void Persist(StepRun step)
    {
        if (_cell.Value.Steps.IsEmpty)
        {
            PersistAll(RunNumber);
            return;
        }

        _changedSteps.Add(step);
        Write(
            RunNumber,
            _changedSteps.Aggregate(_cell.Value.Steps, (kept, one) =>
                kept.SetItem(one.Index, ToPersisted(one))
            )
        );
    }

    /// <summary>Notes a change that need not survive a crash until something else is written.</summary>
    public void PersistWithNextWrite(StepRun step) => _changedSteps.Add(step);

    private void Write(int run, ImmutableList<PersistedStep> kept)
    {
        _cell.Value = (run, kept);
        _changedSteps.Clear();
        disk.Sync();
    }

    private static PersistedStep ToPersisted(StepRun step) =>
        new(
            step.Progress.CheckpointedWork,
            step.State is StepState.Wanting or StepState.Running ? StepState.Waiting : step.State,
            step.FailureCount
        );

    private readonly record struct PersistedStep(SimDuration Work, StepState State, int Failures);
}
