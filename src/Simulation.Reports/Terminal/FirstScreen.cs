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

    /// <summary>The numbers of metrics and of explanations, from the longest layout to the shortest.</summary>
    private static readonly (int Metrics, int Causes)[] Sizes =
    [
        (10, 6),
        (8, 5),
        (8, 4),
        (7, 4),
        (7, 3),
        (6, 3),
        (5, 3),
        (6, 2),
        (5, 2),
        (6, 1),
        (5, 1),
        (4, 1),
    ];

    /// <summary>Returns the lines of the longest layout that fits, or else those of the shortest.</summary>
    /// <param name="width">The terminal's width, or null for no limit.</param>
    /// <param name="frame">The other lines on the screen.</param>
    public static IReadOnlyList<Line> Fit(Report report, int? width, IReadOnlyList<Line> frame)
    {
        var results = ResultsView.Of(report);
        CausesBlocks causes = new(report);
        IReadOnlyList<Line> lines = [];
        foreach ((int metrics, int explanations) in Sizes)
        {
            Block?[] blocks =
            [
                ResultsBlocks.Brief(report, results, metrics),
                ScriptBlocks.Expected(report, Formats.Brief),
                ReshardingBlocks.Of(report),
                causes.Brief(explanations),
            ];
            lines = TerminalRenderer.RenderBelow(blocks, width, Formats.Brief);
            if (frame.Concat(lines).Sum(line => HeightOf(line, width)) <= LinesMax)
            {
                break;
            }
        }

        return lines;
    }

    private static int HeightOf(Line line, int? width) =>
        width is { } columns ? ColouredTerminal.Wrapped(line, columns + 1).Count() : 1;
}
