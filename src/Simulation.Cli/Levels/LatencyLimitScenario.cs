using Simulation.Reports.Throughput;

namespace Simulation.Cli.Levels;

/// <summary>Generates the scenario of <c>--method latency-limit</c> for one setup and request rate.</summary>
internal static class LatencyLimitScenario
{
    /// <summary>The method and assumptions of the measurement, in Markdown.</summary>
    public const string MethodMarkdown = """
        The load rises until p99 latency exceeds 100 ms in one region or 500 ms in three, or until more than 1% of the
        operations fail. The highest rate before that is *sustained*.

        - Each node handles one message at a time and takes 1 ms for it (`message-cost: 1ms`). A node that receives
          twice the messages gives half the throughput. For a processor ten times faster, multiply by ten.
        - Links take 0.5 ms (p99 2 ms) within a region and 20 ms (p99 30 ms) between regions.
        - Twelve clients run in the replicas' regions. They use 1,000 keys, or run transactions of one to three steps on
          1,000 lists. They start after the first election, and 6 s are measured with one seed.
        - *Under faults*, the load is half the sustained rate for 10 s. Three replicas in turn crash or are cut off for
          2 s each, so the leader is affected too. Clients retry at another replica after 500 ms.
        - A message has a 64-byte header. A character of a key takes 1 byte, a number 8, a list 8 plus its items, and
          a log entry, version or clock 16 more. Heartbeats and repairs count, so idle seconds also cost bytes.

        Rows for one region and for three regions are not comparable. Their latency limits differ, and longer round
        trips let Raft put more operations into each message, so three regions can show the higher rate.
        """;

    /// <summary>Returns the scenario as YAML.</summary>
    /// <param name="setup">The configuration to measure.</param>
    /// <param name="rate">Operations per second.</param>
    /// <param name="hasFaults">Whether to inject the standard faults.</param>
    public static string BuildYaml(ThroughputSetup setup, int rate, bool hasFaults)
    {
        string[] regions = [.. Enumerable.Range(1, setup.Regions).Select(number => $"r{number}")];
        IEnumerable<string> regionLines = regions.Select(
            (name, index) => $"    {name}: {{nodes: {NodeCountIn(setup, index)}}}"
        );
        IEnumerable<string> links = regions.SelectMany(
            (source, index) =>
                regions
                    .Skip(index + 1)
                    .Select(target =>
                        $"    - between: [{source}, {target}]\n      latency: {{p50: 20ms, p99: 30ms}}"
                    )
        );
        int clients = 12 / setup.Regions;
        string load = string.Join(", ", regions.Select(name => $"{name}: {clients}"));
        return $"""
            scenario: v1
            name: throughput
            duration: {(hasFaults ? "12s" : "8s")}
            warmup: 2s
            topology:
              message-cost: 1ms
              regions:
            {string.Join('\n', regionLines)}
              links:
                - within: [{string.Join(", ", regions)}]
                  latency: {"{p50: 500us, p99: 2ms}"}
            {string.Join('\n', links)}
            components:
              store:
            {ComponentYaml(setup)}
            workload:
              - name: load
            {WorkloadKindYaml(setup)}
                clients: {"{"}{load}{"}"}
                target: store
                starts: 1s
                rate: {rate}/s
                keys: {"{count: 1000, pick: uniform}"}
                mix: {"{"}read: {setup.ReadPercent}%, write: {100 - setup.ReadPercent}%{"}"}
                timeout: 2s
            {(hasFaults ? FaultsYaml(regions) : "")}
            """.ReplaceLineEndings("\n");
    }

    private static int NodeCountIn(ThroughputSetup setup, int region) =>
        (setup.Replicas / setup.Regions) + (region < setup.Replicas % setup.Regions ? 1 : 0);

    private static string ComponentYaml(ThroughputSetup setup) =>
        setup.Family == "consistency"
            ? $"    kind: kv-store\n    consistency: {setup.Model}"
            : $"    kind: database\n    isolation: {setup.Model}\n    replication: {{factor: {setup.Replicas}}}";

    private static string WorkloadKindYaml(ThroughputSetup setup) =>
        setup.Family == "consistency"
            ? "    kind: register"
            : "    kind: list-append\n    min-txn-length: 1\n    max-txn-length: 3";

    /// <summary>Returns the clients' retry policy and the faults, which strike three replicas in turn.</summary>
    private static string FaultsYaml(string[] regions)
    {
        string Replica(int index) => $"{regions[index % regions.Length]}-{(index / regions.Length) + 1}";
        return $$"""
                retry: {max: 3, attempt-timeout: 500ms}
            faults:
              - {id: crash, at: 3s, for: 2s, inject: crash, nodes: [{{Replica(0)}}]}
              - {id: cut, at: 6s, for: 2s, inject: partition, nodes: [{{Replica(1)}}]}
              - {id: second-crash, at: 9s, for: 2s, inject: crash, nodes: [{{Replica(2)}}]}
            """;
    }
}
