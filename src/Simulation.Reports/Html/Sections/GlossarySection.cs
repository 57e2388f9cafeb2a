using Simulation.Checkers;
using Simulation.Reports.Designs;
using Simulation.Reports.Html.Parts;

namespace Simulation.Reports.Html.Sections;

/// <summary>Shows a glossary of the terms that the report uses.</summary>
internal static class GlossarySection
{
    private static readonly (string Word, string Meaning, Func<Report, bool> IsUsed)[] Entries =
    [
        ("availability", "The percentage of operations in a time window that succeeded.", _ => true),
        (
            "burn rate",
            "The rate at which the error budget is consumed. At 1x, it lasts exactly one SLO window.",
            report => report.Runs.Any(run => run.Slos.Count > 0)
        ),
        (
            "error budget",
            "The failures that an SLO allows. For 99.9%, that is one request in a thousand.",
            report => report.Runs.Any(run => run.Slos.Count > 0)
        ),
        (
            "fingerprint",
            "A hash of everything observable in a run. Equal fingerprints mean identical runs.",
            _ => true
        ),
        (
            "lost write",
            "An acknowledged write that disappeared. A destroyed write was erased, rolled back or replaced by an "
                + "older one. A concurrent overwrite is a write that lost a conflict with a concurrent one.",
            _ => true
        ),
        ("no response", "An indeterminate operation: the client never learned whether it took effect.", _ =>
            true
        ),
        ("observed", "The strongest consistency model that the recorded history satisfies.", report =>
            report.Runs.Any(run => run.Models.Count > 0)
        ),
        ("p50, p99", "The median and the 99th percentile of latency.", _ => true),
        ("refused", "An operation that definitely did not take effect.", _ => true),
        (
            "RPO",
            "Recovery point: how far back a fault lost acknowledged writes. Routine write conflicts do not count.",
            report => report.Runs.Any(run => run.Recoveries.Count > 0)
        ),
        ("RTO", "Recovery time: the time from a fault until at most 1% of the requests fail.", report =>
            report.Runs.Any(run => run.Recoveries.Count > 0)
        ),
        ("seed", "The number that determines every random choice in a run.", _ => true),
        ("stale read", "A read of a value that had already been replaced when the read was invoked.", _ =>
            true
        ),
        (
            "unknown",
            "The check did not run, had no samples or exceeded its budget. It never counts as passed.",
            _ => true
        ),
        ("warm-up", "The first part of a run, which is excluded from the metrics.", _ => true),
    ];

    public static void Write(HtmlText html, Report report)
    {
        html.Raw("<dl>\n");
        foreach ((string word, string meaning, _) in Entries.Where(word => word.IsUsed(report)))
        {
            html.Element("dt", word).Element("dd", meaning);
        }

        html.Raw("</dl>\n");
        List<(string Name, string Summary)> found = [.. ObservedTerms(report)];
        if (found.Count > 0)
        {
            html.Element("h3", "Observed models and anomalies").Raw("<dl>\n");
            foreach ((string name, string summary) in found)
            {
                html.Element("dt", name).Element("dd", Prose.Sentence(summary));
            }

            html.Raw("</dl>\n");
        }
    }

    /// <summary>Returns the observed models, followed by the anomalies that rule out stronger ones.</summary>
    private static IEnumerable<(string Name, string Summary)> ObservedTerms(Report report)
    {
        List<ClientView> views = [.. ClientView.Of(report)];
        IEnumerable<ConsistencyModel> models = views
            .SelectMany(view => ObservedConsistency.ModelsIn(view.CommonModels))
            .Distinct();
        IEnumerable<NamedAnomaly> anomalies = views
            .SelectMany(view => view.Anomalies)
            .Distinct()
            .Select(NamedAnomaly.Find)
            .OfType<NamedAnomaly>();
        return models
            .Select(model => (model.Name, model.Summary))
            .Concat(anomalies.Select(anomaly => (anomaly.Name, anomaly.Summary)));
    }
}
