using Simulation.Checkers;
using Simulation.Histories;

namespace Simulation.Reports.Charts;

/// <summary>
/// Draws a consistency violation. Each operation is a bar from its invocation to its completion. The edges of
/// the dependency cycle connect the rows, with a dot at the target.
/// </summary>
internal static class CounterexampleChart
{
    private const int LeftMargin = 24;
    private const int TopMargin = 84;
    private const int RowHeight = 44;
    private const int BoxHeight = 22;
    private const int MomentWidth = 34;
    private const int LaneWidth = 76;
    private const int LineHeight = 18;

    /// <summary>Returns an SVG of the violation's operations in real-time order.</summary>
    /// <param name="history">The name of the history.</param>
    /// <param name="model">The name of the violated model.</param>
    /// <param name="violated">The violation.</param>
    public static string Draw(string history, string model, Verdict.Violated violated)
    {
        IReadOnlyList<Operation> operations = violated.Operations;
        List<int> moments = EventOrders(operations);
        List<OrderEdge> edges =
        [
            .. violated.Edges.Where(edge =>
                RowOf(operations, edge.Source) >= 0 && RowOf(operations, edge.Target) >= 0
            ),
        ];
        double start = LeftMargin + 16 + LongestOf(operations.Select(LabelOf), SvgCanvas.BoldTextWidth);
        double lanes = start + ((moments.Count + 1) * MomentWidth) + 16;
        double textLeft = lanes + (edges.Count * LaneWidth);
        string[] reasons = Prose
            .WithShortTimes(violated.Because.TrimEnd('\n'))
            .Split(["\n", "; "], StringSplitOptions.None);
        double width = Math.Max(
            textLeft + LongestOf(operations.Select(OperationWords.Of), SvgCanvas.TextWidth),
            LeftMargin + LongestOf(reasons, SvgCanvas.TextWidth)
        );
        SvgCanvas canvas = new((int)width + LeftMargin);
        canvas.Text(LeftMargin, 34, $"not {model}: {violated.Anomaly}", "title");
        canvas.Text(LeftMargin, 54, history, "quiet");
        for (int row = 0; row < operations.Count; row++)
        {
            DrawOperation(canvas, operations[row], row, moments, start);
            canvas.Text(textLeft, RowCentreY(row) + 4, OperationWords.Of(operations[row]), "");
        }

        for (int lane = 0; lane < edges.Count; lane++)
        {
            int source = RowOf(operations, edges[lane].Source);
            DrawEdge(canvas, edges[lane], lane, source, RowOf(operations, edges[lane].Target), lanes);
        }

        int bottom = TopMargin + (operations.Count * RowHeight) + 12;
        for (int line = 0; line < reasons.Length; line++)
        {
            canvas.Text(LeftMargin, bottom + (line * LineHeight), reasons[line], "quiet");
        }

        return canvas.Finish(
            bottom + (reasons.Length * LineHeight),
            $"not {model}: {violated.Anomaly}",
            violated.Because
        );
    }

    private static double RowCentreY(int row) => TopMargin + (row * RowHeight) + (BoxHeight / 2.0);

    private static double LongestOf(IEnumerable<string> texts, Func<string, double> width) =>
        texts.Select(width).DefaultIfEmpty(0).Max();

    private static int RowOf(IReadOnlyList<Operation> operations, int index)
    {
        for (int row = 0; row < operations.Count; row++)
        {
            if (operations[row].Index == index)
            {
                return row;
            }
        }

        return -1;
    }

    private static List<int> EventOrders(IReadOnlyList<Operation> operations) =>
        [
            .. operations
                .SelectMany(operation => (int[])[operation.InvokedOrder, operation.CompletedOrder])
                .Where(order => order != int.MaxValue)
                .Distinct()
                .Order(),
        ];

    private static string LabelOf(Operation operation) =>
        operation.Function == Functions.Transaction
            ? $"T{operation.Index}, process {operation.Process}"
            : $"process {operation.Process}";

    private static void DrawOperation(
        SvgCanvas canvas,
        Operation operation,
        int row,
        List<int> moments,
        double left
    )
    {
        int begin = moments.IndexOf(operation.InvokedOrder);
        int end =
            operation.CompletedOrder == int.MaxValue
                ? moments.Count
                : moments.IndexOf(operation.CompletedOrder);
        double y = RowCentreY(row) - (BoxHeight / 2.0);
        canvas.Text(LeftMargin, RowCentreY(row) + 4, LabelOf(operation), "panel");
        canvas.Box(left, y, (moments.Count + 0.5) * MomentWidth, BoxHeight, "track", "", 4);
        double width = Math.Max((end - begin) * MomentWidth, 8);
        canvas.Box(
            left + (begin * MomentWidth),
            y,
            width,
            BoxHeight,
            Theme.Bar(row),
            OperationWords.Of(operation),
            4
        );
    }

    /// <summary>Draws an edge in its own lane, so that edges do not overlap.</summary>
    private static void DrawEdge(
        SvgCanvas canvas,
        OrderEdge edge,
        int lane,
        int source,
        int target,
        double left
    )
    {
        double x = left + (lane * LaneWidth) + 8;
        double drop = target == source ? 12 : 0;
        canvas.Path(
            [
                (x - 12, RowCentreY(source)),
                (x, RowCentreY(source)),
                (x, RowCentreY(target) + drop),
                (x - 12, RowCentreY(target) + drop),
            ],
            Theme.Line(5),
            edge.Because
        );
        canvas.Box(x - 16, RowCentreY(target) + drop - 4, 8, 8, Theme.Bar(1), edge.Because, 4);
        canvas.Text(x + 5, ((RowCentreY(source) + RowCentreY(target)) / 2) + 4, edge.Kind, "panel");
    }
}
