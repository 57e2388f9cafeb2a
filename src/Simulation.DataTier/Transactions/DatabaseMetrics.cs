using Simulation.Kernel.Metrics;

namespace Simulation.DataTier.Transactions;

/// <summary>The transaction metrics of a database.</summary>
/// <param name="registry">The run's metric registry.</param>
internal sealed class DatabaseMetrics(MetricRegistry registry)
{
    /// <summary>Transactions that committed.</summary>
    public Counter Commits { get; } = registry.Counter("database.commits");

    /// <summary>How long steps waited for locks or for committing transactions.</summary>
    public LatencyHistogram LockWait { get; } = registry.Latency("database.lock-wait");

    /// <summary>How long shards were prepared without knowing the decision, up to the end of the run.</summary>
    public LatencyHistogram InDoubtTime { get; } = registry.Latency("database.in-doubt");

    /// <summary>How long commits waited for the clock uncertainty to pass.</summary>
    public LatencyHistogram CommitWait { get; } = registry.Latency("database.commit-wait");

    /// <summary>Counts an aborted transaction.</summary>
    /// <param name="reason">The abort reason, in kebab-case.</param>
    public void CountAbort(string reason)
    {
        registry.Counter("database.aborts").Add();
        registry.Counter("database.aborts." + reason).Add();
    }
}
