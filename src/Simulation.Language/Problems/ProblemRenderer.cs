using System.Globalization;
using System.Text;
using Simulation.Results.Problems;

namespace Simulation.Language.Problems;

/// <summary>
/// Formats problems for the terminal, with the source line and a caret, or as GitHub annotations.
/// </summary>
internal static class ProblemRenderer
{
    private const int LineWidthMax = 160;
    private const int MessageLengthMax = 500;

    /// <summary>More of a line is read than shown, so that a secret at the cut is still recognized.</summary>
    private const int MaskedWidthMax = 4096;

    /// <summary>
    /// Formats each problem with its source line, followed by a count. Ends with a line feed unless empty.
    /// </summary>
    /// <param name="problems">The problems, in display order.</param>
    /// <param name="textOf">Returns a file's text, or null if it is not available.</param>
    public static string Render(IReadOnlyList<Problem> problems, Func<string, string?> textOf) =>
        Render(problems, textOf, mask: line => line);

    /// <summary>Formats the problems, with a function that hides the secrets in a line and keeps its columns.</summary>
    internal static string Render(
        IReadOnlyList<Problem> problems,
        Func<string, string?> textOf,
        Func<string, string> mask
    )
    {
        if (problems.Count == 0)
        {
            return "";
        }

        var page = new StringBuilder();
        int lastLine = problems.Max(problem => problem.Where.Line);
        var linesByFile = new Dictionary<string, string[]>(StringComparer.Ordinal);
        foreach (Problem problem in problems)
        {
            if (!linesByFile.TryGetValue(problem.Where.File, out string[]? lines))
            {
                lines = LinesOf(textOf(problem.Where.File) ?? "", lastLine);
                linesByFile.Add(problem.Where.File, lines);
            }

            string? source = lines.ElementAtOrDefault(problem.Where.Line - 1);
            Append(page, problem, source is null ? null : mask(source));
            page.Append(problem.Example is { } example ? $"\n{example}\n\n" : "");
        }

        page.Append(
            CultureInfo.InvariantCulture,
            $"{FormatCount(problems.Count, "problem")} {DescribeSources(problems)}. "
        );
        page.Append(CultureInfo.InvariantCulture, $"For details: simlab explain {problems[0].Code}\n");
        return page.ToString();
    }

    /// <summary>Formats the problems as GitHub Actions annotations.</summary>
    public static string RenderForGitHub(IReadOnlyList<Problem> problems) =>
        GitHubAnnotation.Write([
            .. problems.Select(problem => new GitHubAnnotation(
                problem.Severity != ProblemSeverity.Error,
                problem.Where.File,
                problem.Where.Line,
                problem.Where.Line > 0 ? problem.Where.Column : 0,
                problem.Code.ToString(),
                problem.Suggestion is null ? problem.Message : $"{problem.Message}: {problem.Suggestion}"
            )),
        ]);

    /// <summary>Formats one problem with its source line. Ends with a line feed.</summary>
    internal static string RenderOne(Problem problem, string source)
    {
        var page = new StringBuilder();
        Append(page, problem, source);
        return page.ToString();
    }

    private static string DescribeSources(IReadOnlyList<Problem> problems)
    {
        int fileCount = problems
            .Where(one => !one.Where.IsFlag)
            .DistinctBy(one => one.Where.File, StringComparer.Ordinal)
            .Count();
        string?[] sources =
        [
            fileCount > 0 ? $"in {FormatCount(fileCount, "file")}" : null,
            problems.Any(one => one.Where.IsFlag) ? "on the command line" : null,
        ];
        return string.Join(" and ", sources.OfType<string>());
    }

    /// <summary>Returns as much of the first lines as can be shown, without copying all of a large file.</summary>
    private static string[] LinesOf(string text, int count)
    {
        List<string> lines = [];
        MemoryExtensions.SpanSplitEnumerator<char> ranges = text.AsSpan().Split('\n');
        while (lines.Count < count && ranges.MoveNext())
        {
            ReadOnlySpan<char> line = text.AsSpan(ranges.Current);
            lines.Add(line[..Math.Min(line.Length, MaskedWidthMax)].ToString());
        }

        return [.. lines];
    }

    private static void Append(StringBuilder page, Problem problem, string? source)
    {
        string severity = problem.Severity == ProblemSeverity.Error ? "error" : "warning";
        page.Append(
            CultureInfo.InvariantCulture,
            $"{problem.Where}: {severity} {problem.Code}: {SanitizeMessage(problem.Message)}\n"
        );
        string? suggestion = problem.Suggestion is null ? null : SanitizeMessage(problem.Suggestion);
        int line = problem.Where.Line;
        if (source is null || problem.Where.Column > LineWidthMax)
        {
            page.Append(suggestion is null ? "" : $"      {suggestion}\n");
            return;
        }

        string shown = SanitizeSourceLine(source);
        int start = Math.Clamp(problem.Where.Column - 1, 0, shown.Length);
        int length = Math.Max(1, Math.Min(problem.Where.Length, shown.Length - start));
        page.Append(CultureInfo.InvariantCulture, $"{line, 5} | {shown}\n");
        page.Append(' ', 5).Append(" | ").Append(' ', start).Append('^', length);
        page.Append(suggestion is null ? "" : " " + suggestion).Append('\n');
    }

    /// <summary>
    /// Truncates the text and replaces control characters, because messages quote untrusted file contents.
    /// </summary>
    private static string SanitizeMessage(string text)
    {
        string cut = text.Length > MessageLengthMax ? text[..MessageLengthMax] + "..." : text;
        return string.Concat(cut.Select(letter => char.IsControl(letter) ? ' ' : letter));
    }

    /// <summary>Replaces each tab or control character with one space, so that the caret stays aligned.</summary>
    private static string SanitizeSourceLine(string line)
    {
        string cut = line.TrimEnd('\r');
        return SanitizeMessage(cut.Length > LineWidthMax ? cut[..LineWidthMax] : cut).TrimEnd();
    }

    private static string FormatCount(int count, string noun) =>
        count.ToString(CultureInfo.InvariantCulture) + " " + noun + (count == 1 ? "" : "s");
}
