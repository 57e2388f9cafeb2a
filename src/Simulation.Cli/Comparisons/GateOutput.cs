using Simulation.Cli.Invocation;
using Simulation.Experiments.Comparisons;
using Simulation.Reports;
using Simulation.Reports.Documents;
using Simulation.Results.Running;

namespace Simulation.Cli.Comparisons;

/// <summary>Formats the verdicts of a regression gate.</summary>
internal static class GateOutput
{
    /// <summary>Prints the checks that did not pass and a summary to standard error.</summary>
    /// <param name="shell">The shell to print to.</param>
    /// <param name="checks">At least one check.</param>
    /// <param name="advice">How to get more samples. Printed only if that could change the exit code.</param>
    public static void Print(Shell shell, IReadOnlyList<GateCheck> checks, string advice)
    {
        foreach (string line in Findings(checks).Append(Tally(checks)))
        {
            shell.Say(line);
        }

        if (RegressionGate.ExitCodeOf(checks) == ExitCode.Unknown && checks.Any(check => check.NeedsSeeds))
        {
            shell.Say(advice);
        }
    }

    /// <summary>Returns the checks as test results, with a suite per comparison.</summary>
    public static TestReport Tests(IReadOnlyList<GateCheck> checks, string advice) =>
        new(
            "simlab compare",
            [
                .. checks
                    .GroupBy(check => check.Suite, StringComparer.Ordinal)
                    .Select(suite => new TestSuite(
                        suite.Key,
                        [.. suite.Select(check => CaseOf(check, advice))]
                    )),
            ]
        );

    /// <summary>Returns the verdict that opens a report.</summary>
    public static Block Verdict(IReadOnlyList<GateCheck> checks)
    {
        (string word, Tone tone) = RegressionGate.ExitCodeOf(checks) switch
        {
            ExitCode.Failed => ("FAIL", Tone.Bad),
            ExitCode.Unknown => ("INCONCLUSIVE", Tone.Doubtful),
            _ => ("PASS", Tone.Good),
        };
        return new BlockGroup([
            new Conclusion($"{word} {Tally(checks)}", tone),
            BulletList.Of(Findings(checks)),
        ]);
    }

    private static IEnumerable<string> Findings(IReadOnlyList<GateCheck> checks) =>
        from check in checks
        where check.Judgement != Judgement.Held
        let verdict = check.Judgement == Judgement.Failed ? "regression" : "inconclusive"
        select $"{verdict}: {check.Suite}: {check.Message}";

    private static string Tally(IReadOnlyList<GateCheck> checks) =>
        $"--fail-on: {Count(checks, Judgement.Held)} passed, {Count(checks, Judgement.Failed)} failed, "
        + $"{Count(checks, Judgement.Unknown)} inconclusive";

    private static TestCase CaseOf(GateCheck check, string advice)
    {
        string text = check.NeedsSeeds ? $"{check.Message}\n{advice}" : check.Message;
        return new TestCase(
            check.Name,
            check.Judgement,
            check.Judgement == Judgement.Failed ? "regression" : "unknown",
            text
        )
        {
            Output = check.Judgement == Judgement.Held ? text : null,
        };
    }

    private static int Count(IEnumerable<GateCheck> checks, Judgement judgement) =>
        checks.Count(check => check.Judgement == judgement);
}
