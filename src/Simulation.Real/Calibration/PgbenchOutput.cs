using System.Text.RegularExpressions;
using static Simulation.Real.Calibration.BenchmarkFile;

namespace Simulation.Real.Calibration;

/// <summary>Reads the reports of pgbench.</summary>
internal static partial class PgbenchOutput
{
    /// <summary>The commands that measure one read and one write on pgbench's own tables, at any scale.</summary>
    private const string OneStatement =
        "pass '--from read.txt --from write=write.txt' after these two runs: pgbench -S -c 32 -T 30 > read.txt; "
        + @"printf '%s\n' '\set a random(1, 100000)' 'UPDATE pgbench_accounts SET abalance = 1 WHERE aid = :a' "
        + "| pgbench -f - -c 32 -T 30 > write.txt";

    [GeneratedRegex(@"transaction type: +(?<script>.*\S)", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex Heading { get; }

    /// <summary>Matches the rate. Older versions also print one that includes the time to connect.</summary>
    [GeneratedRegex(@"tps += +(?<rate>[^(\n]+?) +\((without|excluding)", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex Rate { get; }

    [GeneratedRegex(@"number of clients: +(?<count>.*\S)", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex Clients { get; }

    [GeneratedRegex("rate limit schedule lag", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex RateLimit { get; }

    [GeneratedRegex("including reconnection times", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex Reconnections { get; }

    [GeneratedRegex(
        "number of (failed transactions|transactions retried): +[1-9][0-9]*|run was aborted",
        PatternOptions,
        TimeoutMilliseconds
    )]
    private static partial Regex Failures { get; }

    /// <summary>Matches an SQL statement in the table of <c>--report-per-command</c>.</summary>
    [GeneratedRegex(@"^ *\d+\.\d+( +\d+){0,2} +[a-z]+", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex Statement { get; }

    public static IEnumerable<BenchmarkRate> Read(BenchmarkFile file)
    {
        foreach ((Match heading, Func<Regex, Match> find) in file.Sections(Heading))
        {
            Group script = heading.Groups["script"];
            Group rate = find(Rate).Groups["rate"];
            if ((CheckRun(heading, find) ?? CheckScript(file, script, find)) is var (at, message, suggestion))
            {
                file.Error(at, message, suggestion);
            }
            else if (file.NumberOf(rate) is { } perSecond)
            {
                yield return new BenchmarkRate(
                    "PostgreSQL",
                    file.IsWrite ?? false,
                    perSecond,
                    file.NumberOf(find(Clients).Groups["count"]),
                    file.SpanOf(rate)
                );
            }
        }
    }

    private static (Capture At, string Message, string Suggestion)? CheckRun(
        Match heading,
        Func<Regex, Match> find
    )
    {
        if (find(RateLimit) is { Success: true } limit)
        {
            return (
                limit,
                "this run was rate-limited, so it did not saturate the server",
                "run pgbench without --rate"
            );
        }

        if (find(Reconnections) is { Success: true } reconnections)
        {
            return (
                reconnections,
                "this run opened a connection for each transaction",
                "run pgbench without --connect"
            );
        }

        if (find(Failures) is { Success: true } failures)
        {
            return (
                failures,
                "transactions failed in this run, so its rate omits some work",
                "repeat it without failures"
            );
        }

        return find(Rate).Success && find(Clients).Success
            ? null
            : (
                heading,
                "this report is incomplete: it needs 'number of clients' and 'tps'",
                "save all of pgbench's output"
            );
    }

    private static (Capture At, string Message, string Suggestion)? CheckScript(
        BenchmarkFile file,
        Group script,
        Func<Regex, Match> find
    )
    {
        bool Has(string text) => script.Value.Contains(text, StringComparison.OrdinalIgnoreCase);
        if (Has("select only"))
        {
            return file.IsWrite is true
                ? (script, "this run only read", "remove 'write=' from --from")
                : null;
        }

        if (Has("multiple scripts"))
        {
            return (
                script,
                "this run mixed several scripts, whose rates reflect only their weights",
                OneStatement
            );
        }

        if (Has("<builtin") || Has("TPC-B (sort of)") || find(Statement).NextMatch().Success)
        {
            return (
                script,
                "each transaction has several statements, but 'cpu' is the cost of one",
                OneStatement
            );
        }

        return file.IsWrite is null
            ? (
                script,
                "the report does not show whether this script reads or writes",
                $"if it has one statement, pass '--from read={file.Path}' or '--from write={file.Path}'"
            )
            : null;
    }
}
