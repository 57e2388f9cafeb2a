using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Results.Running;

namespace Simulation.Reports.Html.Sections;

/// <summary>Shows the applications' unsupported calls, and the merged logs of one run of each design.</summary>
internal static class LogsSection
{
    private const int LinesShown = 300;
    private const int ErrorsShown = 30;

    public static void Write(HtmlText html, Report report)
    {
        foreach (string warning in ApplicationLogs.Warnings(report))
        {
            html.Element("p", warning);
        }

        foreach (Design design in report.Designs)
        {
            if (ApplicationLogs.RunToShow(design.Runs) is not { Applications: { } output } run)
            {
                continue;
            }

            SimTime? failedAt = ApplicationLogs.FailureTime(run);
            ApplicationLogLine[] lines = [.. output.LogUntil(failedAt).TakeLast(LinesShown)];
            string until = failedAt is null ? "" : $" before the failure at {failedAt}";
            html.Element("h3", design.Title);
            if (LoggedErrors.Summarize(output.Log, ErrorsShown) is { Count: > 0 } errors)
            {
                html.Element("p", "The first of each logged error, with its count.")
                    .Element("pre", string.Join('\n', errors), "log");
            }

            html.Element(
                    "p",
                    $"The last {Figures.Some(lines.Length, "line")}{until} for seed {run.Seed}, from all nodes in "
                        + $"simulated time. {ApplicationLogs.FileName} has the whole log."
                )
                .Element("pre", string.Join<ApplicationLogLine>("\n", lines), "log");
        }
    }
}
