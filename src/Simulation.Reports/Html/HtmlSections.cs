using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Reports.Html.Sections;

namespace Simulation.Reports.Html;

/// <summary>The parts that a report's page may have.</summary>
internal static class HtmlSections
{
    /// <summary>All parts, in the order of the page.</summary>
    public static IReadOnlyList<HtmlSection> Of(Report report) =>
        [
            new("verdict", "Verdict", VerdictSection.Write),
            new("guarantees", "Guarantees", GuaranteesSection.Write),
            new("recovery", "Recovery", RecoverySection.Write),
            new("slo", "Promises", SloSection.Write),
            new("cost", "Cost", CostSection.Write),
            new("timeline", "Timeline", TimelineSection.Write),
            new("latency", "Latency", LatencySection.Write),
            new("traces", "Slowest requests", TracesSection.Write),
            new("anomalies", "Anomalies", AnomaliesSection.Write),
            new("space-time", "Space-time", SpaceTimeSection.Write),
            .. TablesSection.Of(report),
            new("trade-off", "Trade-off", TradeOffSection.Write),
            new("placement", "Placement", PlacementSection.Write),
            new("faults", "Faults", FaultsSection.Write),
            new("components", "All numbers", ComponentsSection.Write),
            new("reproduce", "Reproduce", ReproduceSection.Write),
            new("words", "Words", WordsSection.Write),
        ];
}
