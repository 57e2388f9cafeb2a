using Simulation.Reports.Html.Parts;

namespace Simulation.Reports.Documents;

/// <summary>A part of a <see cref="Document"/>.</summary>
internal closed record Block
{
    /// <summary>The formats that show the block.</summary>
    public Formats In { get; init; } = Formats.All;

    /// <summary>Returns the blocks that a format shows, without those that have no content in it.</summary>
    public static Block[] Visible(IEnumerable<Block?> blocks, Formats format) =>
        [.. blocks.OfType<Block>().Where(block => block.In.HasFlag(format) && block.HasContent(format))];

    /// <summary>Returns whether the block has anything to show in a format.</summary>
    protected virtual bool HasContent(Formats format) => true;
}

/// <summary>A block that consists of other blocks. It is left out if all of them are.</summary>
/// <param name="Blocks">The content, in reading order.</param>
internal closed record Container(IReadOnlyList<Block?> Blocks) : Block
{
    /// <inheritdoc/>
    protected override bool HasContent(Formats format) => Visible(Blocks, format).Length > 0;
}

/// <summary>Blocks under a heading. The HTML page links to each top-level section.</summary>
internal sealed record Section(string Title, IReadOnlyList<Block?> Blocks) : Container(Blocks)
{
    /// <summary>The anchor in the HTML page. Default: the title in lower case, with hyphens.</summary>
    public string? Id { get; init; }

    /// <summary>The <see cref="Id"/>, or its default.</summary>
    public string Anchor => Id ?? Title.ToLowerInvariant().Replace(' ', '-');

    /// <summary>A phrase that qualifies the title, such as <c>per run</c>, or an empty string.</summary>
    public string Subtitle { get; init; } = "";

    /// <summary>Whether the HTML page shows only the title of this top-level section at first.</summary>
    public bool IsFolded { get; init; }

    /// <summary>The formats that print the title. A top-level section of an HTML page always has it.</summary>
    public Formats TitleIn { get; init; } = Formats.All;
}

/// <summary>Blocks that the terminal sets apart and indents, and that HTML wraps in an element.</summary>
/// <param name="Blocks">The content, in reading order.</param>
/// <param name="Style">The element's CSS classes, or an empty string for no element.</param>
internal sealed record BlockGroup(IReadOnlyList<Block?> Blocks, string Style = "") : Container(Blocks);

/// <summary>Blocks that the HTML page collapses under a summary. The terminal omits the summary.</summary>
internal sealed record Details(string Summary, IReadOnlyList<Block?> Blocks) : Container(Blocks)
{
    /// <summary>Whether the blocks are expanded at first.</summary>
    public bool IsOpen { get; init; }
}

/// <summary>A verdict such as <c>FAIL</c>, with its subject and its explanation.</summary>
/// <param name="Subject">The phrases that follow the verdict. Empty ones are left out.</param>
/// <param name="Blocks">The explanation, which may be empty.</param>
internal sealed record Notice(Cell Verdict, IReadOnlyList<Cell> Subject, IReadOnlyList<Block?> Blocks)
    : Block;

/// <summary>The sentence that answers the question of a report or section.</summary>
internal sealed record Conclusion(string Text, Tone Tone = Tone.Strong) : Block;

/// <summary>Running text. It is left out if the text is null or empty.</summary>
internal sealed record Paragraph(string? Text, Tone Tone = Tone.Plain) : Block
{
    /// <inheritdoc/>
    protected override bool HasContent(Formats format) => !string.IsNullOrEmpty(Text);
}

/// <summary>The description of the table that follows.</summary>
internal sealed record Caption(string Text) : Block;

/// <summary>Lines that each follow a label. A line without a label continues the one before it.</summary>
internal sealed record LabelledLines(IReadOnlyList<LabelledLine> Lines) : Block
{
    protected override bool HasContent(Formats format) => Lines.Count > 0;
}

/// <summary>A line of <see cref="LabelledLines"/>.</summary>
/// <param name="IsNote">Whether it explains the line before it, and is indented below that.</param>
internal sealed record LabelledLine(string Label, string Text, bool IsNote = false)
{
    /// <summary>Returns texts as lines, of which the first has the label.</summary>
    public static IEnumerable<LabelledLine> Under(string label, IEnumerable<string> texts) =>
        texts.Select((text, index) => new LabelledLine(index == 0 ? label : "", text));
}

/// <summary>A list of short items.</summary>
internal sealed record BulletList(IReadOnlyList<Cell> Items) : Block
{
    /// <summary>The number of items after which the terminal only counts the rest.</summary>
    public int TerminalItemsMax { get; init; } = int.MaxValue;

    /// <summary>Creates a list of plain items that have the same tone.</summary>
    public static BulletList Of(IEnumerable<string> items, Tone tone = Tone.Plain) =>
        new([.. items.Select(item => new Cell(item, tone))]);

    /// <inheritdoc/>
    protected override bool HasContent(Formats format) => Items.Count > 0;
}

/// <summary>A command or path to copy. It is left out if the code is null.</summary>
/// <param name="Label">The words in front of it, such as <c>replay</c>.</param>
/// <param name="Code">The command or path.</param>
internal sealed record CodeLine(string Label, string? Code) : Block
{
    /// <inheritdoc/>
    protected override bool HasContent(Formats format) => Code is not null;
}

/// <summary>Lines whose spacing matters, such as a log or a span tree.</summary>
internal sealed record Listing(IReadOnlyList<string> Lines) : Block
{
    /// <summary>Returns the lines for a terminal, given the available width or null for no limit.</summary>
    public Func<int?, IReadOnlyList<string>> Fit { get; init; } = _ => Lines;

    /// <summary>Whether a terminal shows the lines without a margin, so that they can be pasted into a file.</summary>
    public bool IsFlush { get; init; }
}

/// <summary>A chart or an interactive view, which only the HTML page shows. It may write nothing.</summary>
internal sealed record Figure(Action<HtmlText> Write) : Block
{
    /// <inheritdoc/>
    protected override bool HasContent(Formats format) => format == Formats.Html;
}

/// <summary>A chart in a file next to the document, which only Markdown shows.</summary>
internal sealed record ImageFile(string File, string Title) : Block
{
    /// <inheritdoc/>
    protected override bool HasContent(Formats format) => format == Formats.Markdown;
}
