using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Describes a script's failed checks and uncaught errors.</summary>
internal static class ScriptBlocks
{
    /// <summary>Returns the anomalies and steps of an explanation for the formats that cannot draw.</summary>
    /// <param name="causeIn">The formats that name the anomalies above the steps.</param>
    public static IEnumerable<Block> Explain(ScriptExplanation? explanation, Formats causeIn = Formats.All) =>
        explanation is null
            ? []
            :
            [
                .. explanation
                    .Anomalies.Select(one => $"{one}")
                    .DefaultIfEmpty(
                        explanation.IsOfReplicas
                            ? "The replicas took these steps:"
                            : "The cause was not found. These calls came before the check:"
                    )
                    .Select(text => new Paragraph(text, Tone.Strong) { In = causeIn }),
                new Listing(StepLines.Of(explanation, width: null))
                {
                    In = Formats.Text,
                    Fit = width => StepLines.Of(explanation, width),
                },
            ];

    /// <summary>Returns the timeline of each failed check, whether or not the scenario expects it to fail.</summary>
    public static Section Timelines(Report report) =>
        new("Failed checks", [.. FailuresOf(report).Select(ToNotice)])
        {
            Subtitle =
                "Each request has a lane, which is thick while it waits. "
                + "Shaded calls form the anomaly, and a dashed line skips time",
        };

    /// <summary>Returns the failures that the scenario expects. The others are findings.</summary>
    public static Section Expected(Report report) =>
        new(
            "Expected failures",
            [.. FailuresOf(report).Where(one => one.Expectation.Judgement == Judgement.Held).Select(ToNotice)]
        );

    public static Section ErrorSection(Report report) =>
        new("Script errors", [BulletList.Of(ScriptErrors.Of(report))]);

    /// <summary>Returns one explained failure of each check in each design, the unexpected ones first.</summary>
    private static IEnumerable<Finding> FailuresOf(Report report) =>
        (
            from design in report.Designs
            from run in design.Runs
            from check in run.Checks
            where check.Explanation is not null
            orderby check.Judgement == Judgement.Held
            select new Finding(design.Title, run, check, [])
        ).DistinctBy(one => (one.Design, one.Expectation.FailedCheck!.Value.Metric));

    private static Notice ToNotice(Finding finding)
    {
        ScriptExplanation explanation = finding.Expectation.Explanation!;
        return new Notice(
            finding.Expectation is { Judgement: Judgement.Held }
                ? new("EXPECTED", Tone.Doubtful)
                : ExpectationBlocks.VerdictOf(finding.Expectation),
            [Cell.Code(finding.Sentence, Tone.Strong), Design.RunLabel(finding.Run), finding.Instead],
            [.. Explain(explanation), new Figure(html => StepTimeline.Write(html, explanation))]
        );
    }
}
