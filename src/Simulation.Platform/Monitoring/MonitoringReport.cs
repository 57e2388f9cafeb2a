using Simulation.Kernel.Metrics;

namespace Simulation.Platform.Monitoring;

/// <summary>Builds the report table of scrapes and notifications.</summary>
internal static class MonitoringReport
{
    /// <summary>Returns the table, or null if there were no scrapes.</summary>
    public static ComponentTable? BuildTable(ComponentNumbers numbers)
    {
        long scrapes = numbers.Of("scrapes");
        long failures = numbers.Of("scrape-failures");
        if (scrapes == 0 || !numbers.Has("scrape-failures"))
        {
            return null;
        }

        return new ComponentTable("Monitoring", "The filled part of the bar shows successful scrapes.")
        {
            Bar = [new TablePiece("", scrapes - failures, scrapes, IsMost: true)],
            Cells =
            [
                new("scrapes", new TableValue.Count(scrapes)),
                new("failed", new TableValue.Share(failures, scrapes), IsBad: failures > 0),
                new("series", new TableValue.Count(numbers.Of("series", "highest"))),
                new("notifications", new TableValue.Count(numbers.Of("pages"))),
            ],
        };
    }
}
