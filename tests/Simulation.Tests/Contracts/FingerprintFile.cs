using Simulation.Testing;

namespace Simulation.Tests.Contracts;

/// <summary>Reads and rewrites <c>tests/data/fingerprints.tsv</c>.</summary>
internal static class FingerprintFile
{
    private const string Header = "scenario\tcell\tseed\tverdict\tevents\tfingerprint\tmodels";

    private static readonly string Location = Repository.PathOf("tests", "data", "fingerprints.tsv");
    private static readonly Lock Gate = new();

    /// <summary>The scenarios that must have rows: all but those that need real servers.</summary>
    public static IReadOnlyList<string> Scenarios { get; } =
    [
        .. Directory
            .GetFiles(Repository.PathOf("scenarios"), "*.yaml", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(Repository.PathOf("scenarios"), file).Replace('\\', '/'))
            .Where(file => !file.StartsWith("real/", StringComparison.Ordinal))
            .Select(file => Path.ChangeExtension(file, null))
            .Order(StringComparer.Ordinal),
    ];

    public static PinnedRun[] Read()
    {
        lock (Gate)
        {
            return [.. File.ReadLines(Location).Skip(1).Select(PinnedRun.Parse)];
        }
    }

    /// <summary>Replaces the rows of one scenario, and drops the rows of scenarios that no longer exist.</summary>
    public static void Replace(string scenario, IEnumerable<PinnedRun> runs)
    {
        lock (Gate)
        {
            IEnumerable<PinnedRun> rows = Read()
                .Where(row => row.Scenario != scenario && Scenarios.Contains(row.Scenario))
                .Concat(runs)
                .OrderBy(row => row.Scenario, StringComparer.Ordinal);
            File.WriteAllText(Location, $"{Header}\n{string.Join('\n', rows)}\n");
        }
    }
}
