using System.Globalization;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Reports.Html.Parts;
using Simulation.Reports.SpaceTime;

namespace Simulation.Reports.Html.Sections;

/// <summary>
/// Renders a space-time diagram as SVG. Each event is a group with its index in time order and a descriptive
/// title, so the diagram is readable without scripts.
/// </summary>
internal sealed class SpaceTimeDrawing
{
    private const double TopMargin = 12;
    private const double BandX = ColumnLayout.Left - 22;
    private const double BandWidth = 8;
    private const double ArrowheadLength = 7;
    private const int HeadingHeight = 46;
    private const int SheetHeightMax = 580;
    private const int HeadingLineHeight = 16;
    private const int LanesMax = 3;
    private const double LaneWidth = 9;

    private readonly HtmlText _html;
    private readonly SpaceTimeDiagram _diagram;
    private readonly ColumnLayout _layout;
    private readonly TimeAxis _axis;
    private readonly int _diagramNumber;
    private readonly Dictionary<Bar, double> _xByBar = new(ReferenceEqualityComparer.Instance);

    /// <summary>Lays out a diagram.</summary>
    /// <param name="html">The output.</param>
    /// <param name="number">The diagram's number on the page, used in element ids.</param>
    public SpaceTimeDrawing(HtmlText html, SpaceTimeDiagram diagram, int number)
    {
        _html = html;
        _diagram = diagram;
        _diagramNumber = number;
        _layout = new ColumnLayout(diagram.Columns);
        List<SimDuration> flights =
        [
            .. diagram.Arrows.Select(arrow => arrow.Latency).OfType<SimDuration>().Order(),
        ];
        _axis = new TimeAxis(
            diagram
                .Marks.SelectMany(mark => (SimTime[])[mark.Start, mark.End])
                .Append(diagram.Start)
                .Append(diagram.End),
            flights.Count == 0 ? 1.Milliseconds : flights[flights.Count / 2],
            TopMargin
        );
        List<Bar> bars = [.. diagram.Marks.OfType<Bar>()];
        foreach ((Bar bar, int lane) in bars.Zip(BarLanes.Of(bars)))
        {
            _xByBar.Add(bar, _layout.Centre(bar.Place) + (Math.Min(lane, LanesMax) * LaneWidth));
        }
    }

    /// <summary>
    /// Writes the column headings as a separate SVG, so that they stay visible while scrolling.
    /// </summary>
    public void WriteHeadings()
    {
        BeginSvg("heads", TotalHeadingHeight, "aria-hidden=\"true\"");
        _html.Raw($"<g class=\"diagram\" id=\"heads-{_diagramNumber}\">");
        foreach (ColumnGroup group in _layout.Groups)
        {
            double middle = (group.Start + group.End) / 2;
            DrawText(middle, 14, ColumnLayout.Name(group), "middle quiet");
            _html.Raw(
                $"<path class=\"group\" d=\"M{FormatCoordinate(group.Start + 6)} "
                    + $"21H{FormatCoordinate(group.End - 6)}\"/>"
            );
        }

        for (int place = 0; place < _diagram.Columns.Count; place++)
        {
            Column column = _diagram.Columns[place];
            double y = HeadingHeight - 8 + (_layout.IsStaggered && place % 2 == 1 ? HeadingLineHeight : 0);
            _html.Raw("<g>").Element("title", column.Node);
            DrawText(
                _layout.Centre(place),
                y,
                _layout.Name(column.Node),
                column.IsClient ? "middle client" : "middle node"
            );
            _html.Raw("</g>");
        }

        _html.Raw("</g></svg>\n");
    }

    public void WriteBody()
    {
        int height = BodyHeight;
        BeginSvg("steps", height, "role=\"img\"");
        _html.Element("title", $"Messages between {_diagram.Start} and {_diagram.End}, time running down");
        _html.Raw($"<g class=\"diagram\" id=\"body-{_diagramNumber}\">");
        DrawAxis();
        for (int place = 0; place < _diagram.Columns.Count; place++)
        {
            string style = _diagram.Columns[place].IsClient ? "life client" : "life";
            string x = FormatCoordinate(_layout.Centre(place));
            _html.Raw($"<path class=\"{style}\" d=\"M{x} 0V{height}\"/>");
        }

        // Draw wide shapes first, so that thin ones stay on top.
        DrawLayer<Band>(Draw);
        DrawLayer<Outage>(Draw);
        DrawLayer<Bar>(Draw);
        DrawLayer<Arrow>(Draw);
        DrawLayer<Pin>(Draw);
        foreach (Bar bar in _diagram.Numbered)
        {
            DrawBadge(bar);
        }

        _html.Raw("</g></svg>\n");
    }

