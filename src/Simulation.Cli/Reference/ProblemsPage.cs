using Simulation.Experiments.Reference;
using Simulation.Language.Problems;
using Simulation.Reports.Files;

namespace Simulation.Cli.Reference;

/// <summary>The reference page for validation problem codes.</summary>
internal static class ProblemsPage
{
    public static ReferencePage Create(IReadOnlyList<ProblemEntry> problems)
    {
        MarkdownTable table = new("code", "problem", "cause and fix");
        foreach (ProblemEntry problem in problems)
        {
            table.Row(MarkdownTable.Code(problem.Code), problem.Title, problem.Explanation);
        }

        return new ReferencePage(
            "problems.md",
            "Problems",
            "The errors and warnings that `simlab validate` reports. A code never changes its meaning.",
            table.ToString()
        );
    }
}
