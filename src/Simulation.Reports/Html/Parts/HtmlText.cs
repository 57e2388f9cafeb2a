using System.Globalization;
using System.Security;
using System.Text;
using Simulation.Results.Problems;

namespace Simulation.Reports.Html.Parts;

/// <summary>Builds HTML. Text is escaped, and markup is appended unchanged.</summary>
internal sealed class HtmlText
{
    private const int ShortHeadingMax = 16;
    private const int ShortRowNameMax = 22;

    private readonly StringBuilder _text = new();

    /// <summary>Whether nothing has been written.</summary>
    public bool IsEmpty => _text.Length == 0;

    /// <summary>Appends markup without escaping it.</summary>
    public HtmlText Raw(string markup)
    {
        _text.Append(markup);
        return this;
    }

    /// <summary>Appends escaped text.</summary>
    public HtmlText Text(string text)
    {
        _text.Append(Escape(text));
        return this;
    }

    /// <summary>Appends an element that contains text.</summary>
    /// <param name="tag">The tag name.</param>
    /// <param name="text">The unescaped content.</param>
    /// <param name="style">Space-separated CSS classes, or an empty string.</param>
    public HtmlText Element(string tag, string text, string style = "")
    {
        string classes = style.Length == 0 ? "" : $" class=\"{style}\"";
        _text.Append($"<{tag}{classes}>{Escape(text)}</{tag}>\n");
        return this;
    }

    /// <summary>
    /// Opens a horizontally scrollable SVG. The caller closes it with <c>&lt;/svg&gt;&lt;/div&gt;</c>.
    /// </summary>
    public HtmlText WideSvg(string style, int width, int height) =>
        Raw($"<div class=\"scroll\" tabindex=\"0\"><svg class=\"{style}\" role=\"img\"")
            .Raw($" viewBox=\"0 0 {width} {height}\" width=\"{width}\" height=\"{height}\">");

    /// <summary>Appends a table. Numeric columns are right-aligned.</summary>
    /// <param name="caption">The caption, or an empty string.</param>
    /// <param name="heads">The column headings.</param>
    /// <param name="rows">The rows, with one cell per heading.</param>
    public HtmlText Table(
        string caption,
        IReadOnlyList<string> heads,
        IEnumerable<IReadOnlyList<HtmlCell>> rows
    )
    {
        if (caption.Length > 0)
        {
            Element("p", caption, "caption");
        }

        return LabelledTable(caption, heads, rows);
    }

    /// <summary>Opens an element that scrolls horizontally. Screen readers announce its label.</summary>
    internal HtmlText OpenScroller(string label) =>
        Raw("<div class=\"scroll\" tabindex=\"0\"")
            .Raw(label.Length == 0 ? ">" : $" role=\"region\" aria-label=\"{Escape(label)}\">");

    /// <summary>Appends a table whose label only screen readers announce.</summary>
    internal HtmlText LabelledTable(
        string label,
        IReadOnlyList<string> heads,
        IEnumerable<IReadOnlyList<HtmlCell>> rows
    )
    {
        OpenScroller(label).Raw("<table>\n");
        List<IReadOnlyList<HtmlCell>> all = [.. rows];
        _text.Append("<thead><tr>");
        bool[] isNumber =
        [
            .. heads.Select((_, place) => place > 0 && IsNumericColumn(all.Select(row => row[place]))),
        ];
        for (int place = 0; place < heads.Count; place++)
        {
            string style =
                (isNumber[place] ? "number " : "") + (heads[place].Length > ShortHeadingMax ? "long" : "");
            _text
                .Append(
                    style.Length == 0 ? "<th scope=\"col\">" : $"<th scope=\"col\" class=\"{style.Trim()}\">"
                )
                .Append(Escape(heads[place]))
                .Append("</th>");
        }

        _text.Append("</tr></thead>\n<tbody>\n");
        foreach (IReadOnlyList<HtmlCell> row in all)
        {
            _text.Append("<tr>");
            for (int place = 0; place < row.Count; place++)
            {
                WriteCell(row[place], isHead: place == 0, isNumber[place]);
            }

            _text.Append("</tr>\n");
        }

        _text.Append("</tbody></table></div>\n");
        return this;
    }

    /// <summary>
    /// Formats a number for markup and scripts, with at most three decimals and no exponent.
    /// </summary>
    public static string Number(double value) =>
        (Math.Round(value, 3) + 0.0).ToString("0.###", CultureInfo.InvariantCulture);

    /// <summary>Escapes text for HTML and makes control characters visible.</summary>
    public static string Escape(string text) => SecurityElement.Escape(VisibleText.Of(text));

    /// <inheritdoc/>
    public override string ToString() => _text.ToString();

    private void WriteCell(HtmlCell cell, bool isHead, bool isNumber)
    {
        string tag = isHead ? "th scope=\"row\"" : "td";
        string name = isHead && cell.Text.Length <= ShortRowNameMax ? "name " : "";
        string classes = $"{name}{(isNumber ? "number " : "")}{cell.Style}".Trim();
        _text.Append(classes.Length == 0 ? $"<{tag}>" : $"<{tag} class=\"{classes}\">");
        _text.Append(Escape(cell.Text));
        if (cell.Note.Length > 0)
        {
            _text.Append("<small>").Append(Escape(cell.Note)).Append("</small>");
        }

        _text.Append(isHead ? "</th>" : "</td>");
    }

    /// <summary>Returns whether a column contains only numbers, ignoring empty cells and dashes.</summary>
    private static bool IsNumericColumn(IEnumerable<HtmlCell> column)
    {
        List<HtmlCell> filled =
        [
            .. column.Where(cell => cell.Text.Length > 0 && cell.Text != Figures.Nothing),
        ];
        return filled.Count > 0
            && filled.TrueForAll(cell =>
                !cell.IsWords && (char.IsAsciiDigit(cell.Text[0]) || cell.Text[0] is '$' or '-' or '+' or '<')
            );
    }
}

/// <summary>A table cell.</summary>
/// <param name="Text">The unescaped content.</param>
/// <param name="Style">The CSS classes, or an empty string.</param>
internal readonly record struct HtmlCell(string Text, string Style = "")
{
    /// <summary>The small text below the content, or an empty string.</summary>
    public string Note { get; init; } = "";

    /// <summary>Whether the cell is aligned as text even if it starts with a digit.</summary>
    public bool IsWords { get; init; } = Style.StartsWith("mono", StringComparison.Ordinal);

    /// <summary>Creates a cell without CSS classes.</summary>
    public static implicit operator HtmlCell(string text) => new(text);
}
