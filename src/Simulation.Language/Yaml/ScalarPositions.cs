using System.Globalization;
using Simulation.Language.Problems;

namespace Simulation.Language.Yaml;

/// <summary>
/// Maps positions in the value of a scalar to positions in its file. Indentation and folding change only white space,
/// so the other characters of the value and of the file correspond one to one.
/// </summary>
internal sealed class ScalarPositions
{
    private readonly SourceSpan _span;
    private readonly List<((int Line, int Column) Value, (int Line, int Column) File)> _pairs;

    /// <summary>Locates a scalar in its file.</summary>
    /// <param name="fileText">The text of the scalar's file, with line feeds as line endings.</param>
    public ScalarPositions(YamlScalar scalar, string fileText)
    {
        _span = scalar.Span;
        string rest = string.Join('\n', fileText.Split('\n').Skip(_span.Line - 1));
        int start = _span.Column - 1;
        if (rest.ElementAtOrDefault(start) == '&')
        {
            start += rest.Skip(start).TakeWhile(letter => !char.IsWhiteSpace(letter)).Count();
            start += rest.Skip(start).TakeWhile(char.IsWhiteSpace).Count();
        }

        char style = scalar.IsPlain ? ' ' : rest.ElementAtOrDefault(start);
        start = style switch
        {
            '|' or '>' => rest.IndexOf('\n', start),
            '"' or '\'' => start + 1,
            _ => start,
        };
        _pairs = [.. VisibleIn(scalar.Text, 1, 0, ' ').Zip(VisibleIn(rest, _span.Line, start, style))];
    }

    /// <summary>The lines and columns by which the whole value is shifted. Null if it is folded or escaped.</summary>
    public (int Lines, int Columns)? Shift =>
        _pairs
            .Select(one => (one.File.Line - one.Value.Line, one.File.Column - one.Value.Column))
            .Distinct()
            .ToList()
            is [var only]
            ? only
            : null;

    /// <summary>Returns the position in the file of the last visible character up to a position of the value.</summary>
    public SourceSpan SpanOf(int line, int column) =>
        _pairs.FindLast(one => one.Value.CompareTo((line, column)) <= 0).File is { Line: > 0 } found
            ? new SourceSpan(_span.File, found.Line, found.Column, 1)
            : _span;

    /// <summary>Returns the offsets in the scalar's value at which its later lines in the file start.</summary>
    public IEnumerable<int> LineStartsIn(string value) =>
        Enumerable
            .Range(0, value.Length)
            .Where(offset => !char.IsWhiteSpace(value[offset]))
            .Take(_pairs.Count)
            .Where((_, index) => index > 0 && _pairs[index].File.Line > _pairs[index - 1].File.Line);

    /// <summary>Returns the positions of the characters other than white space, from an offset on.</summary>
    private static IEnumerable<(int Line, int Column)> VisibleIn(string text, int line, int next, char style)
    {
        for (int index = 0, column = 1; index < text.Length; index++)
        {
            if (index == next)
            {
                (int length, int visible) = Decode(text.AsSpan(index), style);
                next += length;
                for (int unit = 0; unit < visible; unit++)
                {
                    yield return (line, column);
                }
            }

            (line, column) = text[index] == '\n' ? (line + 1, 1) : (line, column + 1);
        }
    }

    /// <summary>Returns the length of the first character or escape, and its number of visible UTF-16 units.</summary>
    private static (int Length, int Visible) Decode(ReadOnlySpan<char> text, char style)
    {
        if (style != '"' || text is not ['\\', char escape, ..])
        {
            return (style == '\'' && text[0] == style ? 2 : 1, char.IsWhiteSpace(text[0]) ? 0 : 1);
        }

        int digits = escape switch
        {
            'x' => 2,
            'u' => 4,
            'U' => 8,
            _ => 0,
        };
        if (
            text.Length < digits + 2
            || !int.TryParse(
                text.Slice(2, digits),
                NumberStyles.HexNumber,
                CultureInfo.InvariantCulture,
                out int code
            )
        )
        {
            code = "ntrfvN_LP".Contains(escape, StringComparison.Ordinal) ? ' ' : escape;
        }

        return (
            digits + 2,
            code > char.MaxValue ? 2
            : char.IsWhiteSpace((char)code) ? 0
            : 1
        );
    }
}
