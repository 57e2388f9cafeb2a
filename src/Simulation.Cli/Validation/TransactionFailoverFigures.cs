using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Cli.Validation;

/// <summary>The values that <c>validate-real</c> compares for transactions across a PostgreSQL failover.</summary>
internal static class TransactionFailoverFigures
{
    private const string Scenario = "real-postgres-transactions";

    /// <summary>The time that a real partition may need to take effect.</summary>
    private static readonly SimDuration PartitionMargin = 500.Milliseconds;

    /// <summary>The figures. They do not depend on how many transactions a busy machine completes.</summary>
    public static SoftwareFigure[] All =>
        [
            new(
                Scenario,
                "transactions lost, % of those that the isolated primary committed",
                PercentLostInPartition,
                new("the primary keeps one standby", "groups: [[p1], [p2, p3]]", "groups: [[p1, p2], [p3]]")
            )
            {
                Design = "mode async",
            },
            new(
                Scenario,
                "committed transactions lost",
                CountLost,
                new("replication is asynchronous", "mode: \"${mode}\"", "mode: async")
            )
            {
                Design = "mode semi-sync",
            },
        ];

    private static double CountLost(RunResult run) =>
        run.Workloads[0] is { AcknowledgedWrites: > 0, AreAllLossesKnown: true } workload
            ? workload.LostWrites.Count
            : double.NaN;

    /// <summary>Returns NaN if no transaction ran between the partition and the crash.</summary>
    private static double PercentLostInPartition(RunResult run)
    {
        SimTime from = run.Faults.Single(fault => fault.Id == "cut").Start + PartitionMargin;
        SimTime until = run.Faults.Single(fault => fault.Id == "kill").Start - PartitionMargin;
        bool IsCommittedInPartition(Operation operation) =>
            operation is { Outcome: Outcome.Succeeded, OnlyReads: false }
            && operation.Invoked >= from
            && operation.Completed < until;

        WorkloadOutcome workload = run.Workloads[0];
        return 100.0
            * workload.LostWrites.Count(IsCommittedInPartition)
            / workload.Whole.Operations.Count(IsCommittedInPartition);
    }
}
