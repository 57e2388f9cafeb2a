using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Sharding;

/// <summary>A timer that runs one callback after a delay.</summary>
internal sealed class DelayedAction
{
    private readonly ProcessTimer _timer;
    private Action _action = () => { };

    public DelayedAction(IProcessContext context, string name) =>
        _timer = context.CreateTimer(name, () => _action());

    /// <summary>Schedules a callback, replacing any pending one.</summary>
    public void Schedule(SimDuration delay, Action action)
    {
        _action = action;
        _timer.Set(delay);
    }

    public void Cancel() => _timer.Cancel();
}
