using System.Text;

namespace Simulation.Import.Writing;

/// <summary>Builds YAML line by line. YamlDotNet's emitter cannot align comments or choose a style per value.</summary>
internal sealed class YamlText
{
    private const int CommentColumn = 44;

    private readonly StringBuilder _text = new();

    /// <summary>Returns a double-quoted scalar that a scenario does not expand as a parameter.</summary>
    public static string Quote(string text) =>
        '"'
        + Printable(text)
            .Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal)
            .Replace("${", "$ {", StringComparison.Ordinal)
        + '"';

    /// <summary>Adds a line, with a comment if one is given.</summary>
    public YamlText Line(int indent = 0, string content = "", string? comment = null)
    {
        string line = new string(' ', indent) + content;
        _text
            .Append(comment is null ? line : $"{(line + "  ").PadRight(CommentColumn)}# {Printable(comment)}")
            .Append('\n');
        return this;
    }

    /// <summary>Adds a line that is only a comment.</summary>
    public YamlText Comment(int indent, string comment) => Line(indent, "# " + Printable(comment));

    public override string ToString() => _text.ToString();

    private static string Printable(string text) =>
        string.Concat(
            text.EnumerateRunes()
                .Select(letter =>
                    Rune.IsControl(letter) || letter.Value is 0x2028 or 0x2029 or 0xFEFF or 0xFFFE or 0xFFFF
                        ? " "
                        : letter.ToString()
                )
        );
}
