using Simulation.Checkers;
using Simulation.Cli.Reference;
using Simulation.Components;
using Simulation.Components.Workloads;
using Simulation.Experiments.Lab;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Products;
using Simulation.Measurement.Measuring;
using Simulation.Reports.Charts;
using Simulation.Reports.Exporters;

namespace Simulation.Cli.Lab;

/// <summary>Combines all catalogues into one list for <c>list</c> and <c>explain</c>.</summary>
/// <param name="kinds">The available component, workload and fault kinds.</param>
internal sealed class Catalogues(KindCatalog kinds)
{
    /// <summary>Returns all entries, grouped by catalogue.</summary>
    public IReadOnlyList<CatalogueEntry> All() =>
        [
            .. kinds.Components.Select(component => new CatalogueEntry(
                "components",
                component.Name,
                component.Summary,
                OptionLines.Format(RealSetting.OptionRows(kinds, component.Name, component.OptionsType))
                    + OptionLines.Format(component.QueryTerms)
            )),
            .. kinds.Models.Select(model => new CatalogueEntry(
                "products",
                model.Name,
                model.Summary,
                ModelText.Detail(model)
            )),
            .. kinds.Protocols.Select(protocol => new CatalogueEntry(
                "protocols",
                protocol.Name,
                protocol.Summary,
                "  emits: " + string.Join(", ", protocol.Happenings)
            )),
            .. kinds.Workloads.Select(kind => new CatalogueEntry(
                "workloads",
                kind.Name,
                kind.Summary,
                FormatDetail(kind)
            )),
            .. EventEntries(),
            .. kinds.Faults.Select(fault => new CatalogueEntry(
                "faults",
                fault.Name,
                fault.Summary,
                OptionLines.Format(OptionTable.Of(fault.OptionsType))
            )),
            .. MetricCatalog.All.Select(metric => new CatalogueEntry(
                "metrics",
                metric.Name,
                metric.Summary,
                FormatDetail(metric)
            )),
            .. CheckerEntries(),
            .. ChartCatalog.All.Select(chart => new CatalogueEntry("charts", chart.Name, chart.Summary)),
            new CatalogueEntry("outputs", "human", "coloured text for a terminal"),
            .. OutputEntries(),
            .. Topic.All.Select(ToEntry),
            .. ProblemCatalog.All.Select(problem => new CatalogueEntry(
                "problems",
                problem.Code,
                problem.Title,
                "  " + problem.Explanation
            )),
        ];

    private static CatalogueEntry ToEntry(Topic topic) =>
        new(Topic.Catalogue, topic.Name, topic.PlainSummary, topic.PlainBody);

    private static IEnumerable<CatalogueEntry> CheckerEntries() =>
        [
            .. ConsistencyModels.All.Select(model => new CatalogueEntry(
                "models",
                model.Name,
                model.Summary,
                FormatDetail(model)
            )),
            .. NamedAnomaly.All.Select(anomaly => new CatalogueEntry(
                "anomalies",
                anomaly.Name,
                anomaly.Summary
            )),
            .. CheckerCatalog.All.Select(checker => new CatalogueEntry(
                "checkers",
                checker.Name,
                checker.Summary,
                "  source: " + checker.Source
            )),
            .. Axiom.All.Select(axiom => new CatalogueEntry(
                "axioms",
                axiom.Name,
                axiom.Summary,
                axiom.CanBeAdded ? "  check --with or --without" : "  check --without"
            )),
        ];

    private static IEnumerable<CatalogueEntry> OutputEntries() =>
        ExporterCatalog
            .All.Select(exporter => new CatalogueEntry("outputs", exporter.Name, exporter.Summary))
            .Concat(
                RunExporterCatalog.All.Select(exporter => new CatalogueEntry(
                    "exports",
                    exporter.Name,
                    exporter.Summary
                ))
            );

    /// <summary>Returns the events that protocols and components emit.</summary>
    private IEnumerable<CatalogueEntry> EventEntries() =>
        kinds
            .Protocols.SelectMany(protocol => protocol.Happenings)
            .Concat(kinds.Components.SelectMany(component => component.Events))
            .Distinct()
            .Select(eventName => new CatalogueEntry(
                "events",
                eventName,
                "emitted by " + string.Join(", ", EmittersOf(eventName)),
                $"  in a scenario: 'reached: [{eventName}]', or 'never {eventName}' under expect\n"
            ));

    private IEnumerable<string> EmittersOf(string eventName) =>
        kinds
            .Protocols.Where(protocol => protocol.Happenings.Contains(eventName))
            .Select(protocol => protocol.Name)
            .Concat(
                kinds
                    .Components.Where(component => component.Events.Contains(eventName))
                    .Select(component => component.Name)
            );

    private string FormatDetail(WorkloadKind kind)
    {
        string takes = kind.Takes.Count == 0 ? "" : $"  extra keys: {string.Join(", ", kind.Takes)}\n";
        return WorkloadTargets.Format(kinds, kind) + takes;
    }

    private static string FormatDetail(MetricDefinition metric)
    {
        string aliases =
            metric.Aliases.Count == 0 ? "" : $"  also called: {string.Join(", ", metric.Aliases)}\n";
        string filters =
            metric.FilterKeys.Count == 0 ? "" : $"  filters: {string.Join(", ", metric.FilterKeys)}\n";
        string use = metric.IsDistribution ? $"p99({metric.Name})" : metric.Name;
        string unit = metric.Unit.ToString().ToLowerInvariant();
        return $"{aliases}{filters}  in an expectation: {use} ({unit})\n";
    }

    private static string FormatDetail(ConsistencyModel model)
    {
        string aliases =
            model.Aliases.Count == 0 ? "" : $"  also called: {string.Join(", ", model.Aliases)}\n";
        string implies = model.Implies.Count == 0 ? "" : $"  implies: {string.Join(", ", model.Implies)}\n";
        string checker = model.Checker is null
            ? "  no checker supports this model\n"
            : $"  checker: {model.Checker}\n";
        return $"{aliases}{implies}{checker}  source: {model.Source}\n";
    }
}
