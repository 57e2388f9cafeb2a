using Simulation.Results.Running;

namespace Simulation.Reports.Json;

/// <summary>Converts the causes of failed and slow requests to JSON.</summary>
internal static class CausesJson
{
    public static JsonMap Of(CauseOutcome cause) =>
        new JsonMap()
            .With("cause", cause.Cause.ToString())
            .With("component", cause.Component)
            .With("condition", cause.Condition is { } condition ? Of(condition) : null)
            .With("description", cause.Description.ToString())
            .With("example", cause.Example.Select(Of).ToList())
            .With("failed", cause.Failed)
            .With("fault", cause.Fault)
            .With("first_ns", cause.First.Nanoseconds)
            .With("last_ns", cause.Last.Nanoseconds)
            .With("queue_owner", cause.QueueOwner)
            .With("regions", cause.Regions.Select(Of).ToList())
            .With("retries", cause.Retries)
            .With("slow", cause.Slow)
            .With("slow_after_ns", cause.SlowAfter.Nanoseconds)
            .With("workload", cause.Workload)
            .WithOnly(
                cause.Overload is not null,
                "overload",
                cause.Overload is { } overload ? Of(overload) : null
            )
            .WithOnly(cause.HealthCheck is not null, "health_check", cause.HealthCheck)
            .WithOnly(cause.Blame is not null, "blame", Word(cause.Blame));

    public static JsonMap? Of(BlameOutcome? blame) =>
        blame is null
            ? null
            : new JsonMap()
                .With("needs", blame.Needs)
                .With("text", blame.Text)
                .With("verdict", Word(blame.Verdict));

    public static JsonMap Of(MechanismOutcome mechanism) =>
        new JsonMap()
            .With("component", mechanism.Component)
            .With("count", mechanism.Count)
            .With("first_ns", mechanism.First.Nanoseconds)
            .With("last_ns", mechanism.Last.Nanoseconds)
            .With("name", mechanism.Name)
            .With("text", mechanism.Text);

    public static JsonMap Of(InactionOutcome inaction) =>
        new JsonMap()
            .With("action", inaction.Action)
            .With("component", inaction.Component)
            .With("first_ns", inaction.First.Nanoseconds)
            .With("is_blocked", inaction.IsBlocked)
            .With("last_ns", inaction.Last.Nanoseconds)
            .With("reason", inaction.Reason);

    public static JsonMap Of(ScaleUpOutcome step) =>
        new JsonMap()
            .With("component", step.Component)
            .With("from", step.From)
            .With("time_ns", step.Time.Nanoseconds)
            .With("to", step.To);

    private static string Word(BlameVerdict? verdict) =>
        verdict switch
        {
            BlameVerdict.Needed => "needed",
            BlameVerdict.NotNeeded => "not-needed",
            _ => "inconclusive",
        };

    private static JsonMap Of(OverloadOutcome overload) =>
        new JsonMap()
            .With("attempts", overload.Attempts)
            .With("capacity_per_second", overload.Capacity)
            .With("end_ns", overload.End.Nanoseconds)
            .With("is_retry_storm", overload.IsRetryStorm)
            .With("offered_per_second", overload.Offered)
            .With("resource", overload.Resource)
            .With("start_ns", overload.Start.Nanoseconds)
            .WithOnly(overload.Bytes is not null, "capacity_bytes_per_second", overload.Bytes?.Capacity)
            .WithOnly(overload.Bytes is not null, "offered_bytes_per_second", overload.Bytes?.Offered);

    private static JsonMap Of(RegionCount count) =>
        new JsonMap().With("failed", count.Failed).With("region", count.Region).With("slow", count.Slow);

    private static JsonMap Of(WaitOutcome wait) =>
        new JsonMap()
            .With("depth", wait.Depth)
            .With("end_ns", wait.End.Nanoseconds)
            .With("is_cause", wait.IsCause)
            .With("label", wait.Label)
            .With("start_ns", wait.Start.Nanoseconds)
            .With("status", wait.Status);

    private static JsonMap Of(ConditionOutcome condition) =>
        new JsonMap()
            .With("end_ns", condition.End?.Nanoseconds)
            .With("is_intermittent", condition.IsIntermittent)
            .With("start_ns", condition.Start.Nanoseconds)
            .With("text", condition.Text)
            .With("trigger", condition.Trigger);
}
