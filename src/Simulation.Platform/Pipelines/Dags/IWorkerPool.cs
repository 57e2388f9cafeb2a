namespace Simulation.Platform.Pipelines.Dags;

/// <summary>Allocates workers, identified by index, to steps.</summary>
internal interface IWorkerPool
{
    /// <summary>The number of workers that steps currently hold.</summary>
    int AllocatedCount { get; }

    /// <summary>Returns the step that holds a worker, or null.</summary>
    string? StepOf(int worker);

    /// <summary>Returns the workers of a step.</summary>
    int[] WorkersOf(string step);

    /// <summary>Requests workers for a step.</summary>
    void RequestWorkers(string step, int count, bool isGang);

    /// <summary>Releases a step's workers.</summary>
    void Release(string step);

    /// <summary>
    /// Allocates the workers that the predicate reports as alive. Returns the steps that now have all their
    /// workers.
    /// </summary>
    IReadOnlyList<string> Allocate(Func<int, bool> isAlive);
}
