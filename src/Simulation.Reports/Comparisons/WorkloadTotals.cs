using System.Text.Json;
using Simulation.Kernel.Time;
using Simulation.Reports.Json;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using static Simulation.Reports.Json.EvidenceJson;

namespace Simulation.Reports.Comparisons;

/// <summary>The counts of a workload that the results of every release have.</summary>
/// <param name="Windows">The whole run, followed by one window for each fault.</param>
/// <param name="StoresData">Whether a component behind the target stores the writes.</param>
internal sealed record WorkloadTotals(
    string Name,
    IReadOnlyList<WindowOutcome> Windows,
    int Aborted,
    int LostWrites,
    bool AreAllLossesKnown,
    bool StoresData,
    bool AreReadsJudged
)
{
    public LossSplit? LossSplit { get; private init; }

    public long StalenessMaxNanoseconds { get; private init; }

    /// <summary>The successes that count toward the whole run's throughput. Null for a stored result.</summary>
    public long? ThroughputCount { get; private init; }

    /// <summary>What the availability of the whole run rests on.</summary>
    public required Evidence OfService { get; init; }

    /// <inheritdoc cref="WorkloadOutcome.WhyReadsMissedFaults"/>
    public string? WhyReadsMissedFaults { get; private init; }

    /// <summary>Returns the counts that the standard metrics need.</summary>
    public static WorkloadTotals Of(WorkloadOutcome one) =>
        new(
            one.Name,
            one.Windows,
            one.Aborted,
            one.LostWrites.Count,
            one.AreAllLossesKnown,
            one.IsKept,
            one.AreReadsJudged
        )
        {
            OfService = one.ServiceEvidence,
            ThroughputCount = one.CountThroughput().Counted,
        };

    /// <summary>Reads an element of <c>workloads</c>.</summary>
    public static WorkloadTotals Read(JsonElement one)
    {
        string? Reason(string key) => Find(Find(one, UnobservedKey), key)?.GetString();
        WindowOutcome[] windows = [.. one.GetProperty("windows").EnumerateArray().Select(ReadWindow)];
        return new(
            one.GetProperty("name").GetString()!,
            windows is [] ? throw new KeyNotFoundException("A workload has no window.") : windows,
            one.GetProperty("aborted").GetInt32(),
            one.GetProperty("lost_writes").GetArrayLength(),
            AreAllLossesKnown: Find(one, "are_all_losses_known") is null,
            StoresData: Find(one, "stores_data") is null,
            AreReadsJudged: Find(one, "stale_reads") is not null
        )
        {
            LossSplit = Find(one, LossSplit.DestroyedMetric) is { } destroyed
                ? new(destroyed.GetInt32(), one.GetProperty(LossSplit.OverwrittenMetric).GetInt32())
                : null,
            StalenessMaxNanoseconds = Find(one, "oldest_stale_read_ns")?.GetInt64() ?? 0,
            OfService = Evidence.WholeRun with
            {
                WhyFaultUnseen = Reason("by_requests"),
                WhyCutShort = Reason("end"),
                Requests = ScriptJson.ReadCounts(Find(one, "runs")),
            },
            WhyReadsMissedFaults = Reason("by_reads"),
        };
    }

    private static WindowOutcome ReadWindow(JsonElement window)
    {
        static int Count(JsonElement parent, string key) => parent.GetProperty(key).GetInt32();
        SimDuration? Latency(string key) => Find(window, key) is { } known ? new(known.GetInt64()) : null;
        return new(
            window.GetProperty("name").GetString()!,
            new(window.GetProperty("start_ns").GetInt64()),
            new(window.GetProperty("end_ns").GetInt64()),
            Count(window, "succeeded"),
            Count(window, "refused"),
            Count(window, "lost"),
            Latency("latency_p50_ns"),
            Latency("latency_p99_ns"),
            Count(window, "reads"),
            Count(window, "stale_reads"),
            [
                .. (Find(window, "regions")?.EnumerateArray().ToArray() ?? []).Select(
                    one => new RegionAvailability(
                        one.GetProperty("region").GetString()!,
                        Count(one, "succeeded"),
                        Count(one, "invoked")
                    )
                ),
            ]
        )
        {
            Clients = Find(window, "clients")?.GetInt32() ?? 0,
        };
    }
}
