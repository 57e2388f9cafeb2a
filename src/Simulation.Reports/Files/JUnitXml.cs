using Simulation.Reports.Designs;
using Simulation.Reports.Documents;
using Simulation.Reports.Rendering;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Files;

/// <summary>
/// Formats a report as JUnit XML, with one suite per run and one test case per expectation. The scenario line
/// is written as test output, because Jenkins rejects unknown attributes.
/// </summary>
/// <remarks>Source: GitLab, "Unit test reports" (GitLab keeps only the first test case with a given name).</remarks>
internal static class JUnitXml
{
    /// <summary>Returns the XML document. Unknown verdicts and unfinished runs are reported as errors.</summary>
    public static string Write(Report report) =>
        TestRenderer.JUnit(new TestReport(report.Scenario, [.. SuitesOf(report, prefix: "")]));

    /// <summary>Returns one document for several scenarios. Suite and class names start with the scenario.</summary>
    /// <param name="unfinished">The scenarios of which no run finished.</param>
    internal static string WriteAll(IEnumerable<Report> reports, IEnumerable<string> unfinished) =>
        TestRenderer.JUnit(
            new TestReport(
                "simlab",
                [
                    .. reports.SelectMany(one =>
                        SuitesOf(one, one.Runs[0].Cell.Count > 0 ? one.Scenario + " " : "")
                    ),
                    .. unfinished.Select(name => Unfinished(name, null)!),
                ]
            )
        );

    /// <summary>Returns the suite that records a scenario's missing runs, or null if all runs finished.</summary>
    /// <param name="name">The suite's name.</param>
    /// <param name="report">The scenario's report, or null if no run finished.</param>
    internal static TestSuite? Unfinished(string name, Report? report) =>
        (report is null ? "no run finished" : StoppedRuns.DescribeMissing(report)) is { } missing
            ? new TestSuite(name, [new TestCase("all runs finished", Judgement.Unknown, "unknown", missing)])
            : null;

    private static IEnumerable<TestSuite> SuitesOf(Report report, string prefix)
    {
        foreach ((RunResult run, IReadOnlyList<ExpectationOutcome> checks) in report.Checks)
        {
            HashSet<string> names = new(StringComparer.Ordinal);
            yield return new TestSuite(
                $"{prefix}{Design.Name(run)}, seed {run.Seed}",
                [
                    .. checks.Select(one =>
                        CaseOf(UniqueTestName(one, names), one, Finding.Replay(report, run, one))
                    ),
                ]
            )
            {
                File = run.Expectations.Count == 0 ? null : FileName.Last(run.Expectations[0].File),
            };
        }

        if (report.Warnings.Count > 0)
        {
            yield return new TestSuite(
                $"{report.Scenario} warnings",
                [
                    .. report.Warnings.GroupBy(
                        one => one.Warning.Id,
                        (id, same) =>
                            new TestCase(id, Judgement.Held, "", "")
                            {
                                Output = string.Concat(same.Select(one => one.Text + "\n")),
                            },
                        StringComparer.Ordinal
                    ),
                ]
            );
        }

        if (Unfinished(prefix + report.Scenario, report) is { } unfinished)
        {
            yield return unfinished;
        }
    }

    /// <summary>Returns the case of an expectation. A warning passes, and explains itself in its output.</summary>
    private static TestCase CaseOf(string name, ExpectationOutcome expectation, string? replay)
    {
        string detail =
            $"{expectation.Because}{StepLines.Text(expectation.Explanation)}\n"
            + (replay is null ? "" : $"{replay}\n");
        string message =
            expectation.Judgement == Judgement.Unknown ? "unknown"
            : expectation.Was.Length == 0 ? "unmeasured"
            : "was " + expectation.Was;
        bool warns = expectation is { IsWarning: true, Judgement: not Judgement.Held };
        return new TestCase(name, warns ? Judgement.Held : expectation.Judgement, message, detail)
        {
            Output =
                (
                    expectation.File.Length == 0
                        ? ""
                        : $"{FileName.Last(expectation.File)}:{expectation.Line}\n"
                ) + (warns ? detail : ""),
        };
    }

    /// <summary>Returns a unique test name, adding the line number and then a counter if necessary.</summary>
    private static string UniqueTestName(ExpectationOutcome expectation, HashSet<string> taken)
    {
        string name = $"{expectation.That} {expectation.Part}".TrimEnd();
        string full = name;
        for (int count = 1; !taken.Add(full); count++)
        {
            full =
                count == 1
                    ? $"{name} (line {expectation.Line})"
                    : $"{name} (line {expectation.Line}, {count})";
        }

        return full;
    }
}
