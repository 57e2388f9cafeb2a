using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Dags;

/// <summary>Records for the report where the steps of a pipeline lost time. No process reads it.</summary>
internal sealed class DagMechanisms(World world, string name)
{
    /// <summary>The time after which idle workers are no longer taken to be starting.</summary>
    private static readonly SimDuration DeadlockAfter = 10.Minutes;

    private SimTime? _idleSince;

    private MechanismLog? Log => MechanismLog.In(world);

    /// <summary>Records the work that a step must repeat.</summary>
    public void RecordLoss(StepRun step, SimDuration work)
    {
        if (work > SimDuration.Zero)
        {
            Log?.Add(name, "lost-work", Symptoms.Metrics, work.Nanoseconds)?.Text =
                $"step {step.Name} lost a worker and repeated {Phrases.Format(work)} of work, "
                + (
                    step.Options.Checkpoint.Every is null
                        ? "because it has no periodic checkpoint"
                        : "since its last checkpoint"
                );
        }
    }

    /// <summary>Records that a step has completed a checkpoint.</summary>
    public void RecordCheckpoint(StepRun step) =>
        Log
            ?.Add(name, "checkpoint-pause", Symptoms.Metrics)
            ?.Text = $"step {step.Name} paused for {step.Options.Checkpoint.Cost} to write a checkpoint";

    /// <summary>Records a deadlock between steps that each hold some workers. Must be called periodically.</summary>
    public void RecordWaits(StepBoard steps, int allocatedCount)
    {
        _idleSince = allocatedCount == 0 || steps.BusySteps.Count > 0 ? null : _idleSince ?? world.Loop.Now;
        if (
            _idleSince is { } since
            && world.Loop.Now - since > DeadlockAfter
            && steps.All.Count(step => step is { State: StepState.Wanting, Options.Gang: false })
                is > 1
                    and int count
        )
        {
            Log?.AddPeriod(name, "partial-allocation", Symptoms.Metrics, since)?.Text =
                $"{count} steps without gang scheduling each held some workers and waited for the rest, so none ran";
        }
    }
}
