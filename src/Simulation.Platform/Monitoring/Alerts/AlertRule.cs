using Simulation.Platform.Monitoring.Queries;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Monitoring.Alerts;

/// <summary>
/// The state of an alerting rule. Each series is pending for <paramref name="pendingMs"/> milliseconds, then
/// fires, and keeps firing for <paramref name="keepFiringMs"/> milliseconds after the condition clears.
/// </summary>
/// <remarks>Source: Prometheus 3 documentation, "Alerting rules".</remarks>
internal sealed class AlertRule(string name, long pendingMs, long keepFiringMs)
{
    /// <summary>
    /// The shortest pending time that survives a restart, and the least that remains after one
    /// (<c>rules.alert.for-grace-period</c>).
    /// </summary>
    private const long GracePeriodMs = 600_000;

    private readonly List<Instance> _instances = [];

    public string Name => name;

    /// <summary>Whether the alert is firing for any series.</summary>
    public bool IsFiring => _instances.Exists(instance => instance.IsFiring);

    /// <summary>Whether the alert is pending for any series.</summary>
    public bool IsPending => _instances.Exists(instance => !instance.IsFiring);

    /// <summary>The pending and firing series whose state survives a restart.</summary>
    public IEnumerable<(string Name, LabelSet Labels, long ActiveSince)> RestorableInstances =>
        pendingMs < GracePeriodMs ? [] : _instances.Select(one => (name, one.Labels, one.ActiveSince));

    /// <summary>
    /// Credits each active series with the time that it was pending before an outage. The outage itself does not
    /// count. A series that was firing fires again at the next evaluation.
    /// </summary>
    public void Restore(
        long time,
        long downAt,
        IEnumerable<(string Name, LabelSet Labels, long ActiveSince)> saved
    )
    {
        foreach ((_, LabelSet labels, long since) in saved)
        {
            long left = pendingMs - (downAt - since);
            _instances
                .Find(instance => instance.Labels.Equals(labels))
                ?.ActiveSince = left <= 0 ? since : time + Math.Max(left, GracePeriodMs) - pendingMs;
        }
    }

    /// <summary>
    /// Applies the series that matched at a time in milliseconds. Returns the alerts that fired or resolved.
    /// </summary>
    public IReadOnlyList<AlertChange> Update(long time, IReadOnlyList<QueryValue> values)
    {
        var changes = new List<AlertChange>();
        foreach (QueryValue value in values)
        {
            Instance? known = _instances.Find(instance => instance.Labels.Equals(value.Labels));
            if (known is null)
            {
                _instances.Add(known = new Instance(value.Labels, time));
            }

            known.LastActiveAt = time;
            if (!known.IsFiring && time - known.ActiveSince >= pendingMs)
            {
                known.IsFiring = true;
                changes.Add(new AlertChange(name, known.Labels, IsFiring: true));
            }
        }

        foreach (Instance instance in _instances)
        {
            if (instance.IsFiring && IsResolved(instance, time))
            {
                changes.Add(new AlertChange(name, instance.Labels, IsFiring: false));
            }
        }

        _instances.RemoveAll(instance => IsResolved(instance, time));
        return changes;
    }

    /// <summary>
    /// Returns whether an instance has resolved. <c>keep_firing_for</c> starts at the first evaluation that
    /// misses.
    /// </summary>
    private bool IsResolved(Instance instance, long time)
    {
        if (instance.LastActiveAt == time)
        {
            instance.InactiveSince = null;
            return false;
        }

        instance.InactiveSince ??= time;
        return !instance.IsFiring || time - instance.InactiveSince >= keepFiringMs;
    }

    private sealed class Instance(LabelSet labels, long since)
    {
        public LabelSet Labels => labels;

        public long ActiveSince { get; set; } = since;

        public long LastActiveAt { get; set; }

        public long? InactiveSince { get; set; }

        public bool IsFiring { get; set; }
    }
}

/// <summary>Reports that an alert fired or resolved for one series.</summary>
internal sealed record AlertChange(string Name, LabelSet Labels, bool IsFiring);
