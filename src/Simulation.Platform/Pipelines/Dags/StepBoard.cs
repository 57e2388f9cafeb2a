namespace Simulation.Platform.Pipelines.Dags;

/// <summary>Indexes the steps of a pipeline, so that handling one step does not require visiting the others.</summary>
internal sealed class StepBoard
{
    private readonly Dictionary<string, StepRun> _byName;
    private readonly ILookup<string, StepRun> _dependents;

    /// <summary>The number of unfinished dependencies of each step.</summary>
    private readonly int[] _pendingDependencies;

    /// <summary>The contribution of each step to <see cref="WorkingCount"/>.</summary>
    private readonly int[] _workingCountByStep;
    private readonly SortedSet<int> _readySteps = [];
    private readonly SortedSet<int> _busySteps = [];

    /// <summary>Indexes the steps. Each must be at the position of its <see cref="StepRun.Index"/>.</summary>
    public StepBoard(IReadOnlyList<StepRun> steps)
    {
        All = steps;
        ModelStep = steps.FirstOrDefault(step => step.Options.Model is not null);
        _byName = steps.ToDictionary(step => step.Name, StringComparer.Ordinal);
        _dependents = steps
            .SelectMany(step => step.Options.After, (step, dependency) => (step, dependency))
            .ToLookup(edge => edge.dependency, edge => edge.step, StringComparer.Ordinal);
        _pendingDependencies = new int[steps.Count];
        _workingCountByStep = new int[steps.Count];
    }

    /// <summary>The steps in scenario order.</summary>
    public IReadOnlyList<StepRun> All { get; }

    /// <summary>The step that registers a model version, or null.</summary>
    public StepRun? ModelStep { get; }

    /// <summary>The number of workers that are working, as opposed to setting up, saving or waiting.</summary>
    public int WorkingCount { get; private set; }

    /// <summary>A snapshot of the steps that have busy workers, in scenario order.</summary>
    public IReadOnlyList<StepRun> BusySteps => [.. _busySteps.Select(index => All[index])];

    public StepRun this[string name] => _byName[name];

    /// <summary>Finds the ready steps again after steps were reset or restored.</summary>
    public void Rescan()
    {
        _readySteps.Clear();
        foreach (StepRun step in All)
        {
            _pendingDependencies[step.Index] = step.Options.After.Count(name =>
                this[name].State != StepState.Done
            );
            QueueIfReady(step);
        }
    }

    /// <summary>Marks a step as done, which may make its dependents ready.</summary>
    public void Finish(StepRun step)
    {
        step.State = StepState.Done;
        foreach (StepRun dependent in _dependents[step.Name])
        {
            _pendingDependencies[dependent.Index]--;
            QueueIfReady(dependent);
        }
    }

    /// <summary>Removes and returns the first waiting step whose dependencies are done, or null.</summary>
    public StepRun? TakeReady()
    {
        if (_readySteps.Count == 0)
        {
            return null;
        }

        StepRun step = All[_readySteps.Min];
        _readySteps.Remove(step.Index);
        return step;
    }

    /// <summary>Updates the indexes after a change to <see cref="StepRun.BusyWorkers"/>.</summary>
    public void OnBusyChanged(StepRun step)
    {
        int working = step.Progress.NextActivity().Activity == StepActivity.Work ? step.BusyWorkers.Count : 0;
        WorkingCount += working - _workingCountByStep[step.Index];
        _workingCountByStep[step.Index] = working;
        _ = step.BusyWorkers.Count > 0 ? _busySteps.Add(step.Index) : _busySteps.Remove(step.Index);
    }

    private void QueueIfReady(StepRun step)
    {
        if (step.State == StepState.Waiting && _pendingDependencies[step.Index] == 0)
        {
            _readySteps.Add(step.Index);
        }
    }
}
