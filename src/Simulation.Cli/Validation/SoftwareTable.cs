using Simulation.Reports.Files;

namespace Simulation.Cli.Validation;

/// <summary>Formats the results of <c>validate-real</c>.</summary>
/// <param name="rows">The comparisons.</param>
/// <param name="versions">The software that each scenario used.</param>
/// <param name="absent">The scenarios that could not run on this machine, each with the reason.</param>
internal sealed class SoftwareTable(
    IReadOnlyList<SoftwareRow> rows,
    IReadOnlyList<SoftwareVersion> versions,
    IReadOnlyList<(string Scenario, string Reason)> absent
)
{
    private const string PageFile = "real-software.md";

    /// <summary>Whether the servers kept their files in memory.</summary>
    public bool IsInMemory { get; init; }

    /// <summary>Which skipped scenarios and unknown verdicts count as failures.</summary>
    public SoftwareStrictness Strictness { get; init; } = SoftwareStrictness.Lenient;

    /// <summary>Whether no row and no skipped scenario failed.</summary>
    public bool IsMet => !FailedRows.Any() && !RequiredAbsent.Any();

    private IEnumerable<SoftwareRow> FailedRows => rows.Where(row => !Strictness.Accepts(row));

    private IEnumerable<(string Scenario, string Reason)> RequiredAbsent =>
        absent.Where(one => !Strictness.AcceptsMissing(one.Scenario));

    /// <summary>Writes the Markdown page to a folder.</summary>
    public void Write(string folder) => AtomicFiles.WriteInto(folder, (PageFile, ToMarkdown()));

    /// <summary>Returns one line for each row and each skipped scenario. Failures come last.</summary>
    public string ToText()
    {
        string text = Format(rows.Except(FailedRows), absent.Except(RequiredAbsent));
        if (!IsMet)
        {
            text += $"\nFailed:\n{Format(FailedRows, RequiredAbsent)}";
        }

        string failed = string.Join(' ', FailedRows.Select(row => row.Figure.Scenario).Distinct());
        return failed.Length == 0
            ? text
            : $"{text}\nA single real run can be an outlier. To compare medians, run:\n"
                + $"  simlab validate-real --runs 5 {failed}\n";
    }

    private static string Format(
        IEnumerable<SoftwareRow> compared,
        IEnumerable<(string Scenario, string Reason)> skipped
    ) =>
        string.Concat(compared.Select(Format))
        + string.Concat(skipped.Select(one => $"{one.Scenario}: not run here: {one.Reason}\n"));

    private static string Format(SoftwareRow row) =>
        $"{row.Label}: real {row.Real}, simulated {row.Simulated}, "
        + $"control {row.Control} - {row.Verdict}\n";

    private MarkdownTable ComparisonTable()
    {
        var table = new MarkdownTable(
            "scenario",
            "measurement",
            "real",
            "simulated",
            "verdict",
            "accepted",
            "negative control",
            "control value"
        );
        foreach (SoftwareRow row in rows)
        {
            table.Row(
                row.Name,
                row.Figure.Name,
                row.Real.ToString(),
                row.Simulated.ToString(),
                row.Verdict,
                row.AcceptedRangeText,
                $"{(row.Figure.IsControlReal ? "real" : "simulated")}: {row.Figure.ControlDescription}",
                row.Control.ToString()
            );
        }

        return table;
    }

    private MarkdownTable VersionTable()
    {
        var software = new MarkdownTable("scenario", "question", "real runs per design", "software");
        foreach (SoftwareVersion version in versions)
        {
            software.Row(version.Scenario, version.Question, $"{version.RunCount}", version.Software);
        }

        foreach ((string scenario, string reason) in absent)
        {
            software.Row(scenario, "", "0", $"not run: {reason}");
        }

        return software;
    }

    private string ToMarkdown() =>
        $"""
            <!-- Written by simlab validate-real. -->
            # The simulation compared with real software

            Each scenario ran in the simulation and on the real software, with the same load and faults. A cell shows
            the median and, in parentheses, the range. Scenarios that depend on timing are simulated with at least
            {SoftwarePlan.TimedSeeds} seeds.

            - **verdict** is `agrees` only if the two ranges overlap. Otherwise it gives the simulated median relative
              to the real one.
            - **accepted** is the simulated range plus the row's tolerance. A real median outside it is `OFF`, and the
              command fails. If load on the machine could explain the deviation, the verdict is `unknown` instead.
            - **negative control** is a deliberately wrong configuration that replaces one side of the comparison. If
              the row still passes, the verdict is `CANNOT FAIL`, and the command fails.

            The machine has {Environment.ProcessorCount} cores.
            The servers' files were {(
                IsInMemory ? "in memory, so no value includes disk latency" : "in TMPDIR"
            )}.

            {ComparisonTable()}
            ## Scenarios and versions

            {VersionTable()}
            """.ReplaceLineEndings(
            "\n"
        );
}
