using Simulation.Kernel.Metrics;
using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Html.Parts;

namespace Simulation.Reports.Html.Sections;

/// <summary>Shows the tables that components report, for the first seed of each design.</summary>
internal static class TablesSection
{
    /// <summary>Returns one section per table title. It is open if it compares the scenario's subject.</summary>
    public static IEnumerable<Section> Of(Report report) =>
        report
            .Designs.SelectMany(design => design.Runs[0].Tables)
            .OrderByDescending(table => report.Runs[0].Workloads.Any(one => one.Target == table.Component))
            .Select(table => table.Title)
            .Distinct()
            .Select(title => new Section(title, [new Figure(html => Write(html, report, title))])
            {
                IsFolded =
                    report.Designs.Count == 1
                    || !report.Runs.Any(run =>
                        run.Tables.Any(table =>
                            table.Title == title && SectionFolding.IsSubject(run, table.Component)
                        )
                    ),
            });

    private static void Write(HtmlText html, Report report, string title)
    {
        IEnumerable<IGrouping<string, Row>> components = report
            .Designs.SelectMany(design =>
                design
                    .Runs[0]
                    .Tables.Where(table => table.Title == title)
                    .Select(table => new Row(design.Title, table))
            )
            .GroupBy(row => row.Table.Component);
        foreach (IGrouping<string, Row> component in components)
        {
            Row[] rows = [.. component];
            html.Element("h3", component.Key).Element("p", rows[0].Table.Note, "quiet");
            WriteBars(html, rows);
            html.Table(
                "",
                ["design", .. rows[0].Table.Cells.Select(cell => cell.Heading)],
                rows.Select(row => (IReadOnlyList<HtmlCell>)[row.Design, .. row.Table.Cells.Select(Cell)])
            );
            WriteParts(html, rows);
        }
    }

    private static void WriteBars(HtmlText html, Row[] rows)
    {
        html.Raw("<dl class=\"shares\">\n");
        foreach (Row row in rows)
        {
            html.Element("dt", row.Design).Raw("<dd>");
            foreach (TablePiece piece in row.Table.Bar)
            {
                html.Raw(piece.IsMost ? "<i class=\"most\"" : "<i");
                if (piece.Name.Length > 0)
                {
                    html.Raw(" title=\"")
                        .Text($"{piece.Name}: {Figures.Share(piece.Part, piece.Whole)}")
                        .Raw("\"");
                }

                double share = 100.0 * piece.Part / Math.Max(1, piece.Whole);
                html.Raw($" style=\"width:{HtmlText.Number(share)}%\"></i>");
            }

            html.Raw("</dd>\n");
        }

        html.Raw("</dl>\n");
    }

    private static void WriteParts(HtmlText html, Row[] rows)
    {
        Row[] divided = [.. rows.Where(row => row.Table.Parts.Count > 0)];
        if (divided.Length == 0)
        {
            return;
        }

        html.Raw("<details>").Element("summary", divided[0].Table.PartsTitle);
        foreach (Row row in divided)
        {
            html.Table(
                row.Design,
                [.. row.Table.Parts[0].Select(cell => cell.Heading)],
                row.Table.Parts.Select(part => (IReadOnlyList<HtmlCell>)[.. part.Select(Cell)])
            );
        }

        html.Raw("</details>\n");
    }

    private static HtmlCell Cell(TableCell cell) =>
        new(
            cell.Value switch
            {
                TableValue.Count count => Figures.Count(count.Value),
                TableValue.Share share => Figures.Share(share.Part, share.Whole),
                TableValue.Length length => Figures.Length(length.Value),
                TableValue.Name name => name.Value,
            },
            cell.IsBad ? "bad" : ""
        );

    private sealed record Row(string Design, ComponentTable Table);
}
