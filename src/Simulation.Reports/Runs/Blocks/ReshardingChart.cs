using Simulation.Reports.Charts;
using Simulation.Reports.Html.Parts;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Draws the copied bytes and the phases of moves over time, in one lane for each run.</summary>
internal static class ReshardingChart
{
    private const int Width = 1000;
    private const int Margin = 20;
    private const int LaneHeight = 92;
    private const int PlotTop = 22;
    private const int PlotHeight = 50;
    private const int MarkHeight = 7;

    private static readonly (string Phase, string Colour)[] Phases =
    [
        (ReshardingSlice.Copy, "var(--d0)"),
        (ReshardingSlice.CatchUp, "var(--d4)"),
        (ReshardingSlice.Blocked, "var(--bad)"),
        (ReshardingSlice.CleanUp, "var(--d2)"),
        (ReshardingSlice.Waiting, "var(--d6)"),
    ];

    public static void Write(
        HtmlText html,
        IReadOnlyList<(string Label, RunResult Run, ReshardingOutcome Outcome)> lanes
    )
    {
        double seconds = lanes.Max(lane => lane.Run.Duration.TotalSeconds);
        double pixelsPerSecond = (Width - (2 * Margin)) / seconds;
        int bottom = lanes.Count * LaneHeight;
        html.Element(
            "p",
            "The line is the data copied, and the colour is the phase. Marks below a lane show when "
                + "writes were blocked, however briefly. Dashed lines are the starts of faults.",
            "quiet"
        );
        html.Raw("<ul class=\"legend\">");
        foreach ((string phase, string colour) in Phases)
        {
            html.Raw($"<li><span class=\"swatch\" style=\"background:{colour}\"></span>{phase}</li>");
        }

        html.Raw("</ul>\n")
            .WideSvg("moves", Width, bottom + Margin)
            .Element("title", "Progress and phases of resharding");
        foreach ((int index, (string label, RunResult run, ReshardingOutcome outcome)) in lanes.Index())
        {
            html.Raw($"<g transform=\"translate({Margin} {(index * LaneHeight) + PlotTop})\"><text y=\"-6\">")
                .Text($"{label}, seed {run.Seed}: {Figures.Size(outcome.Slices[^1].CopiedBytes)}")
                .Raw("</text>");
            DrawLane(html, outcome, run.Duration.TotalSeconds * pixelsPerSecond / outcome.Slices.Count);
            DrawFaults(html, run, pixelsPerSecond);
            html.Raw("</g>\n");
        }

        foreach (
            (double value, string label) in Scale
                .Linear(seconds, " s", 8)
                .Ticks.Where(tick => tick.Value <= seconds)
        )
        {
            string x = HtmlText.Number(Margin + (value * pixelsPerSecond));
            html.Raw($"<text text-anchor=\"middle\" x=\"{x}\" y=\"{bottom + MarkHeight}\">{label}</text>");
        }

        html.Raw("</svg></div>\n");
    }

    private static void DrawLane(HtmlText html, ReshardingOutcome outcome, double step)
    {
        IReadOnlyList<ReshardingSlice> slices = outcome.Slices;
        void Fill(Func<ReshardingSlice, bool> isFilled, int top, int height, string style)
        {
            string path = string.Concat(
                from span in SpansOf([.. slices.Select(isFilled)])
                let left = HtmlText.Number(span.Start * step)
                select $"M{left} {top}H{HtmlText.Number(span.End * step)}v{height}H{left}z"
            );
            html.Raw(path.Length == 0 ? "" : $"<path style=\"{style}\" d=\"{path}\"/>");
        }

        Fill(_ => true, 0, PlotHeight, "fill:var(--soft)");
        foreach ((string phase, string colour) in Phases)
        {
            Fill(slice => slice.Phase == phase, 0, PlotHeight, $"fill:{colour};opacity:.45");
        }

        Fill(slice => slice.WasBlocked, PlotHeight + 2, MarkHeight, "fill:var(--bad)");
        double most = Math.Max(1, slices.Max(slice => slice.CopiedBytes) + outcome.RemainingBytes);
        IEnumerable<string> points = slices.Select(
            (slice, index) =>
                $"{HtmlText.Number((index + 1) * step)},"
                + HtmlText.Number(PlotHeight * (1 - (slice.CopiedBytes / most)))
        );
        html.Raw("<polyline style=\"fill:none;stroke:var(--ink);stroke-width:1.5\" ")
            .Raw($"points=\"0,{PlotHeight} {string.Join(' ', points)}\"/>");
    }

    private static void DrawFaults(HtmlText html, RunResult run, double pixelsPerSecond)
    {
        foreach (FaultOutcome fault in run.Faults.Where(fault => fault.Status != FaultStatus.NotApplied))
        {
            html.Raw("<path style=\"stroke:var(--ink);stroke-dasharray:3 3\" ")
                .Raw($"d=\"M{HtmlText.Number(fault.Start.TotalSeconds * pixelsPerSecond)} 0v{PlotHeight}\">")
                .Element("title", $"{fault.Id}: {fault.Kind} at {fault.Start}")
                .Raw("</path>");
        }
    }

    /// <summary>Returns the ranges of consecutive set flags, each with an exclusive end.</summary>
    private static IEnumerable<(int Start, int End)> SpansOf(bool[] flags)
    {
        int end = 0;
        while (Array.IndexOf(flags, true, end) is >= 0 and int start)
        {
            end = Array.IndexOf(flags, false, start) is >= 0 and int clear ? clear : flags.Length;
            yield return (start, end);
        }
    }
}
