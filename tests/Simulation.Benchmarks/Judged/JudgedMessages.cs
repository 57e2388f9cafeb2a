using System.Globalization;

namespace Simulation.Benchmarks.Judged;

/// <summary>
/// The plain command <c>messages</c>: 10,000 records a second to a log of 12 partitions on 3 brokers, all of which a
/// group of 3 works on; judged as any log.
/// </summary>
internal static class JudgedMessages
{
    /// <summary>Runs it several times.</summary>
    /// <param name="rounds">How often.</param>
    /// <param name="seconds">The simulated length.</param>
    public static void Run(int rounds, int seconds) =>
        JudgedScenario.Run("messages", Scenario(seconds), rounds);

    /// <summary>Runs it once, and tells how much memory is in use on the way.</summary>
    public static void RunForMemory(int seconds) =>
        JudgedScenario.RunForMemory("messages", Scenario(seconds));

    private static string Scenario(int seconds) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $$"""
            scenario: v1
            name: messages
            duration: {{seconds}}s
            topology:
              regions:
                lab: {nodes: [n1, n2, n3, c1, c2, c3]}
              links:
                - within: [lab]
                  latency: {p50: 500us, p99: 2ms}
            components:
              orders:
                kind: message-broker
                runs-on: [n1, n2, n3]
                partitions: 12
                replicas: 3
                min-in-sync: 2
              billing:
                kind: consumers
                of: orders
                runs-on: [c1, c2, c3]
                members: 3
                start: earliest
                work: 100us
            workload:
              - name: shop
                kind: messages
                clients: {lab: 4}
                target: orders
                rate: 10000/s
                keys: {count: 1000, pick: uniform}
            expect:
              - that: history(shop) is at-least-once
              - that: history(shop) is in-order
              - that: lost_writes == 0
            """
        );
}
