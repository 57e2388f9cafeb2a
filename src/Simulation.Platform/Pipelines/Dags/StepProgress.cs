using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Dags;

/// <summary>The phase that all workers of a step perform next.</summary>
internal enum StepActivity
{
    /// <summary>The workers start and load the last checkpoint.</summary>
    Setup,

    /// <summary>The workers compute one round and then wait for the slowest.</summary>
    Work,

    /// <summary>The workers write a checkpoint.</summary>
    Save,
}

/// <summary>
/// The progress of a step, which works in rounds and checkpoints periodically. A failure loses all work since
/// the last checkpoint.
/// </summary>
/// <remarks>
/// Source of the model: Daly, "A higher order estimate of the optimum checkpoint interval for restart dumps",
/// FGCS 2006.
/// </remarks>
internal sealed class StepProgress(StepOptions options, SimDuration checkpointed)
{
    private bool _isSetUp;
    private bool _mustCheckpoint;

    /// <summary>The amount of work covered by the last checkpoint.</summary>
    public SimDuration CheckpointedWork { get; private set; } = checkpointed;

    /// <summary>The amount of work completed.</summary>
    public SimDuration CompletedWork { get; private set; } = checkpointed;

    public bool IsComplete => CompletedWork >= options.Takes;

    /// <summary>Returns the next phase and its duration on a healthy node.</summary>
    public (StepActivity Activity, SimDuration Length) NextActivity()
    {
        if (!_isSetUp)
        {
            return (StepActivity.Setup, options.Setup);
        }

        if (_mustCheckpoint)
        {
            return (StepActivity.Save, options.Checkpoint.Cost);
        }

        SimDuration left = options.Takes - CompletedWork;
        if (options.Checkpoint.Every is not { } every)
        {
            return (StepActivity.Work, Min(options.Round, left));
        }

        SimDuration sinceCheckpoint = CompletedWork - CheckpointedWork;
        return sinceCheckpoint >= every
            ? (StepActivity.Save, options.Checkpoint.Cost)
            : (StepActivity.Work, Min(Min(options.Round, every - sinceCheckpoint), left));
    }

    /// <summary>Advances after all workers have finished the current phase.</summary>
    public void Advance()
    {
        (StepActivity activity, SimDuration duration) = NextActivity();
        switch (activity)
        {
            case StepActivity.Setup:
                _isSetUp = true;
                break;
            case StepActivity.Work:
                CompletedWork += duration;
                break;
            case StepActivity.Save:
                CheckpointedWork = CompletedWork;
                break;
        }
    }

    /// <summary>Makes a checkpoint the next phase, because a worker is about to be evicted.</summary>
    public void RequestCheckpoint() => _mustCheckpoint = true;

    /// <summary>Rolls back to the last checkpoint after a worker is lost.</summary>
    public void Fail()
    {
        _isSetUp = false;
        _mustCheckpoint = false;
        CompletedWork = CheckpointedWork;
    }

    private static SimDuration Min(SimDuration one, SimDuration other) => one < other ? one : other;
}
