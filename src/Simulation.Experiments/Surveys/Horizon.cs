using System.Globalization;
using Simulation.Components;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Settings;

namespace Simulation.Experiments.Surveys;

/// <summary>Decides how far an edge of a run moves if a result touches it.</summary>
/// <remarks>
/// An outage looks the same after 30 s and after 60 s, so only the scenario's timers can say how long to watch.
/// </remarks>
internal sealed class Horizon(ScenarioCell cell)
{
    private const int Step = 4;

    /// <summary>The requests of the longest run, as a multiple of those of a survey's first window.</summary>
    private const int WindowsMax = 300;

    /// <summary>The largest count that multiplies a duration, like the failed checks before a failover.</summary>
    private const int RepetitionsMax = 20;

    /// <summary>Outlasts the default timers of failovers, such as the eviction of pods after five minutes.</summary>
    private static readonly SimDuration DefaultTimers = 10.Minutes;

    /// <summary>Limits the wait for the timers that leave no trace at an edge: expiries and failbacks.</summary>
    public static readonly SimDuration SilentTimerMax = 60.Minutes;

    /// <summary>A duration that turns its timer off.</summary>
    private static readonly SimDuration Endless = (365 * 86_400).Seconds;

    private SimDuration? _writtenTimers;

    /// <summary>Twice the sum of the timers that the scenario sets, because timers follow each other.</summary>
    public SimDuration WrittenTimers =>
        _writtenTimers ??= ((int)Math.Min(2 * SecondsOfTimers(), Endless.TotalSeconds)).Seconds;

    /// <summary>The time after which an outage counts as lasting.</summary>
    public SimDuration Length => DefaultTimers + WrittenTimers;

    /// <summary>The longest time that stays within the limit on requests.</summary>
    public SimDuration Affordable
    {
        get
        {
            double rate = cell
                .Workloads.Where(one => !one.IsJob())
                .Sum(one => SurveySchedule.RateOf(cell, one));
            double seconds = WindowsMax * SurveySchedule.RequestsWantedIn(cell) / rate;
            return ((int)Math.Min(seconds, Endless.TotalSeconds)).Seconds;
        }
    }

    /// <summary>The longest time to which an edge moves.</summary>
    public SimDuration Limit => new[] { Length, Affordable }.Min();

    /// <summary>The time whose last quarter follows the expiry of all cached entries, if they expire in time.</summary>
    public SimDuration ExpiryWatch =>
        (
            (int)
                Math.Ceiling(new[] { CacheExpiry.LongestIn(cell), SilentTimerMax }.Min().TotalSeconds * 4 / 3)
        ).Seconds;

    /// <summary>Returns whether cached entries can outlive the first three quarters of a time.</summary>
    public bool CanHideFor(SimDuration time) => CacheExpiry.LongestIn(cell) > time.Scale(3, 4);

    /// <summary>Returns the next longer time, or null if a time has reached the horizon or the limit.</summary>
    public SimDuration? After(SimDuration time) =>
        Reaches(time, Limit) ? null
        : time * Step > Limit / 2 ? Limit
        : time * Step;

    /// <summary>Returns whether a time has reached the horizon.</summary>
    public bool IsReachedBy(SimDuration time) => Reaches(time, Length);

    /// <summary>A fault starts just before a round time.</summary>
    private static bool Reaches(SimDuration time, SimDuration limit) => time + 1.Seconds >= limit;

    private static string SectionOf(Setting setting) => setting.Path[..setting.Path.LastIndexOf('.')];

    /// <summary>Returns the longest duration in a value, which may be a distribution or a list.</summary>
    private static double SecondsOf(Setting setting) =>
        setting
            .Value.Split([' ', ',', '(', ')', '[', ']', '{', '}', '"'], StringSplitOptions.RemoveEmptyEntries)
            .Select(word => setting.Domain.DurationOf(word) ?? SimDuration.Zero)
            .Where(time => time < Endless)
            .DefaultIfEmpty()
            .Max()
            .TotalSeconds;

    private double SecondsOfTimers()
    {
        Setting[] written =
        [
            .. SettingList
                .Of(cell)
                .Where(one =>
                    one
                        is {
                            Owner.Section: "components",
                            Source: SettingSource.Written or SettingSource.Parameter or SettingSource.Change,
                        }
                ),
        ];
        int RepetitionsOf(Setting timer) =>
            written
                .Where(one => SectionOf(one) == SectionOf(timer) && SectionOf(one) != one.OwnerPath)
                .Select(one =>
                    int.TryParse(one.Value, CultureInfo.InvariantCulture, out int count) ? count : 1
                )
                .Where(count => count <= RepetitionsMax)
                .Append(1)
                .Max();

        return written.Where(one => !IsLifetimeOfData(one)).Sum(one => SecondsOf(one) * RepetitionsOf(one))
            + cell.Faults.Where(one => cell.AutomationIds.Contains(one.Id, StringComparer.Ordinal))
                .Sum(one => one.Upon?.Delay.TotalSeconds ?? 0);
    }

    /// <summary>These are often hours or days, and no recovery waits for them.</summary>
    private bool IsLifetimeOfData(Setting setting) =>
        setting.Path.Contains("retention", StringComparison.Ordinal)
        || (
            setting.Path == $"{setting.OwnerPath}.ttl"
            && ComponentGraph.Find(cell.Components, setting.Owner.Name)?.Options is ICacheOptions
        );
}
