using Simulation.Components.Products;
using static Simulation.Catalogue.Products.Settings;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Catalogue.Products;

/// <summary>The settings of message brokers.</summary>
internal static class BrokerProducts
{
    /// <summary>Java's <c>Long.MAX_VALUE</c>, which is Kafka's default for both flush intervals.</summary>
    private const string JavaLongMax = "9223372036854775807";

    private const string RelativeWatermarkAdvice =
        "a node's total memory is not modelled; write 'memory-limit: 64MiB' with an absolute size";

    public static Product Kafka { get; } =
        new(
            "Kafka",
            ["kafka", "kraft", "redpanda", "msk"],
            """
            components:
              orders:
                kind: message-broker
                num.partitions: 6
                replication.factor: 3
                min.insync.replicas: 2
              billing:
                kind: consumers
                of: orders
                members: 3
                auto.offset.reset: earliest
                max.poll.records: 100
            workload:
              - name: shop
                kind: messages
                target: orders
                rate: 100/s
                producer: {acks: all, linger.ms: 5}
            """,
            [
                .. WithOptionPrefix(
                    "message-broker",
                    [
                        Equivalent("num.partitions", "partitions"),
                        Equivalent("replication.factor", "replicas"),
                        Equivalent("default.replication.factor", "replicas"),
                        Equivalent("replication-factor", "replicas"),
                        Equivalent("min.insync.replicas", "min-in-sync"),
                        Equivalent("offsets.topic.replication.factor", "offset-replicas"),
                        Equivalent("transaction.state.log.replication.factor", "transaction-replicas"),
                        Equivalent("unclean.leader.election.enable", "unclean-election"),
                        Equivalent("replica.lag.time.max.ms", "lag-max", "ms"),
                        Equivalent("replica.socket.timeout.ms", "replica-fetch-timeout", "ms"),
                        Equivalent("offsets.commit.timeout.ms", "offset-commit-timeout", "ms"),
                        Equivalent("broker.heartbeat.interval.ms", "heartbeat", "ms"),
                        Equivalent("broker.session.timeout.ms", "session", "ms"),
                        Equivalent("retention.ms", "retention", "ms").WithSpecialValue("-1", MaxDuration),
                        Equivalent("log.retention.ms", "retention", "ms").WithSpecialValue("-1", MaxDuration),
                        Equivalent("log.retention.minutes", "retention", "m")
                            .WithSpecialValue("-1", MaxDuration),
                        Equivalent("log.retention.hours", "retention", "h")
                            .WithSpecialValue("-1", MaxDuration),
                        Equivalent("cleanup.policy", "cleanup"),
                        Equivalent("log.cleanup.policy", "cleanup"),
                        Equivalent("min.cleanable.dirty.ratio", "from", Fraction),
                        Equivalent("log.cleaner.min.cleanable.ratio", "from", Fraction),
                        Equivalent("log.retention.check.interval.ms", "retention-check", "ms"),
                        FlushMessages("flush.messages"),
                        FlushMessages("log.flush.interval.messages"),
                        FlushInterval("flush.ms"),
                        FlushInterval("log.flush.interval.ms"),
                        Equivalent("controlled.shutdown.enable", "controlled-shutdown"),
                        Choice(
                            "eligible.leader.replicas.version",
                            "eligible-leaders",
                            ("0", "false"),
                            ("1", "true")
                        ),
                        Approximate(
                            "broker.rack",
                            "placement",
                            "a broker's rack is always its node's zone; "
                                + "give the region zones; replicas are spread across them by default"
                        ),
                        Approximate(
                            "controller.quorum.voters",
                            "masters-on",
                            "write 'masters-on: [NODE, ...]' for dedicated controller nodes"
                        ),
                        Approximate(
                            "ISR",
                            "min-in-sync",
                            "the metric 'in-sync' counts the in-sync replicas; write 'min.insync.replicas: 2' to "
                                + "require some"
                        ),
                        .. NotModelled(
                            "log.flush.scheduler.interval.ms",
                            "min.compaction.lag.ms",
                            "retention.bytes",
                            "segment.bytes",
                            "segment.ms",
                            "delete.retention.ms",
                            "max.message.bytes",
                            "message.max.bytes",
                            "compression.type",
                            "auto.leader.rebalance.enable",
                            "leader.imbalance.check.interval.seconds",
                            "num.replica.fetchers",
                            "transaction.state.log.min.isr",
                            "group.initial.rebalance.delay.ms"
                        ),
                    ]
                ),
                .. WithOptionPrefix(
                    ProductSetting.Workload,
                    [
                        Equivalent("acks", "producer.acks"),
                        Equivalent("enable.idempotence", "producer.idempotent"),
                        Equivalent("linger.ms", "producer.linger", "ms"),
                        Equivalent("batch.size", "producer.batch", "B"),
                        Equivalent("max.in.flight.requests.per.connection", "producer.in-flight"),
                        Equivalent("request.timeout.ms", "producer.attempt-timeout", "ms"),
                        Equivalent("delivery.timeout.ms", "producer.timeout", "ms"),
                        Equivalent("metadata.max.age.ms", "producer.metadata-max-age", "ms"),
                        Approximate(
                            "retry.backoff.ms",
                            "producer.backoff",
                            "write 'producer: {backoff: exponential(VALUEms, max=1s)}'"
                        ),
                        Approximate(
                            "retry.backoff.max.ms",
                            "producer.backoff",
                            "write 'producer: {backoff: exponential(100ms, max=VALUEms)}'"
                        ),
                        Approximate(
                            "retries",
                            "producer.timeout",
                            "a producer retries until its delivery timeout; write 'delivery.timeout.ms: 120000'"
                        ),
                        Approximate(
                            "bootstrap.servers",
                            "target",
                            "remove it; write 'target: NAME' with the name of the message-broker component"
                        ),
                        Approximate(
                            "consumer",
                            "target",
                            "a workload only produces; for a consumer group, add a component with "
                                + "'kind: consumers' and 'of: NAME', where NAME is the workload's target"
                        ),
                        Approximate(
                            "transactional.id",
                            "producer.transaction",
                            "each producer has its own ID, and a transaction has a fixed number of sends; "
                                + "write 'producer: {transaction: {sends: 5}}'"
                        ),
                        Approximate(
                            "transaction.timeout.ms",
                            "producer.transaction.timeout",
                            "write 'producer: {transaction: {timeout: VALUEms}}'"
                        ),
                        .. NotModelled(
                            "buffer.memory",
                            "max.block.ms",
                            "max.request.size",
                            "partitioner.class"
                        ),
                    ]
                ),
                .. WithOptionPrefix(
                    "consumers",
                    [
                        Equivalent("session.timeout.ms", "session", "ms"),
                        Equivalent("heartbeat.interval.ms", "heartbeat", "ms"),
                        Equivalent("max.poll.interval.ms", "poll-interval-max", "ms"),
                        Equivalent("max.poll.records", "poll-records"),
                        Equivalent("group.instance.id", "instance-id"),
                        Equivalent("metadata.max.age.ms", "metadata-max-age", "ms"),
                        Equivalent("request.timeout.ms", "request-timeout", "ms"),
                        Equivalent("auto.offset.reset", "start")
                            .WithUnsupportedValue("none", "write 'earliest' or 'latest'"),
                        Choice(
                            "isolation.level",
                            "isolation",
                            ("read_committed", "read-committed"),
                            ("read_uncommitted", "read-uncommitted")
                        ),
                        Equivalent("auto.commit.interval.ms", "commit-every", "ms"),
                        Choice(
                            "partition.assignment.strategy",
                            "assign",
                            ("org.apache.kafka.clients.consumer.RangeAssignor", "range"),
                            (
                                "org.apache.kafka.clients.consumer.CooperativeStickyAssignor",
                                "cooperative-sticky"
                            ),
                            ("RangeAssignor", "range"),
                            ("CooperativeStickyAssignor", "cooperative-sticky")
                        ),
                        Approximate(
                            "enable.auto.commit",
                            "commit",
                            "write 'commit: auto' for true; for false, write 'commit: after' or 'commit: before' "
                                + "to commit after or before processing"
                        ),
                        Approximate(
                            "group.protocol",
                            "assign",
                            "write 'assign: server' for the consumer protocol; classic is the default"
                        ),
                        Approximate(
                            "processing.guarantee",
                            "commit",
                            "write 'commit: transaction' for exactly_once_v2"
                        ),
                        Approximate(
                            "group.id",
                            "members",
                            "remove it; each component of kind consumers is one group"
                        ),
                        Approximate(
                            "bootstrap.servers",
                            "of",
                            "remove it; write 'of: NAME' with the name of the message-broker component"
                        ),
                        .. NotModelled(
                            "fetch.min.bytes",
                            "fetch.max.wait.ms",
                            "max.partition.fetch.bytes",
                            "client.rack"
                        ),
                    ]
                ),
            ]
        )
        {
            Version = "4.0",
            Gaps = KafkaGaps.All,
        };

