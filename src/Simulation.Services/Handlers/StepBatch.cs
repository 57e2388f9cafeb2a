namespace Simulation.Services.Handlers;

/// <summary>
/// Runs numbered tasks with bounded concurrency. After a failure it starts no more tasks, but waits for those in
/// flight. Callbacks receive the reason for a failure, or null for success.
/// </summary>
/// <param name="count">The number of tasks.</param>
/// <param name="concurrency">The maximum number of tasks in flight.</param>
/// <param name="start">Starts the task with an index. The task may end before this returns.</param>
/// <param name="onEnded">Called once, with the first failure.</param>
internal sealed class StepBatch(
    int count,
    int concurrency,
    Action<int, Action<string?>> start,
    Action<string?> onEnded
)
{
    private Action<string?>? _onTaskEnded;
    private int _startedCount;
    private int _inFlightCount;
    private bool _isStarting;
    private string? _failure;

    /// <summary>Starts tasks in a loop, so that tasks that end immediately do not deepen the stack.</summary>
    public void Run()
    {
        _isStarting = true;
        while (_failure is null && _startedCount < count && _inFlightCount < concurrency)
        {
            _inFlightCount++;
            start(_startedCount++, _onTaskEnded ??= OnTaskEnded);
        }

        _isStarting = false;
        if (_inFlightCount == 0)
        {
            onEnded(_failure);
        }
    }

    private void OnTaskEnded(string? failure)
    {
        _inFlightCount--;
        _failure ??= failure;
        if (!_isStarting)
        {
            Run();
        }
    }
}
