using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Html.Parts;

namespace Simulation.Reports.Runs;

/// <summary>Builds the blocks of a report, with a notice in place of each one that a bug prevents.</summary>
internal static class ContainedBlocks
{
    private const string Missing = "A part of this report is missing because of a bug in simlab.";

    /// <summary>Returns a block.</summary>
    public static Block? Build(Report report, Func<Report, Block?> build) =>
        Contain(report, () => build(report), new Paragraph(Missing, Tone.Bad));

    /// <summary>Returns several blocks.</summary>
    public static Block[] BuildAll(Report report, Func<Report, IEnumerable<Block>> build) =>
        Contain<Block[]>(report, () => [.. build(report)], [new Paragraph(Missing, Tone.Bad)]);

    /// <summary>Returns a figure. One that fails leaves no unclosed elements in the page.</summary>
    public static Figure Draw(Report report, Action<HtmlText, Report> write)
    {
        HtmlText DrawAlone()
        {
            HtmlText own = new();
            write(own, report);
            return own;
        }

        return new(html =>
            html.Raw(Contain(report, DrawAlone, new HtmlText().Element("p", Missing, "bad")).ToString())
        );
    }

    private static T Contain<T>(Report report, Func<T> build, T fallback) =>
        report.Defects is { } defects ? defects.Contain(build, fallback) : build();
}
