using Simulation.Components.Products;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions;

/// <summary>The known gap that a workload which replaces its keys escapes locks that are never released.</summary>
internal static class AbandonedLocksGap
{
    /// <summary>The number of inquiries on one shard beyond which no protocol is about to decide by itself.</summary>
    private const int InquiriesMax = 4;

    public static GapCondition Condition { get; } =
        new(
            "Prepared transactions still held their locks at the end, but by default the workload replaces a key "
                + "after some writes. Clients that keep their keys would stay blocked.",
            "Raise the workload's 'max-writes-per-key'",
            GapClaims.GoodService,
            run =>
                BlockedSince(run) is { } time && run.Workloads.Any(one => one.HasReplacedKeys()) ? time : null
        );

    /// <summary>Returns the first inquiry about a transaction that a shard was still asking about at the end.</summary>
    private static SimTime? BlockedSince(ComponentRun run) =>
        run
            .Events.Where(one => one.Name == TransactionEvents.TransactionInDoubt)
            .GroupBy(one => (one.Process, one.Detail), one => one.Time)
            .Where(times =>
                times.Count() > InquiriesMax
                && run.End - times.Last() <= ((DatabaseOptions)run.Options).AskAfter * 2
            )
            .Min(times => (SimTime?)times.First());
}
