using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Kernel.Time;
using Simulation.Messaging.Consumers;
using Simulation.Messaging.Queues;

namespace Simulation.Messaging;

/// <summary>Validates and resolves the components that a consumer group writes to.</summary>
internal static class ConsumerTargets
{
    /// <summary>Returns why consumers cannot use a component as their options say, or null if they can.</summary>
    public static ConnectionProblem? FindProblem(ConsumersOptions options, CalledComponent target) =>
        target.Name == options.Into ? FindEffectProblem(options, target)
        : target.Name == options.DeadLetter ? FindUnwritable("dead-letter", target)
        : null;

    /// <summary>Returns the destinations of a group's side effects.</summary>
    public static ConsumerEffects Resolve(ComponentDeployment deployment, ConsumersOptions options)
    {
        bool isQueue = QueueLayout.Find(deployment.World, options.Of) is not null;
        var ledger = WriteLedger.Of(deployment.World);
        string group = deployment.Name;
        WriteKind kind =
            options.Commit == CommitRule.Transaction ? WriteKind.Transactional : WriteKind.Effect;
        return new ConsumerEffects
        {
            Number = 1 + deployment.Others.TakeWhile(other => !isQueue || other.Name != options.Of).Count(),
            Into = options.Into is { } into ? Resolve(deployment, options, into, kind) : null,
            DeadLetters = options.DeadLetter is { } deadLetter
                ? Resolve(deployment, options, deadLetter, WriteKind.DeadLetter)
                : null,
            External = options.Into is null ? ledger.RecorderFor(group, group) : null,
            ExternalDeadLetters =
                !isQueue && options is { OnPoison: PoisonRule.DeadLetter, DeadLetter: null }
                    ? ledger.RecorderFor(group, group, "", WriteKind.DeadLetter)
                    : null,
        };
    }

    private static ConsumerTarget Resolve(
        ComponentDeployment deployment,
        ConsumersOptions options,
        string name,
        WriteKind kind
    )
    {
        bool isBroker =
            PartitionedLog.Find(deployment.World, name) is not null
            || QueueLayout.Find(deployment.World, name) is not null;
        bool once = options.Once && !isBroker && kind != WriteKind.DeadLetter;
        Component target = deployment.Find(name);

        // The client of a transactional database or event store deduplicates writes. Other stores need a marker.
        bool isIdempotent = once && target.ClientFactory is not null;
        KvFunction? function =
            once && !isIdempotent
                ? KvFunction.Cas
                : ConsumerTarget.ChooseFunction(function => deployment.ServesConsumers(name, function));
        return new ConsumerTarget(
            target,
            function!.Value,
            isBroker ? new ProducerOptions().Timeout : options.CallTimeout ?? 1.Seconds,
            WriteLedger.Of(deployment.World).RecorderFor(deployment.Name, name, "", kind)
        )
        {
            IsBroker = isBroker,
            Endpoint =
                options.Endpoint is null || kind == WriteKind.DeadLetter ? null : new(options.Endpoint),
            IsIdempotent = isIdempotent,
        };
    }

    private static ConnectionProblem? FindEffectProblem(ConsumersOptions options, CalledComponent target)
    {
        if (
            options.Commit == CommitRule.Transaction
            && target.Options is not MessageBrokerOptions { Mode: BrokerMode.Log }
        )
        {
            return new(
                "commit",
                $"a Kafka transaction can write only to a topic, and '{target.Name}' is not one",
                "use 'commit: after', and 'once: true' on the consumers that write to a store"
            );
        }

        if (options.CallTimeout is not null && target.Options is MessageBrokerOptions)
        {
            return new(
                "call-timeout",
                $"'call-timeout' does not apply to '{target.Name}', because a producer retries for "
                    + $"{new ProducerOptions().Timeout}",
                "remove 'call-timeout'"
            );
        }

        return FindUnwritable("into", target) ?? (options.Once ? FindOnceProblem(target) : null);
    }

    private static ConnectionProblem? FindUnwritable(string key, CalledComponent target) =>
        ConsumerTarget.ChooseFunction(target.ServesEveryKey) is null
            ? new(
                key,
                $"'{target.Name}' accepts no writes from consumers",
                "name a key-value store, database, cache, service, topic, queue or event store that accepts writes"
            )
            : null;

    private static ConnectionProblem? FindOnceProblem(CalledComponent target)
    {
        if (target.Options is MessageBrokerOptions)
        {
            return new(
                "once",
                $"'{target.Name}' is a broker, which cannot recognize a message that was forwarded before",
                $"set 'once: true' on the consumers of '{target.Name}', or use 'commit: transaction' between two topics"
            )
            {
                IsWarning = true,
            };
        }

        if (!target.ServesEveryKey(KvFunction.Cas))
        {
            return new(
                "once",
                $"'once' stores each idempotency key with a compare-and-set, which '{target.Name}' does not support",
                "remove 'once', or write to a database, an event store or a kv-store with 'protocol: raft'"
            );
        }

        return target.HoldsData()
            ? null
            : new(
                "once",
                $"'{target.Name}' has no store for idempotency keys, so it processes a redelivered message again",
                $"let '{target.Name}' call a store, or remove 'once'"
            )
            {
                IsWarning = true,
            };
    }
}
