using Simulation.Components.Products;
using static Simulation.Components.Products.ModelGap;

namespace Simulation.Catalogue.Products;

/// <summary>The known differences between the model of a partitioned log and Kafka.</summary>
internal static class KafkaGaps
{
    public static IReadOnlyList<ModelGap> All { get; } =
    [
        Approximation(
            "A broker shuts down cleanly only in a restart with 'drain'. Without it, the restart is "
                + "like kill -9."
        ),
        Approximation(
            "The active controller does not resign when it shuts down, so electing the next one takes "
                + "2 to 3 s."
        ),
        Approximation(
            "A new controller gives even a fenced broker a session, which delays its next registration. With the "
                + "fix of KAFKA-19130, a cluster that was stopped cleanly returns up to 9 s sooner."
        ),
        Approximation("A broker starts without log recovery time. Preferred leaders return every 5 minutes."),
        Approximation(
            "There are no log segments, so retention and compaction also apply to the newest records. "
                + "There are no tombstones."
        ),
        Approximation(
            "A flush syncs all partitions of a broker. 'flush.ms' works as if the flush scheduler ran "
                + "that often."
        ),
        Unreachable(
            "Brokers cannot be added, and replicas cannot be reassigned. Partitions can be added once "
                + "per run."
        ),
        Approximation(
            "Brokers have no request queue, quotas or throttling, and a producer's buffer is unlimited."
        ),
        Unreachable("Consumers fetch only from leaders, and each group reads one topic."),
        Approximation(
            "A leader that was replaced during a pause leads for 50 ms when it resumes. A real one led for 70 "
                + "to 110 ms, and needs several round trips to reconnect. At high rates or with distant "
                + "controllers, the loss with acks=1 is a lower bound."
        ),
        ReportedByComponent(
            "A real leader that is cut off can lose more writes without acks=all. Its followers lag by some "
                + "milliseconds, and after a long partition it can need 6 s to learn that it was replaced. One lost "
                + "451 messages, and the model about 375."
        ),
        Approximation(
            "A consumer asks any broker for its coordinator. A real one asks only those to which it is "
                + "connected, and can lose its session if they are silent or cut off. One real group stopped "
                + "for 26 s, and the model's for 8 s."
        ),
        Approximation(
            "A client asks one broker for metadata until that connection fails. If that broker is cut off from "
                + "the controllers, the client finds a new leader later than a real one, which asks several."
        ),
        Approximation(
            "Only producers have a separate timeout for connecting. Real consumers also give up after "
                + "'socket.connection.setup.timeout.ms' (10 s), and so can leave a silent broker sooner."
        ),
        Approximation("Transactions bump the producer epoch at every commit, as in KIP-890."),
    ];
}
