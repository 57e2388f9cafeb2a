using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions;

/// <summary>Validates that the database options are compatible with the isolation level.</summary>
internal static class IsolationValidator
{
    /// <summary>Returns each incompatible option with an error message.</summary>
    public static IEnumerable<(string Key, string Message)> Validate(
        DatabaseOptions options,
        IsolationLevel level
    )
    {
        if (options.Concurrency == ConcurrencyControl.Optimistic && level.Name != "serializable")
        {
            yield return ("concurrency", "optimistic concurrency requires 'isolation: serializable'");
        }

        // A product whose default level uses commit wait also uses it for its other levels.
        bool isOwnLevel =
            options is { ProductLevel: not null, Commit: not CommitProtocol.Percolator }
            && options.Rules!.Levels[0].Name == "strict-serializable";
        if (options.IsSpanner && level.Name != "strict-serializable" && !isOwnLevel)
        {
            yield return ("protocol", "'protocol: spanner' requires 'isolation: strict-serializable'");
        }

        if (options.Commit == CommitProtocol.Percolator && level.Name != "snapshot-isolation")
        {
            yield return ("commit", "percolator requires 'isolation: snapshot-isolation'");
        }

        if (options.Commit == CommitProtocol.PaxosCommit && options.IsSpanner)
        {
            yield return (
                "commit",
                "'protocol: spanner' requires 'commit: two-phase', because the coordinator chooses the "
                    + "timestamp"
            );
        }

        if (
            options.DecisionLog == DecisionLog.Disk
            && (options.Commit != CommitProtocol.TwoPhase || options.IsSpanner)
        )
        {
            yield return (
                "decision-log",
                "'decision-log: disk' requires 'commit: two-phase' without 'protocol: spanner'"
            );
        }

        if (options.DecisionLog == DecisionLog.CoordinatorGroup && options.Commit != CommitProtocol.TwoPhase)
        {
            yield return ("decision-log", "'decision-log: coordinator-group' requires 'commit: two-phase'");
        }

        if (options.DeadlockTimeout != 1.Seconds && options.Deadlock != DeadlockRule.Detect)
        {
            yield return ("deadlock-timeout", "'deadlock-timeout' requires 'deadlock: detect'");
        }
    }
}
