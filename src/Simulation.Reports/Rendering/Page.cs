using Simulation.Reports.Documents;

namespace Simulation.Reports.Rendering;

/// <summary>Collects the lines of a report from top to bottom.</summary>
internal sealed class Page
{
    private const int LabelWidth = 9;

    private readonly List<Line> _lines = [];

    /// <summary>The lines added so far.</summary>
    public IReadOnlyList<Line> Lines => _lines;

    /// <summary>The width at which tables are split, or null for no limit.</summary>
    internal int? Width { get; init; }

    /// <summary>Adds an empty line.</summary>
    public void Gap() => _lines.Add(new Line([]));

    /// <summary>Adds a line that is never wrapped.</summary>
    public void Add(params Span[] spans) => _lines.Add(new Line(spans));

    /// <summary>Adds a label, and text that wraps in a column beside it.</summary>
    internal void Labelled(Span label, string text, int column = LabelWidth) =>
        _lines.Add(
            new Line(
                [label with { Text = label.Text.PadRight(column) }, new Span(text.ReplaceLineEndings(" "))],
                column
            )
        );

    /// <summary>Adds labelled lines. A note is indented below its line.</summary>
    internal void Labelled(LabelledLines labelled)
    {
        foreach (LabelledLine line in labelled.Lines)
        {
            Labelled(new Span(line.Label), line.Text, LabelWidth + (line.IsNote ? 2 : 0));
        }
    }

    /// <summary>Adds text that wraps with a constant indentation.</summary>
    /// <param name="indent">The number of leading spaces.</param>
    /// <param name="text">The text. Line breaks become spaces.</param>
    /// <param name="tone">The text's role.</param>
    public void Sentence(int indent, string text, Tone tone = Tone.Plain) =>
        _lines.Add(
            new Line(
                [new Span(new string(' ', indent)), new Span(text.ReplaceLineEndings(" "), tone)],
                indent
            )
        );
}
