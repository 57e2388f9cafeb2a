using Simulation.Reports.Documents;

namespace Simulation.Reports.Rendering;

/// <summary>A table aligned with spaces only, so that it works in terminals, pipes and files.</summary>
internal sealed class Table
{
    private const int ColumnGap = 2;

    /// <summary>The room that a final text column needs in order to wrap instead of moving to the next part.</summary>
    private const int WrappedWidthMin = 24;

    private readonly List<Column> _columns = [];

    /// <summary>The table's width in characters.</summary>
    public int Width => _columns.Sum(column => column.Width + ColumnGap);

    /// <summary>The width in characters, including the room that the headings of groups need.</summary>
    internal int WidthWithGroups => WithColumns(_columns).Width;

    /// <summary>Adds a column.</summary>
    /// <param name="group">A heading shared by adjacent columns, or an empty string.</param>
    /// <param name="name">The column's heading.</param>
    /// <param name="isText">True to align left, or false to align right.</param>
    /// <param name="cells">One cell per row.</param>
    public void Add(string group, string name, bool isText, IEnumerable<Span> cells) =>
        AddWithLines(group, [name], isText, cells);

    /// <summary>Adds a column whose heading has any number of lines. Headings are aligned at the bottom.</summary>
    internal void AddWithLines(
        string group,
        IReadOnlyList<string> heading,
        bool isText,
        IEnumerable<Span> cells
    ) => _columns.Add(new Column(group, heading, isText, [.. cells]));

    /// <summary>
    /// Adds the table to a page. A table that is too wide is split, preferably between groups, and each part repeats
    /// the first column.
    /// </summary>
    public void Write(Page page)
    {
        Table part = WithColumns([_columns[0]]);
        foreach ((int index, Column column) in _columns.Index().Skip(1))
        {
            Table wider = WithColumns([.. part._columns, column]);
            bool canWrap =
                column.IsText
                && column == _columns[^1]
                && part.Width + ColumnGap + WrappedWidthMin <= page.Width;
            bool startsGroup = column.Group.Length > 0 && column.Group != _columns[index - 1].Group;
            Table whole = startsGroup
                ? WithColumns([.. part._columns, .. _columns.GetRange(index, GroupLength(index))])
                : wider;
            if (whole.Width > page.Width && part._columns.Count > 1 && !canWrap)
            {
                part.WriteRows(page);
                wider = WithColumns([_columns[0], column]);
            }

            part = wider;
        }

        part.WriteRows(page);
    }

    private static Table WithColumns(IEnumerable<Column> columns)
    {
        Table part = new();
        part._columns.AddRange(
            columns.Select(column => new Column(column.Group, column.Heading, column.IsText, column.Cells))
        );
        part.WidenForGroups();
        return part;
    }

    private void WriteRows(Page page)
    {
        if (_columns.Exists(column => column.Group.Length > 0))
        {
            page.Add([.. GroupHeadings()]);
        }

        for (int fromEnd = _columns.Max(column => column.Heading.Count); fromEnd > 0; fromEnd--)
        {
            Index line = ^fromEnd;
            page.Add([
                .. _columns.SelectMany(column =>
                    column.Aligned(new Span(column.Heading.ElementAtOrDefault(line) ?? "", Tone.Quiet))
                ),
            ]);
        }

        for (int row = 0; row < _columns[0].Cells.Count; row++)
        {
            int place = row;
            page.Add([.. _columns.SelectMany(column => column.Aligned(column.Cells[place]))]);
        }
    }

    /// <summary>Widens the last column of each group whose heading would not fit.</summary>
    private void WidenForGroups()
    {
        for (int first = 0; first < _columns.Count; )
        {
            int count = GroupLength(first);
            int width = _columns.GetRange(first, count).Sum(column => column.Width + ColumnGap);
            int missing = _columns[first].Group.Length + ColumnGap - width;
            if (missing > 0)
            {
                _columns[first + count - 1].Widen(missing);
            }

            first += count;
        }
    }

    private IEnumerable<Span> GroupHeadings()
    {
        for (int first = 0; first < _columns.Count; )
        {
            int count = GroupLength(first);
            int width = _columns.GetRange(first, count).Sum(column => column.Width + ColumnGap);
            yield return new Span(new string(' ', ColumnGap));
            yield return new Span(_columns[first].Group.PadRight(width - ColumnGap), Tone.Strong);
            first += count;
        }
    }

    private int GroupLength(int first) =>
        1
        + _columns
            .Skip(first + 1)
            .TakeWhile(column => string.Equals(column.Group, _columns[first].Group, StringComparison.Ordinal))
            .Count();

    private sealed class Column(string group, IReadOnlyList<string> heading, bool isText, List<Span> cells)
    {
        public string Group => group;

        public IReadOnlyList<string> Heading => heading;

        public bool IsText => isText;

        public List<Span> Cells => cells;

        public int Width { get; private set; } =
            heading
                .Concat(cells.Select(cell => cell.Text))
                .Select(text => text.Length)
                .DefaultIfEmpty(0)
                .Max();

        public void Widen(int by) => Width += by;

        public IEnumerable<Span> Aligned(Span cell)
        {
            string padding = new(' ', Width - cell.Text.Length);
            yield return new Span(new string(' ', ColumnGap) + (isText ? "" : padding));
            yield return cell;
            yield return new Span(isText ? padding : "");
        }
    }
}
