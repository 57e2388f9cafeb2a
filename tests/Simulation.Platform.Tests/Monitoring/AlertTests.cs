using Simulation.Platform.Monitoring.Alerts;
using Simulation.Platform.Monitoring.Queries;
using Simulation.Platform.Monitoring.Series;

namespace Simulation.Platform.Tests.Monitoring;

public sealed class AlertTests
{
    private const long Second = 1_000;
    private static readonly NotificationTiming DefaultTiming = new(
        30 * Second,
        300 * Second,
        4 * 3_600 * Second
    );

    /// <summary>The expected states, one per minute, come from <c>promtool test rules</c>.</summary>
    [Fact]
    public void Alert_state_transitions_match_Prometheus()
    {
        const string Holds = "001111000001011101000000";
        const string States = "  ppfffff  p ppffffff   ";
        var alert = new AlertRule("a", 2 * SeriesText.Minute, 3 * SeriesText.Minute);

        string states = string.Concat(
            Holds.Select(
                (held, minute) =>
                {
                    alert.Update(
                        minute * SeriesText.Minute,
                        held == '1' ? [new QueryValue(LabelSet.Empty, 1)] : []
                    );
                    return alert.IsFiring ? 'f'
                        : alert.IsPending ? 'p'
                        : ' ';
                }
            )
        );

        Assert.Equal(States, states);
    }

    [Fact]
    public void Alert_added_after_the_first_notification_waits_for_the_group_interval()
    {
        var groups = new AlertGroups([], DefaultTiming);
        groups.Update(0, new AlertChange("a", LabelSet.Empty, IsFiring: true));

        Assert.Equal(["30: a"], Notifications(groups, until: 60 * Second));
        groups.Update(60 * Second, new AlertChange("b", LabelSet.Empty, IsFiring: true));
        Assert.Equal(["330: a b"], Notifications(groups, until: 3_600 * Second));
    }

    [Fact]
    public void Firing_alert_repeats_and_its_resolution_is_notified_once()
    {
        var groups = new AlertGroups([], DefaultTiming with { Repeat = 900 * Second });
        groups.Update(0, new AlertChange("a", LabelSet.Empty, IsFiring: true));

        Assert.Equal(["30: a", "930: a"], Notifications(groups, until: 1_000 * Second));
        groups.Update(1_000 * Second, new AlertChange("a", LabelSet.Empty, IsFiring: false));
        Assert.Equal(["1230: ended a"], Notifications(groups, until: 9_000 * Second));
        Assert.Null(groups.NextFlushAt);
    }

    [Fact]
    public void Alert_resolved_during_group_wait_sends_no_notification()
    {
        var groups = new AlertGroups([], DefaultTiming);
        groups.Update(0, new AlertChange("a", LabelSet.Empty, IsFiring: true));
        groups.Update(20 * Second, new AlertChange("a", LabelSet.Empty, IsFiring: false));

        Assert.Empty(Notifications(groups, until: 1_000 * Second));
    }

    [Fact]
    public void Alerts_in_different_groups_are_notified_separately()
    {
        var groups = new AlertGroups([AlertGroups.NameLabel], DefaultTiming);
        groups.Update(0, new AlertChange("a", LabelSet.Empty, IsFiring: true));
        groups.Update(10 * Second, new AlertChange("b", LabelSet.Empty, IsFiring: true));

        Assert.Equal(["30: a", "40: b"], Notifications(groups, until: 100 * Second));
    }

    private static List<string> Notifications(AlertGroups groups, long until)
    {
        var told = new List<string>();
        while (groups.NextFlushAt is { } due && due <= until)
        {
            told.AddRange(
                groups
                    .Flush(due)
                    .Select(notice =>
                        $"{due / Second}: "
                        + (
                            notice.Firing.Count > 0
                                ? string.Join(' ', notice.Firing)
                                : "ended " + notice.Resolved[0]
                        )
                    )
            );
        }

        return told;
    }
}
