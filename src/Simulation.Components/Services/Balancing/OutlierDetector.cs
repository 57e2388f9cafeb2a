using Simulation.Kernel.Time;

namespace Simulation.Components.Services.Balancing;

/// <summary>One caller's outlier detection, which temporarily ejects replicas after consecutive failures.</summary>
/// <param name="options">The thresholds and ejection times.</param>
/// <param name="count">The number of replicas.</param>
/// <param name="clock">The caller's clock.</param>
/// <param name="onEjected">Called with the index of each ejected replica.</param>
/// <remarks>The defaults are those of Envoy's "Consecutive 5xx" outlier detection since version 1.28.</remarks>
internal sealed class OutlierDetector(
    OutlierOptions options,
    int count,
    NodeClock clock,
    Action<int> onEjected
)
{
    private readonly HostState[] _hosts = new HostState[count];
    private bool[]? _isDiscovered;
    private SimTime? _updatedAt;

    /// <summary>
    /// Whether to act as a circuit breaker. A returning replica is then half-open, so its first failure ejects it
    /// again for twice as long. There is no limit on the number of ejections.
    /// </summary>
    public bool IsCircuitBreaker { get; init; }

    /// <summary>
    /// Returns whether two replicas are on the same side of a traffic split. The ejection limit applies to each side.
    /// </summary>
    public Func<int, int, bool> ShareSubset { get; init; } = (_, _) => true;

    /// <summary>
    /// The time for which a change of health keeps further ones from the load balancer, like Envoy's
    /// <c>update_merge_window</c>.
    /// </summary>
    public SimDuration MergeWindow { get; init; }

    /// <summary>Whether the load balancer currently avoids a replica.</summary>
    public bool IsEjected(int index) =>
        clock.Monotonic >= _hosts[index].AvoidedFrom
        && clock.Monotonic < _hosts[index].EjectedUntil + _hosts[index].Delay;

    /// <summary>Forgets the replicas that service discovery no longer lists.</summary>
    public void SetDiscovered(bool[] isDiscovered)
    {
        _isDiscovered = isDiscovered;
        for (int index = 0; index < _hosts.Length; index++)
        {
            _hosts[index] = isDiscovered[index] ? _hosts[index] : default;
        }
    }

    /// <summary>Records a successful reply.</summary>
    public void RecordSuccess(int index)
    {
        _hosts[index].Failures = 0;
        _hosts[index].EjectionCount = IsCircuitBreaker ? 0 : _hosts[index].EjectionCount;
    }

    /// <summary>Records a refusal or a timeout.</summary>
    public void RecordFailure(int index)
    {
        ref HostState host = ref _hosts[index];
        bool isHalfOpen = IsCircuitBreaker && host.EjectionCount > 0;
        if (IsDetected(index) || (++host.Failures < options.Failures && !isHalfOpen) || !MayEject(index))
        {
            return;
        }

        long forgotten =
            host.EjectionCount == 0 || IsCircuitBreaker
                ? 0
                : (clock.Monotonic - host.EjectedUntil).Nanoseconds / options.ForgetAfter.Nanoseconds;
        host.EjectionCount = (int)Math.Max(0, host.EjectionCount - forgotten) + 1;
        host.Failures = 0;
        SimDuration length = IsCircuitBreaker
            ? options.For * (1L << Math.Min(host.EjectionCount - 1, 30))
            : options.For * host.EjectionCount;
        host.EjectedUntil = clock.Monotonic + (length < options.MaxFor ? length : options.MaxFor);
        host.AvoidedFrom = ScheduleUpdate();
        host.Delay = host.AvoidedFrom - clock.Monotonic;
        onEjected(index);
    }

    private bool IsDetected(int index) => clock.Monotonic < _hosts[index].EjectedUntil;

    /// <summary>Returns when the load balancer learns of a change, as in ClusterManagerImpl::scheduleUpdate.</summary>
    private SimTime ScheduleUpdate()
    {
        SimTime now = clock.Monotonic;
        _updatedAt =
            _updatedAt > now ? _updatedAt
            : now - _updatedAt < MergeWindow ? now + MergeWindow
            : now;
        return _updatedAt.Value;
    }

    private bool MayEject(int candidate)
    {
        if (IsCircuitBreaker)
        {
            return true;
        }

        (int ejected, long total) = (0, 0);
        for (int index = 0; index < _hosts.Length; index++)
        {
            if (ShareSubset(candidate, index))
            {
                ejected += IsDetected(index) ? 1 : 0;
                total += _isDiscovered?[index] == false ? 0 : 1;
            }
        }

        long allowed = Math.Max(options.AlwaysOne ? 1 : 0, total * options.Max.Millionths / 1_000_000);
        return ejected < allowed;
    }

    private struct HostState
    {
        /// <summary>Failures since the last success.</summary>
        public int Failures { get; set; }

        /// <summary>The number of ejections, minus those that have been forgotten.</summary>
        public int EjectionCount { get; set; }

        /// <summary>The end of the latest ejection.</summary>
        public SimTime EjectedUntil { get; set; }

        /// <summary>When the load balancer learns of the latest ejection.</summary>
        public SimTime AvoidedFrom { get; set; }

        /// <summary>How late the load balancer learns of the ejection and of its end.</summary>
        public SimDuration Delay { get; set; }
    }
}
