using Simulation.Reports.Charts;
using Simulation.Reports.Html.Parts;
using Simulation.Results.Running;

namespace Simulation.Reports.Capacity;

/// <summary>Plots latency, errors and utilization against load as inline SVG.</summary>
internal static class CapacityCharts
{
    /// <summary>The smallest range of an error axis, so that a few errors do not look like an outage.</summary>
    public const double ErrorAxisMin = 0.02;

    private const int Width = 340;
    private const int Left = 54;
    private const int Right = 26;
    private const int Top = 10;
    private const int Bottom = 200;
    private const int ColourCount = 8;
    private const int DashCount = 3;
    private const int ResourcesShown = 6;

    /// <summary>Returns a logarithmic axis for latencies in milliseconds.</summary>
    public static Scale LatencyScale(IEnumerable<double?> milliseconds)
    {
        List<double> known = [.. milliseconds.OfType<double>().Where(value => value > 0).DefaultIfEmpty(1)];
        return Scale.Milliseconds(known.Min(), known.Max());
    }

    /// <summary>Draws one line per design, each with its worst workload and its busiest resource.</summary>
    public static void WriteOverview(HtmlText html, IReadOnlyList<DesignCapacity> designs)
    {
        List<Series> Lines(Func<LoadPoint, double?> value) =>
            [.. designs.Select(design => new Series(design.Label, design, value))];
        Write(
            html,
            Lines(point => point.P99?.TotalMilliseconds),
            Lines(point => point.ErrorRate),
            Lines(point => point.Busiest.FirstOrDefault()?.Utilization)
        );
    }

    /// <summary>Draws only the latency of each design, or nothing if there is none.</summary>
    public static void WriteLatency(
        HtmlText html,
        IReadOnlyList<(string Name, DesignCapacity Design)> designs
    )
    {
        if (designs.Count > 0)
        {
            DrawLatency(
                html.Raw("<div class=\"loads\">\n"),
                [
                    .. designs.Select(one => new Series(one.Name, one.Design, point =>
                        point.P99?.TotalMilliseconds
                    )),
                ]
            );
            html.Raw("</div>\n");
        }
    }

    /// <summary>Draws one line per workload, and one for each of the busiest resources.</summary>
    public static void WriteDesign(HtmlText html, DesignCapacity design)
    {
        var workloads = design
            .Points.SelectMany(point => point.Outcome.Workloads)
            .DistinctBy(one => one.Name)
            .ToList();
        List<Series> Lines(Func<WorkloadLoad, double?> value) =>
            workloads.ConvertAll(workload => new Series(CapacityText.LabelOf(workload), design, point =>
                point.Outcome.Workloads.Where(one => one.Name == workload.Name).Select(value).FirstOrDefault()
            ));
        IEnumerable<Series> resources = (design.Limit ?? design.Points[^1])
            .Busiest.Take(ResourcesShown)
            .Select(CapacityText.GroupOf)
            .Select(name => new Series(name, design, point =>
                point.Busiest.FirstOrDefault(one => CapacityText.GroupOf(one) == name)?.Utilization
            ));
        Write(html, Lines(one => one.P99?.TotalMilliseconds), Lines(one => one.ErrorRate), [.. resources]);
    }

    private static Scale InPercent(Scale axis) =>
        axis with
        {
            Ticks = [.. axis.Ticks.Select(tick => (tick.Value, CapacityText.Percent(tick.Value)))],
        };

    private static void Write(
        HtmlText html,
        List<Series> latency,
        List<Series> errors,
        List<Series> utilization
    )
    {
        DrawLatency(html.Raw("<div class=\"loads\">\n"), latency);
        Scale errorAxis = Scale.Linear(ValuesOf(errors).Append(ErrorAxisMin).Max(), "");
        Draw(html, "Errors", errors, InPercent(errorAxis), CapacityText.Percent);
        Draw(html, "Utilization", utilization, InPercent(Scale.Percent()), CapacityText.Percent);
        html.Raw("</div>\n");
    }

