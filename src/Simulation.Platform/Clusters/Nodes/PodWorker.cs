using Simulation.Components.Clusters.Objects;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Clusters.Scaling;
using Simulation.Services;

namespace Simulation.Platform.Clusters.Nodes;

/// <summary>
/// The lifecycle of one pod on its node: image pull, start, probes, restarts and termination.
/// </summary>
/// <remarks>
/// Source: Kubernetes, "Pod Lifecycle". The first restart is immediate. The backoff then starts at 10 s and
/// doubles up to 300 s. It resets after ten minutes without a crash.
/// </remarks>
internal sealed class PodWorker
{
    private static readonly SimDuration BackoffMin = 10.Seconds;
    private static readonly SimDuration BackoffMax = 300.Seconds;
    private static readonly SimDuration BackoffResetAfter = 10.Minutes;
    private static readonly SimDuration RetryDelay = 1.Seconds;

    private readonly IApiHost _host;
    private readonly Machine _machine;
    private readonly PodPlan _plan;
    private readonly Pod _pod;
    private readonly Func<string, bool> _isImageMissing;
    private readonly Action<ObjectKey> _onChange;
    private readonly ProcessTimer _phaseTimer;
    private readonly ContainerProbes _probes;
    private PodSlot? _slot;
    private SimTime _podStartedAt;
    private SimTime _containerStartedAt;
    private SimDuration _backoff;
    private SimTime _readySince;
    private PodPhase _phase;
    private long? _killedAtBytes;
    private int _restartCount;
    private bool _isReady;
    private bool _isStopping;
    private bool _isKillingContainer;

    /// <summary>
    /// Creates the worker for a bound pod. It calls <c>onChange</c> when the pod's status changes.
    /// </summary>
    public PodWorker(
        IApiHost host,
        Machine machine,
        PodPlan plan,
        Pod pod,
        Func<string, bool> isMissing,
        Action<ObjectKey> onChange
    )
    {
        (_host, _machine, _plan, _pod) = (host, machine, plan, pod);
        (_isImageMissing, _onChange) = (isMissing, onChange);
        (_podStartedAt, _readySince) = (host.Now, host.Now);
        _restartCount = pod.RestartCount;
        _phaseTimer = host.CreateTimer("pod", Advance);
        _probes = new ContainerProbes(host, plan, SetReady, Restart);
    }

    /// <summary>Whether the pod has terminated permanently.</summary>
    public bool IsTerminated { get; private set; }

    /// <summary>The pod as it was when the kubelet admitted it.</summary>
    public Pod Pod => _pod;

    private string Image => $"{_pod.Deployment}:{_pod.Version}";

    /// <summary>Starts the pod, pulling its image first if necessary.</summary>
    public void Start()
    {
        if (_pod.Phase != PodPhase.Pending)
        {
            // The node has rebooted. The pod keeps its start time, and its next container counts as a restart.
            (_podStartedAt, _phase) = (_pod.StartedAt, PodPhase.CrashLoop);
        }

        if (_machine.PulledImages.Contains(Image))
        {
            Advance();
            return;
        }

        _phaseTimer.Set(_plan.Pull);
    }

    /// <summary>Starts a pod that was already running and ready when the run began, so has no cold start.</summary>
    public void StartWarm()
    {
        _machine.PulledImages.Add(Image);
        StartContainer(_machine.FindFreeSlot(_pod.Deployment, _host)!, isWarm: true);
        (_podStartedAt, _containerStartedAt) = (_pod.StartedAt, _pod.StartedAt);
        (_isReady, _readySince) = (true, _pod.ReadySince);
        _probes.Resume(_slot!, _containerStartedAt);
    }

    /// <summary>Takes over a container that kept running while the kubelet restarted.</summary>
    public void Adopt(PodWorker previous)
    {
        (_podStartedAt, _containerStartedAt) = (previous._podStartedAt, previous._containerStartedAt);
        (_isReady, _readySince) = (previous._isReady, previous._readySince);
        (_phase, _restartCount) = (previous._phase, previous._restartCount);
        PodSlot slot = previous._slot!;
        Reserve(slot);
        if (_isReady)
        {
            _probes.Resume(slot, _containerStartedAt);
        }
        else
        {
            _probes.Start(slot);
        }
    }

    /// <inheritdoc cref="ContainerProbes.OnResponse"/>
    public void OnProbeResponse(ProbeResponse response) => _probes.OnResponse(response);

    /// <summary>Returns the pod with its current status filled in.</summary>
    public Pod WithStatus(Pod known) =>
        known with
        {
            Phase = _phase,
            IsReady = _isReady,
            StartedAt = _podStartedAt,
            ReadySince = _readySince,
            RestartCount = Math.Max(known.RestartCount, _restartCount),
            Address = _slot?.Address ?? known.Address,
        };

