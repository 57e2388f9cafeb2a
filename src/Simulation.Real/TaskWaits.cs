namespace Simulation.Real;

/// <summary>Waits for tasks in real time.</summary>
internal static class TaskWaits
{
    /// <summary>Waits at most for a time, and returns whether the task has ended, even by failing.</summary>
    public static async Task<bool> EndsWithin(this Task task, TimeSpan time)
    {
        await task.WaitAsync(time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return task.IsCompleted;
    }
}
