using Simulation.Checkers.Sessions;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>
/// The session guarantee violations of a design according to the actual version order, over all seeds.
/// </summary>
/// <param name="Outcomes">The ground-truth checks of one workload in all runs.</param>
internal sealed record WhiteBoxView(Design Design, IReadOnlyList<WhiteBoxOutcome> Outcomes)
{
    /// <summary>The table's caption.</summary>
    public const string Title = "reads that violated a session guarantee by the actual version order";

    /// <summary>The marker for violations that clients cannot detect.</summary>
    public const string Unseen = "hidden";

    /// <summary>
    /// Returns one view per design, or none if no design violated a checked session guarantee.
    /// </summary>
    public static IReadOnlyList<WhiteBoxView> Of(Report report, string workload)
    {
        IReadOnlyList<WhiteBoxView> views =
        [
            .. report
                .Designs.Select(design => new WhiteBoxView(
                    design,
                    [
                        .. design
                            .Runs.SelectMany(run => run.Workloads)
                            .Where(outcome => outcome.Name == workload)
                            .SelectMany(outcome => outcome.WhiteBox)
                            .Where(outcome => WhiteBox.Guarantees.Contains(outcome.Model)),
                    ]
                ))
                .Where(view => view.Outcomes.Count > 0),
        ];
        return views.Any(view => view.HasBreaches) ? views : [];
    }

    /// <summary>Returns the guarantees that were checked for any design.</summary>
    public static IReadOnlyList<string> Guarantees(IReadOnlyList<WhiteBoxView> views) =>
        [
            .. views
                .SelectMany(view => view.Outcomes.Select(outcome => outcome.Model))
                .Distinct(StringComparer.Ordinal),
        ];

    /// <summary>Whether any guarantee was violated.</summary>
    public bool HasBreaches => Outcomes.Any(outcome => outcome.Breaches > 0);

    /// <summary>Whether a guarantee was violated in a way that clients cannot detect.</summary>
    public bool HasHidden => Outcomes.Any(outcome => outcome.IsHidden);

    /// <summary>Formats the number of violations of a guarantee, marked if some are hidden.</summary>
    public string Cell(string guarantee)
    {
        List<WhiteBoxOutcome> own = [.. Outcomes.Where(outcome => outcome.Model == guarantee)];
        bool isHidden = own.Exists(outcome => outcome.IsHidden);
        return own.Count == 0
            ? Figures.Nothing
            : Figures.Count(own.Sum(outcome => outcome.Breaches)) + (isHidden ? " " + Unseen : "");
    }
}
