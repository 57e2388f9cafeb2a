using System.Text;
using Simulation.Components;
using Simulation.Experiments.Reference;
using Simulation.Kernel.Metrics;
using Simulation.Language.Products;
using Simulation.Reports.Files;

namespace Simulation.Cli.Reference;

/// <summary>The reference page for components and protocols.</summary>
internal static class ComponentsPage
{
    public static ReferencePage Create(KindCatalog kinds)
    {
        StringBuilder text = new();
        foreach (ComponentKind component in kinds.Components)
        {
            text.Append($"## {component.Name}\n\n{component.Summary}\n\n")
                .Append(
                    OptionSections.Format(
                        component.Name,
                        RealSetting.OptionRows(kinds, component.Name, component.OptionsType),
                        3
                    )
                )
                .Append('\n');
            if (component.QueryTerms.Count > 0)
            {
                text.Append(QueryTermsOf(component)).Append('\n');
            }

            if (component.Metrics.Count > 0)
            {
                text.Append(MetricsOf(component)).Append('\n');
            }
        }

        MarkdownTable table = new("protocol", "description");
        foreach (ComponentProtocol protocol in kinds.Protocols)
        {
            table.Row(MarkdownTable.Code(protocol.Name), protocol.Summary);
        }

        text.Append("## Replication protocols\n\nThe values of a key-value store's `protocol:` key.\n\n")
            .Append(table);
        return new ReferencePage(
            "components.md",
            "Components",
            "Every `kind:` of component that can appear under `components:`, with its options.",
            text.ToString()
        );
    }

    private static string QueryTermsOf(ComponentKind component)
    {
        MarkdownTable table = new("series or label in queries", "description");
        foreach (QueryTerm term in component.QueryTerms)
        {
            table.Row(MarkdownTable.Code(term.Name), term.Summary);
        }

        return table.ToString();
    }

    private static string MetricsOf(ComponentKind component)
    {
        MarkdownTable table = new("metric", "description", "in an expectation", "filters");
        foreach (ComponentMetric metric in component.Metrics)
        {
            table.Row(
                MarkdownTable.Code(metric.Name),
                metric.Summary,
                MarkdownTable.Code(ComponentMetricText.UsageOf(metric)),
                MarkdownTable.Codes(metric.Labels)
            );
        }

        return table.ToString();
    }
}
