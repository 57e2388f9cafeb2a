using System.Globalization;
using System.Text;

namespace Simulation.Results.Problems;

/// <summary>An error or warning that GitHub Actions shows next to a line of a file.</summary>
/// <param name="IsWarning">True for a warning, false for an error.</param>
/// <param name="File">The file path, or empty for none.</param>
/// <param name="Line">The one-based line, or 0 for none.</param>
/// <param name="Column">The one-based column, or 0 for none.</param>
/// <param name="Title">The annotation's title.</param>
/// <param name="Message">The annotation's text.</param>
/// <remarks>Source: GitHub, "Workflow commands for GitHub Actions".</remarks>
internal sealed record GitHubAnnotation(
    bool IsWarning,
    string File,
    int Line,
    int Column,
    string Title,
    string Message
)
{
    /// <summary>
    /// GitHub shows this many errors and this many warnings per step, and silently drops the rest.
    /// </summary>
    private const int MaxShownPerStep = 10;

    /// <summary>The maximum number of annotations listed in the summary of the rest.</summary>
    private const int MaxListedInSummary = 50;

    /// <summary>
    /// Formats annotations as workflow commands. If there are more than GitHub shows, the last visible one
    /// summarizes the rest.
    /// </summary>
    public static string Write(IReadOnlyList<GitHubAnnotation> all)
    {
        ILookup<bool, GitHubAnnotation> levels = all.ToLookup(one => one.IsWarning);
        Dictionary<bool, int> written = new() { [false] = 0, [true] = 0 };
        StringBuilder text = new();
        foreach (GitHubAnnotation one in all)
        {
            int place = ++written[one.IsWarning];
            if (place > MaxShownPerStep)
            {
                continue;
            }

            List<GitHubAnnotation> remaining =
                place == MaxShownPerStep ? [.. levels[one.IsWarning].Skip(MaxShownPerStep - 1)] : [one];
            text.Append((remaining.Count > 1 ? Summarize(remaining) : one).ToCommand());
        }

        return text.ToString();
    }

    private static GitHubAnnotation Summarize(List<GitHubAnnotation> remaining)
    {
        IEnumerable<string> named = remaining
            .Take(MaxListedInSummary)
            .Select(one =>
                string.Create(CultureInfo.InvariantCulture, $"{one.File}:{one.Line} {one.Title}: ")
                + one.Message.Split('\n')[0]
            );
        string others =
            remaining.Count > MaxListedInSummary
                ? string.Create(
                    CultureInfo.InvariantCulture,
                    $"\nand {remaining.Count - MaxListedInSummary} others"
                )
                : "";
        return remaining[0] with
        {
            Title = string.Create(
                CultureInfo.InvariantCulture,
                $"{remaining.Count} more that GitHub does not show"
            ),
            Message = string.Join('\n', named) + others,
        };
    }

    private string ToCommand()
    {
        string place = File.Length == 0 ? "" : $"file={EscapeProperty(File)},";
        string line = Line > 0 ? string.Create(CultureInfo.InvariantCulture, $"line={Line},") : "";
        string column = Column > 0 ? string.Create(CultureInfo.InvariantCulture, $"col={Column},") : "";
        string level = IsWarning ? "warning" : "error";
        return $"::{level} {place}{line}{column}title={EscapeProperty(Title)}::{EscapeData(Message)}\n";
    }

    private static string EscapeData(string text) =>
        VisibleText
            .Of(text)
            .Replace("%", "%25", StringComparison.Ordinal)
            .Replace("\r", "%0D", StringComparison.Ordinal)
            .Replace("\n", "%0A", StringComparison.Ordinal);

    private static string EscapeProperty(string text) =>
        EscapeData(text)
            .Replace(":", "%3A", StringComparison.Ordinal)
            .Replace(",", "%2C", StringComparison.Ordinal);
}
