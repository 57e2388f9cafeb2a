using System.IO.Enumeration;
using System.Text.Json;
using Simulation.Cli.Verification;
using Simulation.Reports;
using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>
/// Simulates each bundled scenario once, for all tests that examine its runs. Several scenarios share one
/// <c>simlab run</c>, because starting the program costs more than most simulations.
/// </summary>
internal static class BundledRuns
{
    private const int BatchSize = 10;

    private static readonly Lazy<Dictionary<string, Lazy<Dictionary<string, BundledRun>>>> Batches = new(
        Plan
    );

    /// <summary>Whether the runs rewrite <c>fingerprints.tsv</c>, for which they need no report.</summary>
    public static bool IsUpdating { get; } = Environment.GetEnvironmentVariable("GOLDEN") == "update";

    /// <summary>The scenarios that a second process repeats, and must write the same bytes for.</summary>
    public static IReadOnlyList<string> Repeated { get; } =
    [
        "crash-and-recover",
        "isolation-ladder",
        "cache-stampede",
        "disk-faults-on-raft",
        "metastable-retry-storm",
        "polly-policies",
        "multi-cloud-failover",
        "dns-ttl",
        "exactly-once",
        "rolling-update-under-load",
        "model-lifecycle",
    ];

    /// <summary>The scenarios whose summaries are checked in under <c>results/reports</c>.</summary>
    public static IReadOnlyList<string> Summarized { get; } =
    [
        .. new DirectoryInfo(Repository.PathOf("results", "reports"))
            .EnumerateDirectories()
            .Select(folder => folder.Name),
    ];

    /// <summary>The scenarios that match a pattern in <c>SIMLAB_SCENARIOS</c>, or all if it is empty.</summary>
    public static IEnumerable<string> Selected =>
        (Environment.GetEnvironmentVariable("SIMLAB_SCENARIOS") ?? "")
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .DefaultIfEmpty("*")
            .SelectMany(Matching)
            .Distinct(StringComparer.Ordinal);

    /// <summary>Returns the results of a scenario. The first call for a batch simulates the whole batch.</summary>
    public static BundledRun Of(string scenario) =>
        (Batches.Value.GetValueOrDefault(scenario)?.Value ?? Simulate([scenario]))[scenario];

    private static string[] Matching(string pattern)
    {
        string[] names =
        [
            .. FingerprintFile.Scenarios.Where(name => FileSystemName.MatchesSimpleExpression(pattern, name)),
        ];
        return names.Length > 0
            ? names
            : throw new ArgumentException(
                $"no scenario matches '{pattern}'; name it like negative/causal-reversal",
                nameof(pattern)
            );
    }

    private static Dictionary<string, Lazy<Dictionary<string, BundledRun>>> Plan() =>
        (
            from alike in Selected.GroupBy(OptionsOf)
            from batch in alike.Chunk(BatchSize)
            let results = new Lazy<Dictionary<string, BundledRun>>(() => Simulate(batch))
            from scenario in batch
            select (scenario, results)
        ).ToDictionary(StringComparer.Ordinal);

    /// <summary>
    /// Writing the full report shows that it can be written, and that tracing does not change the run. The validation
    /// runs are too long for that.
    /// </summary>
    private static (bool WritesReport, bool IsRepeated, bool IsSummarized) OptionsOf(string scenario) =>
        IsUpdating
            ? default
            : (
                !scenario.StartsWith("validation/", StringComparison.Ordinal),
                Repeated.Contains(scenario, StringComparer.Ordinal),
                Summarized.Contains(scenario, StringComparer.Ordinal)
            );

    private static Dictionary<string, BundledRun> Simulate(string[] scenarios)
    {
        (bool writesReport, bool isRepeated, bool isSummarized) = OptionsOf(scenarios[0]);
        DirectoryInfo folder = Directory.CreateTempSubdirectory("simlab-bundled-");
        try
        {
            string results = Path.Combine(folder.FullName, "results");
            string summaries = Path.Combine(folder.FullName, "summaries");
            (int exit, string output, string error) = SimlabProgram.Run(
                [
                    "run",
                    .. scenarios.Select(scenario => $"scenarios/{scenario}.yaml"),
                    "--output=json",
                    writesReport ? $"--out={results}" : "--no-report",
                    .. isRepeated ? ["--verify-determinism"] : Array.Empty<string>(),
                    .. isSummarized ? [$"--summary={summaries}"] : Array.Empty<string>(),
                ],
                Repository.Root
            );
            JsonElement[] reports = ReportsIn(output);

            // A bug in one scenario stops the rest of its batch, which leaves reports missing.
            Assert.True(
                reports.Length == scenarios.Length
                    && reports.Any(report => report.GetProperty("exit").GetInt32() == exit)
                    && error.AsSpan().Count("verified: a second") == (isRepeated ? scenarios.Length : 0),
                $"simlab run {string.Join(' ', scenarios)} exits with {exit}: {error}"
            );
            return scenarios
                .Zip(reports, (scenario, report) =>
                    (
                        scenario,
                        new BundledRun(
                            (ExitCode)report.GetProperty("exit").GetInt32(),
                            [.. report.GetProperty("runs").EnumerateArray()],
                            writesReport ? PlaybacksIn(results, scenario) : [],
                            isSummarized ? SummaryDifference(summaries, scenario) : null
                        )
                    )
                )
                .ToDictionary(StringComparer.Ordinal);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static JsonElement[] ReportsIn(string output)
    {
        if (!output.StartsWith('{'))
        {
            return [];
        }

        var document = JsonElement.Parse(output);
        return document.TryGetProperty("reports", out JsonElement reports)
            ? [.. reports.EnumerateArray()]
            : [document];
    }

    private static string[] PlaybacksIn(string results, string scenario) =>
        [
            .. Directory
                .EnumerateFiles(
                    Path.Combine(results, Path.GetFileName(scenario)),
                    "playback.json",
                    new EnumerationOptions
                    {
                        RecurseSubdirectories = true,
                        AttributesToSkip = FileAttributes.ReparsePoint,
                    }
                )
                .Select(File.ReadAllText),
        ];

    private static string? SummaryDifference(string summaries, string scenario) =>
        FolderDifference.Describe(
            Repository.PathOf("results", "reports", scenario),
            Path.Combine(summaries, scenario)
        );
}

/// <summary>The results of all runs of a bundled scenario.</summary>
/// <param name="Exit">The exit code of the scenario.</param>
/// <param name="Runs">The runs, as <c>simlab run --output json</c> prints them.</param>
/// <param name="Playbacks">The text of each <c>playback.json</c> in the report.</param>
/// <param name="SummaryDifference">How the summary differs from the checked-in one, or null if it does not.</param>
internal sealed record BundledRun(
    ExitCode Exit,
    IReadOnlyList<JsonElement> Runs,
    IReadOnlyList<string> Playbacks,
    string? SummaryDifference
);
