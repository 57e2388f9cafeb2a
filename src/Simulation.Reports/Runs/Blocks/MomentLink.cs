using System.Globalization;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Links from a part of a report to a moment in its player.</summary>
internal static class MomentLink
{
    /// <summary>Returns the link, or null if the time is unknown or the report does not play the run.</summary>
    public static Figure? To(Report report, RunResult run, SimTime? time)
    {
        if (time is not { } known || !Array.Exists(PlayedRuns.Of(report), one => ReferenceEquals(one, run)))
        {
            return null;
        }

        decimal at = Math.Min(known.Nanoseconds, run.Duration.Nanoseconds) / 1e6m;
        return new Figure(html =>
            html.Raw(" <a class=\"moment\" href=\"")
                .Text(string.Create(CultureInfo.InvariantCulture, $"#t={at}&run={run.Id}"))
                .Raw(string.Create(CultureInfo.InvariantCulture, $"\">Watch at {at / 1_000:0.0} s</a>\n"))
        );
    }
}
