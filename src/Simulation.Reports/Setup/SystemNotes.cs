using Simulation.Kernel.Topologies;
using Simulation.Reports.Designs;

namespace Simulation.Reports.Setup;

/// <summary>
/// States what the runs assumed because the scenario does not say, and which of its keys they did not use.
/// </summary>
internal static class SystemNotes
{
    private const int PairsMax = 2;
    private const int IgnoredMax = 3;

    /// <summary>Returns the lines that follow the components.</summary>
    public static IEnumerable<string> Of(Report report)
    {
        string[] pairs =
        [
            .. report
                .Runs.SelectMany(run => run.Unlinked)
                .Distinct()
                .Select(pair => $"{pair.One} to {pair.Other}"),
        ];
        string[] assumed =
        [
            .. pairs is []
                ? []
                : (string[])
                    [
                        $"{Figures.Length(DefaultLinks.LatencyAcrossRegions)} from {Prose.List(pairs, PairsMax)}",
                    ],
            .. report
                .Runs.SelectMany(run => run.Assumptions)
                .Select(one => one.Phrase)
                .OfType<string>()
                .Distinct(StringComparer.Ordinal),
        ];
        if (assumed is not [])
        {
            yield return $"assumed: {string.Join("; ", assumed)}";
        }

        if (
            report.Runs.SelectMany(run => run.Ignored).Distinct(StringComparer.Ordinal).ToArray()
            is [_, ..] ignored
        )
        {
            yield return $"ignored: {string.Join("; ", ignored.Take(IgnoredMax))}"
                + (
                    ignored.Length > IgnoredMax
                        ? $"; and {ignored.Length - IgnoredMax} more in result.json"
                        : ""
                );
        }
    }
}
