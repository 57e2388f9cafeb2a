using System.Globalization;
using System.Security;
using System.Text;
using Simulation.Results.Problems;

namespace Simulation.Reports.Topologies;

/// <summary>Builds the content of an SVG diagram.</summary>
internal sealed class DiagramCanvas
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

    /// <summary>Opens a group with a CSS class and a tooltip.</summary>
    public void Open(string style, string tooltip) =>
        _body.Append($"<g class=\"{style}\"><title>{Escape(tooltip)}</title>");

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

    public override string ToString() => _body.ToString();

    private void AppendPath(string data, string style) =>
        _body.Append($"<path{ClassOf(style)} d=\"{data}\"/>");

    private static string ClassOf(string style) => style.Length == 0 ? "" : $" class=\"{style}\"";
}