    /// <summary>The process's resource usage, or null if it is not running.</summary>
    public PodReading? UsageReading =>
        _slot?.Process is { InFlight: not null } process
            ? new PodReading(_pod.Name, process.CpuTime, process.InFlight.UsedBytes, _killedAtBytes)
            {
                RequestCount = process.InFlight.TotalCount,
                InFlightCount = process.InFlight.Count,
                IsResponsive = _slot.Slot.Address.IsUp,
            }
            : null;

    /// <summary>Begins graceful termination.</summary>
    public void Stop()
    {
        if (_isStopping)
        {
            return;
        }

        _isStopping = true;
        _probes.Stop();
        if (_slot is not { Slot.IsOccupied: true })
        {
            ReleaseSlot();
            _phaseTimer.Cancel();
            IsTerminated = true;
        }
        else
        {
            KillContainer();
        }
    }

    /// <summary>Restarts or terminates the pod if its process has exited.</summary>
    public void CheckProcess()
    {
        if (_slot is not { Slot.IsOccupied: false })
        {
            return;
        }

        _killedAtBytes = _slot.Process?.InFlight is { IsDying: true } killed ? killed.UsedBytes : null;
        ReleaseSlot();
        _probes.Stop();
        (_isReady, _readySince) = (false, _isReady ? _host.Now : _readySince);
        _isKillingContainer = false;
        if (_isStopping)
        {
            _phaseTimer.Cancel();
            IsTerminated = true;
        }
        else
        {
            _phase = PodPhase.CrashLoop;
            _backoff = _host.Now - _containerStartedAt >= BackoffResetAfter ? SimDuration.Zero : _backoff;
            _phaseTimer.Set(_backoff);
            IncreaseBackoff();
        }

        _onChange(_pod.Key);
    }

    /// <summary>Stops a container that has failed a probe. It restarts once it has exited.</summary>
    private void Restart(string failure)
    {
        if (_slot!.Slot.IsOccupied)
        {
            _host.Address.World.Happenings.Report(
                failure,
                _host.Address,
                _pod.Name,
                succession: default,
                subject: _slot.Slot.Address
            );
            KillContainer();
        }
    }

    /// <summary>Stops the running container after the preStop delay, within the grace period.</summary>
    private void KillContainer()
    {
        if (_isKillingContainer)
        {
            return;
        }

        _isKillingContainer = true;
        if (_plan.PreStop > SimDuration.Zero)
        {
            _phaseTimer.Set(_plan.PreStop);
        }
        else
        {
            _slot!.Slot.Stop(_plan.StopGrace);
        }
    }

    /// <summary>Continues after an image pull, a backoff or the preStop delay.</summary>
    private void Advance()
    {
        if (_isKillingContainer)
        {
            _slot!.Slot.Stop(_plan.StopGrace - _plan.PreStop);
            return;
        }

        if (!_machine.PulledImages.Contains(Image))
        {
            if (_isImageMissing(Image))
            {
                MechanismLog
                    .Record(_host.Address, "missing-image", Symptoms.Metrics)
                    ?.Text = $"a pod could not start, because its image {Image} could not be pulled";
                IncreaseBackoff();
                _phaseTimer.Set(_backoff);
                return;
            }

            _machine.PulledImages.Add(Image);
            _backoff = SimDuration.Zero;
        }

        if (_machine.FindFreeSlot(_pod.Deployment, _host) is not { } slot)
        {
            _phaseTimer.Set(RetryDelay);
            return;
        }

        StartContainer(slot, isWarm: false);
        _probes.Start(slot);
        _onChange(_pod.Key);
    }

    private void StartContainer(PodSlot slot, bool isWarm)
    {
        _restartCount += _phase == PodPhase.CrashLoop ? 1 : 0;
        _phase = PodPhase.Running;
        _containerStartedAt = _host.Now;
        Reserve(slot);
        slot.Slot.Start(() =>
        {
            Process process = _plan.Create(slot.Address, _pod.Version);
            slot.Process = process as ServiceReplica;
            slot.Process?.IsWarm = isWarm;
            return process;
        });
        _machine.RecordStart(slot, _pod);
    }

    private void Reserve(PodSlot slot) => (_slot, slot.ReservedBy, slot.Worker) = (slot, _host, this);

    /// <summary>Releases the slot for another pod.</summary>
    private void ReleaseSlot()
    {
        if (_slot is { } left)
        {
            left.ReservedBy = null;
            _slot = null;
        }
    }

    private void IncreaseBackoff() =>
        _backoff =
            _backoff == SimDuration.Zero ? BackoffMin
            : _backoff * 2 < BackoffMax ? _backoff * 2
            : BackoffMax;

    private void SetReady(bool isReady)
    {
        if (isReady != _isReady)
        {
            _isReady = isReady;
            _readySince = _host.Now;
            _onChange(_pod.Key);
        }
    }
}
