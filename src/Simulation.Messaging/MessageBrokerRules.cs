using Simulation.Components.Queues.State;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Queues.State;

namespace Simulation.Messaging;

/// <summary>Validates the options of a message broker and applies their defaults.</summary>
internal static class MessageBrokerRules
{
    /// <summary>The retention period that a scenario gets for Kafka's <c>retention.ms: -1</c>.</summary>
    private static readonly SimDuration Forever = (36_500 * 24 * 60).Minutes;

    /// <summary>Returns the problems with the options, each with its key.</summary>
    public static IEnumerable<(string Key, string Message)> Validate(MessageBrokerOptions options)
    {
        foreach ((string key, bool isSet) in LogKeys(options))
        {
            if (isSet && options.Mode != BrokerMode.Log)
            {
                yield return (key, $"'{key}' applies only with 'mode: log'");
            }
        }

        foreach ((string key, string message) in ValidateQueue(options))
        {
            yield return (key, message);
        }

        if (options.Mode == BrokerMode.ClassicQueue && options.Replicas > 1)
        {
            yield return (
                "replicas",
                "a classic queue runs on one node; use 'mode: quorum-queue' for replicas"
            );
        }

        LogOptions log = options.ToLog();
        if (options.Mode == BrokerMode.Log && log.MinInSync > log.Replicas)
        {
            yield return (
                "min-in-sync",
                $"must be at most 'replicas' ({log.Replicas}), or every write with 'acks: all' would fail"
            );
        }

        if (log.Session < log.Heartbeat * 2)
        {
            yield return (
                "session",
                "must be at least twice 'heartbeat', or one lost heartbeat fences a broker"
            );
        }

        foreach ((string key, string message) in options.Mode == BrokerMode.Log ? ValidateLog(options) : [])
        {
            yield return (key, message);
        }
    }

    /// <summary>Returns a warning for each retention setting of a topic that is only compacted.</summary>
    public static IEnumerable<(string Key, string Message)> UnusedRetention(MessageBrokerOptions options)
    {
        const string Message =
            "has no effect with 'cleanup: compact', which keeps the latest record of each key forever; "
            + "remove it, or write 'cleanup: compact-delete'";
        if (options.Cleanup == CleanupRule.Compact && options.Retention < Forever)
        {
            yield return ("retention", Message);
        }

        if (options is { Cleanup: CleanupRule.Compact, RetentionCheck: not null })
        {
            yield return ("retention-check", Message);
        }
    }

    /// <summary>Returns the log options with defaults applied.</summary>
    public static LogOptions ToLog(this MessageBrokerOptions options)
    {
        var defaults = new LogOptions();
        return new LogOptions
        {
            Partitions = options.AddPartitions?.Total ?? options.Partitions ?? defaults.Partitions,
            AddedPartitions = options.AddPartitions is { } added
                ? added.Total - (options.Partitions ?? 1)
                : 0,
            AddPartitionsAt = options.AddPartitions?.At,
            HasEligibleLeaders = options.EligibleLeaders ?? defaults.HasEligibleLeaders,
            HasControlledShutdown = options.ControlledShutdown ?? defaults.HasControlledShutdown,
            FlushEvery = options.FlushEvery,
            FlushMessages = options.FlushMessages,
            RetentionCheck = options.RetentionCheck ?? defaults.RetentionCheck,
            Replicas = options.Replicas ?? defaults.Replicas,
            MinInSync = options.MinInSync ?? defaults.MinInSync,
            OffsetReplicas = options.OffsetReplicas ?? defaults.OffsetReplicas,
            TransactionReplicas = options.TransactionReplicas ?? defaults.TransactionReplicas,
            IsUnclean = options.UncleanElection ?? defaults.IsUnclean,
            LagMax = options.LagMax ?? defaults.LagMax,
            ReplicaFetchTimeout = options.ReplicaFetchTimeout ?? defaults.ReplicaFetchTimeout,
            OffsetCommitTimeout = options.OffsetCommitTimeout ?? defaults.OffsetCommitTimeout,
            Heartbeat = options.Heartbeat ?? defaults.Heartbeat,
            Session = options.Session ?? defaults.Session,
            Flush = options.Flush ?? defaults.Flush,
            Retention = options.Retention ?? defaults.Retention,
            Cleanup = options.Cleanup ?? defaults.Cleanup,
            CompactFrom = options.From ?? defaults.CompactFrom,
            TruncateBy = options.TruncateBy ?? defaults.TruncateBy,
            Controllers = options.Masters ?? defaults.Controllers,
            Planted = options.Planted ?? defaults.Planted,
            Placement = options.Placement,
        };
    }

    /// <summary>Returns the queue rules with defaults applied.</summary>
    public static QueueRules ToQueue(this MessageBrokerOptions options)
    {
        var defaults = new QueueRules();
        bool isReplicated = options.Mode == BrokerMode.QuorumQueue;
        return new QueueRules
        {
            IsReplicated = isReplicated,
            DeliveryLimit =
                isReplicated && options.DeliveryLimit != -1
                    ? options.DeliveryLimit ?? defaults.DeliveryLimit
                    : null,
            MaxLength = options.Length,
            MessageTtl = options.MessageTtl,
            MemoryLimitMessages = options.MemoryLimit?.Bytes / (options.MessageMemory?.Bytes ?? 32),
            RejectsOverflow = options.Overflow == OverflowRule.RejectPublish,
            RetainsDeadLetters = options.DeadLetterStrategy == DeadLetterRule.AtLeastOnce,
            AckTimeout = isReplicated ? options.AckTimeout ?? 30.Minutes : null,
        };
    }

