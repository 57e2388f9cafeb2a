using System.Text.Json;
using Simulation.Reports.Designs;
using Simulation.Results.Running;

namespace Simulation.Reports.Json;

/// <summary>Converts a report to the content of <c>result.json</c>.</summary>
internal static class ReportJson
{
    /// <summary>The format version. Another version may give the same fields different meanings.</summary>
    public const string Format = "simlab-report-1";

    private const string ModelVersionKey = "model_version";

    /// <summary>Returns the <see cref="ModelVersion"/> that wrote a result, or null if it did not record one.</summary>
    public static int? ModelVersionOf(JsonElement document) =>
        document.TryGetProperty(ModelVersionKey, out JsonElement found)
        && found.ValueKind == JsonValueKind.Number
        && found.TryGetInt32(out int version)
            ? version
            : null;

    /// <summary>Rejects a document with a different format version.</summary>
    /// <exception cref="FormatException">The format is not supported.</exception>
    public static void CheckFormat(JsonElement document)
    {
        if (document.TryGetProperty("format", out JsonElement found) && found.GetString() != Format)
        {
            throw new FormatException(
                $"its format is '{found}', from another version of simlab; this version reads '{Format}'"
            );
        }
    }

    /// <summary>Returns the verdict, the pooled metrics of each design, and every run.</summary>
    public static JsonMap Of(Report report) =>
        (report.MissingRuns > 0 ? new JsonMap().With("missing_runs", report.MissingRuns) : new JsonMap())
            .With("comparison", RunJson.ToJsonList(ClientView.Pooled(report), ToJson))
            .WithOnly(
                report.Seeds.Count > 1,
                "designs",
                RunJson.ToJsonList(report.Designs, design =>
                    new JsonMap()
                        .With("cell", RunJson.CellJson(design.Runs[0]))
                        .With("exit", (int)Verdicts.Exit(design.Seeds))
                )
            )
            .With("exit", (int)report.Exit)
            .With("format", Format)
            .With("id", report.Id)
            .With(ModelVersionKey, ModelVersion.Current)
            .WithOnly(
                report.OtherSeeds.Count > 0,
                "other_seeds",
                RunJson.ToJsonList(report.OtherSeeds, RunJson.SummaryOf)
            )
            .With("runs", RunJson.ToJsonList(report.StoredRuns, RunJson.Of))
            .With("scenario", report.Scenario)
            .With("seeds", report.StoredRuns.Select(run => (object?)run.Seed).Distinct())
            .With("title", report.Title)
            .With("warnings", RunJson.ToJsonList(report.Warnings, one => one.ToJson()));

    private static JsonMap ToJson(ClientView view) =>
        new JsonMap()
            .With("cell", RunJson.CellJson(view.Design.Runs[0]))
            .With("converged_after_ns", view.ConvergedAfter?.Nanoseconds)
            .With("design", view.Design.Label)
            .With("lost_writes", view.LostWrites)
            .WithLosses(view.AreAllLossesKnown ? LossView.SplitOf(view) : null)
            .With("observed", view.Observed)
            .With("seeds", view.Design.Runs.Count)
            .With("windows", RunJson.ToJsonList(view.Windows, RunJson.WindowJson))
            .With("workload", view.Workload);
}
