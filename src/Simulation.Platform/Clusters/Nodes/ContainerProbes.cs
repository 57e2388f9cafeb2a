using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Services;

namespace Simulation.Platform.Clusters.Nodes;

/// <summary>Runs the startup, readiness and liveness probes of a pod's current container.</summary>
/// <param name="host">The kubelet.</param>
/// <param name="plan">The probe settings.</param>
/// <param name="onReadiness">Called with the container's readiness, which may be unchanged.</param>
/// <param name="onFailed">Called with the event to emit when the container must be restarted.</param>
/// <remarks>Source: Kubernetes, pkg/kubelet/prober/worker.go.</remarks>
internal sealed class ContainerProbes(
    IApiHost host,
    PodPlan plan,
    Action<bool> onReadiness,
    Action<string> onFailed
)
{
    /// <summary>The event emitted when a liveness probe restarts a container. The detail names the pod.</summary>
    public const string LivenessFailedEvent = "liveness-probe-failed";

    /// <summary>The event emitted when a startup probe restarts a container. The detail names the pod.</summary>
    public const string StartupFailedEvent = "startup-probe-failed";

    private readonly Probe _readiness = new(host, "probe", plan.Probe);
    private readonly Probe _liveness = new(host, "liveness", plan.Liveness);
    private readonly Probe _startup = new(host, "startup", plan.Startup);

    /// <summary>Starts probing a new container.</summary>
    public void Start(PodSlot slot)
    {
        SimTime startedAt = host.Now;
        if (plan.Startup is not { } startup)
        {
            Resume(slot, startedAt);
            return;
        }

        _startup.Start(slot, TimeToFirstTick(startup, startedAt), hasPassed =>
        {
            _startup.Stop();
            if (hasPassed)
            {
                Resume(slot, startedAt);
            }
            else
            {
                onFailed(StartupFailedEvent);
            }
        });
    }

    /// <summary>Starts the readiness and liveness probes of a container that is past its startup probe.</summary>
    public void Resume(PodSlot slot, SimTime startedAt)
    {
        if (plan.Liveness is { } liveness)
        {
            _liveness.Start(slot, TimeToFirstTick(liveness, startedAt), hasPassed =>
            {
                if (!hasPassed)
                {
                    _liveness.Stop();
                    onFailed(LivenessFailedEvent);
                }
            });
        }

        if (plan.Probe is { } readiness)
        {
            _readiness.Start(slot, RemainingDelay(readiness, startedAt), onReadiness);
        }
        else
        {
            onReadiness(true);
        }
    }

    public void Stop()
    {
        _startup.Stop();
        _liveness.Stop();
        _readiness.Stop();
    }

    /// <summary>Handles a container's response. One for another container or a timed-out probe is ignored.</summary>
    public void OnResponse(ProbeResponse response)
    {
        _startup.OnResponse(response);
        _liveness.OnResponse(response);
        _readiness.OnResponse(response);
    }

    private SimDuration RemainingDelay(ProbeOptions probe, SimTime startedAt) =>
        startedAt + probe.InitialDelay > host.Now
            ? startedAt + probe.InitialDelay - host.Now
            : SimDuration.Zero;

    /// <summary>
    /// Returns the time until one period after the initial delay. So a container has at least the initial delay plus
    /// the period times the failure threshold to start.
    /// </summary>
    private SimDuration TimeToFirstTick(ProbeOptions probe, SimTime startedAt) =>
        RemainingDelay(probe, startedAt) + probe.Every;

    /// <summary>One periodic probe. It reports a result once that has reached its threshold.</summary>
    /// <remarks>
    /// The request to a running process and its response are function calls, which cost no events.
    /// </remarks>
    private sealed class Probe(IApiHost host, string timerName, ProbeOptions? options)
    {
        private ProcessTimer? _timer;
        private ProcessTimer? _timeout;
        private ProbeRequest? _openRequest;
        private PodSlot _slot = null!;
        private Action<bool> _onResult = null!;
        private bool _hasMissedTick;
        private bool _lastResult;
        private int _streak;

        public void Start(PodSlot slot, SimDuration delay, Action<bool> onResult)
        {
            (_slot, _onResult, _streak) = (slot, onResult, 0);
            (_timer ??= host.CreateTimer(timerName, Run)).Set(delay);
        }

        public void Stop()
        {
            _timer?.Cancel();
            CloseRequest();
        }

        public void OnResponse(ProbeResponse response)
        {
            if (ReferenceEquals(response.Request, _openRequest))
            {
                Complete(response.IsHealthy);
            }
        }

        private void Run()
        {
            _timer!.Set(options!.Every);
            ProcessRef container = _slot.Slot.Address;
            if (_openRequest is not null)
            {
                _hasMissedTick = true;
            }
            else if (container is { IsAlive: true, IsUp: false })
            {
                host.Send(container, _openRequest = new ProbeRequest());
                StartTimeout();
            }
            else if (!container.IsAlive || _slot.Process is not { } process)
            {
                Record(isHealthy: false);
            }
            else if (process.TryProbe() is { } isHealthy)
            {
                Record(isHealthy);
            }
            else
            {
                ProbeRequest request = _openRequest = new ProbeRequest();
                process.QueueProbe(() => OnServed(request));
                StartTimeout();
            }
        }

        private void StartTimeout()
        {
            _timeout ??= host.CreateTimer("probe-timeout", () => Complete(isHealthy: false));
            _timeout.Set(options!.Timeout);
        }

        private void OnServed(ProbeRequest request)
        {
            if (host.Address.IsListening && _timer!.BelongsTo(host.Address.CurrentProcess))
            {
                OnResponse(new ProbeResponse(request, IsHealthy: true));
            }
        }

        /// <summary>Ends the open request. If it outlasted the period, the next probe follows at once.</summary>
        private void Complete(bool isHealthy)
        {
            if (_hasMissedTick)
            {
                _timer!.Set(SimDuration.Zero);
            }

            CloseRequest();
            Record(isHealthy);
        }

        private void CloseRequest()
        {
            _timeout?.Cancel();
            (_openRequest, _hasMissedTick) = (null, false);
        }

        private void Record(bool isHealthy)
        {
            _streak = isHealthy == _lastResult ? _streak + 1 : 1;
            _lastResult = isHealthy;
            if (_streak >= (isHealthy ? options!.Successes : options!.Failures))
            {
                _onResult(isHealthy);
            }
        }
    }
}
