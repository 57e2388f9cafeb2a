using System.Globalization;
using System.Text.RegularExpressions;
using static Simulation.Real.Calibration.BenchmarkFile;

namespace Simulation.Real.Calibration;

/// <summary>Reads the default, quiet and CSV output of redis-benchmark.</summary>
internal static partial class RedisBenchmarkOutput
{
    public const string Engine = "Redis";

    private const int DefaultClients = 50;

    [GeneratedRegex(@"====== +(?<test>\S+).* ======", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex Heading { get; }

    [GeneratedRegex(
        @"(^|throughput summary:) *(?<rate>[^:\s][^:\n]*?) +requests per second",
        PatternOptions,
        TimeoutMilliseconds
    )]
    private static partial Regex Rate { get; }

    [GeneratedRegex(@"^ *(?<count>\S+) +parallel clients", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex Clients { get; }

    [GeneratedRegex(@"avg +min +p50.*\n\s*(?<milliseconds>\S+)", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex MeanLatency { get; }

    [GeneratedRegex("keep alive: +0|cluster mode: +yes", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex UnsupportedMode { get; }

    [GeneratedRegex(
        @"^ *(?!throughput)(?<test>\w+).*: +(?<rate>[^:\n]+?) +requests per second(, +p50=(?<milliseconds>\S+))?",
        PatternOptions,
        TimeoutMilliseconds
    )]
    private static partial Regex QuietLine { get; }

    [GeneratedRegex(@"^(?=.*\btest\b)(?=.*\brps\b).*", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex CsvHeader { get; }

    [GeneratedRegex(@"^.*\b[GS]ET\b.*", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex CsvRow { get; }

    /// <summary>Matches a cell. A spreadsheet may have changed the quotes and separators.</summary>
    [GeneratedRegex("""(" *(?<text>[^"]*?) *"|(?<text>[^,;\s]+))""", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex CsvCell { get; }

    /// <summary>Matches the CSV of older versions, which has two columns and no header.</summary>
    [GeneratedRegex("""^"(?<test>[GS]ET)","(?<rate>[^"]*)" *$""", PatternOptions, TimeoutMilliseconds)]
    private static partial Regex ShortCsvRow { get; }

    public static IEnumerable<BenchmarkRate> Read(BenchmarkFile file)
    {
        Run[] runs =
        [
            .. ReadReports(file),
            .. ReadLines(file, QuietLine),
            .. CsvHeader.Match(file.Text) is { Success: true } header
                ? ReadCsv(file, header)
                : ReadLines(file, ShortCsvRow),
        ];
        Run[] chosen =
        [
            .. runs.Where(run => run.IsWrite is not null && run.IsWrite == (file.IsWrite ?? run.IsWrite)),
        ];
        if (runs.Length > 0 && chosen.Length == 0)
        {
            string wanted = file.IsWrite switch
            {
                true => "SET",
                false => "GET",
                null => "GET or SET",
            };
            file.Error(
                runs[0].Test,
                $"this file has no redis-benchmark result for {wanted}",
                "run 'redis-benchmark -t get,set'"
            );
        }

        foreach (Run run in chosen)
        {
            if (!run.Rate.Success)
            {
                file.Error(
                    run.Test,
                    "this report is incomplete: it has no rate",
                    "save all of redis-benchmark's output"
                );
            }
            else if (file.NumberOf(run.Rate) is { } perSecond)
            {
                yield return new BenchmarkRate(
                    Engine,
                    run.IsWrite is true,
                    perSecond,
                    CheckConcurrency(file, run, perSecond),
                    file.SpanOf(run.Rate)
                );
            }
        }
    }

    /// <summary>
    /// Returns the number of requests in flight, and warns if it does not fit the clients. The output does not mention
    /// pipelining, but Little's law reveals it.
    /// </summary>
    private static double? CheckConcurrency(BenchmarkFile file, Run run, double perSecond)
    {
        double? clients = file.NumberOf(run.Clients);
        double? inFlight = perSecond * file.NumberOf(run.Latency) / 1_000;
        string evidence = string.Create(
            CultureInfo.InvariantCulture,
            $"rate x latency gives {inFlight:0} requests in flight"
        );
        if (inFlight > 1.05 * (clients ?? DefaultClients))
        {
            file.Warning(
                run.Rate,
                clients is null
                    ? $"this run was pipelined or had more than the default {DefaultClients} clients: {evidence}"
                    : $"this run was pipelined: {evidence}, with only {run.Clients.Value} clients",
                "pipelined commands are several times cheaper; run without -P unless your clients pipeline too"
            );
        }
        else if (inFlight < clients / 4)
        {
            file.Warning(
                run.Rate,
                $"this run was rate-limited, or limited by its {run.Clients.Value} clients: {evidence}",
                "repeat it without a limit, and check that the server's core is fully used"
            );
        }
        else if (clients is null || inFlight is null)
        {
            file.Warning(
                run.Rate,
                $"the {(clients is null ? "number of clients" : "mean latency")} is unknown, so this run may have "
                    + "been pipelined or may not have saturated the server",
                "use the full output of a current redis-benchmark, without -q or --csv"
            );
        }

        return inFlight ?? clients;
    }

    private static IEnumerable<Run> ReadReports(BenchmarkFile file)
    {
        foreach ((Match heading, Func<Regex, Match> find) in file.Sections(Heading))
        {
            if (find(UnsupportedMode) is { Success: true } mode)
            {
                file.Error(
                    mode,
                    "this run did not measure one server over open connections",
                    "run redis-benchmark without '-k 0' and --cluster"
                );
            }

            yield return new Run(
                heading.Groups["test"],
                find(Rate).Groups["rate"],
                find(MeanLatency).Groups["milliseconds"],
                find(Clients).Groups["count"]
            );
        }
    }

    private static IEnumerable<Run> ReadLines(BenchmarkFile file, Regex pattern) =>
        from line in pattern.Matches(file.Text)
        select new Run(line.Groups["test"], line.Groups["rate"], line.Groups["milliseconds"], Match.Empty);

    private static IEnumerable<Run> ReadCsv(BenchmarkFile file, Match header)
    {
        string[] columns = [.. CellsOf(file, header).Select(cell => cell.Value.ToUpperInvariant())];
        foreach (Match row in CsvRow.Matches(file.Text, header.Index))
        {
            Group[] cells = [.. CellsOf(file, row)];
            Group Cell(string column) =>
                cells.ElementAtOrDefault(Array.IndexOf(columns, column)) ?? Match.Empty;
            if (cells.Length == columns.Length)
            {
                yield return new Run(Cell("TEST"), Cell("RPS"), Cell("AVG_LATENCY_MS"), Match.Empty);
            }
            else
            {
                file.Error(
                    row,
                    "this row does not have one value for each column of the header",
                    "use the unedited output of 'redis-benchmark --csv', with decimal points"
                );
            }
        }
    }

    private static IEnumerable<Group> CellsOf(BenchmarkFile file, Match line)
    {
        for (
            Match cell = CsvCell.Match(file.Text, line.Index, line.Length);
            cell.Success;
            cell = cell.NextMatch()
        )
        {
            yield return cell.Groups["text"];
        }
    }

    /// <summary>The text of one result. The latency is in milliseconds.</summary>
    private sealed record Run(Group Test, Group Rate, Group Latency, Group Clients)
    {
        public bool? IsWrite =>
            Test.Value.ToUpperInvariant() switch
            {
                "SET" => true,
                "GET" => false,
                _ => null,
            };
    }
}
