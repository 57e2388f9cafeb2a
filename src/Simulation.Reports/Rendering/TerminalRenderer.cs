using Simulation.Kernel;
using Simulation.Reports.Documents;

namespace Simulation.Reports.Rendering;

/// <summary>Renders a document as lines for the terminal. The caller applies colours and wraps long lines.</summary>
internal sealed class TerminalRenderer
{
    private const int Step = 2;
    private const int NoticeIndent = 8;
    private const int LabelWidthMin = 9;

    private readonly Page _page;
    private readonly Formats _format;

    /// <summary>The number of lines up to the latest heading or caption, after which no gap is left.</summary>
    private int _headingEnd;

    private TerminalRenderer(int? width, Formats format) =>
        (_page, _format) = (new Page { Width = width }, format);

    /// <summary>Returns the lines of a document.</summary>
    /// <param name="width">The width to which tables are fitted, or null for no limit.</param>
    public static IReadOnlyList<Line> Render(Document document, int? width)
    {
        TerminalRenderer renderer = new(width, Formats.Brief);
        if (document.TitleIn.HasFlag(renderer._format))
        {
            renderer._page.Sentence(0, document.Title, Tone.Heading);
        }

        renderer.Write(document.Blocks, indent: 0);
        return renderer._page.Lines;
    }

    /// <summary>Returns the lines of blocks that follow other text, so a first section starts with a gap.</summary>
    public static IReadOnlyList<Line> RenderBelow(IEnumerable<Block?> blocks, int? width, Formats format)
    {
        TerminalRenderer renderer = new(width, format);
        renderer._page.Add(new Span("the text above"));
        renderer.Write(blocks, indent: 0);
        return [.. renderer._page.Lines.Skip(1)];
    }

    private static Span Margin(int indent) => new(new string(' ', indent));

    private void Write(IEnumerable<Block?> blocks, int indent)
    {
        Block[] shown = Block.Visible(blocks, _format);
        int labelWidth = shown
            .OfType<CodeLine>()
            .Select(line => line.Label.Length + Step)
            .Append(LabelWidthMin)
            .Max();
        foreach (Block block in shown)
        {
            if (block is CodeLine line)
            {
                string label = line.Label.EndsWith(':') ? line.Label + " " : line.Label.PadRight(labelWidth);
                _page.Add(Margin(indent), new Span(label, Tone.Quiet), new Span(line.Code!));
            }
            else
            {
                Write(block, indent);
            }
        }
    }

    private void Write(Block block, int indent)
    {
        switch (block)
        {
            case Section section:
                WriteSection(section, indent);
                break;
            case BlockGroup group:
                Gap();
                Write(group.Blocks, Step);
                break;
            case Details details:
                Write(details.Blocks, indent + Step);
                break;
            case Notice notice:
                WriteNotice(notice);
                break;
            case Conclusion conclusion:
                _page.Sentence(indent, conclusion.Text, conclusion.Tone);
                break;
            case Paragraph paragraph:
                _page.Sentence(indent, paragraph.Text!, paragraph.Tone);
                break;
            case Caption caption:
                Gap();
                _page.Sentence(Step, caption.Text, Tone.Quiet);
                _headingEnd = _page.Lines.Count;
                break;
            case LabelledLines labelled:
                _page.Labelled(labelled);
                break;
            case BulletList list:
                WriteList(list, Math.Max(indent, Step));
                break;
            case Listing listing:
                listing
                    .Fit(_page.Width - indent)
                    .ToList()
                    .ForEach(line => _page.Add(Margin(listing.IsFlush ? 0 : indent), new Span(line)));
                break;
            case ReportTable table:
                WriteTable(table, indent);
                break;
            default:
                throw new InvariantViolation($"the terminal cannot show a {block.GetType().Name}");
        }
    }

    private void WriteSection(Section section, int indent)
    {
        if (!section.TitleIn.HasFlag(_format))
        {
            if (_page.Lines.Count > 1)
            {
                Gap();
            }

            Write(section.Blocks, indent);
            return;
        }

        Gap();
        Span subtitle = new(section.Subtitle.Length == 0 ? "" : "   " + section.Subtitle, Tone.Quiet);
        _page.Add(
            Margin(indent),
            new Span(section.Title.ReplaceLineEndings(" "), indent == 0 ? Tone.Heading : Tone.Strong),
            subtitle
        );
        _headingEnd = _page.Lines.Count;
        Write(section.Blocks, Step);
    }

    private void WriteNotice(Notice notice)
    {
        _page.Add([
            Margin(Step),
            new Span(notice.Verdict.Text, notice.Verdict.Tone),
            .. notice
                .Subject.Where(part => part.Text.Length > 0)
                .Select(part => new Span("  " + part.Text.ReplaceLineEndings(" "), part.Tone)),
        ]);
        Write(notice.Blocks, NoticeIndent);
    }

    private void WriteList(BulletList list, int indent)
    {
        foreach (Cell item in list.Items.Take(list.TerminalItemsMax))
        {
            _page.Sentence(indent, item.Text, item.Tone);
        }

        if (list.Items.Count > list.TerminalItemsMax)
        {
            _page.Sentence(indent, $"and {list.Items.Count - list.TerminalItemsMax} more", Tone.Quiet);
        }
    }

    private void WriteTable(ReportTable table, int indent)
    {
        Table fitted = TableFitter.Fit(table.ColumnsIn(_format), _page.Width);
        if (fitted.WidthWithGroups > _page.Width && table.IfTooWide is { } replacement)
        {
            Write(replacement, indent);
            return;
        }

        Gap();
        fitted.Write(_page);
        IEnumerable<IGrouping<string, string>> notes =
            from row in table.RowsIn(_format)
            from cell in row
            where cell.Note is not null
            group row[0].Text by cell.Note;
        foreach (IGrouping<string, string> rows in notes)
        {
            _page.Sentence(2 * Step, $"{string.Join(", ", rows)}: {rows.Key}", Tone.Quiet);
        }
    }

    private void Gap()
    {
        if (_page.Lines.Count > _headingEnd && _page.Lines[^1].Spans.Count > 0)
        {
            _page.Gap();
        }
    }
}
