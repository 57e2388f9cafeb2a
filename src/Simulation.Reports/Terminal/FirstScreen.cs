using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Rendering;
using Simulation.Reports.Runs.Blocks;

namespace Simulation.Reports.Terminal;

/// <summary>Fits the most important results and causes on one screen of a terminal.</summary>
internal static class FirstScreen
{
    /// <summary>The height of the screen. Warnings and failed expectations may exceed it.</summary>
    private const int LinesMax = 30;

    /// <summary>The height up to which the screen grows for further mechanisms. Many designs add to it.</summary>
    private const int ExtendedLinesMax = 45;

    private const int LinesPerDesign = 3;
    private const int SummaryRowsMax = 6;
    private const int CausesMax = 10;

    /// <summary>Returns the shortest layout, with each addition that fits in the order of their importance.</summary>
    /// <param name="width">The terminal's width, or null for no limit.</param>
    /// <param name="frame">The other lines on the screen.</param>
    public static IReadOnlyList<Line> Fit(Report report, int? width, IReadOnlyList<Line> frame)
    {
        var results = ResultsView.Of(report);
        CausesBlocks causes = new(report);
        (Section? moves, Section? briefMoves) = (ReshardingBlocks.Of(report), ReshardingBlocks.Brief(report));
        IReadOnlyList<Line> Render(Layout layout) =>
            TerminalRenderer.RenderBelow(
                [
                    ResultsBlocks.Brief(report, results, layout.Metrics),
                    ScriptBlocks.Expected(report, Formats.Brief),
                    layout.HasMoves ? moves : briefMoves,
                    causes.Brief(layout.Causes, layout.FullCauses),
                ],
                width,
                Formats.Brief
            );
        int Height(Layout layout) => frame.Concat(Render(layout)).Sum(line => HeightOf(line, width));

        Layout best = new(Metrics: 4, Causes: 1, FullCauses: 1, HasMoves: false);

        // A scenario that selects a few rows presents a summary, which stays on one screen.
        int extended = results is { IsChosen: true, Shown.Count: <= SummaryRowsMax }
            ? LinesMax
            : Math.Max(
                ExtendedLinesMax,
                Height(best) + (LinesPerDesign * Math.Clamp(report.Designs.Count, 5, 8))
            );
        foreach ((Layout goal, int limit) in Goals(causes, extended))
        {
            while (best.Towards(goal) is { } larger && Height(larger) <= limit)
            {
                best = larger;
            }
        }

        return Render(best);
    }

    private static (Layout Goal, int Lines)[] Goals(CausesBlocks causes, int extended)
    {
        int UpTo(Novelty level, int limit = CausesMax) => Math.Min(limit, causes.CountUpTo(level));
        return
        [
            (new(Causes: UpTo(Novelty.Design, 3)), extended),
            (new(Metrics: 5), extended),
            (new(Causes: UpTo(Novelty.Contrast)), extended),
            (new(Causes: UpTo(Novelty.Mechanism, 5)), extended),
            (new(Causes: UpTo(Novelty.Design, 4)), extended),
            (new(Metrics: 6), LinesMax),
            (new(FullCauses: 2), LinesMax),
            (new(Causes: UpTo(Novelty.Design)), LinesMax),
            (new(HasMoves: true), LinesMax),
            (new(Metrics: 7), LinesMax),
            (new(FullCauses: 3), LinesMax),
            (new(Metrics: 8), LinesMax),
            (new(Causes: UpTo(Novelty.None, 4)), LinesMax),
            (new(FullCauses: UpTo(Novelty.None)), LinesMax),
            (new(Metrics: 10), LinesMax),
        ];
    }

    private static int HeightOf(Line line, int? width) =>
        width is { } columns ? ColouredTerminal.Wrapped(line, columns + 1).Count() : 1;

    /// <summary>The numbers of metrics, of explanations, and of those explanations that have all their lines.</summary>
    /// <param name="HasMoves">Whether even uneventful resharding has its table.</param>
    private sealed record Layout(int Metrics = 0, int Causes = 0, int FullCauses = 0, bool HasMoves = false)
    {
        /// <summary>Returns this layout with one more part of a goal, or null if it has them all.</summary>
        public Layout? Towards(Layout goal) =>
            Metrics < goal.Metrics ? this with { Metrics = Metrics + 1 }
            : Causes < goal.Causes ? this with { Causes = Causes + 1 }
            : FullCauses < goal.FullCauses ? this with { FullCauses = FullCauses + 1 }
            : goal.HasMoves && !HasMoves ? this with { HasMoves = true }
            : null;
    }
}
