namespace Simulation.Reports.SpaceTime;

/// <summary>The horizontal layout of a diagram's columns and their headings.</summary>
internal sealed class ColumnLayout
{
    /// <summary>The width of the left margin, which holds times and faults.</summary>
    public const double Left = 126;

    private const double PageWidth = 1004;
    private const double WidthMin = 60;
    private const double WidthMax = 150;
    private const double GroupGap = 12;
    private const double RightMargin = 12;

    private readonly List<double> _centres = [];
    private readonly double _columnWidth;

    /// <summary>Lays out columns from left to right, with a gap between groups.</summary>
    public ColumnLayout(IReadOnlyList<Column> columns)
    {
        int gaps = columns.Zip(columns.Skip(1)).Count(pair => pair.First.Group != pair.Second.Group);
        double room = PageWidth - Left - RightMargin - (gaps * GroupGap);
        _columnWidth = Math.Clamp(room / Math.Max(columns.Count, 1), WidthMin, WidthMax);
        double x = Left;
        var groups = new List<ColumnGroup>();
        for (int place = 0; place < columns.Count; place++)
        {
            if (place > 0 && columns[place].Group != columns[place - 1].Group)
            {
                x += GroupGap;
            }

            if (groups.Count == 0 || groups[^1].Name != columns[place].Group)
            {
                groups.Add(new ColumnGroup(columns[place].Group, x, x));
            }

            _centres.Add(x + (_columnWidth / 2));
            x += _columnWidth;
            groups[^1] = groups[^1] with { End = x };
        }

        Groups = groups;
        Width = (int)Math.Ceiling(x + RightMargin);
        IsStaggered = columns.Any(column => !Fits(column.Node, _columnWidth));
    }

    /// <summary>The total width.</summary>
    public int Width { get; }

    /// <summary>
    /// Whether headings alternate between two rows because they are wider than their columns.
    /// </summary>
    public bool IsStaggered { get; }

    /// <summary>The column groups and their horizontal extents.</summary>
    public IReadOnlyList<ColumnGroup> Groups { get; }

    /// <summary>Returns the horizontal centre of the column with the given index.</summary>
    public double Centre(int place) => _centres[place];

    /// <summary>Truncates a column heading to the available width.</summary>
    public string Name(string name) => Cut(name, IsStaggered ? (_columnWidth * 2) - 8 : _columnWidth);

    /// <summary>Truncates a group heading to the group's width.</summary>
    public static string Name(ColumnGroup group) => Cut(group.Name, group.End - group.Start);

    /// <summary>Truncates text with an ellipsis to fit a width.</summary>
    public static string Cut(string text, double width)
    {
        string cut = text;
        while (cut.Length > 1 && !Fits(cut == text ? text : cut + "…", width))
        {
            cut = cut[..^1];
        }

        return cut == text ? text : cut + "…";
    }

    private static bool Fits(string text, double width) => Charts.SvgCanvas.TextWidth(text) <= width - 4;
}

/// <summary>The columns of one region.</summary>
/// <param name="Name">The group's heading.</param>
/// <param name="Start">The left edge.</param>
/// <param name="End">The right edge.</param>
internal sealed record ColumnGroup(string Name, double Start, double End);
