using Simulation.Reports.Designs;
using Simulation.Results.Problems;
using Simulation.Results.Running;

namespace Simulation.Reports.Exporters;

/// <summary>
/// Formats failed and unknown expectations as GitHub Actions annotations on the scenario file.
/// </summary>
internal static class GitHubAnnotations
{
    /// <summary>Returns one annotation per finding and warning, up to GitHub's limit.</summary>
    public static string Write(Report report) =>
        GitHubAnnotation.Write([
            .. Finding.Of(report).Select(finding => Of(finding, report)),
            .. report.Warnings.Select(one => new GitHubAnnotation(true, "", 0, 0, one.Warning.Id, one.Text)),
        ]);

    private static GitHubAnnotation Of(Finding finding, Report report)
    {
        ExpectationOutcome expectation = finding.Expectation;
        string instead = finding.Instead.Length == 0 ? "" : $" {finding.Instead}.";
        string see = Finding.Replay(report, finding.Run, expectation) is { } command ? $"\n{command}" : "";
        ScriptExplanation? explanation = expectation.Explanation;
        (int line, int column) = explanation?.Failure.Site
            ?? (expectation.File.Length == 0 ? 0 : expectation.Line, 0);
        return new GitHubAnnotation(
            expectation.IsWarning,
            explanation?.File ?? expectation.File,
            line,
            column,
            finding.Sentence,
            $"{finding.Design}, seed {finding.Run.Seed}:{instead} {finding.Because}{StepLines.Text(explanation)}{see}"
        );
    }
}
