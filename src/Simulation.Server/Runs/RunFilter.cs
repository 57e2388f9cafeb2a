namespace Simulation.Server.Runs;

/// <summary>A filter for the list of reports. An empty value matches every report.</summary>
/// <param name="Name">Words that must each occur in the scenario name, title, design or an id.</param>
/// <param name="Tag">A required tag.</param>
/// <param name="Verdict">The required verdict.</param>
internal sealed record RunFilter(string Name, string Tag, string Verdict)
{
    public bool Matches(StoredReport report) =>
        (Verdict.Length == 0 || report.Verdict == Verdict)
        && (Tag.Length == 0 || report.Tags.Contains(Tag))
        && Name.Split([' ', '/'], StringSplitOptions.RemoveEmptyEntries)
            .All(word => ContainsWord(report, word));

    private static bool ContainsWord(StoredReport report, string word) =>
        new[] { report.Scenario, report.Title, report.Id }
            .Concat(report.Designs.Select(design => design.Label))
            .Concat(report.Runs.Select(run => run.Id))
            .Any(text => text.Contains(word, StringComparison.OrdinalIgnoreCase));
}
