using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Dags;

/// <summary>The state of a step.</summary>
internal enum StepState
{
    /// <summary>The step is waiting for its dependencies.</summary>
    Waiting,

    /// <summary>The step is waiting for workers, or for a retry backoff to end.</summary>
    Wanting,

    /// <summary>The step's workers are running.</summary>
    Running,

    /// <summary>The work is complete, but the registry has not acknowledged the new version.</summary>
    Registering,

    /// <summary>The step has completed.</summary>
    Done,

    /// <summary>The step has failed with no retries left.</summary>
    Failed,
}

/// <summary>The master's state for one step.</summary>
internal sealed class StepRun(int index, string name, StepOptions options, ProcessTimer retryTimer)
{
    public int Index => index;

    public string Name => name;

    public StepOptions Options => options;

    public StepProgress Progress { get; private set; } = new(options, SimDuration.Zero);

    public ProcessTimer RetryTimer => retryTimer;

    public StepState State { get; set; }

    /// <summary>The time at which the step's dependencies were met.</summary>
    public SimTime ReadyAt { get; set; }

    /// <summary>The number of times that the step has lost a worker.</summary>
    public int FailureCount { get; set; }

    /// <summary>The latest task sent to the workers.</summary>
    public DagTask CurrentTask { get; set; } = new(0, SimDuration.Zero);

    /// <summary>The time at which that task was sent.</summary>
    public SimTime TaskSentAt { get; set; }

    /// <summary>The workers that have not finished the task.</summary>
    public SortedSet<int> BusyWorkers { get; } = [];

    /// <summary>The workers whose pods are terminating.</summary>
    public SortedSet<int> EvictedWorkers { get; } = [];

    /// <summary>The work in the round that was abandoned for a final checkpoint.</summary>
    public SimDuration AbandonedWork { get; set; }

    /// <summary>Whether the step has started and not yet ended.</summary>
    public bool IsActive => State is StepState.Wanting or StepState.Running or StepState.Registering;

    /// <summary>Resets the step, keeping the given amount of checkpointed work.</summary>
    public void Reset(SimDuration kept) =>
        (Progress, State, FailureCount) = (new StepProgress(options, kept), StepState.Waiting, 0);

    /// <summary>Rolls back to the last checkpoint and returns the amount of work lost.</summary>
    public SimDuration RollBack(SimTime now)
    {
        SimDuration lost =
            Progress.CompletedWork
            - Progress.CheckpointedWork
            + (EvictedWorkers.Count > 0 ? AbandonedWork : ElapsedInRound(now));
        Progress.Fail();
        BusyWorkers.Clear();
        return lost;
    }

    /// <summary>Returns the time spent in the current round, or zero in other phases.</summary>
    public SimDuration ElapsedInRound(SimTime now) =>
        Progress.NextActivity().Activity == StepActivity.Work && now > TaskSentAt
            ? now - TaskSentAt
            : SimDuration.Zero;
}
