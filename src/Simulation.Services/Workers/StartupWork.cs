using Simulation.Components.Services;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Workers;

/// <summary>
/// The background thread of a new container, such as a JIT compiler. It shares the CPU limit and the node's cores with
/// the requests.
/// </summary>
internal sealed class StartupWork
{
    private readonly ContainerCpu _cpu;
    private readonly ProcessTimer _timer;
    private readonly SimDuration _cpuTime;
    private bool _hasBegun;

    /// <summary>Schedules the work. It begins from a timer, so that a paused process does none.</summary>
    public StartupWork(ContainerCpu cpu, ProcessTimer timer, SimDuration cpuTime)
    {
        (_cpu, _timer, _cpuTime) = (cpu, timer, cpuTime);
        timer.Set(SimDuration.Zero);
    }

    /// <summary>Begins or ends the work. Returns false if this instance does not own the timer.</summary>
    public bool TryHandleTimer(ProcessTimer timer)
    {
        if (!ReferenceEquals(timer, _timer))
        {
            return false;
        }

        if (_hasBegun)
        {
            _cpu.End(timer);
        }
        else
        {
            _hasBegun = true;
            _cpu.Begin(timer, _cpuTime);
        }

        return true;
    }
}
