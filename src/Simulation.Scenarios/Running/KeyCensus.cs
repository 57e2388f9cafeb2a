using Simulation.Histories;
using Simulation.Measurement.Facts;

namespace Simulation.Scenarios.Running;

/// <summary>Records which write of one key each replica shows when a run stops.</summary>
internal sealed class KeyCensus(string key)
{
    public string Key => key;

    /// <summary>The replicas, such as <c>db@n1</c>, each with a description of its value.</summary>
    public IReadOnlyList<(string Replica, string Value)> Copies { get; private set; } = [];

    /// <summary>Reads the stores of the workloads that have written the key.</summary>
    public void Take(IReadOnlyList<WorkloadRecord> records) =>
        Copies = [
            .. (
                from record in records
                from store in record.Stores
                where store.HasRegisters && record.Shards.Any(shard => shard.Truth == store.Truth)
                let changes = record
                    .ByOperation(store.Truth)
                    .Changes.Where(one => one.Key == key)
                    .ToLookup(one => one.Replica)
                where changes.Count > 0
                from replica in store.Truth.HomesOf?.Invoke(key) ?? store.Replicas
                select (
                    Replica: $"{store.Name}@{record.Nodes[replica].Name}",
                    Value: Describe([.. changes[replica]], record.Whole)
                )
            ).DistinctBy(copy => copy.Replica, StringComparer.Ordinal),
        ];

    private static string Describe(Applied[] changes, History history) =>
        changes is [.., var last] && history.Operations.ElementAtOrDefault(last.Write) is { } write
            ? $"{write.Function} {write.Argument} by client {write.Process}, applied at {WriteAudit.Rounded(last.Time)}"
            : "no write";
}
