using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Describes where replicas are placed, and the effect of losing each failure domain.</summary>
internal static class PlacementBlocks
{
    /// <summary>Returns the section, or null if no component spans several failure domains.</summary>
    public static Section? Of(Report report) =>
        PlacementView.Of(report) is not [_, ..] rows
            ? null
            : new Section(
                "Placement",
                [
                    new ReportTable([
                        .. PlacementView
                            .HeadingsOf(rows)
                            .Select(
                                (heading, index) =>
                                    Column.Text(heading, rows, row => new Cell(
                                        row.Cells[index],
                                        index == 0 ? Tone.Strong : Tone.Plain
                                    ))
                            ),
                    ]),
                    .. PlacementView.DescribeRisks(report).Select(risk => new Paragraph(risk, Tone.Doubtful)),
                    new Details(
                        "Every failure domain and replica group",
                        [.. PlacementView.DetailViews(report).Select(Describe)]
                    )
                    {
                        In = Formats.Html,
                    },
                ]
            )
            {
                Subtitle = PlacementView.Title,
            };

    private static Section Describe(PlacementView view)
    {
        PlacementOutcome placement = view.Placement;
        IGrouping<string, string>[] groups =
        [
            .. placement
                .Nodes.Index()
                .GroupBy(
                    group => string.Join(' ', group.Item),
                    group => Figures.Count(group.Index),
                    StringComparer.Ordinal
                ),
        ];
        return new Section(
            $"{placement.Component}: {view.SizeText}"
                + (view.Designs.Length == 0 ? "" : $" (only in: {view.Designs})"),
            [
                Domains(placement),
                groups.Length > 0 && placement.Nodes.Count < placement.Groups
                    ? new Caption($"The first {Figures.Some(placement.Nodes.Count, placement.Unit)}")
                    : null,
                new ReportTable([
                    Column.Names(placement.Unit, groups, same => string.Join(", ", same)),
                    Column.Text("nodes", groups, same => Cell.Code(same.Key)),
                ]),
            ]
        );
    }

    private static ReportTable Domains(PlacementOutcome placement)
    {
        (string held, string groups) = PlacementView.IsRing(placement)
            ? ("nodes", "keys")
            : ("replicas", "groups");
        Cell Loss(int count) => Cell.BadIf(count > 0, PlacementView.FormatAmount(placement, count));
        return new ReportTable([
            Column.Names("failure domain", placement.Domains, domain =>
                $"{domain.Level} {PlacementView.NameOf(domain)}"
            ),
            Column.Numbers(held, placement.Domains, domain =>
                Figures.Count(PlacementView.CountIn(placement, domain))
            ),
            Column.Numbers($"{groups} that lose their quorum", placement.Domains, domain =>
                Loss(domain.QuorumsLost)
            ),
            Column.Numbers($"{groups} that lose every replica", placement.Domains, domain =>
                Loss(domain.GroupsLost)
            ),
            Column
                .Numbers($"{groups} whose writes ack-across stops", placement.Domains, domain =>
                    Loss(domain.WritesStopped)
                )
                .If(placement.Domains.Any(domain => domain.WritesStopped > 0)),
        ]);
    }
}
