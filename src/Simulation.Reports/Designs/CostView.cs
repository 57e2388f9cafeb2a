using Simulation.Kernel.Quantities;
using Simulation.Results.Running;

namespace Simulation.Reports.Designs;

/// <summary>The cost of a design under its first seed. Other seeds vary the traffic slightly.</summary>
/// <param name="Cost">Its monthly cost.</param>
internal sealed record CostView(Design Design, CostOutcome Cost)
{
    /// <summary>The caption of cost tables.</summary>
    public const string Title = "per month, extrapolated from the run";

    /// <summary>Returns one view per design, or none if the scenario has no prices.</summary>
    public static IReadOnlyList<CostView> Of(Report report) =>
        [
            .. report.Designs.SelectMany(design =>
                design.Runs[0].Cost is { } cost ? [new CostView(design, cost)] : Array.Empty<CostView>()
            ),
        ];

    /// <summary>The number of links shown. The JSON result has all of them.</summary>
    private const int LinksMax = 4;

    private const int UnbilledMax = 4;

    /// <summary>
    /// Returns the links with the highest traffic cost in any design, most expensive first.
    /// </summary>
    public static IReadOnlyList<string> Links(IReadOnlyList<CostView> views) =>
        [
            .. views
                .SelectMany(view => view.Cost.Links)
                .GroupBy(LabelOf, link => link.Traffic.Micros)
                .OrderByDescending(link => link.Max())
                .ThenBy(link => link.Key, StringComparer.Ordinal)
                .Take(LinksMax)
                .Select(link => link.Key),
        ];

    /// <summary>Formats the monthly traffic cost of a link.</summary>
    public string Cell(string name) =>
        Figures.Amount(
            new Money(Cost.Links.Where(link => LabelOf(link) == name).Sum(link => link.Traffic.Micros))
        );

    /// <summary>Returns a sentence that names the nodes that a cost leaves out, or null if there are none.</summary>
    internal static string? DescribeUnbilled(IEnumerable<string> nodes) =>
        Prose.List(nodes.Distinct(StringComparer.Ordinal), UnbilledMax) is [_, ..] names
            ? $"The cost leaves out the nodes that simlab added: {names}."
            : null;

    private static string LabelOf(LinkCost link) =>
        link.Source == link.Target ? $"within {link.Source}" : $"{link.Source} to {link.Target}";
}
