using System.Globalization;
using Simulation.Reports.Charts;

namespace Simulation.Reports.Throughput;

/// <summary>
/// Plots latency against throughput, with one line per model and one panel per region count.
/// </summary>
internal static class ThroughputChart
{
    private const int Width = 900;
    private const int LeftMargin = 72;
    private const int RightMargin = 24;
    private const int PanelHeight = 260;
    private const int PanelGap = 84;

    /// <summary>Returns the SVG for one family of models.</summary>
    /// <param name="title">The chart's title.</param>
    /// <param name="curves">At least one curve, and at most one per model and region count.</param>
    public static string Draw(string title, IReadOnlyList<ThroughputCurve> curves)
    {
        List<string> models = [.. curves.Select(curve => curve.Setup.Model).Distinct()];
        SvgCanvas canvas = new(Width);
        canvas.Text(24, 34, title, "title");
        canvas.Text(24, 54, "p99 latency against throughput, until the load is no longer sustained", "quiet");
        int top = 74 + Legend.Draw(canvas, 24, 66, models) + 34;
        Scale xAxis = ThroughputAxis(curves.SelectMany(VisiblePoints).Select(point => point.Succeeded));
        foreach (var panel in curves.GroupBy(curve => curve.Setup.Regions))
        {
            DrawPanel(canvas, [.. panel], models, xAxis, top);
            top += PanelHeight + PanelGap;
        }

        return canvas.Finish(top - 20, title, Describe(curves));
    }

    private static void DrawPanel(
        SvgCanvas canvas,
        List<ThroughputCurve> curves,
        List<string> models,
        Scale xAxis,
        int top
    )
    {
        int regions = curves[0].Setup.Regions;
        canvas.Text(LeftMargin, top - 10, regions == 1 ? "one region" : $"{regions} regions", "panel");
        List<double> latencies =
        [
            .. curves.SelectMany(VisiblePoints).Select(point => point.LatencyP99!.Value.TotalMilliseconds),
            curves[0].Limit.TotalMilliseconds,
        ];
        Scale yAxis = Scale.Milliseconds(latencies.Min(), latencies.Max());
        int bottom = top + PanelHeight;
        double X(double value) => LeftMargin + (xAxis.Place(value) * (Width - LeftMargin - RightMargin));
        double Y(double value) => bottom - (yAxis.Place(value) * PanelHeight);
        foreach ((double value, string label) in yAxis.Ticks)
        {
            canvas.Line(LeftMargin, Y(value), Width - RightMargin, Y(value), "grid");
            canvas.Text(LeftMargin - 8, Y(value) + 4, label, "end quiet");
        }

        foreach ((double value, string label) in xAxis.Ticks)
        {
            canvas.Line(X(value), bottom, X(value), bottom + 4, "axis");
            canvas.Text(X(value), bottom + 18, label, "quiet middle");
        }

        canvas.Line(LeftMargin, bottom, Width - RightMargin, bottom, "axis");
        double limit = Y(curves[0].Limit.TotalMilliseconds);
        canvas.Line(LeftMargin, limit, Width - RightMargin, limit, "edge");
        canvas.Text(Width - RightMargin, limit - 6, "limit " + Figures.Length(curves[0].Limit), "alarm end");
        foreach (ThroughputCurve curve in curves)
        {
            List<(double X, double Y)?> points =
            [
                .. VisiblePoints(curve)
                    .Select(point => (X(point.Succeeded), Y(point.LatencyP99!.Value.TotalMilliseconds))),
            ];
            canvas.Path(points, Theme.Line(models.IndexOf(curve.Setup.Model)), curve.Setup.Model);
        }
    }

    /// <summary>
    /// Returns the points up to the first that is not sustained. Beyond it, timeouts reduce throughput and
    /// the line would turn back.
    /// </summary>
    private static IEnumerable<ThroughputPoint> VisiblePoints(ThroughputCurve curve)
    {
        foreach (ThroughputPoint point in curve.Points.Where(point => point.LatencyP99 is not null))
        {
            yield return point;
            if (point.LatencyP99 > curve.Limit || point.Asked > curve.Best?.Asked)
            {
                yield break;
            }
        }
    }

    private static Scale ThroughputAxis(IEnumerable<double> values)
    {
        List<double> all = [.. values];
        List<double> rounds = [];
        for (double decade = 1; decade < 1e9; decade *= 10)
        {
            rounds.AddRange([decade, 2 * decade, 5 * decade]);
        }

        int first = Math.Max(rounds.FindLastIndex(round => round <= all.Min()), 0);
        int last = Math.Max(rounds.FindIndex(round => round >= all.Max()), first + 1);
        return new Scale(
            rounds[first],
            rounds[last],
            true,
            [
                .. rounds[first..(last + 1)]
                    .Select(round => (round, round.ToString("#,0", CultureInfo.InvariantCulture) + "/s")),
            ]
        );
    }

    private static string Describe(IReadOnlyList<ThroughputCurve> curves) =>
        string.Join(
            ' ',
            curves.Select(curve =>
                $"{curve.Setup.Model} in {Figures.Some(curve.Setup.Regions, "region")} sustains "
                + $"{Figures.Count((long)(curve.Best?.Succeeded ?? 0))} per second."
            )
        );
}
