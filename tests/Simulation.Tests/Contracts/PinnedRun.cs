using System.Globalization;
using Simulation.Reports;
using Simulation.Results.Running;

namespace Simulation.Tests.Contracts;

/// <summary>One row of <c>tests/data/fingerprints.tsv</c>.</summary>
/// <param name="Scenario">The file's path below <c>scenarios</c>, without the extension.</param>
/// <param name="Cell">The matrix values sorted by key, or <c>-</c> if the scenario has no matrix.</param>
/// <param name="Seed">The seed.</param>
/// <param name="Verdict">The name of the run's exit code, such as <c>held</c> or <c>failed</c>.</param>
/// <param name="Events">The number of simulated events.</param>
/// <param name="Fingerprint">The fingerprint, as 16 hexadecimal digits.</param>
internal sealed record PinnedRun(
    string Scenario,
    string Cell,
    ulong Seed,
    string Verdict,
    long Events,
    string Fingerprint
)
{
    /// <summary>The version of the models that gave the fingerprint.</summary>
    public int Models { get; init; } = ModelVersion.Current;

    public static PinnedRun Parse(string line)
    {
        string[] fields = line.Split('\t');
        return new PinnedRun(
            fields[0],
            fields[1],
            ulong.Parse(fields[2], CultureInfo.InvariantCulture),
            fields[3],
            long.Parse(fields[4], CultureInfo.InvariantCulture),
            fields[5]
        )
        {
            Models = int.Parse(fields[6], CultureInfo.InvariantCulture),
        };
    }

    public static string CellOf(IEnumerable<CellValue> values) =>
        string.Join(
            ' ',
            values
                .Select(value => $"{value.Key}={value.Value}")
                .Order(StringComparer.Ordinal)
                .DefaultIfEmpty("-")
        );

    public static string VerdictOf(ExitCode exit) => exit.ToString().ToLowerInvariant();

    public override string ToString() =>
        $"{Scenario}\t{Cell}\t{Seed}\t{Verdict}\t{Events}\t{Fingerprint}\t{Models}";
}
