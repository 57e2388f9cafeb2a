using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Monitoring.Alerts;

/// <summary>
/// Groups alerts by the labels in <paramref name="by"/>. With no labels, there is a single group.
/// </summary>
internal sealed class AlertGroups(IReadOnlyList<string> by, NotificationTiming timing)
{
    /// <summary>The label that holds an alert's name.</summary>
    public const string NameLabel = "alertname";

    /// <summary>The entry of <c>group_by</c> that selects all labels.</summary>
    private const string AllLabels = "...";

    private readonly List<AlertGroup> _groups = [];

    /// <summary>The time of the earliest flush in milliseconds, or null if there are no groups.</summary>
    public long? NextFlushAt => _groups.Count == 0 ? null : _groups.Min(group => group.NextFlushAt);

    /// <summary>Passes an alert's change to its group.</summary>
    public void Update(long time, AlertChange change)
    {
        LabelSet all = change.Labels.With(NameLabel, change.Name);
        LabelSet labels = by.Contains(AllLabels) ? all : all.KeepOnly(by);
        AlertGroup? group = _groups.Find(group => group.Labels.Equals(labels));
        if (group is null && change.IsFiring)
        {
            _groups.Add(group = new AlertGroup(labels, time, timing));
        }

        group?.Update(change);
    }

    /// <summary>Flushes the groups that are due and returns their notifications.</summary>
    public IReadOnlyList<Notification> Flush(long time)
    {
        List<Notification> notices =
        [
            .. _groups
                .Where(group => group.NextFlushAt <= time)
                .Select(group => group.Flush(time))
                .OfType<Notification>(),
        ];
        _groups.RemoveAll(group => group.IsEmpty);
        return notices;
    }
}
