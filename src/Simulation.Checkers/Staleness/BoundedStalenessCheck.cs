using System.Globalization;
using Simulation.Histories;

namespace Simulation.Checkers.Staleness;

/// <summary>
/// Checks register reads against staleness bounds in versions and time. Without a bound, reports the measured
/// staleness in an unknown verdict.
/// </summary>
internal static class BoundedStalenessCheck
{
    /// <summary>Returns one verdict per requested model.</summary>
    public static IReadOnlyList<Verdict> Check(Inquiry inquiry) =>
        [.. Enumerable.Repeat(CheckBounds(inquiry.History, inquiry.Options), inquiry.Models.Count)];

    private static Verdict CheckBounds(History history, JudgeOptions options)
    {
        if (!new Specifications.Register(hasCas: false).Understands(history))
        {
            return new Verdict.Undecided(
                "the history contains operations other than register reads and writes"
            );
        }

        if (options.VersionsMax is null && options.StalenessMax is null)
        {
            AtomicityResult found = Atomicity.Measure(history, options);
            string versionsFound = found.VersionsMost?.ToString(CultureInfo.InvariantCulture)
                ?? "an unknown number of";
            return new Verdict.Undecided(
                $"no staleness bound was given; the history satisfies bounds of {versionsFound} versions and "
                    + (found.Age?.ToString() ?? "an unknown time")
            );
        }

        Verdict byVersions = options.VersionsMax is { } versions
            ? Atomicity.CheckVersions(history, versions, options.ConfigurationsMax)
            : new Verdict.Holds();
        if (byVersions is Verdict.Violated old)
        {
            return old with
            {
                Anomaly = "too-many-versions-behind",
                Because = $"a read was not among the last {options.VersionsMax} versions: {old.Because}",
            };
        }

        Verdict byAge = options.StalenessMax is { } age
            ? Atomicity.CheckAge(history, age, options.ConfigurationsMax)
            : new Verdict.Holds();
        return byAge is Verdict.Violated stale
                ? stale with
                {
                    Anomaly = "too-stale",
                    Because = $"even if reads had begun {options.StalenessMax} earlier: {stale.Because}",
                }
            : byVersions is Verdict.Undecided ? byVersions
            : byAge;
    }
}
