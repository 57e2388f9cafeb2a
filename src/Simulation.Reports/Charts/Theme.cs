using System.Text;

namespace Simulation.Reports.Charts;

/// <summary>The light and dark styles of all charts.</summary>
/// <remarks>
/// Colours are literals because several SVG viewers do not support CSS variables. Adjacent palette entries
/// differ in lightness as well as hue, for colour-blind readers.
/// </remarks>
internal static class Theme
{
    private static readonly string[] LightPalette =
    [
        "#1f6feb",
        "#d9480f",
        "#1a7f37",
        "#8250df",
        "#0c8599",
        "#bf3989",
        "#7d4e00",
        "#57606a",
    ];

    private static readonly string[] DarkPalette =
    [
        "#6cb0ff",
        "#ff9850",
        "#56d364",
        "#c8a4ff",
        "#4dd0e1",
        "#ff8fc7",
        "#e3b341",
        "#adbac7",
    ];

    private static readonly string[] StrokeWidths = ["3.4", "2.7", "2.1", "1.7", "1.5", "1.4", "1.3", "1.2"];

    /// <summary>The style sheet embedded in every chart.</summary>
    public static string StyleSheet { get; } = Write();

    /// <summary>
    /// Returns the CSS classes for a design's line. Later lines are thinner, so that overlapping lines stay
    /// visible.
    /// </summary>
    public static string Line(int index) => $"line l{index % LightPalette.Length}{DashedClass(index)}";

    /// <summary>Returns the CSS class for a design's bar.</summary>
    public static string Bar(int index) => $"f{index % LightPalette.Length}";

    private static string DashedClass(int index) => index < LightPalette.Length ? "" : " again";

    private static string Write()
    {
        StringBuilder text = new(
            """
            text{font-family:system-ui,-apple-system,"Segoe UI",Roboto,Arial,sans-serif;
            font-size:12px;fill:#1f2328}
            .title{font-size:18px;font-weight:600}
            .panel{font-size:13px;font-weight:600}
            .quiet{fill:#59636e}
            .end{text-anchor:end}
            .middle{text-anchor:middle}
            .paper{fill:#ffffff}
            .grid{stroke:#d8dee4;stroke-width:1}
            .axis{stroke:#818b98;stroke-width:1}
            .warmup{stroke:#818b98;stroke-width:1;stroke-dasharray:3 3}
            .track{fill:#eff2f5}
            .fault{fill:#cf222e;fill-opacity:.09}
            .edge{stroke:#cf222e;stroke-opacity:.45;stroke-width:1}
            .alarm{fill:#b3202c;font-weight:600}
            .line{fill:none;stroke-linecap:round;stroke-linejoin:round}
            .again{stroke-dasharray:6 4}

            """.ReplaceLineEndings("\n")
        );
        AppendPalette(text, LightPalette, widths: true);
        text.Append(
            """
            @media (prefers-color-scheme:dark){
            text{fill:#f0f6fc}
            .quiet{fill:#9198a1}
            .paper{fill:#0d1117}
            .grid{stroke:#2b323b}
            .axis,.warmup{stroke:#768390}
            .track{fill:#1b222b}
            .fault{fill:#ff7b72;fill-opacity:.14}
            .edge{stroke:#ff7b72}
            .alarm{fill:#ff9b94}

            """.ReplaceLineEndings("\n")
        );
        AppendPalette(text, DarkPalette, widths: false);
        return text.Append("}\n").ToString();
    }

    private static void AppendPalette(StringBuilder text, string[] colours, bool widths)
    {
        for (int index = 0; index < colours.Length; index++)
        {
            string width = widths ? $";stroke-width:{StrokeWidths[index]}" : "";
            text.Append($".l{index}{{stroke:{colours[index]}{width}}}\n.f{index}{{fill:{colours[index]}}}\n");
        }
    }
}
