using Simulation.Results.Recovery;
using Simulation.Results.Running;

namespace Simulation.Reports.Json;

/// <summary>Writes a row of a run's Writes table as a JSON object.</summary>
internal static class WritesJson
{
    public static JsonMap Of(WritesOutcome row) =>
        new JsonMap()
            .With("acknowledged", row.Acknowledged)
            .With("component", row.Component)
            .With("duplicates", row.Duplicates)
            .With("explanations", RunJson.ToJsonList(row.Explanations, ToJson))
            .With("lost", row.Lost)
            .WithLosses(row.LossSplit)
            .With("missed", row.Missed)
            .With("orphaned", row.Orphaned)
            .With("pending", row.Pending)
            .With("unknown_because", row.UnknownBecause);

    /// <summary>Adds the numbers of destroyed writes and concurrent overwrites, which are null if unknown.</summary>
    public static JsonMap WithLosses(this JsonMap map, LossSplit? split) =>
        map.With(LossSplit.DestroyedMetric, split?.Destroyed)
            .With(LossSplit.OverwrittenMetric, split?.Overwritten);

    private static JsonMap ToJson(WriteExplanation explanation) =>
        new JsonMap()
            .With("at_ns", explanation.At.Nanoseconds)
            .With("because", explanation.Because)
            .With("kind", explanation.Kind);
}
