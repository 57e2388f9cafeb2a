using Simulation.Checkers;
using Simulation.Reports;

namespace Simulation.Cli.Output;

/// <summary>Formats the verdicts of <c>simlab check</c> as JSON.</summary>
internal static class VerdictJson
{
    /// <summary>
    /// Returns a document in which <c>histories</c> has each history's observed models and axioms, and
    /// <c>verdicts</c> has one entry per history and model.
    /// </summary>
    public static string Format(IReadOnlyList<CheckedHistory> histories) =>
        JsonText.Write(
            new JsonMap()
                .With("histories", histories.Select(HistoryJson))
                .With(
                    "verdicts",
                    histories.SelectMany(one => one.Verdicts.Select(found => VerdictEntryJson(one, found)))
                )
        );

    private static object? HistoryJson(CheckedHistory one) =>
        new JsonMap()
            .With("name", one.Name)
            .With("observed", one.StrongestObserved.Select(model => (object?)model.Name))
            .With(
                "outcomes",
                new JsonMap()
                    .With("fail", one.Outcomes.Failed)
                    .With("info", one.Outcomes.Indeterminate)
                    .With("ok", one.Outcomes.Succeeded)
            )
            .With("reads_of_written_keys", one.Reads)
            .With("with", one.Axioms.With.Select(axiom => (object?)axiom.Name))
            .With("without", one.Axioms.Without.Select(axiom => (object?)axiom.Name));

    private static object? VerdictEntryJson(CheckedHistory one, ModelVerdict found)
    {
        JsonMap entry = new JsonMap().With("history", one.Name).With("model", found.Model.Name);
        return found.Verdict switch
        {
            Verdict.Holds => entry.With("verdict", "holds"),
            Verdict.Undecided undecided => entry
                .With("reason", undecided.Reason)
                .With("verdict", "undecided"),
            Verdict.Violated violated => entry
                .With("anomaly", violated.Anomaly)
                .With("because", violated.Because)
                .With("edges", violated.Edges.Select(EdgeJson))
                .With("operations", violated.Operations.Select(operation => (object?)operation.Index))
                .With("verdict", "violated"),
        };
    }

    private static object? EdgeJson(OrderEdge edge) =>
        new JsonMap()
            .With("because", edge.Because)
            .With("kind", edge.Kind)
            .With("source", edge.Source)
            .With("target", edge.Target);
}