    private static IEnumerable<(string Key, string Message)> ValidateLog(MessageBrokerOptions options)
    {
        if (options is { From: not null, Cleanup: null or CleanupRule.Delete })
        {
            yield return ("from", "applies only with 'cleanup: compact' or 'cleanup: compact-delete'");
        }

        if (
            options.Flush == FlushRule.Always
            && (options.FlushEvery is not null || options.FlushMessages is not null)
        )
        {
            yield return (
                options.FlushEvery is null ? "flush-messages" : "flush-every",
                "has no effect with 'flush: always', which flushes every record; remove one of them"
            );
        }

        if (options.AddPartitions is { } added && added.Total <= (options.Partitions ?? 1))
        {
            yield return (
                "add-partitions",
                $"'total' ({added.Total}) must be more than 'partitions' ({options.Partitions ?? 1}), because "
                    + "Kafka cannot remove partitions"
            );
        }
    }

    private static IEnumerable<(string Key, string Message)> ValidateQueue(MessageBrokerOptions options)
    {
        if (options.Mode == BrokerMode.Log)
        {
            foreach (
                (string key, _) in QueueKeys(options).Concat(QuorumQueueKeys(options)).Where(one => one.IsSet)
            )
            {
                yield return (
                    key,
                    $"'{key}' applies only to queues ('mode: quorum-queue' or 'mode: classic-queue')"
                );
            }

            yield break;
        }

        foreach (
            (string key, _) in QuorumQueueKeys(options)
                .Where(one => one.IsSet && options.Mode == BrokerMode.ClassicQueue)
        )
        {
            yield return (key, $"'{key}' applies only with 'mode: quorum-queue'");
        }

        if (options.MessageMemory is not null && options.MemoryLimit is null)
        {
            yield return ("message-memory", "applies only with 'memory-limit'");
        }

        // At-least-once dead-lettering requires reject-publish, with or without a length limit.
        if (
            options.Overflow is not null
            && options.Length is null
            && options.DeadLetterStrategy != DeadLetterRule.AtLeastOnce
        )
        {
            yield return ("overflow", "requires 'length', because an unlimited queue never overflows");
        }

        if (options.DeadLetterStrategy is not null && options.DeadLetter is null)
        {
            yield return (
                "dead-letter-strategy",
                "requires 'dead-letter', the queue that receives the messages"
            );
        }
        else if (
            options.DeadLetterStrategy == DeadLetterRule.AtLeastOnce
            && options.Overflow != OverflowRule.RejectPublish
        )
        {
            yield return (
                "dead-letter-strategy",
                "at-least-once needs 'overflow: reject-publish'; without it RabbitMQ falls back to at-most-once"
            );
        }
    }

    private static IEnumerable<(string Key, bool IsSet)> QueueKeys(MessageBrokerOptions options) =>
        [
            ("dead-letter", options.DeadLetter is not null),
            ("length", options.Length is not null),
            ("overflow", options.Overflow is not null),
            ("message-ttl", options.MessageTtl is not null),
            ("memory-limit", options.MemoryLimit is not null),
            ("message-memory", options.MessageMemory is not null),
        ];

    private static IEnumerable<(string Key, bool IsSet)> QuorumQueueKeys(MessageBrokerOptions options) =>
        [
            ("delivery-limit", options.DeliveryLimit is not null),
            ("dead-letter-strategy", options.DeadLetterStrategy is not null),
            ("ack-timeout", options.AckTimeout is not null),
            ("disconnected-timeout", options.DisconnectedTimeout is not null),
        ];

    private static IEnumerable<(string Key, bool IsSet)> LogKeys(MessageBrokerOptions options) =>
        [
            ("partitions", options.Partitions is not null),
            ("min-in-sync", options.MinInSync is not null),
            ("offset-replicas", options.OffsetReplicas is not null),
            ("transaction-replicas", options.TransactionReplicas is not null),
            ("unclean-election", options.UncleanElection is not null),
            ("lag-max", options.LagMax is not null),
            ("replica-fetch-timeout", options.ReplicaFetchTimeout is not null),
            ("offset-commit-timeout", options.OffsetCommitTimeout is not null),
            ("heartbeat", options.Heartbeat is not null),
            ("session", options.Session is not null),
            ("flush", options.Flush is not null),
            ("retention", options.Retention is not null),
            ("cleanup", options.Cleanup is not null),
            ("from", options.From is not null),
            ("retention-check", options.RetentionCheck is not null),
            ("flush-every", options.FlushEvery is not null),
            ("flush-messages", options.FlushMessages is not null),
            ("add-partitions", options.AddPartitions is not null),
            ("eligible-leaders", options.EligibleLeaders is not null),
            ("controlled-shutdown", options.ControlledShutdown is not null),
            ("truncate-by", options.TruncateBy is not null),
            ("planted", options.Planted is not null),
            ("masters", options.Masters is not null),
            ("masters-on", options.MastersOn.Count > 0),
        ];
}
