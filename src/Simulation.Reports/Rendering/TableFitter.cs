using Simulation.Reports.Documents;

namespace Simulation.Reports.Rendering;

/// <summary>Lays out columns for the terminal, and wraps the cells that allow it if the table is too wide.</summary>
internal static class TableFitter
{
    private const int BarWidth = 8;

    /// <summary>The width up to which a line of a heading is never wrapped.</summary>
    private const int HeadingWidthMin = 12;

    /// <summary>Returns the table, which may still exceed the width. The first column is wrapped last.</summary>
    public static Table Fit(Column[] columns, int? width)
    {
        int?[] limits = new int?[columns.Length];
        Table table = Layout(columns, limits);
        if (width is not { } room || table.WidthWithGroups <= room)
        {
            return table;
        }

        limits = [null, .. columns.Skip(1).Select(column => column.WrapWidth)];
        table = Layout(columns, limits);
        if (table.WidthWithGroups <= room || columns[0].WrapWidth is not { } least)
        {
            return table;
        }

        int names = columns[0].Cells.Max(cell => cell.Text.Length);
        if (table.WidthWithGroups - names + Math.Min(names, least) > room)
        {
            columns = WithWrappedHeadings(columns);
            table = Layout(columns, limits);
        }

        limits[0] = Math.Max(least, names - (table.WidthWithGroups - room));
        return Layout(columns, limits);
    }

    /// <summary>Wraps long values of matrix keys after their hyphens. The lines of each key stay aligned.</summary>
    private static Column[] WithWrappedHeadings(Column[] columns)
    {
        string[][][] headings = Array.ConvertAll(columns, column =>
            Array.ConvertAll(column.Heading.Split('\n'), line => Wrap(line, HeadingWidthMin))
        );
        if (
            columns.Any(one => one.WrapWidth is null) || headings.Any(one => one.Length != headings[0].Length)
        )
        {
            return columns;
        }

        IEnumerable<string> Padded(string[] lines, int key) =>
            lines.Concat(Enumerable.Repeat("", headings.Max(one => one[key].Length) - lines.Length));
        return
        [
            .. columns.Zip(headings, (column, keys) =>
                column with
                {
                    Heading = string.Join('\n', keys.SelectMany(Padded)),
                }
            ),
        ];
    }

    private static Table Layout(Column[] columns, int?[] limits)
    {
        string[][][] lines =
        [
            .. columns.Select(
                (column, index) =>
                    column.Cells.Select(cell => LinesOf(cell, limits[index], isName: index == 0)).ToArray()
            ),
        ];
        int[] heights = [.. lines[0].Select((_, row) => lines.Max(cells => cells[row].Length))];
        Table table = new();
        foreach ((int index, Column column) in columns.Index())
        {
            string[] heading = column.Heading.Length == 0 ? [] : column.Heading.Split('\n');
            if (limits[index] is not null && heading.Length == 1)
            {
                int widest = lines[index].SelectMany(cell => cell).Max(line => line.Length);
                heading = Pack(
                    heading[0].Split(' ').Select(word => " " + word),
                    Math.Max(widest, HeadingWidthMin)
                );
            }

            table.AddWithLines(
                column.Group,
                heading,
                column.IsText,
                from row in Enumerable.Range(0, heights.Length)
                from line in Enumerable.Range(0, heights[row])
                select new Span(lines[index][row].ElementAtOrDefault(line) ?? "", column.Cells[row].Tone)
            );
        }

        return table;
    }

    /// <summary>Returns the lines of a cell. A row's name continues indented, so that it reads as one.</summary>
    private static string[] LinesOf(Cell cell, int? limit, bool isName)
    {
        string text = cell.Text.ReplaceLineEndings(" ");
        if (cell.Bar is { } fraction)
        {
            text += " " + new string('#', (int)Math.Round(fraction * BarWidth)).PadRight(BarWidth, '.');
        }

        return limit is not { } width || text.Length <= width ? [text]
            : isName ? [.. Wrap(text, width - 2).Select((line, index) => index == 0 ? line : "  " + line)]
            : Wrap(text, width);
    }

    /// <summary>Wraps at spaces, and after the hyphens and dots of a word that is too long.</summary>
    private static string[] Wrap(string text, int width) =>
        Pack(
            text.Split(' ')
                .SelectMany(word =>
                    (" " + (word.Length > width ? word.Replace("-", "-\n").Replace(".", ".\n") : word)).Split(
                        '\n'
                    )
                ),
            width
        );

    /// <summary>Fills lines with pieces of text. A piece that starts a word has a leading space.</summary>
    private static string[] Pack(IEnumerable<string> pieces, int width)
    {
        List<string> lines = [];
        foreach (string piece in pieces)
        {
            if (lines.Count > 0 && lines[^1].Length + piece.Length <= width)
            {
                lines[^1] += piece;
            }
            else
            {
                lines.Add(piece.TrimStart());
            }
        }

        return [.. lines];
    }
}