    /// <summary>Writes a paginated copy for printing, with the column headings on each page.</summary>
    public void WritePrintPages()
    {
        int count = (BodyHeight + SheetHeightMax - 1) / SheetHeightMax;
        int height = (BodyHeight + count - 1) / count;
        for (int top = 0; top < BodyHeight; top += height)
        {
            BeginSvg("sheet", TotalHeadingHeight + height, "aria-hidden=\"true\"");
            _html
                .Raw(
                    $"<use href=\"#heads-{_diagramNumber}\"/><svg y=\"{TotalHeadingHeight}\" width=\"{_layout.Width}\""
                )
                .Raw($" height=\"{height}\" viewBox=\"0 {top} {_layout.Width} {height}\">")
                .Raw($"<use href=\"#body-{_diagramNumber}\"/></svg></svg>\n");
        }
    }

    private int TotalHeadingHeight => HeadingHeight + (_layout.IsStaggered ? HeadingLineHeight : 0);

    private int BodyHeight => (int)Math.Ceiling(_axis.Bottom + 18);

    private void BeginSvg(string style, int height, string attributes) =>
        _html
            .Raw($"<svg class=\"{style}\" {attributes} viewBox=\"0 0 {_layout.Width} {height}\"")
            .Raw($" width=\"{_layout.Width}\" height=\"{height}\">");

    private void DrawLayer<T>(Action<T> draw)
        where T : Mark
    {
        for (int number = 0; number < _diagram.Marks.Count; number++)
        {
            if (_diagram.Marks[number] is T mark)
            {
                _html
                    .Raw($"<g class=\"mark {CssClassOf(mark)}\" data-n=\"{number}\"><title>")
                    .Text(mark.Words)
                    .Raw("</title>");
                draw(mark);
                _html.Raw("</g>\n");
            }
        }
    }

    private static string CssClassOf(Mark mark) =>
        mark switch
        {
            Arrow { Flight.End: FlightEnd.Dropped } arrow => arrow.IsFocal
                ? "arrow focal dropped"
                : "arrow dropped",
            Arrow arrow => arrow.IsFocal ? "arrow focal" : "arrow",
            Bar bar => (bar.Number > 0 ? "bar focal " : "bar ") + CssClassOf(bar.Operation),
            Outage outage => outage.IsPaused ? "outage paused" : "outage",
            Pin => "pin",
            Band => "band",
        };

    private static string CssClassOf(Operation operation) =>
        operation.Outcome switch
        {
            Outcome.Succeeded => "ok",
            Outcome.Refused => "refused",
            Outcome.Lost => "lost",
        };

    private void DrawAxis()
    {
        IEnumerable<(SimTime, string)> wanted = _diagram
            .Marks.OfType<Band>()
            .SelectMany(band =>
                (IEnumerable<(SimTime, string)>)
                    [
                        .. band.BeginsHere ? [(band.Start, band.Id)] : Array.Empty<(SimTime, string)>(),
                        .. band.EndsHere
                            ? [(band.End, $"{band.Id} heals")]
                            : Array.Empty<(SimTime, string)>(),
                    ]
            );
        foreach (AxisLabel label in AxisLabels.Of(_axis, wanted))
        {
            DrawText(BandX - 8, label.Place + 4, label.Text, $"end {label.Style}");
            if (label.Style != "cut")
            {
                string y = FormatCoordinate(label.Place);
                _html.Raw(
                    $"<path class=\"tick {label.Style}\" d=\"M{FormatCoordinate(BandX - 4)} {y}H{_layout.Width}\"/>"
                );
            }
        }

        foreach (TimeCut cut in _axis.Cuts)
        {
            string from = $"M{FormatCoordinate(ColumnLayout.Left - 10)} {FormatCoordinate(cut.Place - 2)}";
            _html.Raw($"<path class=\"zigzag\" d=\"{from}l6 4H{_layout.Width}\"/>");
        }
    }

    private void Draw(Band band)
    {
        double y = _axis.Place(band.Start);
        DrawBox(BandX, y, BandWidth, Math.Max(_axis.Place(band.End) - y, 3), 2);
    }

    private void Draw(Outage outage)
    {
        double y = _axis.Place(outage.Start);
        DrawBox(_layout.Centre(outage.Place) - 13, y, 26, Math.Max(_axis.Place(outage.End) - y, 4), 3);
    }

