using System.Text.Json;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Reports.Json;

/// <summary>Writes and reads what <see cref="ClaimJudge"/> needs to decide on a stored result.</summary>
internal static class EvidenceJson
{
    /// <summary>The key of a workload's reasons why its metrics miss something.</summary>
    public const string UnobservedKey = "unobserved";

    private static readonly (Subjects Subject, string Name, string Metric)[] SubjectNames =
    [
        (Subjects.Service, "service", "availability"),
        (Subjects.Durability, "durability", "lost_writes"),
        (Subjects.Freshness, "freshness", "stale_reads"),
    ];

    public static JsonMap Of(MetricDoubt doubt) =>
        new JsonMap()
            .With("because", doubt.Because)
            .With("metrics", doubt.Metrics)
            .With("model_gap", doubt.IsModelGap)
            .WithOnly(doubt.IsDistortion, "distortion", true)
            .WithOnly(doubt.Objectives.Count > 0, "objectives", doubt.Objectives)
            .WithOnly(doubt.Component is not null, "component", doubt.Component)
            .WithOnly(doubt.UnaffectedWorkloads.Count > 0, "unaffected_workloads", doubt.UnaffectedWorkloads)
            .WithOnly(
                doubt.IsModelGap,
                "subjects",
                SubjectNames
                    .Where(one => doubt.Subjects.HasFlag(one.Subject))
                    .Select(one => one.Name)
                    .ToList()
            )
            .WithOnly(
                doubt.Direction != RealProduct.Differs,
                "real_product",
                doubt.Direction == RealProduct.IsWorse ? "worse" : "better"
            )
            .WithOnly(doubt.Start != SimTime.Zero, "start_ns", doubt.Start.Nanoseconds)
            .WithOnly(doubt.End is not null, "end_ns", doubt.End?.Nanoseconds);

    /// <summary>Returns the value of <see cref="UnobservedKey"/>, or null if nothing was missed.</summary>
    public static JsonMap? UnobservedIn(WorkloadOutcome workload) =>
        (
            workload.ServiceEvidence.WhyFaultUnseen,
            workload.WhyReadsMissedFaults,
            workload.ServiceEvidence.WhyCutShort
        )
            is var (requests, reads, end)
        && (requests ?? reads ?? end) is not null
            ? new JsonMap()
                .WithOnly(requests is not null, "by_requests", requests)
                .WithOnly(reads is not null, "by_reads", reads)
                .WithOnly(end is not null, "end", end)
            : null;

    /// <summary>Reads an element of <c>metric_doubts</c>.</summary>
    public static MetricDoubt ReadDoubt(JsonElement stored)
    {
        string[] Names(string key) =>
            Find(stored, key) is { } names
                ? [.. names.EnumerateArray().Select(name => name.GetString()!)]
                : [];
        SimTime? Time(string key) => Find(stored, key) is { } time ? new SimTime(time.GetInt64()) : null;

        string[] metrics = Names("metrics");
        bool isGap = stored.GetProperty("model_gap").GetBoolean();
        string? component = Find(stored, "component")?.GetString();

        // Earlier releases listed only metrics. Those without a component omitted that a loss makes reads stale.
        Subjects subjects = SubjectNames
            .Where(one =>
                Find(stored, "subjects") is null
                    ? isGap && metrics.Contains(one.Metric)
                    : Names("subjects").Contains(one.Name)
            )
            .Aggregate(Subjects.None, (all, one) => all | one.Subject);
        return new(metrics, stored.GetProperty("because").GetString()!, isGap)
        {
            Subjects =
                component is null && subjects.HasFlag(Subjects.Durability)
                    ? subjects | Subjects.Freshness
                    : subjects,
            Direction = Find(stored, "real_product")?.GetString() switch
            {
                "worse" => RealProduct.IsWorse,
                "better" => RealProduct.IsBetter,
                _ => RealProduct.Differs,
            },
            Start = Time("start_ns") ?? SimTime.Zero,
            End = Time("end_ns"),
            Component = component,
            IsDistortion = Find(stored, "distortion") is not null,
            Objectives = Names("objectives"),
            UnaffectedWorkloads = Names("unaffected_workloads"),
        };
    }

    /// <summary>Returns a member of an object, or null if either is missing or null.</summary>
    public static JsonElement? Find(JsonElement? parent, string key) =>
        parent is { } known
        && known.TryGetProperty(key, out JsonElement value)
        && value.ValueKind != JsonValueKind.Null
            ? value
            : null;
}
