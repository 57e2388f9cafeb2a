using System.Text;

namespace Simulation.Reports.Files;

/// <summary>Builds a Markdown table row by row.</summary>
internal sealed class MarkdownTable
{
    private readonly StringBuilder _text = new();

    /// <summary>Creates a table with the given column headings.</summary>
    public MarkdownTable(params string[] columns)
    {
        Row(columns);
        Row([.. columns.Select(_ => "---")]);
    }

    /// <summary>Adds a row, escaping pipe characters.</summary>
    public MarkdownTable Row(params string[] cells)
    {
        _text
            .Append("| ")
            .AppendJoin(" | ", cells.Select(cell => cell.Replace("|", "\\|", StringComparison.Ordinal)))
            .Append(" |\n");
        return this;
    }

    /// <summary>Formats a word as inline code. An empty word stays empty.</summary>
    public static string Code(string word) => word.Length == 0 ? "" : $"`{word}`";

    /// <summary>Formats words as a comma-separated list of inline code.</summary>
    public static string Codes(IEnumerable<string> words) => string.Join(", ", words.Select(Code));

    /// <summary>Returns the table, ending in a line feed.</summary>
    public override string ToString() => _text.ToString();
}
