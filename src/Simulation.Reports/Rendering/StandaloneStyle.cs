using System.Text.RegularExpressions;

namespace Simulation.Reports.Rendering;

/// <summary>Prepares a style sheet of the report for an SVG file.</summary>
internal static partial class StandaloneStyle
{
    /// <summary>
    /// Returns the rules for both themes with the report's colours as literals, because several SVG viewers do not
    /// support CSS variables. The report defines each variable first for the light theme and last for the dark one.
    /// </summary>
    public static string Of(string asset)
    {
        ILookup<string, string> colours = DefinitionRegex()
            .Matches(HtmlPage.ReadAsset("report.css"))
            .ToLookup(
                match => match.Groups["name"].Value,
                match => match.Groups["colour"].Value,
                StringComparer.Ordinal
            );
        string rules = CommentRegex().Replace(HtmlPage.ReadAsset(asset), "");
        string InTheme(Index definition) =>
            VariableRegex()
                .Replace(rules, match => colours[match.Groups["name"].Value].ElementAt(definition));
        return $"{InTheme(0)}@media (prefers-color-scheme:dark){{\n{InTheme(^1)}}}\n";
    }

    [GeneratedRegex("--(?<name>[a-z0-9-]+):(?<colour>#[0-9a-f]+)")]
    private static partial Regex DefinitionRegex();

    [GeneratedRegex(@"var\(--(?<name>[a-z0-9-]+)\)")]
    private static partial Regex VariableRegex();

    [GeneratedRegex(@"/\*.*\*/\n")]
    private static partial Regex CommentRegex();
}
