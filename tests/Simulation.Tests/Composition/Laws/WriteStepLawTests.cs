using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws;

/// <summary>If a successful request took a write step, the write is in effect or is counted as missed.</summary>
/// <remarks>
/// Every request takes the step once. The clients' history gives the number of requests, and the store's row of the
/// audit the number of writes that arrived. A request that failed may have written too.
/// </remarks>
[Landing]
public sealed class WriteStepLawTests
{
    private static readonly ArchitecturePart[] Stores =
    [
        .. ArchitecturePart.Products,
        .. ArchitecturePart.Sinks.Where(part => part.Name != "stateless-service"),
    ];

    [SlowFact]
    [Generator]
    public void A_write_step_takes_effect_or_is_missed() => Law.AssertHolds(Check);

    private static LawCase? Check(int seed)
    {
        var graph = new ArchitectureBuilder(
            new RandomStream((ulong)seed).Split("write steps"),
            [Stores[(int)(seed * 7919L % Stores.Length)]]
        );
        string store = graph.AddTarget();
        string text = Generate(seed, graph, store);
        if (TestScenario.Problems(text) is [string problem, ..])
        {
            return new LawCase(problem, text);
        }

        RunResult run = ArchitectureRunner.Run(text);
        IReadOnlyList<Operation> requests = run.Workloads[0].History.Operations;
        int succeeded = requests.Count(one => one.Outcome == Outcome.Succeeded);
        int stored = run.Writes.Where(row => row.Component == store).Sum(row => row.Acknowledged);
        int missed = run.Writes.Sum(row => row.Missed ?? 0);
        int accounted = stored + missed;
        string? violation =
            accounted < succeeded || accounted > requests.Count
                ? $"{succeeded} of {requests.Count} requests succeeded, but {stored} writes arrived and {missed} missed"
            : missed > 0 && run.Expectations.Any(one => one.Judgement != Judgement.Failed)
                ? $"{missed} writes were missed, but an expectation did not fail"
            : null;
        return succeeded == 0 ? null : new LawCase(violation, text);
    }

    private static string Generate(int seed, ArchitectureBuilder graph, string store)
    {
        string write = $"call: {store}, write: true";
        string body = graph.Pick(
            write,
            $"{write}, delay: 300ms",
            $"{write}, policy: {{timeout: 200ms, retry: {{max: 2}}}}",
            $"hold: {store}, steps: [{{{write}}}]",
            $"steps: [{{call: flaky}}, {{{write}}}]",
            $"parallel: [{{call: flaky}}, {{{write}}}]",
            $"one-of: [{{{write}, probability: 50%}}, {{{write}, probability: 50%}}]"
        );
        string mode = graph.Pick("async: true", "async: true", "optional: true", "optional: false");
        string fault = graph.Pick(
            $"inject: crash, nodes: [{graph.NodesOf(store)}]",
            $"inject: pause, nodes: [{graph.NodesOf(store)}]",
            $"inject: partition, groups: [[s1], [{graph.NodesOf(store)}]]",
            "inject: crash, nodes: [s1]"
        );
        return $$$"""
            scenario: v1
            name: write-step-{{{seed}}}
            seed: {{{seed}}}
            duration: 20s
            topology:
              regions: {lab: {nodes: [a1, a2, a3, b1, b2, b3, s1, s2]}}
            components:
              {{{graph.Components[0]}}}
              flaky: {kind: service, errors: 20%, runs-on: [s2]}
              api:
                kind: service
                runs-on: [s1]
                pools: { {{{store}}}: {size: 4, timeout: 200ms}}
                endpoints: {buy: {steps: [{ {{{body}}}, {{{mode}}} }]}}
              web: {kind: service, runs-on: [s2], endpoints: {page: {steps: [{call: api}]}} }
              edge: {kind: gateway, runs-on: [s2], routes: [{to: api}]}
            workload:
              - {name: w, target: {{{graph.Pick("api", "api", "web", "edge")}}}, rate: 10/s, timeout: 4s,
                 starts: 2s, lasts: 5s, mix: { {{{graph.Pick("read", "write")}}}: 100%}}
            faults: [{id: f, at: 4s, for: 2s, {{{fault}}} }]
            expect: [{that: missed_writes == 0}, {that: history(w) is at-least-once}]
            """;
    }
}
