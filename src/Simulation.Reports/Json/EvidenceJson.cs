using System.Text.Json;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Scenarios.Running;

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
            UnaffectedWorkloads = Names("unaffected_workloads"),
        };
    }

    /// <summary>Reads what a client metric examined.</summary>
    /// <param name="workloads">At least one element of a run's <c>workloads</c>.</param>
    /// <param name="window">The name of the window.</param>
    public static Evidence Read(Claim claim, IReadOnlyList<JsonElement> workloads, string window)
    {
        JsonElement[] windows =
        [
            .. workloads.Select(one =>
                one.GetProperty("windows")
                    .EnumerateArray()
                    .First(each => each.GetProperty("name").ValueEquals(window))
            ),
        ];
        long Sum(IEnumerable<JsonElement> parents, string key) =>
            parents.Sum(one => Find(one, key)?.GetInt64() ?? 0);

        // Only the whole run has these facts.
        IReadOnlyList<JsonElement> whole = window == ClientView.WholeRun ? workloads : [];
        string? Reason(string key) =>
            whole.Select(one => Find(Find(one, UnobservedKey), key)?.GetString()).ToList()
                is [var first, ..] all
            && !all.Contains(null)
                ? first
                : null;

        Evidence evidence = new(new(Sum(windows[..1], "start_ns")), new(Sum(windows[..1], "end_ns")))
        {
            Workload = workloads is [var only] ? only.GetProperty("name").GetString() : null,
        };
        if (claim.Subjects != Subjects.Service)
        {
            return evidence with
            {
                WhyFaultUnseen = claim.Subjects == Subjects.Freshness ? Reason("by_reads") : null,
            };
        }

        JsonElement[] runs = [.. whole.Select(one => Find(one, "runs")).OfType<JsonElement>()];
        RequestCounts? requests =
            runs.Length == workloads.Count
                ? new(Sum(runs, "count"), Sum(runs, "failed") - Sum(runs, "refused"), Sum(runs, "refused"))
                : null;
        long succeeded = Sum(windows, "succeeded");
        LatencySample calls = new(succeeded, succeeded + Sum(windows, "refused") + Sum(windows, "lost"));
        evidence = evidence with { Requests = requests, WhyFaultUnseen = Reason("by_requests") };
        return claim.Metric switch
        {
            "throughput" => evidence with { WhyFaultUnseen = null },
            "latency" => evidence with { Count = succeeded, Latencies = calls },
            "availability" => evidence with
            {
                WhyCutShort = Reason("end"),
                ValueOfRequests = 1 - requests?.FailedFraction,
            },
            "error_rate" => evidence with
            {
                WhyCutShort = Reason("end"),
                ValueOfRequests = requests?.FailedFraction,
            },
            _ => evidence with { WhyCutShort = Reason("end") },
        };
    }

    private static JsonElement? Find(JsonElement? parent, string key) =>
        parent is { } known && known.TryGetProperty(key, out JsonElement value) ? value : null;
}
