using System.Globalization;
using System.Security;
using System.Text;
using Simulation.Scenarios.Problems;

namespace Simulation.Reports.Topologies;

/// <summary>The appearance of a group of shapes at one time.</summary>
/// <param name="State">The CSS class of the state, or an empty string.</param>
/// <param name="Text">The content of the group's text element of class <c>value</c>.</param>
internal sealed record Appearance(string State, string Text = "");

/// <summary>Builds the content of one SVG panel, and collects the groups whose appearance depends on time.</summary>
/// <param name="overview">The state that the static picture shows.</param>
/// <param name="tracks">Receives the appearance function of each group. The markup refers to it by index.</param>
internal sealed class DiagramCanvas(TopologyState overview, List<Func<TopologyState, Appearance>> tracks)
{
    private readonly StringBuilder _body = new();

    /// <summary>Estimates the width of 12-pixel text in a wide font. East Asian characters count double.</summary>
    public static double WidthOf(string text) =>
        text.Sum(letter =>
            letter >= '\u2e80' ? 13
            : char.IsUpper(letter) || letter is 'm' or 'w' ? 9.5
            : 6.8
        );

    /// <summary>Returns a name of at most the given length, with an ellipsis in the middle if it is longer.</summary>
    public static string Shorten(string name, int lengthMax)
    {
        StringInfo text = new(VisibleText.Of(name));
        int tail = lengthMax / 2;
        return text.LengthInTextElements <= lengthMax
            ? text.String
            : text.SubstringByTextElements(0, lengthMax - tail - 1)
                + "\u2026"
                + text.SubstringByTextElements(text.LengthInTextElements - tail);
    }

    public static string Number(double value) =>
        (Math.Round(value, 1) + 0.0).ToString("0.#", CultureInfo.InvariantCulture);

    public static string Escape(string text) => SecurityElement.Escape(VisibleText.Of(text));

    /// <summary>Opens a group with one CSS class, and returns its text in the static picture.</summary>
    /// <param name="style">The CSS class.</param>
    /// <param name="tooltip">The tooltip, or an empty string.</param>
    /// <param name="track">Returns the appearance in a state. Null if the appearance is constant.</param>
    public string Open(string style, string tooltip = "", Func<TopologyState, Appearance>? track = null)
    {
        Appearance initial = track?.Invoke(overview) ?? new Appearance("");
        _body.Append($"<g class=\"{$"{style} {initial.State}".TrimEnd()}\"");
        if (track is not null)
        {
            _body.Append($" data-track=\"{Number(tracks.Count)}\"");
            tracks.Add(track);
        }

        _body.Append(tooltip.Length == 0 ? ">" : $"><title>{Escape(tooltip)}</title>");
        return initial.Text;
    }

    public void Close() => _body.Append("</g>\n");

    public void Box(double x, double y, double width, double height, double radius, string style = "") =>
        _body.Append(
            $"<rect{ClassOf(style)} x=\"{Number(x)}\" y=\"{Number(y)}\" width=\"{Number(width)}\""
                + $" height=\"{Number(height)}\" rx=\"{Number(radius)}\"/>"
        );

    /// <summary>Draws text that is vertically centred on <paramref name="y"/>.</summary>
    public void Text(double x, double y, string text, string style = "") =>
        _body.Append($"<text{ClassOf(style)} x=\"{Number(x)}\" y=\"{Number(y + 4)}\">{Escape(text)}</text>");

    /// <summary>Draws a path. The arguments of <paramref name="data"/> are numbers.</summary>
    public void Path(FormattableString data, string style = "") =>
        AppendPath(
            string.Format(
                CultureInfo.InvariantCulture,
                data.Format,
                [
                    .. data.GetArguments()
                        .Select(value => Number(Convert.ToDouble(value, CultureInfo.InvariantCulture))),
                ]
            ),
            style
        );

    /// <summary>Draws a sequence of cubic Bézier curves, given as a start point and three points per curve.</summary>
    public void Curve(IReadOnlyList<(double X, double Y)> points, string style) =>
        AppendPath(
            string.Concat(
                points.Select(
                    (point, index) =>
                        $"{(index == 0 ? "M" : index == 1 ? "C" : " ")}{Number(point.X)} {Number(point.Y)}"
                )
            ),
            style
        );

    /// <summary>Draws the number of a fault in a circle, given its zero-based index.</summary>
    public void Badge(double x, double y, int fault)
    {
        Box(x - 8, y - 8, 16, 16, 8, "badge");
        Text(x, y - 0.5, Figures.Count(fault + 1), "badge-number");
    }

    /// <summary>Returns the finished panel.</summary>
    public DiagramPanel Finish(string name, string description, double width, double height) =>
        new(name, description, (int)Math.Ceiling(width), (int)Math.Ceiling(height), _body.ToString());

    private void AppendPath(string data, string style) =>
        _body.Append($"<path{ClassOf(style)} d=\"{data}\"/>");

    private static string ClassOf(string style) => style.Length == 0 ? "" : $" class=\"{style}\"";
}

/// <summary>One of the two pictures in a topology diagram.</summary>
/// <param name="Name">The heading.</param>
/// <param name="Description">The content in words, for screen readers.</param>
/// <param name="Width">The width in pixels.</param>
/// <param name="Height">The height in pixels.</param>
/// <param name="Body">The SVG elements.</param>
internal sealed record DiagramPanel(string Name, string Description, int Width, int Height, string Body);
