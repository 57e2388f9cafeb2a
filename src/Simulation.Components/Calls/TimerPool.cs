using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>A pool of reusable process timers, each with an associated value.</summary>
/// <typeparam name="T">The type of the associated value.</typeparam>
/// <param name="due">Receives the value of a timer that has fired.</param>
internal sealed class TimerPool<T>(CallContext callContext, string name, Action<T> due)
    where T : class
{
    private readonly Dictionary<ProcessTimer, T> _stateByTimer = [];
    private readonly Stack<ProcessTimer> _idleTimers = new();

    /// <summary>Starts a timer with an associated value.</summary>
    public ProcessTimer Start(T state, SimDuration after)
    {
        ProcessTimer timer = _idleTimers.TryPop(out ProcessTimer? idle) ? idle : Create();
        _stateByTimer.Add(timer, state);
        timer.Set(after);
        return timer;
    }

    /// <summary>Cancels a running timer and returns it to the pool.</summary>
    public void Stop(ProcessTimer timer)
    {
        timer.Cancel();
        _stateByTimer.Remove(timer);
        _idleTimers.Push(timer);
    }

    private ProcessTimer Create()
    {
        ProcessTimer timer = null!;
        return timer = callContext.CreateTimer(name, () =>
        {
            _stateByTimer.Remove(timer, out T? state);
            _idleTimers.Push(timer);
            due(state!);
        });
    }
}
