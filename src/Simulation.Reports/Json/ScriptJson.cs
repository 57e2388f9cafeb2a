using System.Text.Json;
using Simulation.Results.Running;

namespace Simulation.Reports.Json;

/// <summary>Converts a script's errors and explanations to JSON.</summary>
internal static class ScriptJson
{
    public static JsonMap? Of(ScriptOutcome? script) =>
        script is null
            ? null
            : new JsonMap()
                .With("arrivals", script.Arrivals)
                .With("errors", script.Errors)
                .With("most_frequent_error", script.CommonestError);

    public static JsonMap Counts((long All, long Failed) counts) =>
        new JsonMap().With("count", counts.All).With("failed", counts.Failed);

    public static JsonMap Counts(RequestCounts counts) =>
        Counts((counts.All, counts.Failed + counts.Refused))
            .WithOnly(counts.Refused > 0, "refused", counts.Refused);

    /// <summary>Reads what <see cref="Counts(RequestCounts)"/> wrote, or returns null if there is nothing.</summary>
    public static RequestCounts? ReadCounts(JsonElement? stored)
    {
        long Count(string key) => EvidenceJson.Find(stored, key)?.GetInt64() ?? 0;
        return stored is null
            ? null
            : new(Count("count"), Count("failed") - Count("refused"), Count("refused"));
    }

    public static JsonMap? Of(ScriptExplanation? explanation) =>
        explanation is null
            ? null
            : new JsonMap()
                .With("anomalies", explanation.Anomalies.Select(Of).ToList())
                .With("file", FileName.Last(explanation.File))
                .With("steps", explanation.Steps.Select(Of).ToList());

    private static JsonMap Of(ExplainedAnomaly anomaly) =>
        new JsonMap().With("description", anomaly.Description).With("name", anomaly.Name);

    private static JsonMap Of(ExplainedStep step) =>
        new JsonMap()
            .With("column", step.Site.Column)
            .With("end_ns", step.End.Nanoseconds)
            .With("line", step.Site.Line)
            .WithOnly(step.OmittedBefore > 0, "omitted_before", step.OmittedBefore)
            .With("request", step.Request)
            .With("role", step.Role.ToString().ToLowerInvariant())
            .With("start_ns", step.Start.Nanoseconds)
            .With("text", step.Text);
}
