using System.Text.RegularExpressions;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>Finds the exceptions of applications and the errors of servers in a log.</summary>
internal static partial class LoggedErrors
{
    /// <summary>
    /// Returns the first line of each distinct error with its count, in order of time. The errors of a component are
    /// the same if they differ only in numbers and IDs. If there are too many, crashes and frequent ones are kept.
    /// </summary>
    public static IReadOnlyList<string> Summarize(IEnumerable<ApplicationLogLine> log, int countMax)
    {
        ApplicationLogLine[][] groups =
        [
            .. from error in Find(log)
            group error by (error.Component, VaryingPart().Replace(error.Text, "0")) into same
            select same.ToArray(),
        ];
        List<string> lines =
        [
            .. groups
                .OrderByDescending(same =>
                    (same[0].Text.StartsWith("Unhandled ", StringComparison.Ordinal), same.Length)
                )
                .Take(countMax)
                .OrderBy(same => same[0].Time)
                .Select(same => (same[0] with { Text = $"{same.Length} × {same[0].Text}" }).ToString()),
        ];
        if (groups.Length > countMax)
        {
            lines.Add($"and {Figures.Some(groups.Length - countMax, "other error")}");
        }

        return lines;
    }

    /// <summary>Returns whether a line is a stack frame, or a start-up message of a host or a server.</summary>
    public static bool IsRoutine(ApplicationLogLine line) =>
        ApplicationLogLine.IsStackFrame(line.Text) || Routine().IsMatch(line.Text);

    private static List<ApplicationLogLine> Find(IEnumerable<ApplicationLogLine> log)
    {
        List<ApplicationLogLine> errors = [];
        foreach (ApplicationLogLine line in log)
        {
            if (IsRoutine(line) || Error().Match(line.Text) is not { Success: true } match)
            {
                continue;
            }

            bool isInner = line.Text.TrimStart().StartsWith("--->", StringComparison.Ordinal);
            if (isInner && errors is [.., var outer] && outer.Process == line.Process)
            {
                // Only the outermost and the innermost exception are kept.
                errors[^1] = outer with { Text = $"{outer.Text.Split(" ---> ")[0]} ---> {match.Value}" };
            }
            else
            {
                // The terminal would take PostgreSQL's two spaces after the severity for a new column.
                errors.Add(line with { Text = match.Value.Replace(":  ", ": ", StringComparison.Ordinal) });
            }
        }

        return errors;
    }

    [GeneratedRegex(
        @"^Unhandled exception\. .*|(?<![\w.])[\w.]*Exception( \(\w+\))?: .*|(?<=^\[\d+\] )(ERROR|FATAL|PANIC): .*",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Error();

    /// <summary>Matches a GUID or a number, but not the status code of a response.</summary>
    [GeneratedRegex(@"\b[0-9a-f]{8}-[0-9a-f-]{27}|\b(?![45]\d\d \()\d+")]
    private static partial Regex VaryingPart();

    [GeneratedRegex(
        @"^\s+(Now listening on: |Application started\. |Hosting environment: |Content root )"
            + @"|^info: Microsoft\.Hosting\.Lifetime"
            + @"|^\[\d+\] LOG: +(starting PostgreSQL|listening on|database system (was shut down|is ready))"
            + @"|^\d+:[CMS] .{24} [*#] (oO0O|(Redis|Valkey) version|Configuration loaded|monotonic clock|Running mode"
            + @"|Server initialized|WARNING Memory overcommit|(Reading|Loading|Done loading) RDB"
            + @"|RDB (age|memory|is base)|DB loaded|(Creating|Opening) AOF|(The server is now ready|Ready) to accept)",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Routine();
}
