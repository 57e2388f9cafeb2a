using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Results.Running;

namespace Simulation.Reports.Html.Sections;

/// <summary>Lists all component and network metrics, with one column per design.</summary>
internal static class ComponentsSection
{
    private const int RowsMax = 400;

    public static void Write(HtmlText html, Report report)
    {
        List<string> names =
        [
            .. report
                .Runs.SelectMany(run => run.Metrics)
                .Select(metric => metric.Name)
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];
        if (names.Count == 0)
        {
            return;
        }

        html.Raw("<details>")
            .Element(
                "summary",
                $"{Figures.Some(names.Count, "component and network metric")}, seed {report.Seed}"
            )
            .Table(
                names.Count > RowsMax ? $"The first {RowsMax}; metrics.csv has all of them" : "",
                ["metric", .. report.Designs.Select(design => design.Title)],
                names
                    .Take(RowsMax)
                    .Select(name =>
                        (IReadOnlyList<HtmlCell>)
                            [name, .. report.Designs.Select(design => MetricCell(design, name))]
                    )
            )
            .Raw("</details>\n");
    }

    private static HtmlCell MetricCell(Design design, string name)
    {
        MetricOutcome? metric = design
            .Runs[0]
            .Metrics.FirstOrDefault(one => string.Equals(one.Name, name, StringComparison.Ordinal));
        return metric switch
        {
            null => "",
            { Unit: "ns" } => Figures.Length(new Kernel.Time.SimDuration((long)metric.Value)),
            { Unit: "ratio" } => HeadlineRow.Format(metric.Value, Kernel.Metrics.MetricUnit.Ratio),
            _ => Figures.Count((long)metric.Value),
        };
    }
}
