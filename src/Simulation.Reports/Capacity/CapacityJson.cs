using System.Text.Json;
using Simulation.Reports.Designs;
using Simulation.Reports.Json;
using Simulation.Results.Running;

namespace Simulation.Reports.Capacity;

/// <summary>Formats a capacity report as JSON. Rates are per second, and ratios are fractions.</summary>
internal static class CapacityJson
{
    /// <summary>Returns the document.</summary>
    public static string Write(CapacityReport report, ExitCode exit) =>
        JsonText.Write(
            new JsonMap()
                .With("assumptions", RunJson.ToJsonList(report.Assumptions, AssumptionView.Json))
                .With("designs", RunJson.ToJsonList(report.Designs, Of))
                .With("exit", (int)exit)
                .With("fault", report.Fault)
                .With("format", "simlab-capacity-1")
                .With("scenario", report.Scenario)
        );

    /// <summary>Returns the document for a stated load.</summary>
    public static string Write(SizingReport report, ExitCode exit) =>
        JsonText.Write(
            new JsonMap()
                .With("answer", report.Answer)
                .With("assumptions", RunJson.ToJsonList(report.Assumptions, AssumptionView.Json))
                .With("carried_by", report.Named(Judgement.Held))
                .With("designs", RunJson.ToJsonList(report.Designs, Of))
                .With("exit", (int)exit)
                .With("fault", report.Fault)
                .With("format", "simlab-sizing-1")
                .With("load", report.Load)
                .With("max_p99_ns", report.P99Max?.Nanoseconds)
                .With("scenario", report.Scenario)
                .With("survive", report.Survives)
        );

    private static JsonMap Of(DesignSizing design) =>
        new JsonMap()
            .With("carries", design.Worst.Word)
            .With("cases", RunJson.ToJsonList(design.Cases, Of))
            .With("cell", Of(design.Cell))
            .With("notes", design.Notes)
            .With("seed", design.Seed)
            .With("worst", Of(design.Worst));

    private static JsonMap Of(SizingCase one) =>
        new JsonMap()
            .With("bottleneck", one.Bottleneck is { } bottleneck ? Of(bottleneck) : null)
            .With("carries", one.Word)
            .With("condition", one.Condition)
            .With("lost", one.Lost)
            .With("point", one.Point is { } point ? Of(point) : null)
            .With("reason", one.Reason);

    private static JsonMap Of(IReadOnlyList<CellValue> cell) =>
        cell.Aggregate(new JsonMap(), (map, value) => map.With(value.Key, value.Value));

    private static JsonMap Of(DesignCapacity design) =>
        new JsonMap()
            .With("bottleneck", design.Bottleneck is { } bottleneck ? Of(bottleneck) : null)
            .With("cell", Of(design.Cell))
            .With("criterion", design.Criterion)
            .With("limit_rate", design.Limit?.Rate)
            .With("notes", design.Notes)
            .With("points", RunJson.ToJsonList(design.Points, Of))
            .With("reason", design.Reason)
            .With("recovery", design.Recovery is { } recovery ? Of(recovery) : null)
            .With("seed", design.Seed)
            .With("sustained_rate", design.Sustained?.Rate)
            .With("verdict", JsonNamingPolicy.KebabCaseLower.ConvertName(design.Verdict.ToString()))
            .With("written_rate", design.WrittenRate)
            .WithOnly(design.ExtrapolatedRate is not null, "extrapolated_rate", design.ExtrapolatedRate);

    private static JsonMap Of(StallRecovery recovery) =>
        new JsonMap()
            .With("component", recovery.Component)
            .With("deadline_ns", recovery.Deadline.Nanoseconds)
            .With("limit_rate", recovery.LimitRate)
            .With("rate", recovery.Rate)
            .With("stall_ns", recovery.Stall.Nanoseconds)
            .With("unknown_because", recovery.UnknownBecause)
            .With("violation", recovery.Violation);

    private static JsonMap Of(Bottleneck bottleneck) =>
        new JsonMap()
            .With("component", bottleneck.Component)
            .With("name", bottleneck.Name)
            .With("resource", bottleneck.Resource is { } resource ? Of(resource) : null);

    private static JsonMap Of(LoadPoint point) =>
        new JsonMap()
            .With("measured_ns", point.Outcome.Length.Nanoseconds)
            .With("rate", point.Rate)
            .With("resources", RunJson.ToJsonList(point.Busiest, Of))
            .With("seeds", point.Seeds)
            .With("sustained", point.IsSustained)
            .With("violation", point.Violation)
            .With(
                "workloads",
                RunJson.ToJsonList(point.Outcome.Workloads, workload =>
                    new JsonMap()
                        .With("aborted", workload.Aborted)
                        .With("endpoint", workload.Endpoint)
                        .With("errors", workload.Errors)
                        .With("latency_p50_ns", workload.P50?.Nanoseconds)
                        .With("latency_p99_ns", workload.P99?.Nanoseconds)
                        .With("loss_rate", workload.Losses.Sum(loss => loss.Rate))
                        .With("name", workload.Name)
                        .With("rate", CapacityText.RateOf(point, workload))
                        .With("requests", workload.Requests)
                        .WithOnly(
                            workload.Decided != (workload.Requests, workload.Errors),
                            "runs",
                            ScriptJson.Counts(workload.Decided)
                        )
                )
            );

    private static JsonMap Of(ResourceLoad resource) =>
        new JsonMap()
            .With("component", resource.Component)
            .With("kind", resource.Kind)
            .With("location", resource.Location)
            .With("own_utilization", resource.OwnUtilization)
            .With("setting", resource.Setting)
            .With("size", resource.Size)
            .With("utilization", resource.Utilization)
            .With("waiting", resource.Queue.Mean);
}
