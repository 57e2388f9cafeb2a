using System.Text.Json;
using Simulation.Reports.Designs;
using Simulation.Reports.Json;

namespace Simulation.Reports.Surveys;

/// <summary>Converts a survey to JSON. Times and durations are nanoseconds of simulated time.</summary>
internal static class SurveyJson
{
    /// <summary>Returns the document.</summary>
    public static string Write(SurveyReport survey, ExitCode exit) =>
        JsonText.Write(
            new JsonMap()
                .With("assumptions", RunJson.ToJsonList(survey.Assumptions, AssumptionView.Json))
                .With("exit", (int)exit)
                .With("fail_on", survey.RuleTexts)
                .With("format", "simlab-survey-1")
                .With("scenario", survey.Scenario)
                .With("stopped_because", survey.StopReason)
                .With("variants", RunJson.ToJsonList(survey.Variants, VariantJson))
        );

    private static JsonMap VariantJson(SurveyVariant variant) =>
        new JsonMap()
            .With(
                "cell",
                variant.Cell.Aggregate(new JsonMap(), (map, value) => map.With(value.Key, value.Value))
            )
            .With("end_ns", (variant.Start + variant.Window).Nanoseconds)
            .With("notes", variant.Notes)
            .With("rows", RunJson.ToJsonList(variant.Rows, RowJson))
            .With("seed", variant.Seed)
            .With("single_points", variant.Rows.Where(row => row.IsSinglePoint).Select(row => row.Fault))
            .With("start_ns", variant.Start.Nanoseconds)
            .WithOnly(
                variant.Yearly is not null,
                "yearly",
                variant.Yearly is { } yearly ? YearlyJson.Of(yearly) : null
            );

    private static JsonMap RowJson(SurveyRow row) =>
        new JsonMap()
            .With(
                "caught_up_ns",
                row.CaughtUp is { HasEnded: true } drained ? drained.Time.Nanoseconds : null
            )
            .With("command", row.Command)
            .With("description", row.Description)
            .With("failed_per_second", Math.Round(row.FailedPerSecond, 3))
            .With("fault", row.Fault)
            .With(
                "gate",
                row.Verdict is { } verdict
                    ? new JsonMap()
                        .With("because", verdict.Reason)
                        .With("judgement", RunJson.Word(verdict.Judgement))
                    : null
            )
            .With(
                "lost_work",
                row.LostWork is [var lost, ..]
                    ? new JsonMap().With("count", lost.Count).With("is_complete", lost.IsComplete)
                    : null
            )
            .With(
                "metrics",
                RunJson.ToJsonList(row.Metrics, one =>
                    new JsonMap()
                        .With("at_least", SurveyMetricValues.LowerBoundOf(one.Runs[0]))
                        .With("name", one.Measure.Name)
                        .With("value", one.Runs[0].Value)
                )
            )
            .With("notes", row.Notes)
            .With("outage_ns", row.Outage?.Time.Nanoseconds)
            .With("outage_state", row.Scale == FaultScale.None ? null : row.Outage?.OutageState ?? "unknown")
            .With("rpo_ns", row.Rpo?.Time.Nanoseconds)
            .With("rpo_state", row.Rpo?.LossState)
            .With("status", Word(row.Status))
            .With("workloads", RunJson.ToJsonList(row.Cells, CellJson));

    private static JsonMap CellJson(SurveyCell cell) =>
        new JsonMap()
            .With("alternatives", RunJson.ToJsonList(cell.Effects.Skip(1), EffectJson))
            .With("assumptions", cell.Assumptions)
            .With(
                "certainty",
                cell.Certainty == Certainty.Measured && cell.Assumptions.Count > 0
                    ? "range"
                    : Word(cell.Certainty)
            )
            .With("name", cell.Workload)
            .With("result", cell.Effects.Count == 0 ? null : EffectJson(cell.Effects[0]));

    private static JsonMap EffectJson(WorkloadEffect effect) =>
        new JsonMap()
            .With("are_all_losses_known", effect.AreAllLossesKnown)
            .With("checked_models", effect.Checked)
            .With("client_recovery_ns", NanosecondsOf(effect.ClientRecovery))
            .With(
                "early_recovery_ns",
                effect.Outage is { HasEnded: true, Time.Nanoseconds: > 0 and var early } ? early : null
            )
            .With("error_ratio", Math.Round(effect.ErrorRatio, 6))
            .With("failed", effect.Failed)
            .With("latency_p99_ns", effect.P99?.Nanoseconds)
            .With("lost_writes", effect.LostWrites)
            .With("recovered", effect.Recovery?.IsComplete)
            .With("recovery_ns", NanosecondsOf(effect.Recovery))
            .With("requests", effect.Requests)
            .With("silent_clients", effect.SilentClients)
            .With("stale_reads", effect.StaleReads)
            .With("undecided_models", effect.Undecided)
            .With("violated_models", effect.Violated)
            .WithOnly(
                effect.Calls is not null,
                "calls",
                effect.Calls is var (succeeded, all) ? ScriptJson.Counts((all, all - succeeded)) : null
            );

    private static long? NanosecondsOf(SurveyRecovery? recovery) =>
        recovery is { IsComplete: true } ? recovery.Time.Nanoseconds : null;

    private static string Word(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());
}
