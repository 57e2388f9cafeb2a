using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Services.Workers;

namespace Simulation.Services;

/// <content>The state that a replica exposes to its container runtime.</content>
internal sealed partial class ServiceReplica
{
    private bool _isStopping;
    private ProcessTimer? _crashTimer;
    private StartupWork? _startupWork;
    private SimDuration? _cpuTimeAtPause;

    /// <summary>The part of <see cref="WorkTime"/> that accrued while the process was paused.</summary>
    private SimDuration _pausedWorkTime;

    /// <summary>Whether the replica skips its cold start. Set it before the process starts.</summary>
    public bool IsWarm { get; set; }

    /// <summary>The replica's in-flight requests and their memory use.</summary>
    public InFlightRequests InFlight { get; private set; } = null!;

    /// <summary>The CPU time that the container has used, as its cgroup reports it.</summary>
    public SimDuration CpuTime => _cpuTimeAtPause ?? WorkTime - _pausedWorkTime;

    /// <summary>Whether the replica accepts requests.</summary>
    private bool IsOpen => !IsStarting && !_isStopping;

    private SimDuration WorkTime => _workers.Cpu?.UsedTime ?? _workers.BusyTime;

    /// <summary>Returns whether a probe passes now, or null if it must wait for a worker.</summary>
    public bool? TryProbe() => IsOpen && !_workers.HasIdleWorker ? null : IsOpen;

    /// <inheritdoc cref="IRequestWorkers.QueueProbe"/>
    public void QueueProbe(Action onServed) => _workers.QueueProbe(onServed);

    /// <summary>Stops a container's CPU time from advancing while it is paused.</summary>
    internal override void OnUpChanged()
    {
        if (Address.Slot is null || InFlight is null)
        {
            return;
        }

        SimDuration used = CpuTime;
        _pausedWorkTime = WorkTime - used;
        _cpuTimeAtPause = Address.IsUp ? null : used;
    }

    /// <summary>Stops accepting requests, and exits once the in-flight ones have completed.</summary>
    protected override void OnStop()
    {
        _isStopping = true;
        _rpcServer?.DrainAll();
        InFlight.WhenEmpty(End);
    }

    private void HandleProbe(ProcessRef kubelet, ProbeRequest probe)
    {
        if (TryProbe() is { } isHealthy)
        {
            Send(kubelet, new ProbeResponse(probe, isHealthy));
        }
        else
        {
            QueueProbe(() => Send(kubelet, new ProbeResponse(probe, IsHealthy: true)));
        }
    }
}
