using Simulation.Kernel.Metrics;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Measurement.Measuring;

/// <summary>Counts the writes that a replica applied although their client got an error or a timeout.</summary>
internal static class FailedWrites
{
    public static MetricDefinition Metric { get; } =
        MetricDefinition.BuiltIn(
            "failed_but_applied",
            [],
            MetricUnit.Count,
            "The number of writes that failed or timed out for their client, but that a replica applied.",
            ["workload"],
            new(Subjects.None, Better.Lower, Basis.Writes),
            Measure
        );

    private static MetricReading? Measure(RunEvidence run, MetricQuery query) =>
        run.RecordsOf(query).Where(record => record.IsKept).ToArray() switch
        {
            [] => null,
            var records when Array.Find(records, one => one.Shards.Count == 0) is { } hidden =>
                new MetricReading.Untold(hidden.WhyNoTruth),
            var records => new MetricReading.Total(records.Sum(record => Count(record, query.Window))),
        };

    private static int Count(WorkloadRecord record, Window window)
    {
        if (record.Requests.CallTable.Kinds.All(kind => kind.IsAnswered || kind.IsRead))
        {
            return 0;
        }

        HashSet<int> failed =
        [
            .. from call in record.History.Lend()
            where call is { IsAnswered: false, OnlyReads: false, Completed: not null }
            where call.Invoked >= window.Start && call.Invoked < window.End
            select call.Index,
        ];
        return failed.Count == 0
            ? 0
            : record
                .Shards.SelectMany(shard => record.ByOperation(shard.Truth).Changes)
                .Count(change => failed.Remove(change.Write));
    }
}
