using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Html.Sections;

/// <summary>Shows where replicas are, and which failure domains they cannot do without.</summary>
internal static class PlacementSection
{
    public static void Write(HtmlText html, Report report)
    {
        IReadOnlyList<PlacementView> rows = PlacementView.Of(report);
        if (rows.Count == 0)
        {
            return;
        }

        string[] heads = PlacementView.HeadsOf(rows);
        html.Table(
            $"Replicas {PlacementView.Title}",
            heads,
            rows.Select(row =>
                (IReadOnlyList<HtmlCell>)
                    [.. row.Cells.Take(heads.Length).Select(text => new HtmlCell(text) { IsWords = true })]
            )
        );
        foreach (string risk in PlacementView.Risks(report))
        {
            html.Element("p", risk);
        }

        html.Raw("<details>").Element("summary", "Every failure domain and replica group");
        foreach (PlacementView detail in PlacementView.Details(report))
        {
            Details(html, detail);
        }

        html.Raw("</details>\n");
    }

    private static void Details(HtmlText html, PlacementView view)
    {
        PlacementOutcome placement = view.Placement;
        string designs = view.Designs.Length == 0 ? "" : $" (only in: {view.Designs})";
        html.Element("h3", $"{placement.Component}: {view.Size}{designs}");
        html.Table(
            "",
            ["failure domain", "replicas", "groups that lose their quorum", "groups that lose every replica"],
            placement.Domains.Select(domain =>
                (IReadOnlyList<HtmlCell>)
                    [
                        $"{domain.Level} {PlacementView.NameOf(domain)}",
                        Figures.Count(domain.Replicas),
                        Loss(domain.QuorumsLost),
                        Loss(domain.GroupsLost),
                    ]
            )
        );
        if (placement.Nodes.Count > 0)
        {
            html.Table(
                placement.Nodes.Count < placement.Groups
                    ? $"The first {Figures.Some(placement.Nodes.Count, placement.Unit)}"
                    : "",
                [placement.Unit, "nodes"],
                placement
                    .Nodes.Index()
                    .GroupBy(group => string.Join(' ', group.Item), group => Figures.Count(group.Index))
                    .Select(same =>
                        (IReadOnlyList<HtmlCell>)[string.Join(", ", same), new HtmlCell(same.Key, "mono")]
                    )
            );
        }
    }

    private static HtmlCell Loss(int groups) => new(Figures.Count(groups), groups > 0 ? "bad" : "");
}
