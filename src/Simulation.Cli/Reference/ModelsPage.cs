using Simulation.Checkers;
using Simulation.Experiments.Reference;
using Simulation.Reports.Files;

namespace Simulation.Cli.Reference;

/// <summary>The reference page for consistency models and anomalies.</summary>
internal static class ModelsPage
{
    public static ReferencePage Create(IReadOnlyList<ConsistencyModel> models)
    {
        MarkdownTable table = new("model", "guarantee", "implies", "checker", "source", "also called");
        foreach (ConsistencyModel model in models)
        {
            table.Row(
                MarkdownTable.Code(model.Name),
                model.Summary,
                MarkdownTable.Codes(model.Implies),
                model.Checker is null ? "no checker yet" : $"[`{model.Checker}`](checkers.md)",
                model.Source,
                MarkdownTable.Codes(model.Aliases)
            );
        }

        MarkdownTable anomalies = new("anomaly", "description");
        foreach (NamedAnomaly anomaly in NamedAnomaly.All)
        {
            anomalies.Row(MarkdownTable.Code(anomaly.Name), anomaly.Summary);
        }

        return new ReferencePage(
            "models.md",
            "Consistency models",
            "The models for `check:` and `history(x) is MODEL`, strongest first. A history that "
                + "satisfies a model also satisfies the models that it implies.",
            table + "\n## Anomalies\n\nA verdict names one of these when a model is violated.\n\n" + anomalies
        );
    }
}