    private void Draw(Bar bar)
    {
        double y = _axis.Place(bar.Start);
        double half = bar.Number > 0 ? 5 : 3.5;
        DrawBox(_xByBar[bar] - half, y, half * 2, Math.Max(_axis.Place(bar.End) - y, 3), 3);
    }

    private void DrawBadge(Bar bar)
    {
        double x = _xByBar[bar] - 18;
        double y = _axis.Place(bar.Start) + 6;
        _html.Raw(
            $"<circle class=\"badge\" cx=\"{FormatCoordinate(x)}\" cy=\"{FormatCoordinate(y)}\" r=\"9\"/>"
        );
        DrawText(x, y + 4, bar.Number.ToString(CultureInfo.InvariantCulture), "middle badge");
    }

    private void Draw(Pin pin)
    {
        string at =
            $"M{FormatCoordinate(_layout.Centre(pin.Place))} {FormatCoordinate(_axis.Place(pin.Start) - 6)}";
        _html.Raw($"<path d=\"{at}l6 6l-6 6l-6 -6z\"/>");
    }

    /// <summary>
    /// Draws a message, ending in an arrowhead if it was delivered or a cross if it was dropped.
    /// </summary>
    private void Draw(Arrow arrow)
    {
        (double x1, double y1) = (_layout.Centre(arrow.Source), _axis.Place(arrow.Start));
        (double x2, double y2) = (_layout.Centre(arrow.Target), _axis.Place(arrow.End));
        if (arrow.Source == arrow.Target)
        {
            _html.Raw(
                $"<path d=\"M{FormatCoordinate(x1)} {FormatCoordinate(y1)}q16 "
                    + $"{FormatCoordinate((y2 - y1) / 2)} 0 {FormatCoordinate(Math.Max(y2 - y1, 3))}\"/>"
            );
            return;
        }

        double direction = Math.Sign(x2 - x1);
        string end;
        if (arrow.Flight.End == FlightEnd.Dropped)
        {
            // A message dropped on sending ends near the sender. One dropped on arrival ends near the
            // receiver.
            bool isLostAtOnce = arrow.End == arrow.Start;
            int columns = Math.Abs(arrow.Target - arrow.Source);
            double stub = Math.Min(Math.Abs(x2 - x1) * 0.5, 16 + (columns * 11));
            x2 = isLostAtOnce ? x1 + (direction * stub) : x2 - (direction * 12);
            y2 += isLostAtOnce ? 3 + columns : 0;
            end = "m-4 -4l8 8m0 -8l-8 8";
        }
        else
        {
            x2 -= direction * 3;
            end = arrow.Flight.End == FlightEnd.Delivered ? Arrowhead(x1, y1, x2, y2) : "";
        }

        _html.Raw(
            $"<path d=\"M{FormatCoordinate(x1)} {FormatCoordinate(y1)}L"
                + $"{FormatCoordinate(x2)} {FormatCoordinate(y2)}{end}\"/>"
        );
    }

    /// <summary>Returns the path of an arrowhead at the end of a line.</summary>
    private static string Arrowhead(double x1, double y1, double x2, double y2)
    {
        double length = Math.Sqrt(((x2 - x1) * (x2 - x1)) + ((y2 - y1) * (y2 - y1)));
        (double back, double up) = (
            (x1 - x2) / length * ArrowheadLength,
            (y1 - y2) / length * ArrowheadLength
        );
        string left =
            $"m{FormatCoordinate(back + (up / 2))} {FormatCoordinate(up - (back / 2))}L"
            + $"{FormatCoordinate(x2)} {FormatCoordinate(y2)}";
        return left + $"l{FormatCoordinate(back - (up / 2))} {FormatCoordinate(up + (back / 2))}";
    }

    private void DrawBox(double x, double y, double width, double height, int radius) =>
        _html.Raw(
            $"<rect x=\"{FormatCoordinate(x)}\" y=\"{FormatCoordinate(y)}\" width=\"{FormatCoordinate(width)}\" "
                + $"height=\"{FormatCoordinate(height)}\" rx=\"{radius}\"/>"
        );

    private void DrawText(double x, double y, string text, string style) =>
        _html
            .Raw($"<text class=\"{style}\" x=\"{FormatCoordinate(x)}\" y=\"{FormatCoordinate(y)}\">")
            .Text(text)
            .Raw("</text>");

    private static string FormatCoordinate(double value) =>
        (Math.Round(value, 1) + 0.0).ToString("0.#", CultureInfo.InvariantCulture);
}
