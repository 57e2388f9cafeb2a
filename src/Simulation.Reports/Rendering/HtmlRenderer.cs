using Simulation.Kernel;
using Simulation.Reports.Documents;
using Simulation.Reports.Html.Parts;

namespace Simulation.Reports.Rendering;

/// <summary>Renders a document as a self-contained HTML page.</summary>
internal static class HtmlRenderer
{
    /// <summary>The length from which a cell of a compact table may wrap.</summary>
    private const int LongCellLength = 11;

    /// <summary>Returns the page. Blocks outside a section are shown below the title.</summary>
    public static string Render(Document document)
    {
        Block[] blocks = Block.Visible(document.Blocks, Formats.Html);
        return HtmlPage.Write(
            document,
            Write(new HtmlText(), blocks.Where(block => block is not Section)),
            [
                .. blocks
                    .OfType<Section>()
                    .Select(section => new RenderedSection(
                        section.Anchor,
                        section.Title,
                        WriteBody(new HtmlText(), section),
                        section.IsFolded
                    ))
                    .Where(section => !section.Body.IsEmpty),
            ]
        );
    }

    /// <summary>Appends blocks to a part of a page.</summary>
    public static HtmlText Write(HtmlText html, IEnumerable<Block?> blocks)
    {
        string caption = "";
        foreach (Block block in Block.Visible(blocks, Formats.Html))
        {
            _ = block is ReportTable table
                ? WriteTable(html, table, table.Name ?? caption)
                : Write(html, block);
            caption = (block as Caption)?.Text ?? "";
        }

        return html;
    }

    /// <summary>Returns the CSS class of a tone, or an empty string.</summary>
    public static string ClassOf(Tone tone) =>
        tone switch
        {
            Tone.Heading or Tone.Strong => "strong",
            Tone.Quiet => "quiet",
            Tone.Good => "good",
            Tone.Doubtful => "doubtful",
            Tone.Bad => "bad",
            _ => "",
        };

    private static string ClassOf(Cell cell) => $"{(cell.IsCode ? "mono" : "")} {ClassOf(cell.Tone)}".Trim();

    private static HtmlText Write(HtmlText html, Block block) =>
        block switch
        {
            Section section => WriteBody(
                section.TitleIn.HasFlag(Formats.Html) ? html.Element("h3", section.Title) : html,
                section
            ),
            BlockGroup { Style.Length: > 0 } group => Write(
                    html.Raw($"<div class=\"{group.Style}\">\n"),
                    group.Blocks
                )
                .Raw("</div>\n"),
            BlockGroup group => Write(html, group.Blocks),
            Details details => Write(
                    html.Raw(details.IsOpen ? "<details open>" : "<details>")
                        .Element("summary", details.Summary),
                    details.Blocks
                )
                .Raw("</details>\n"),
            Notice notice => WriteNotice(html, notice),
            Conclusion conclusion => html.Element(
                "p",
                conclusion.Text,
                $"verdict {ClassOf(conclusion.Tone)}".Trim()
            ),
            Paragraph paragraph => html.Element("p", paragraph.Text!, ClassOf(paragraph.Tone)),
            Caption caption => html.Element("p", caption.Text, "caption"),
            LabelledLines labelled => labelled
                .Lines.Aggregate(html.Raw("<dl class=\"setup\">\n"), (list, line) =>
                    (line.Label.Length > 0 ? list.Element("dt", line.Label) : list).Element(
                        "dd",
                        line.Text,
                        line.IsNote ? "note" : ""
                    )
                )
                .Raw("</dl>\n"),
            BulletList list => list
                .Items.Aggregate(html.Raw("<ul class=\"summaries\">\n"), (items, item) =>
                    items.Element("li", item.Text, ClassOf(item))
                )
                .Raw("</ul>\n"),
            CodeLine line => html.Raw("<p>")
                .Text(line.Label + " ")
                .Element("code", line.Code!, "command")
                .Raw("</p>\n"),
            Listing listing => html.Element("pre", string.Join('\n', listing.Lines), "log"),
            Figure figure => Draw(html, figure),
            _ => throw new InvariantViolation($"HTML cannot show a {block.GetType().Name}"),
        };

    private static HtmlText Draw(HtmlText html, Figure figure)
    {
        figure.Write(html);
        return html;
    }

    private static HtmlText WriteBody(HtmlText html, Section section) =>
        Write(
            html,
            [
                section.Subtitle.Length == 0 ? null : new Caption(Prose.Sentence(section.Subtitle)),
                .. section.Blocks,
            ]
        );

    private static HtmlText WriteNotice(HtmlText html, Notice notice)
    {
        string tone = ClassOf(notice.Verdict.Tone);
        string[] subject = [.. notice.Subject.Select(part => part.Text).Where(text => text.Length > 0)];
        html.Raw($"<article class=\"finding is-{tone}\">\n<h3><span class=\"{tone}\">")
            .Text(notice.Verdict.Text)
            .Raw("</span> ")
            .Text(string.Join(", ", subject))
            .Raw("</h3>\n");
        return Write(html, notice.Blocks).Raw("</article>\n");
    }

    private static HtmlText WriteTable(HtmlText html, ReportTable table, string label)
    {
        Column[] columns = table.ColumnsIn(Formats.Html);
        if (table.IsCompact)
        {
            return WriteCompact(html, columns, table.RowsIn(Formats.Html), label);
        }

        HtmlCell ToHtml(Cell cell, int index) =>
            new(
                cell.Text,
                ClassOf(index == 0 && cell.Tone == Tone.Strong ? cell with { Tone = Tone.Plain } : cell)
            )
            {
                IsWords = columns[index].IsText,
                Note = cell.Note ?? "",
            };
        return html.LabelledTable(
            label,
            [.. columns.Select(column => column.Label)],
            table.RowsIn(Formats.Html).Select(row => row.Select(ToHtml).ToList())
        );
    }

    private static HtmlText WriteCompact(
        HtmlText html,
        Column[] columns,
        IEnumerable<Cell[]> rows,
        string label
    )
    {
        html.OpenScroller(label).Raw("<table class=\"metrics\">\n<thead>");
        string[][] headings = Array.ConvertAll(columns, column => column.Heading.Split('\n'));
        int lines = columns.All(column => column.Heading.Length == 0) ? 0 : headings.Max(one => one.Length);
        for (int fromEnd = lines; fromEnd > 0; fromEnd--)
        {
            html.Raw("<tr>");
            foreach (string[] heading in headings)
            {
                html.Raw("<th scope=\"col\">").Text(heading.ElementAtOrDefault(^fromEnd) ?? "").Raw("</th>");
            }

            html.Raw("</tr>");
        }

        html.Raw("</thead>\n<tbody>\n");
        foreach (Cell[] row in rows)
        {
            html.Raw("<tr><th scope=\"row\">").Text(row[0].Text).Raw("</th>");
            foreach (Cell cell in row.Skip(1))
            {
                string style =
                    $"{ClassOf(cell)} {(cell.Text.Length >= LongCellLength ? "words" : "")}".Trim();
                html.Raw(style.Length == 0 ? "<td>" : $"<td class=\"{style}\">").Text(cell.Text).Raw("</td>");
            }

            html.Raw("</tr>\n");
        }

        return html.Raw("</tbody></table></div>\n");
    }
}
