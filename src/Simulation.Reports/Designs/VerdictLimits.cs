namespace Simulation.Reports.Designs;

/// <summary>Names what the exit code does not show: the designs that passed, and what had no part in it.</summary>
internal static class VerdictLimits
{
    private const int IgnoredMax = 3;

    /// <summary>Returns the sentences that follow the verdict.</summary>
    public static IEnumerable<string> Of(Report report) =>
        new[] { PassingDesigns.Describe(report), DescribeIgnored(report) }.OfType<string>();

    private static string? DescribeIgnored(Report report) =>
        report.Runs.SelectMany(run => run.Ignored).Distinct(StringComparer.Ordinal).ToArray() is [_, ..] all
            ? $"Ignored: {string.Join("; ", all.Take(IgnoredMax))}"
                + (all.Length > IgnoredMax ? $"; and {all.Length - IgnoredMax} more in result.json." : ".")
            : null;
}
