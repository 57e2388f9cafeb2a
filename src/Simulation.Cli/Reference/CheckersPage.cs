using Simulation.Checkers;
using Simulation.Experiments.Reference;
using Simulation.Reports.Files;

namespace Simulation.Cli.Reference;

/// <summary>The reference page for checkers and axioms.</summary>
internal static class CheckersPage
{
    public static ReferencePage Create(IReadOnlyList<CheckerKind> checkers)
    {
        MarkdownTable table = new("checker", "description", "source");
        foreach (CheckerKind checker in checkers)
        {
            table.Row(MarkdownTable.Code(checker.Name), checker.Summary, checker.Source);
        }

        MarkdownTable axioms = new("axiom", "requirement", "options");
        foreach (Axiom axiom in Axiom.All)
        {
            axioms.Row(
                MarkdownTable.Code(axiom.Name),
                axiom.Summary,
                axiom.CanBeAdded ? "`--with`, `--without`" : "`--without`"
            );
        }

        return new ReferencePage(
            "checkers.md",
            "Checkers",
            "The algorithms that check client histories. A checker sees only the history. If it "
                + "exceeds its budget, the verdict is unknown.",
            table.ToString()
                + "\n## Axioms\n\n`simlab check` can add these to transactional models, or remove them.\n\n"
                + axioms
        );
    }
}
