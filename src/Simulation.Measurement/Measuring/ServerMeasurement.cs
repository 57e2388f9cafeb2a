using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;

namespace Simulation.Measurement.Measuring;

/// <summary>Measures the duplicate and rolled-back writes of a run with real servers.</summary>
internal static class ServerMeasurement
{
    /// <summary>Returns whether the run has a real server.</summary>
    public static bool AppliesTo(RunEvidence run) => run.Facts.Servers.Count > 0;

    /// <summary>Counts the writes that have several rows. Returns null if no write was acknowledged.</summary>
    public static MetricReading? Duplicates(RunEvidence run, MetricQuery question)
    {
        if (AuditMeasurement.ComponentOf(question) is not null)
        {
            return new MetricReading.Untold(
                "The duplicates in a real server are counted only for a workload."
            );
        }

        var count = new MetricReading.Total(DuplicatesIn(run, question).Count());
        return count.Value == 0 && run.WorkloadsOf(question).All(one => one.AcknowledgedWrites == 0) ? null
            : run.WhyLossesAreUnknown(question) is { } reason ? new MetricReading.AtLeast(count, reason)
            : count;
    }

    public static FailureExample? FindDuplicate(RunEvidence run, MetricQuery question) =>
        DuplicatesIn(run, question).FirstOrDefault() is { } write
            ? new FailureExample(
                $"For example, {write.Key} = {write.Argument}, sent at {write.Invoked}, is stored more than once.",
                write.Completed ?? write.Invoked
            )
            : null;

    public static MetricReading RolledBack(RunEvidence run, MetricQuery question)
    {
        ServerRollbacks[] servers = [.. ServersOf(run, question)];
        if (servers.Length == 0 || question.Filters.Any(filter => filter.Key == "workload"))
        {
            return new MetricReading.Untold(
                "Rolled-back writes are counted for each real server, and not for workloads or other components."
            );
        }

        var count = new MetricReading.Total(RollbacksIn(run, question).Sum(one => (long)one.Writes));
        string? reason = servers.Select(one => one.UnknownBecause).OfType<string>().FirstOrDefault()
            ?? (servers.Any(one => one.HasCommits) ? null : "No commit was acknowledged to an application.");
        return reason is null ? count : new MetricReading.AtLeast(count, reason);
    }

    public static FailureExample? FindRollback(RunEvidence run, MetricQuery question) =>
        RollbacksIn(run, question).OrderBy(one => one.Time).FirstOrDefault() is { Server: { } server } first
            ? new FailureExample(
                $"Since {WriteAudit.Rounded(first.Time)}, the primary of {server} lacks writes that were acknowledged.",
                first.Time
            )
            : null;

    private static IEnumerable<ServerRollbacks> ServersOf(RunEvidence run, MetricQuery question) =>
        run.Facts.Servers.Where(server => question.Matches(AuditMeasurement.ComponentKey, server.Component));

    private static IEnumerable<(string Server, SimTime Time, int Writes)> RollbacksIn(
        RunEvidence run,
        MetricQuery question
    ) =>
        from server in ServersOf(run, question)
        from commit in server.Commits
        where commit.Time >= question.Window.Start && commit.Time < question.Window.End
        select (server.Component, commit.Time, commit.Writes);

    private static IEnumerable<Operation> DuplicatesIn(RunEvidence run, MetricQuery question) =>
        run.RecordsOf(question)
            .SelectMany(record => record.Stored?.Duplicated ?? [])
            .Where(write => write.Invoked >= question.Window.Start && write.Invoked < question.Window.End);
}
