using Simulation.Reports.Designs;
using Simulation.Reports.Documents;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Lays out the long form of all explanations.</summary>
internal static class CausesBlocks
{
    private const int WaterfallsMax = 20;

    /// <summary>Returns the explanations of each design in turn. Equal ones are listed once.</summary>
    public static Section Of(Report report)
    {
        Explanations explanations = new(report);
        (Design[] Designs, Explanation Explanation)[] all =
        [
            .. from design in report.Designs
            from one in WithoutRepeats(explanations.Of(design))
            where one.Lines.Count > 0
            group (Design: design, Explanation: one) by string.Join('\n', one.Lines) into same
            select (same.Select(one => one.Design).Distinct().ToArray(), same.First().Explanation),
        ];
        CauseChain[] worst =
        [
            .. all.Select(one => one.Explanation.Chain)
                .OfType<CauseChain>()
                .OrderByDescending(chain => (chain.Failed, chain.Slow))
                .Take(WaterfallsMax),
        ];
        return new(
            "Causes",
            [
                .. all.SelectMany(one => BlocksOf(report, one.Designs, one.Explanation, worst)),
                new Paragraph(Safeguards(report)),
            ]
        )
        {
            Subtitle = report.Seeds.Count > 1 ? $"seed {report.Seed}" : "",
        };
    }

    /// <summary>Returns each design's reason, with all explanations folded below.</summary>
    public static Section Folded(Report report)
    {
        Section all = Of(report);
        IEnumerable<Block> reasons = DesignReason
            .Of(report)
            .Select(one => new BlockGroup(
                [
                    new Paragraph(LabelOf(report, one.Designs) + one.Text),
                    MomentLink.To(report, one.Moment.Run, one.Moment.At),
                ],
                "reason"
            ));
        return all with { Blocks = [.. reasons, new Details("All causes", all.Blocks)] };
    }

    /// <summary>Omits what a component did if the explanation of another result already includes it.</summary>
    private static IEnumerable<Explanation> WithoutRepeats(Explanation[] explanations)
    {
        HashSet<(string, string)> known =
        [
            .. explanations
                .Where(one => one.Topic < Topic.ComponentMetric || one.Chain is not null)
                .SelectMany(one => one.Mechanisms, (_, one) => (one.Component, one.Name)),
        ];
        return explanations.Where(one =>
            one.Topic != Topic.ComponentMetric
            || !one.Mechanisms.All(own => known.Contains((own.Component, own.Name)))
        );
    }

    private static Block[] BlocksOf(
        Report report,
        Design[] designs,
        Explanation explanation,
        CauseChain[] worst
    )
    {
        string heading = LabelOf(report, designs) + explanation.Lines[0];
        if (explanation.Lines.Count == 1)
        {
            return [new Paragraph(heading)];
        }

        Block?[] details =
        [
            BulletList.Of(explanation.Lines.Skip(1)),
            explanation.Chain is { } chain && worst.Contains(chain)
                ? Waterfall.Of(chain, chain == worst[0])
                : null,
            MomentLink.To(report, explanation.Run, explanation.At),
        ];
        return
        [
            new Paragraph(heading, Tone.Strong) { In = Formats.Terminal },
            new Details(heading, details) { IsOpen = true },
        ];
    }

    /// <summary>Lists the safeguards that a swarm's first run used, or returns null.</summary>
    private static string? Safeguards(Report report) =>
        report.Runs[0] is { DrawnFaults.Count: > 0 } run
        && MechanismView.Safeguards(run).ToArray() is [_, ..] used
            ? $"safeguards in {Design.RunLabel(run)}: {string.Join("; ", used.Select(MechanismView.Summarize))}"
            : null;

    private static string LabelOf(Report report, IReadOnlyList<Design> designs) =>
        designs.Count == report.Designs.Count ? "" : $"[{Design.Names(designs)}] ";
}
