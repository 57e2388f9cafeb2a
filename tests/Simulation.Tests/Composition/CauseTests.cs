using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Composition;

/// <summary>Checks the causes of failures.</summary>
public sealed class CauseTests
{
    /// <summary>The single faults. <c>NAME</c> is the component, and <c>NODES</c> are its own nodes.</summary>
    private static readonly string[] Faults =
    [
        "crash, service: NAME",
        "pause, service: NAME",
        "slow-service, add: 6s, service: NAME",
        "partition, nodes: [NODES]",
        "crash, nodes: [NODES]",
    ];

    /// <summary>The components that work only after a request has been answered.</summary>
    private static readonly string[] Asynchronous = ["consumers", "pipeline", "checkpoints", "dlq"];

    [SlowFact]
    [Generator]
    public void The_faulted_component_of_a_random_architecture_is_named_and_never_an_unrelated_one()
    {
        int runCount = 0;
        int withFailures = 0;
        List<string> wrong = [];
        List<string> unrelated = [];
        foreach (
            (RandomArchitecture architecture, string faulted) in TestScale
                .MemberSeeds(30)
                .Select(RandomArchitecture.Generate)
                .Where(one => !one.Graph.Has("polly"))
                .SelectMany(one => one.Graph.Names, (one, name) => (one, name))
        )
        {
            string fault = Faults[runCount++ % Faults.Length];
            RunResult run = ArchitectureRunner.Run(WithFaults(architecture, faulted, fault));
            string Describe(CauseOutcome cause) =>
                $"seed {architecture.Seed}, {fault} on {faulted}: {cause.Cause}, fault '{cause.Fault}'";
            unrelated.AddRange(run.Causes.Where(IsUnrelated).Select(Describe));
            if (run.Causes.FirstOrDefault(cause => cause.Workload == "w") is { Failed: > 0 } main)
            {
                withFailures++;
                wrong.AddRange(main.Component == faulted && main.Fault == "hit" ? [] : [Describe(main)]);
            }
        }

        string summary = $"{wrong.Count} of {withFailures} are wrong\n{string.Join('\n', wrong)}";
        TestContext.Current.TestOutputHelper?.WriteLine(summary);
        Assert.True(unrelated.Count == 0, string.Join('\n', unrelated));
        Assert.True(withFailures >= 20 && wrong.Count * 20 <= withFailures, summary);
    }

    [Fact]
    public void Plain_overload_is_not_blamed_on_a_fault()
    {
        RunResult run = ArchitectureRunner.Run(
            """
            scenario: v1
            name: overload
            duration: 20s
            topology: {regions: {lab: {nodes: [n1, n2, n3]}}}
            components:
              db: {kind: kv-store, protocol: raft}
              api: {kind: service, replicas: 1, workers: 1, service-time: 20ms, calls: [db]}
            workload: [{name: w, target: api, rate: 55/s, arrival: constant}]
            faults: [{id: hit, at: 2s, inject: crash, service: db, replicas: 1}]
            """
        );

        Assert.StartsWith("queued at api", run.Causes[0].Cause.ToString(), StringComparison.Ordinal);
        Assert.Null(run.Causes[0].Fault);
        Assert.Equal(run.Workloads[0].Failures.Sum(one => one.Count), run.Causes.Sum(one => one.Failed));
    }

    private static bool IsUnrelated(CauseOutcome cause) =>
        cause.Workload == "w"
            ? cause.Component == "bystander"
                || cause.Fault == "decoy"
                || Array.Exists(Asynchronous, name =>
                    cause.Component.StartsWith(name, StringComparison.Ordinal)
                )
            : cause.Component != "bystander" || cause.Fault == "hit";

    /// <summary>
    /// Moves a component to nodes of its own and injects a fault. Just afterwards, the same kind of fault hits a
    /// service that only another workload uses.
    /// </summary>
    private static string WithFaults(RandomArchitecture architecture, string faulted, string fault)
    {
        static string Replace(string text, string old, string replacement) =>
            text.Replace(old, replacement, StringComparison.Ordinal);
        string Inject(string name, string nodes) => Replace(Replace(fault, "NAME", name), "NODES", nodes);
        IEnumerable<string> lines =
            from line in architecture.Healthy.Split('\n')
            select line switch
            {
                "components:" => line + "\n  bystander: {kind: service, runs-on: [d1]}",
                "workload:" => line + "\n  - {name: other, target: bystander, clients: {lab: 1}, rate: 2/s}",
                _ when line.StartsWith($"  {faulted}:", StringComparison.Ordinal) => Replace(
                    line,
                    $"runs-on: [{architecture.Graph.NodesOf(faulted)}]",
                    "runs-on: [c1, c2, c3]"
                ),
                _ when line.Contains($"traffic-router, target: {faulted},", StringComparison.Ordinal) =>
                    Replace(line, $"order: [{architecture.Graph.NodesOf(faulted)}]", "order: [c1, c2, c3]"),
                _ => Replace(line, "lab: {nodes: [", "lab: {nodes: [c1, c2, c3, d1, "),
            };
        return $$"""
            {{string.Join('\n', lines.TakeWhile(line => line != "expect:"))}}
            faults:
              - {id: hit, at: 8s, inject: {{Inject(faulted, "c1, c2, c3")}} }
              - {id: decoy, at: 8100ms, inject: {{Inject("bystander", "d1")}} }
            """;
    }
}
