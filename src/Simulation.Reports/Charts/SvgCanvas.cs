using System.Globalization;
using System.Security;
using System.Text;
using Simulation.Results.Problems;

namespace Simulation.Reports.Charts;

/// <summary>
/// Builds a self-contained SVG document that follows the reader's light or dark theme and has an accessible
/// description.
/// </summary>
internal sealed class SvgCanvas(int width)
{
    private readonly StringBuilder _body = new();

    /// <summary>The width in pixels.</summary>
    public int Width => width;

    /// <summary>Draws text.</summary>
    /// <param name="x">The distance from the left edge.</param>
    /// <param name="y">The distance of the baseline from the top edge.</param>
    /// <param name="text">The unescaped text.</param>
    /// <param name="style">Space-separated CSS classes from <see cref="Theme"/>.</param>
    public void Text(double x, double y, string text, string style) =>
        _body.Append(
            $"<text class=\"{style}\" x=\"{FormatCoordinate(x)}\" y=\"{FormatCoordinate(y)}\">{Escape(text)}</text>\n"
        );

    /// <summary>Draws a straight line.</summary>
    public void Line(double x1, double y1, double x2, double y2, string style) =>
        _body.Append(
            $"<line class=\"{style}\" x1=\"{FormatCoordinate(x1)}\" y1=\"{FormatCoordinate(y1)}\""
                + $" x2=\"{FormatCoordinate(x2)}\" y2=\"{FormatCoordinate(y2)}\"/>\n"
        );

    /// <summary>Draws a filled rectangle with an optional tooltip.</summary>
    public void Box(
        double x,
        double y,
        double boxWidth,
        double height,
        string style,
        string tooltip = "",
        int radius = 0
    )
    {
        string round = radius > 0 ? $" rx=\"{radius}\"" : "";
        string place = $"x=\"{FormatCoordinate(x)}\" y=\"{FormatCoordinate(y)}\"";
        string size =
            $"width=\"{FormatCoordinate(Math.Max(boxWidth, 0))}\" height=\"{FormatCoordinate(height)}\"";
        string end = tooltip.Length == 0 ? "/>" : $"><title>{Escape(tooltip)}</title></rect>";
        _body.Append($"<rect class=\"{style}\" {place} {size}{round}{end}\n");
    }

    /// <summary>
    /// Draws a line through the points, with a gap at each null. An isolated point appears as a dot.
    /// </summary>
    public void Path(IReadOnlyList<(double X, double Y)?> points, string style, string tooltip)
    {
        StringBuilder path = new();
        bool isDown = false;
        foreach ((double X, double Y)? point in points)
        {
            if (point is { } place)
            {
                // A zero-length segment with a round cap makes an isolated point visible.
                path.Append(isDown ? "L" : "M")
                    .Append(FormatCoordinate(place.X))
                    .Append(' ')
                    .Append(FormatCoordinate(place.Y))
                    .Append(isDown ? "" : "h0");
            }

            isDown = point is not null;
        }

        if (path.Length > 0)
        {
            _body.Append($"<path class=\"{style}\" d=\"{path}\"><title>{Escape(tooltip)}</title></path>\n");
        }
    }

    /// <summary>Returns the SVG document.</summary>
    /// <param name="height">The height in pixels.</param>
    /// <param name="title">The accessible title.</param>
    /// <param name="description">The accessible description of the content.</param>
    public string Finish(int height, string title, string description) =>
        $"<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\""
        + $" height=\"{height}\" role=\"img\" aria-labelledby=\"title description\">\n"
        + $"<title id=\"title\">{Escape(title)}</title>\n"
        + $"<desc id=\"description\">{Escape(description)}</desc>\n"
        + $"<style>\n{Theme.StyleSheet}</style>\n"
        + $"<rect class=\"paper\" width=\"{width}\" height=\"{height}\"/>\n"
        + _body
        + "</svg>\n";

    /// <summary>Estimates the width of 12-pixel text. Fonts vary, so callers should add a margin.</summary>
    public static double TextWidth(string text) => text.Length * 6.7;

    /// <summary>Returns an upper bound for the width of bold 13-pixel text in common fonts.</summary>
    public static double BoldTextWidth(string text) => text.Length * 8.2;

    private static string FormatCoordinate(double value) =>
        (Math.Round(value, 1) + 0.0).ToString("0.#", CultureInfo.InvariantCulture);

    private static string Escape(string text) => SecurityElement.Escape(VisibleText.Of(text));
}
