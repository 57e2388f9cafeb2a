using Simulation.Components.Stores;
using Simulation.DataTier.Sharding;
using Simulation.Kernel.Options;
using Simulation.Stores;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.DataTier.Transactions;

/// <summary>Checks that the options of a database fit together.</summary>
internal static class DatabaseValidator
{
    public static IEnumerable<(string Key, string Message)> Validate(DatabaseOptions options) =>
        ShardedDatabase.ValidateOneGroup(options).ToArray() is [_, ..] refused
            ? refused
            : ValidatePlan(options);

    private static IEnumerable<(string Key, string Message)> ValidatePlan(DatabaseOptions options)
    {
        DatabasePlan plan = options.Plan;
        foreach (
            (string, string) problem in ValidateStandbys(options)
                .Concat(ValidateNames(options, plan))
                .Concat(DatabaseFeatures.Validate(options, plan))
                .Concat(CpuPlan.Validate(options))
        )
        {
            yield return problem;
        }

        if (options.Isolation is null)
        {
            foreach ((string, string) problem in ShardedDatabase.Validate(options, plan))
            {
                yield return problem;
            }

            yield break;
        }

        foreach (string key in NonTransactionalKeys(options))
        {
            yield return (key, $"'{key}' applies only to a database without 'isolation': remove one of them");
        }

        foreach ((string, string) problem in StandbyValidator.Validate(options, plan))
        {
            yield return problem;
        }

        if (IsolationLevel.Find(options.Isolation) is not { } level)
        {
            yield return (
                "isolation",
                $"'{options.Isolation}' is not a supported isolation level: "
                    + Spelling.Instead(options.Isolation, IsolationLevel.All.Select(known => known.Name))
            );
            yield break;
        }

        foreach ((string, string) problem in ShardedDatabase.ValidatePartitioning(options, plan))
        {
            yield return problem;
        }

        foreach ((string, string) problem in IsolationValidator.Validate(options, level))
        {
            yield return problem;
        }
    }

    /// <summary>
    /// Returns the errors for an unknown protocol or level. With transactions, released versions accept a name that
    /// another key overrides, so <see cref="IgnoredDatabaseOptions"/> reports that one.
    /// </summary>
    private static IEnumerable<(string Key, string Message)> ValidateNames(
        DatabaseOptions options,
        DatabasePlan plan
    )
    {
        (string? protocol, string? level) = (options.Replication.Protocol, options.Replication.Consistency);
        IEnumerable<(string Key, string Message)> errors = plan.Shape switch
        {
            DatabaseShape.ShardedKeys or DatabaseShape.PrimaryKeys => StorePlan.ValidateNames(
                protocol,
                level
            ),
            DatabaseShape.RaftTransactions => StorePlan.ValidateNames(
                plan.Requested.IsSelectedByProduct ? null : protocol,
                protocol is null ? level : null
            ),
            _ => [],
        };
        return errors.Select(error => ("replication", error.Message));
    }

    /// <summary>Returns the options that are set but apply only to a database without transactions.</summary>
    private static IEnumerable<string> NonTransactionalKeys(DatabaseOptions options)
    {
        (string Key, bool IsGiven)[] keys =
        [
            ("routing", options.Routing != RoutingRule.Proxy),
            ("coalesce", options.Coalesce),
        ];
        return keys.Where(key => key.IsGiven).Select(key => key.Key);
    }

    private static IEnumerable<(string Key, string Message)> ValidateStandbys(DatabaseOptions options)
    {
        if (options.Primary is null)
        {
            // The loader has rewritten a 'promote' that needs no locations.
            if (options.Replicas.Count > 0 || options.Promote != new PromoteOptions())
            {
                yield return options.Replicas.Count > 0
                    ? (
                        "replicas",
                        "this option requires a primary: set 'primary', or list the nodes in 'runs-on'"
                    )
                    : (
                        "promote",
                        "with 'quorum', this option requires the locations of the data: set 'primary' and 'replicas'"
                    );
            }

            yield break;
        }

        foreach ((string, string) problem in ValidatePrimary(options, options.Primary))
        {
            yield return problem;
        }
    }

    private static IEnumerable<(string Key, string Message)> ValidatePrimary(
        DatabaseOptions options,
        string primary
    )
    {
        if (
            options.Isolation is null
            && (options.Shards > 1 || options.HasProcessingLimits || options.Index is not null)
        )
        {
            yield return (
                "primary",
                "'primary' cannot be combined with several 'shards', 'capacity', 'service-time', 'storage' or 'index': "
                    + "remove it and set 'replication.protocol' to primary-backup instead"
            );
        }

        if (options.Replicas.Count == 0)
        {
            yield return (
                "primary",
                "a primary needs at least one standby: list their locations in 'replicas'"
            );
        }

        if (
            options.Replication.Protocol is not (null or PrimaryBackupStore.Name)
            || options.Replication.Consistency is not null
        )
        {
            yield return (
                "replication",
                "'primary' implies the primary-backup protocol: remove 'protocol' and 'consistency'"
            );
        }

        string? nonVoter = options
            .Replicas.Prepend(primary)
            .FirstOrDefault(place => !options.Promote.Quorum.Contains(place));
        if (options.Promote.Quorum.Count > 0 && nonVoter is not null)
        {
            yield return (
                "promote",
                $"every location that holds data must vote: add '{nonVoter}' to 'quorum'"
            );
        }
    }
}
