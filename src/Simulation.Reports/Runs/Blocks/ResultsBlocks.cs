using Simulation.Reports.Designs;
using Simulation.Reports.Documents;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Describes the most important metrics and the events that components list.</summary>
internal static class ResultsBlocks
{
    private const int TerminalEventsMax = 6;

    /// <summary>Returns the first table and its charts, or null if the runs have no headline metrics.</summary>
    public static Section? Of(Report report, IEnumerable<ImageFile> charts) =>
        ResultsView.Of(report) is not { } view
            ? null
            : new Section(
                "Results",
                [
                    view.Grid.ToTable("metric"),
                    new Paragraph(view.EqualValues),
                    new Paragraph(view.Caveat, Tone.Quiet),
                    // A chosen table has its own labels, which the description explains.
                    new Paragraph(view.IsChosen ? report.Runs[0].Description : null)
                    {
                        In = Formats.Markdown,
                    },
                    .. charts,
                ]
            )
            {
                Subtitle = view.Caption,
            };

    /// <summary>Returns the listed events of the shown seed, such as scaling decisions.</summary>
    public static Section Events(Report report) =>
        new("Events", [BulletList.Of(EventLines.Of(report)) with { TerminalItemsMax = TerminalEventsMax }])
        {
            Subtitle = report.Seeds.Count > 1 ? $"seed {report.Seed}" : "",
        };
}
