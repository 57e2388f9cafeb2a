using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Testing;

/// <summary>A ten-second scenario of a small store under load, with configurable faults and expectations.</summary>
public static class FaultScenario
{
    /// <summary>Runs the scenario.</summary>
    /// <param name="faults">Comma-separated entries of <c>faults:</c>, in YAML flow style.</param>
    /// <param name="store">The store's options, in YAML flow style.</param>
    /// <param name="expect">Comma-separated expectations, in YAML flow style.</param>
    /// <param name="seed">The random seed.</param>
    /// <param name="nodes">The nodes of the only region.</param>
    public static RunResult Run(
        string faults,
        string store = "kind: kv-store, protocol: raft",
        string expect = "",
        int seed = 1,
        string nodes = "n1, n2, n3"
    ) => TestScenario.Run(TestScenario.Load(Text(faults, store, expect, seed, nodes)).Single());

    /// <summary>Returns the unmet expectations, one per line, or an empty string if all were met.</summary>
    public static string UnmetExpectations(RunResult run) =>
        string.Join(
            '\n',
            run.Expectations.Where(expectation => expectation.Judgement != Judgement.Held)
                .Select(expectation => $"{expectation.That}: {expectation.Was} {expectation.Because}")
        );

    /// <summary>Returns the number of operations that the clients issued.</summary>
    public static long OperationCount(RunResult run) => run.Workloads[0].History.Operations.Count;

    /// <summary>Returns the value of a metric.</summary>
    public static double Metric(RunResult run, string name) =>
        run.Metrics.Single(metric => metric.Name == name).Value;

    private static string Text(string faults, string store, string expect, int seed, string nodes) =>
        $$"""
            scenario: v1
            name: test
            seed: {{seed}}
            duration: 10s
            topology:
              regions:
                lab: {nodes: [{{nodes}}]}
            components:
              store: { {{store}} }
            workload:
              - name: clerks
                clients: {lab: 3}
                target: store
                rate: 100/s
                keys: {count: 3, pick: uniform}
                mix: {read: 50%, write: 50%}
                timeout: 1s
            faults: [{{faults}}]
            expect: [{{expect}}]

            """;
}
