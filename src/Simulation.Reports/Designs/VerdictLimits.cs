using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>Names what the exit code does not show: the designs that passed, and what had no part in it.</summary>
internal static class VerdictLimits
{
    private const int IgnoredMax = 3;

    /// <summary>Returns the sentences that follow the verdict.</summary>
    public static IEnumerable<string> Of(Report report) =>
        new[]
        {
            PassingDesigns.Describe(report),
            DescribeFailedChecks(report),
            DescribeIgnored(report),
        }.OfType<string>();

    /// <summary>Returns the violated models under <c>check</c> that no expectation names.</summary>
    private static string? DescribeFailedChecks(Report report)
    {
        string[] failed =
        [
            .. (
                from run in report.Exit == ExitCode.Failed ? [] : report.Runs
                from model in run.Models
                where
                    model is { Judgement: Judgement.Failed, IsWarning: false }
                    && !run.Expectations.Any(one => one.Claim.RestsOn(model))
                select model.ToExpectation().That
            ).Distinct(StringComparer.Ordinal),
        ];
        return failed switch
        {
            [] => null,
            [var only] => $"The check '{only}' failed. To require it, add it to 'expect'.",
            [var first, .. var rest] =>
                $"The check '{first}' and {Figures.Some(rest.Length, "other")} failed. "
                    + "To require one, add it to 'expect'.",
        };
    }

    private static string? DescribeIgnored(Report report) =>
        report.Runs.SelectMany(run => run.Ignored).Distinct(StringComparer.Ordinal).ToArray() is [_, ..] all
            ? $"Ignored: {string.Join("; ", all.Take(IgnoredMax))}"
                + (all.Length > IgnoredMax ? $"; and {all.Length - IgnoredMax} more in result.json." : ".")
            : null;
}
