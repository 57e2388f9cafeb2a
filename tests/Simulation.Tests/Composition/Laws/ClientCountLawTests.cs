using Simulation.Histories;
using Simulation.Kernel.Randomness;

namespace Simulation.Tests.Composition.Laws;

/// <summary>A client behind a virtual address cannot choose a replica, so it learns nothing from a failure.</summary>
[Landing]
public sealed class ClientCountLawTests
{
    private static readonly ArchitecturePart[] Backends =
    [
        .. ArchitecturePart.Sinks,
        .. ArchitecturePart.Products,
    ];

    [SlowFact]
    [Generator]
    public void An_open_load_has_the_same_error_rate_with_1_and_1000_clients() =>
        Law.AssertHolds(seed => Check(seed, Backends[seed * 7919 % Backends.Length]));

    [SlowFact]
    [Generator]
    public void The_law_holds_for_a_class() => Law.AssertHolds(seed => Check(seed, QuorumRegister.Part));

    private static LawCase? Check(int seed, ArchitecturePart backend)
    {
        var graph = new ArchitectureBuilder(new RandomStream((ulong)seed).Split("clients"), [backend]);
        (string target, string front) = FrontOf(seed, graph.AddTarget());
        string fault = graph.Pick("crash", "pause", "blackhole", "reject");
        string nodes = graph.Pick("f1", "f2", "f3", "f1, f3");

        // Without 'fail-fast', a client of a fixed list of replicas is a driver that knows their addresses.
        string client = graph.Pick(
            "fail-fast: true",
            seed % 5 is 0 or 2 ? "fail-fast: true, transport: tcp" : "fail-fast: false",
            "fail-fast: true, retry: {max: 1, attempt-timeout: 100ms}"
        );
        string Text(int clients, int run) =>
            $$"""
                scenario: v1
                name: clients-{{seed}}
                seed: {{seed * 100 + run}}
                duration: 4s
                topology: {regions: {lab: {nodes: [a1, a2, a3, b1, b2, b3, f1, f2, f3]} } }
                components:
                  {{string.Join("\n  ", graph.Components)}}
                  {{front}}
                workload:
                  - {name: w, target: {{target}}, clients: {lab: {{clients}} }, rate: 25/s, starts: 1s, timeout: 300ms,
                     mix: {write: 100%}, roam: 100%, {{client}} }
                faults: [{id: f, at: 1s, inject: {{fault}}, nodes: [{{nodes}}]}]{{QuorumRegister.ScriptFor(
                    graph.Components
                )}}
                """;

        // A backend that serves nothing in time would make the law trivially true.
        double first = ErrorRate(Text(1, 1));
        return first > 0.95
            ? null
            : new LawCase(
                SeedSpread.FindDifference(
                    "the error rate",
                    run => run == 1 ? first : ErrorRate(Text(1, run)),
                    run => ErrorRate(Text(1_000, run))
                ),
                Text(1, 1),
                Text(1_000, 1)
            );
    }

    private static (string Target, string Components) FrontOf(int seed, string backend)
    {
        const string Nodes = "runs-on: [f1, f2, f3]";
        string service = $"kind: service, {Nodes}, calls: [{backend}]";
        return (seed % 5) switch
        {
            0 => ("web", $"web: {{{service}}}"),
            1 => ("web", $"web: {{{service}, autoscale: {{min: 3, max: 4, target: {{cpu: 50%}}}}}}"),
            2 => ("web", $"web: {{kind: gateway, {Nodes}, routes: [{{to: {backend}}}]}}"),
            3 => (
                "vip",
                $"web: {{{service}}}\n  vip: {{kind: traffic-router, target: web, mode: anycast, order: [lab]}}"
            ),
            _ => (
                "k.web",
                $"k: {{kind: cluster, {Nodes}, deployments: {{web: {{replicas: 3, service: {{calls: [{backend}]}}}}}}}}"
            ),
        };
    }

    private static double ErrorRate(string text) =>
        ArchitectureRunner
            .Run(text)
            .Workloads[0]
            .History.Operations.Average(one => one.Outcome == Outcome.Succeeded ? 0.0 : 1.0);
}
