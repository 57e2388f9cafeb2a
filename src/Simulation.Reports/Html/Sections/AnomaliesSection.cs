using Simulation.Checkers;
using Simulation.Histories;
using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Html.Sections;

/// <summary>
/// Shows a card for each anomaly, with its explanation, the affected designs and a minimal counterexample.
/// </summary>
internal static class AnomaliesSection
{
    private const int CardsMax = 24;

    public static void Write(HtmlText html, Report report)
    {
        List<IGrouping<(string, string, string), Occurrence>> cards =
        [
            .. report
                .Designs.SelectMany(design =>
                    design
                        .Runs.SelectMany(run =>
                            run.Models.Select(outcome => new Occurrence(design, run, outcome))
                        )
                        .Where(found => found.Outcome.Judgement == Judgement.Failed)
                        .DistinctBy(found =>
                            (found.Outcome.Workload, found.Outcome.Model, found.Outcome.Anomaly)
                        )
                )
                .GroupBy(found => (found.Outcome.Workload, found.Outcome.Anomaly, found.Outcome.Because)),
        ];
        foreach (IGrouping<(string, string, string), Occurrence> card in cards.Take(CardsMax))
        {
            WriteCard(html, [.. card]);
        }

        if (cards.Count > CardsMax)
        {
            html.Element("p", $"{cards.Count - CardsMax} more are in result.json.", "quiet");
        }
    }

    private static void WriteCard(HtmlText html, List<Occurrence> all)
    {
        (Design _, RunResult run, ModelOutcome outcome) = all[0];
        string designs = string.Join(", ", all.Select(found => found.Design.Title).Distinct());
        IEnumerable<string> models = all.Select(found => found.Outcome.Model).Distinct();
        html.Raw("<article class=\"card\">\n")
            .Element("h3", $"{designs}: {outcome.Anomaly}")
            .Element(
                "p",
                ExplainAnomaly(outcome.Anomaly, models)
                    + $" Observed by workload {outcome.Workload}, seed {run.Seed}.",
                "quiet"
            );
        foreach (string line in outcome.Because.Split('\n'))
        {
            html.Element("p", Prose.Sentence(line));
        }

        DrawOperations(
            html,
            outcome.Operations,
            run.Workloads.FirstOrDefault(one => one.Name == outcome.Workload)
        );
        html.Raw("</article>\n");
    }

    private static string ExplainAnomaly(string anomaly, IEnumerable<string> models)
    {
        string what = NamedAnomaly.Find(anomaly) is { } known ? Prose.Sentence(known.Summary) + " " : "";
        string[] broken = [.. models.Where(model => model != anomaly)];
        return broken.Length == 0 ? what.TrimEnd() : $"{what}It violates {string.Join(", ", broken)}.";
    }

    /// <summary>Draws the operations as bars over simulated time, ordered by invocation.</summary>
    private static void DrawOperations(
        HtmlText html,
        IReadOnlyList<Operation> operations,
        WorkloadOutcome? workload
    )
    {
        if (operations.Count == 0)
        {
            return;
        }

        List<Operation> rows = [.. operations.OrderBy(operation => operation.InvokedOrder)];
        double start = rows.Min(operation => operation.Invoked.TotalSeconds);
        double end = rows.Max(operation => (operation.Completed ?? operation.Invoked).TotalSeconds);
        double span = Math.Max(end - start, 1e-6);
        html.Raw("<ol class=\"lanes\">\n");
        foreach (Operation operation in rows)
        {
            double from = (operation.Invoked.TotalSeconds - start) / span;
            double to = ((operation.Completed?.TotalSeconds ?? end) - start) / span;
            string kind = operation.Function is Functions.Read or Functions.Poll ? "read" : "write";
            string took = operation.Completed is { } completed
                ? $"took {Figures.Length(completed - operation.Invoked)}"
                : "no response";
            html.Raw("<li><span><b>")
                .Text(ClientLabel(operation, workload))
                .Raw("</b> ")
                .Text(OperationWords.Of(operation))
                .Raw("</span><small>")
                .Text(Prose.WithShortTimes($"at {operation.Invoked}, {took}"))
                .Raw(
                    $"</small><div class=\"track\"><i class=\"{kind}\" style=\"margin-left:{FormatPercent(from)};"
                )
                .Raw($"width:{FormatPercent(to - from)}\"></i></div></li>\n");
        }

        html.Raw("</ol>\n");
    }

    private static string FormatPercent(double share) => HtmlText.Number(100 * share) + "%";

    /// <summary>Returns the client's label, and the transaction name that explanations use.</summary>
    private static string ClientLabel(Operation operation, WorkloadOutcome? workload) =>
        (operation.Function == Functions.Transaction ? $"T{operation.Index}, " : "")
        + OperationWords.ClientOf(operation, workload?.ClientOf(operation)?.Node);

    private sealed record Occurrence(Design Design, RunResult Run, ModelOutcome Outcome);
}
