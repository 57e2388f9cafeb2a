using Simulation.Results.Problems;

namespace Simulation.Reports.Documents;

/// <summary>The role of a piece of text, which determines its colour.</summary>
internal enum Tone
{
    /// <summary>Ordinary text.</summary>
    Plain,

    /// <summary>A heading.</summary>
    Heading,

    /// <summary>Emphasized text.</summary>
    Strong,

    /// <summary>Secondary text.</summary>
    Quiet,

    /// <summary>A passed check or a good value.</summary>
    Good,

    /// <summary>An unknown result or a warning.</summary>
    Doubtful,

    /// <summary>A failed check or a bad value.</summary>
    Bad,
}

/// <summary>A piece of text with one style.</summary>
/// <param name="Text">The text. Control characters are replaced with visible symbols.</param>
/// <param name="Tone">The text's role.</param>
internal readonly record struct Span(string Text, Tone Tone = Tone.Plain)
{
    /// <summary>The text, with control characters replaced by visible symbols.</summary>
    public string Text
    {
        get;
        init => field = VisibleText.OneLine(value);
    } = VisibleText.OneLine(Text);
}

/// <summary>One line of output.</summary>
/// <param name="Spans">The pieces of text, from left to right.</param>
/// <param name="Indent">The indentation of wrapped lines, or -1 to disable wrapping.</param>
internal sealed record Line(IReadOnlyList<Span> Spans, int Indent = -1)
{
    /// <summary>Returns the plain text without trailing whitespace.</summary>
    public override string ToString() => string.Concat(Spans.Select(span => span.Text)).TrimEnd();
}
