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
    public StartupWork(ContainerCpu cpu, TimerFactory createTimer, SimDuration cpuTime)
    {
        (_cpu, _timer, _cpuTime) = (cpu, createTimer("startup-work", OnDue), cpuTime);
        _timer.Set(SimDuration.Zero);
    }

    private void OnDue()
    {
        if (_hasBegun)
        {
            _cpu.End(_timer);
        }
        else
        {
            _hasBegun = true;
            _cpu.Begin(_timer, _cpuTime);
        }
    }
}
