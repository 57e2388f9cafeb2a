using Simulation.KnownAnswers.Measuring;
using Simulation.Platform.Monitoring.Alerts;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.KnownAnswers.Monitoring;

/// <summary>Checks when Alertmanager sends the notifications of an alert group.</summary>
internal static class AlertGrouping
{
    private const long MillisecondsPerSecond = 1_000;

    private static readonly NegativeControl NoGroupWait = new("There is no group_wait.");

    public static ControlledRow Row { get; } =
        new(
            "GROUP",
            "An alert fires, and a second alert of the same group fires a minute later: the times of the "
                + "notifications.",
            "Alertmanager documentation, \"Configuration\": group_wait 30s, group_interval 5m",
            Measure,
            NoGroupWait
        );

    private static IEnumerable<KnownAnswer> Measure(Experiment experiment)
    {
        var groups = new AlertGroups(
            [],
            new NotificationTiming(
                experiment.Applies(NoGroupWait) ? 0 : 30 * MillisecondsPerSecond,
                300 * MillisecondsPerSecond,
                14_400 * MillisecondsPerSecond
            )
        );
        groups.Update(0, new AlertChange("first", LabelSet.Empty, IsFiring: true));
        yield return new KnownAnswer(
            "first notification at s",
            30,
            NextNotificationTime(groups),
            Tolerance.Exactly
        );
        groups.Update(60 * MillisecondsPerSecond, new AlertChange("second", LabelSet.Empty, IsFiring: true));
        yield return new KnownAnswer(
            "second notification at s",
            330,
            NextNotificationTime(groups),
            Tolerance.Exactly
        );
    }

    private static Estimate NextNotificationTime(AlertGroups groups)
    {
        long due = groups.NextFlushAt!.Value;
        while (groups.Flush(due).Count == 0)
        {
            due = groups.NextFlushAt!.Value;
        }

        return Estimate.Certain(due / (double)MillisecondsPerSecond);
    }
}
