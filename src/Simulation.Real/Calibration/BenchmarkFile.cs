using System.Globalization;
using System.Text.RegularExpressions;
using Simulation.Language.Problems;

namespace Simulation.Real.Calibration;

/// <summary>The throughput of one run of a benchmark tool.</summary>
/// <param name="Engine">The server that the tool measures, as products name it.</param>
/// <param name="IsWrite">Whether the operations were writes or reads.</param>
/// <param name="PerSecond">The operations per second.</param>
/// <param name="Concurrency">The number of requests in flight, or null if the output does not show it.</param>
/// <param name="Where">The position of the rate.</param>
internal sealed record BenchmarkRate(
    string Engine,
    bool IsWrite,
    double PerSecond,
    double? Concurrency,
    SourceSpan Where
);

/// <summary>The saved output of a benchmark tool.</summary>
/// <param name="path">The file's path.</param>
/// <param name="text">The file's content.</param>
/// <param name="problems">Receives the file's errors and warnings.</param>
internal sealed partial class BenchmarkFile(string path, string text, ProblemList problems)
{
    public const RegexOptions PatternOptions =
        RegexOptions.Multiline
        | RegexOptions.ExplicitCapture
        | RegexOptions.IgnoreCase
        | RegexOptions.CultureInvariant;

    public const int TimeoutMilliseconds = 60_000;

    /// <summary>The text without progress lines, with line feeds and ordinary spaces.</summary>
    public string Text { get; } =
        Progress.Replace(text, "").ReplaceLineEndings("\n").Replace('\u00a0', ' ').Replace('\t', ' ');

    /// <summary>Whether the user has stated that the run wrote or read, or null if they have not.</summary>
    public bool? IsWrite { get; init; }

    public string Path => path;

    /// <summary>Matches a progress line of redis-benchmark, the spaces that erase it, or a colour code.</summary>
    [GeneratedRegex(
        @"(?<=^|\r)( +|[^\r\n]*: rps=[^\r\n]*|\w+: [\d.]+)\r(?!\n)|\e\[[\d;]*m",
        PatternOptions,
        TimeoutMilliseconds
    )]
    private static partial Regex Progress { get; }

    /// <summary>Returns the usable rates. If there are none, it reports an error.</summary>
    public IReadOnlyList<BenchmarkRate> ReadRates()
    {
        int errors = problems.ErrorCount;
        BenchmarkRate[] rates = [.. PgbenchOutput.Read(this), .. RedisBenchmarkOutput.Read(this)];
        if (rates.Length == 0 && problems.ErrorCount == errors)
        {
            Error(
                Match.Empty,
                "this file is not the output of a finished run of pgbench or redis-benchmark",
                "for another tool, write 'cpu: {read: TIME, write: TIME}' on the component, where TIME is "
                    + "busy cores / operations per second"
            );
        }

        return rates;
    }

    /// <summary>Returns a captured number, or null if it is missing. Reports an error unless it is positive.</summary>
    public double? NumberOf(Group group)
    {
        if (
            double.TryParse(group.Value, NumberStyles.Float, CultureInfo.InvariantCulture, out double number)
            && double.IsFinite(number)
            && number > 0
        )
        {
            return number;
        }

        if (group.Success)
        {
            Error(
                group,
                $"'{group.Value}' is not a positive number such as 1234.5",
                "use the unedited output of a run that lasted several seconds"
            );
        }

        return null;
    }

    public void Error(Capture at, string message, string suggestion) =>
        problems.Error(ProblemCode.Benchmark, SpanOf(at), message, suggestion);

    public void Warning(Capture at, string message, string suggestion) =>
        problems.Warning(ProblemCode.Benchmark, SpanOf(at), message, suggestion);

    public SourceSpan SpanOf(Capture at)
    {
        ReadOnlySpan<char> before = Text.AsSpan(0, at.Index);
        return new SourceSpan(path, before.Count('\n') + 1, at.Index - before.LastIndexOf('\n'), at.Length);
    }

    /// <summary>Returns each heading, with a function that searches from it to the next heading.</summary>
    public IEnumerable<(Match Heading, Func<Regex, Match> Find)> Sections(Regex heading)
    {
        foreach (Match start in heading.Matches(Text))
        {
            int end = start.NextMatch() is { Success: true } next ? next.Index : Text.Length;
            yield return (start, pattern => pattern.Match(Text, start.Index, end - start.Index));
        }
    }
}