    private static IEnumerable<double> ValuesOf(List<Series> lines) =>
        lines.SelectMany(line => line.Values).Select(one => one.Value);

    private static void DrawLatency(HtmlText html, List<Series> lines) =>
        Draw(html, "p99 latency", lines, LatencyScale(ValuesOf(lines).Cast<double?>()), value =>
            Figures.Length(new((long)(value * 1e6)))
        );

    private static void Draw(
        HtmlText html,
        string title,
        List<Series> lines,
        Scale yAxis,
        Func<double, string> show
    )
    {
        if (!lines.Exists(line => line.Values.Any()))
        {
            return;
        }

        double highest = lines.SelectMany(line => line.Design.Points).Max(point => point.Rate);
        Scale xAxis = Scale.Linear(highest, "", lines: 3);
        string X(double rate) => HtmlText.Number(Left + (xAxis.Place(rate) * (Width - Left - Right)));
        string Y(double value) => HtmlText.Number(Bottom - (yAxis.Place(value) * (Bottom - Top)));
        html.Raw("<figure>").Element("h4", title);
        html.Raw($"<svg role=\"img\" viewBox=\"0 0 {Width} {Bottom + 40}\">")
            .Element("title", $"{title} against load");
        foreach ((double value, string label) in yAxis.Ticks)
        {
            html.Raw(
                    $"<line class=\"grid\" x1=\"{Left}\" x2=\"{Width - Right}\" y1=\"{Y(value)}\" y2=\"{Y(value)}\"/>"
                )
                .Raw($"<text class=\"end\" x=\"{Left - 6}\" y=\"{Y(value)}\" dy=\"4\">{label}</text>");
        }

        foreach ((double value, string label) in xAxis.Ticks)
        {
            html.Raw($"<text class=\"middle\" x=\"{X(value)}\" y=\"{Bottom + 18}\">{label}</text>");
        }

        html.Raw($"<text class=\"middle\" x=\"{X(xAxis.High / 2)}\" y=\"{Bottom + 35}\">")
            .Raw("total requests per second</text>\n");
        foreach ((int index, Series line) in lines.Index())
        {
            string path = string.Join(' ', line.Values.Select(one => $"{X(one.Point.Rate)},{Y(one.Value)}"));
            html.Raw($"<g {StyleOf(index)}><polyline points=\"{path}\"/>");
            foreach ((LoadPoint point, double value) in line.Values)
            {
                string style = point.IsSustained ? "" : " class=\"over\"";
                html.Raw($"<circle{style} cx=\"{X(point.Rate)}\" cy=\"{Y(value)}\" r=\"3\">")
                    .Element("title", $"{line.Name} at {CapacityText.Rate(point.Rate)}: {show(value)}")
                    .Raw("</circle>");
            }

            html.Raw("</g>\n");
        }

        DrawLegend(html.Raw("</svg>"), lines);
        html.Raw("</figure>\n");
    }

    private static void DrawLegend(HtmlText html, List<Series> lines)
    {
        html.Raw("<ul class=\"legend\">");
        foreach ((int index, Series line) in lines.Index())
        {
            html.Raw($"<li {StyleOf(index)}><i></i>").Text(line.Name).Raw("</li>");
        }

        if (lines.Exists(line => line.Values.Any(one => !one.Point.IsSustained)))
        {
            html.Raw("<li class=\"over\"><i></i>load not sustained</li>");
        }

        html.Raw("</ul>");
    }

    /// <summary>Returns the attributes of a line. Its dashes show it if it covers an equal one.</summary>
    private static string StyleOf(int index) =>
        $"style=\"color:var(--d{index % ColourCount})\" class=\"dashes{index % DashCount}\"";

    private sealed record Series(string Name, DesignCapacity Design, Func<LoadPoint, double?> ValueAt)
    {
        public IEnumerable<(LoadPoint Point, double Value)> Values =>
            from point in Design.Points
            let value = ValueAt(point)
            where value is not null
            select (point, value.GetValueOrDefault());
    }
}
