namespace Simulation.Reports.Documents;

/// <summary>The content of a report. Renderers lay it out and escape it, so all its text is plain text.</summary>
/// <param name="Title">The heading.</param>
/// <param name="Blocks">
/// The content, in reading order. Null and empty blocks are left out. An HTML page shows the blocks that are outside
/// any <see cref="Section"/> in its header.
/// </param>
internal sealed record Document(string Title, IReadOnlyList<Block?> Blocks)
{
    /// <summary>The formats that print the title. An HTML page always has it.</summary>
    public Formats TitleIn { get; init; } = Formats.All;

    /// <summary>The small text above the title of the HTML page, such as <c>survey</c>.</summary>
    public string Kind { get; init; } = "";

    /// <summary>The embedded style sheets of the HTML page, in order.</summary>
    public IReadOnlyList<string> Styles { get; init; } = ["report.css"];

    /// <summary>The embedded JavaScript modules, which run with their imports before the scripts.</summary>
    public IReadOnlyList<string> Modules { get; init; } = [];

    /// <summary>The embedded scripts of the HTML page, in order.</summary>
    public IReadOnlyList<string> Scripts { get; init; } = ["report.js"];
}

/// <summary>The formats in which a document is rendered.</summary>
[Flags]
internal enum Formats
{
    /// <summary>No format.</summary>
    None = 0,

    /// <summary>The terminal without <c>--verbose</c>.</summary>
    Brief = 1,

    /// <summary>The terminal with <c>--verbose</c>.</summary>
    Verbose = 1 << 1,

    /// <summary>The terminal.</summary>
    Terminal = Brief | Verbose,

    /// <summary>Markdown.</summary>
    Markdown = 1 << 2,

    /// <summary>The formats that cannot draw.</summary>
    Text = Terminal | Markdown,

    /// <summary>An HTML page.</summary>
    Html = 1 << 3,

    /// <summary>The formats without a limit on width.</summary>
    Files = Markdown | Html,

    /// <summary>The formats without a limit on length.</summary>
    Full = Verbose | Files,

    /// <summary>Every format.</summary>
    All = Terminal | Files,
}
