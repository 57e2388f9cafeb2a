using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Rendering;
using Simulation.Reports.Runs.Blocks;

namespace Simulation.Reports.Terminal;

/// <summary>Prints the main results, and why each design got them.</summary>
internal static class FirstScreen
{
    private const int ReasonsMax = 10;
    private const int NamesMax = 4;

    /// <summary>The longest label that appears beside its reason. Longer ones appear above it.</summary>
    private const int LabelLengthMax = 20;

    /// <summary>Returns the lines between the heading and the warnings.</summary>
    /// <param name="width">The terminal's width, or null for no limit.</param>
    public static IReadOnlyList<Line> Of(Report report, int? width) =>
        [
            .. TerminalRenderer.RenderBelow(
                [Results(report), DesignTables.Unbilled(report), ReshardingBlocks.Brief(report)],
                width,
                Formats.Brief
            ),
            .. Why(report),
        ];

    private static Section? Results(Report report) =>
        ResultsView.Of(report, isBrief: true) is not { } view
            ? null
            : new Section(
                "Results",
                [
                    view.Grid.ToTable("metric"),
                    new Paragraph(view.EqualValues),
                    new Paragraph(view.Footnote, Tone.Quiet),
                ]
            )
            {
                Subtitle = view.Caption,
            };

    private static IReadOnlyList<Line> Why(Report report)
    {
        DesignReason[] reasons = DesignReason.Of(report);
        if (reasons.Length == 0)
        {
            return [];
        }

        Page page = new();
        page.Gap();
        page.Add(new Span("Why", Tone.Heading));
        string[] labels = [.. reasons.Take(ReasonsMax).Select(one => LabelOf(report, one.Designs))];
        int longest = labels.Max(label => label.Length);
        foreach ((string label, DesignReason reason) in labels.Zip(reasons))
        {
            if (report.Designs.Count == 1)
            {
                page.Sentence(2, reason.Text);
            }
            else if (longest <= LabelLengthMax)
            {
                page.Labelled(new Span("  " + label, Tone.Strong), reason.Text, longest + 4);
            }
            else
            {
                page.Sentence(2, label, Tone.Strong);
                page.Sentence(4, reason.Text);
            }
        }

        if (reasons.Skip(ReasonsMax).Sum(one => one.Designs.Count) is > 0 and int others)
        {
            page.Sentence(2, $"-v explains {Figures.Some(others, "more design")}.", Tone.Quiet);
        }

        return page.Lines;
    }

    private static string LabelOf(Report report, IReadOnlyList<Design> designs) =>
        designs.Count == report.Designs.Count
            ? "all designs"
            : Prose.List(designs.Select(one => one.ShortName), NamesMax);
}