    public static Product RabbitMq { get; } =
        new(
            "RabbitMQ",
            ["rabbitmq", "rabbit", "amqp"],
            """
            components:
              jobs:
                kind: message-broker
                x-queue-type: quorum
                x-delivery-limit: 5
              workers: {kind: consumers, of: jobs, members: 2, prefetch_count: 10}
            workload:
              - {name: app, kind: messages, target: jobs, rate: 100/s}
            """,
            [
                .. WithOptionPrefix(
                    "message-broker",
                    [
                        Choice(
                            "x-queue-type",
                            "mode",
                            ("quorum", "quorum-queue"),
                            ("classic", "classic-queue")
                        ),
                        Equivalent("x-quorum-initial-group-size", "replicas"),
                        Equivalent("x-delivery-limit", "delivery-limit"),
                        Equivalent("x-max-length", "length"),
                        Equivalent("max-length", "length"),
                        Equivalent("x-message-ttl", "message-ttl", "ms"),
                        Equivalent("vm_memory_high_watermark.absolute", "memory-limit", "B"),
                        Approximate(
                            "vm_memory_high_watermark.relative",
                            "memory-limit",
                            RelativeWatermarkAdvice
                        ),
                        Approximate("vm_memory_high_watermark", "memory-limit", RelativeWatermarkAdvice),
                        Equivalent("x-overflow", "overflow")
                            .WithUnsupportedValue(
                                "reject-publish-dlx",
                                "write 'reject-publish', which does not dead-letter rejected messages"
                            ),
                        Equivalent("x-dead-letter-strategy", "dead-letter-strategy"),
                        Equivalent("x-consumer-timeout", "ack-timeout", "ms"),
                        Equivalent("consumer_timeout", "ack-timeout", "ms"),
                        Approximate(
                            "x-dead-letter-exchange",
                            "dead-letter",
                            "exchanges are not modelled; write 'dead-letter: QUEUE' with the name of another "
                                + "message-broker"
                        ),
                        .. NotModelled(
                            "x-expires",
                            "x-max-length-bytes",
                            "x-max-priority",
                            "x-single-active-consumer",
                            "x-dead-letter-routing-key",
                            "disk_free_limit",
                            "cluster_partition_handling",
                            "ha-mode"
                        ),
                    ]
                ),
                .. WithOptionPrefix(
                    "consumers",
                    [
                        Equivalent("prefetch_count", "prefetch").WithSpecialValue("0", "none"),
                        Equivalent("prefetch-count", "prefetch").WithSpecialValue("0", "none"),
                        Approximate(
                            "basic.qos",
                            "prefetch",
                            "only a message count per consumer is modelled, not a size or a global limit; "
                                + "write 'prefetch: VALUE'"
                        ),
                        Approximate(
                            "auto_ack",
                            "settle",
                            "write 'settle: before' for true; 'settle: after' is the default"
                        ),
                    ]
                ),
                .. WithOptionPrefix(
                    ProductSetting.Workload,
                    [
                        Approximate(
                            "confirm.select",
                            "producer.acks",
                            "publisher confirms are on by default; write 'producer: {acks: none}' to turn them off"
                        ),
                    ]
                ),
            ]
        )
        {
            Version = "4.3",
            Gaps =
            [
                Unreachable(
                    "Each component is one queue in its own cluster. There are no exchanges, priorities or streams."
                ),
                Unreachable(
                    "All messages are persistent. Only a queue can have a TTL, not a single message."
                ),
                Approximation(
                    "Memory use is a fixed amount per queued message. A memory alarm affects only that queue's "
                        + "publishers. There are no disk alarms and no credit-based flow control."
                ),
                Approximation(
                    "A broker keeps serving while its node drains, because maintenance mode is not modelled. "
                        + "Its clients fail over and a new leader is elected when it stops."
                ),
                Approximation(
                    "A broker starts without recovery time. A quorum queue's members cannot change."
                ),
                Approximation("Clients connect only to brokers that have a replica of the queue."),
                ReportedByComponent(
                    "A consumer that loses its connection waits 5 s before it connects again, as the .NET client "
                        + "does. For another client, set 'reconnect-after'."
                ),
                Approximation(
                    "A classic queue's write takes as long as a sync. A power failure undoes its last 35 s, which is "
                        + "the most that Linux leaves unwritten by default."
                ),
            ],
        };

    private static ProductSetting FlushMessages(string name) =>
        Equivalent(name, "flush-messages").WithSpecialValue(JavaLongMax, "none");

    private static ProductSetting FlushInterval(string name) =>
        Equivalent(name, "flush-every", "ms")
            .WithSpecialValue(JavaLongMax, "none")
            .WithUnsupportedValue("0", "write 'flush: always' to flush every record");
}
