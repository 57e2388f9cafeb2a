using System.Globalization;
using Simulation.Results.Slo;

namespace Simulation.Reports.Designs;

/// <summary>The result of one SLO for one design, for the worst seed.</summary>
/// <param name="Worst">The outcome that used the most error budget.</param>
internal sealed record SloView(Design Design, SloOutcome Worst)
{
    /// <summary>Returns one view per design and SLO.</summary>
    public static IReadOnlyList<SloView> Of(Report report) =>
        [
            .. report.Designs.SelectMany(design =>
                design
                    .Runs.SelectMany(run => run.Slos)
                    .GroupBy(slo => slo.Name, StringComparer.Ordinal)
                    .Select(same => new SloView(design, same.MaxBy(slo => slo.BudgetUsed.Millionths)!))
            ),
        ];

    /// <summary>Returns the views grouped by SLO.</summary>
    public static IEnumerable<IReadOnlyList<SloView>> ByPromise(Report report) =>
        Of(report)
            .GroupBy(view => view.Worst.Name, StringComparer.Ordinal)
            .Select(promise => (IReadOnlyList<SloView>)[.. promise]);

    /// <summary>Describes an SLO in one line.</summary>
    public static string Promise(SloOutcome slo) =>
        $"{slo.Good}, {slo.Objective} over {Figures.Rough(slo.Window)}"
        + (slo.IsFilled ? "; the time before the run is extrapolated from the warm-up" : "");

    /// <summary>The used fraction of the error budget, as display text.</summary>
    public string BudgetUsed =>
        Worst.BudgetUsed.Value.ToString(
            Worst.BudgetUsed.Value < 10 ? "0.0%" : "N0",
            CultureInfo.InvariantCulture
        ) + (Worst.BudgetUsed.Value < 10 ? "" : "x");

    /// <summary>Whether the error budget is exceeded.</summary>
    public bool IsBroken => Worst.BudgetUsed.Value > 1;

    /// <summary>Formats the first interval in which an alert fired, and the number of later ones.</summary>
    public static string Fired(AlertOutcome alert) =>
        alert.Spans.Count == 0
            ? "-"
            : $"{alert.Spans[0].Fired}"
                + (alert.Spans[0].Resolved is { } resolved ? $"..{resolved}" : "..")
                + (alert.Spans.Count > 1 ? $" and {Figures.Count(alert.Spans.Count - 1)} more" : "");
}
