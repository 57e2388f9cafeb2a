using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Monitoring.Alerts;

/// <summary>
/// An Alertmanager group. It notifies after the group wait, then at each group interval if alerts have
/// changed, and after the repeat interval otherwise. Times are in milliseconds.
/// </summary>
/// <remarks>
/// Source: Alertmanager documentation, "Configuration", <c>group_wait</c>, <c>group_interval</c> and
/// <c>repeat_interval</c>.
/// </remarks>
internal sealed class AlertGroup(LabelSet labels, long begin, NotificationTiming timing)
{
    private readonly List<(string Name, LabelSet Labels)> _firingAlerts = [];
    private readonly List<(string Name, LabelSet Labels)> _resolvedAlerts = [];
    private readonly List<(string Name, LabelSet Labels)> _notifiedAlerts = [];
    private long _notifiedAt;

    /// <summary>The labels that the group's alerts share.</summary>
    public LabelSet Labels => labels;

    /// <summary>The time of the next flush, in milliseconds.</summary>
    public long NextFlushAt { get; private set; } = begin + timing.Wait;

    /// <summary>Whether the group has no firing or newly resolved alerts.</summary>
    public bool IsEmpty => _firingAlerts.Count == 0 && _resolvedAlerts.Count == 0;

    /// <summary>Records that an alert fired or resolved.</summary>
    public void Update(AlertChange change)
    {
        (string Name, LabelSet Labels) alert = (change.Name, change.Labels);
        (change.IsFiring ? _resolvedAlerts : _firingAlerts).Remove(alert);
        (change.IsFiring ? _firingAlerts : _resolvedAlerts).Add(alert);
    }

    /// <summary>Returns the notification that is due at a time in milliseconds, or null.</summary>
    public Notification? Flush(long time)
    {
        NextFlushAt += timing.Interval;
        bool hasChanged =
            _firingAlerts.Exists(alert => !_notifiedAlerts.Contains(alert))
            || _resolvedAlerts.Exists(_notifiedAlerts.Contains);
        bool isRepeatDue = _firingAlerts.Count > 0 && time - _notifiedAt >= timing.Repeat;
        Notification? notice =
            hasChanged || isRepeatDue
                ? new Notification(
                    [.. _firingAlerts.Select(alert => alert.Name).Distinct(StringComparer.Ordinal)],
                    [
                        .. _resolvedAlerts
                            .Where(_notifiedAlerts.Contains)
                            .Select(alert => alert.Name)
                            .Distinct(StringComparer.Ordinal),
                    ]
                )
                : null;
        _resolvedAlerts.Clear();
        if (notice is not null)
        {
            _notifiedAt = time;
            _notifiedAlerts.Clear();
            _notifiedAlerts.AddRange(_firingAlerts);
        }

        return notice;
    }
}

/// <summary>
/// The <c>group_wait</c>, <c>group_interval</c> and <c>repeat_interval</c> settings, in milliseconds.
/// </summary>
internal sealed record NotificationTiming(long Wait, long Interval, long Repeat);

/// <summary>
/// A notification with the firing alerts, and the previously notified alerts that have resolved.
/// </summary>
internal sealed record Notification(IReadOnlyList<string> Firing, IReadOnlyList<string> Resolved);
