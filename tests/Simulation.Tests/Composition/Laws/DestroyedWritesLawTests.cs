using Simulation.Components.Workloads;
using Simulation.Kernel.Randomness;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Stores;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws;

/// <summary>Without a fault, clock error, failover, eviction or expiry, no write is destroyed.</summary>
[Landing]
public sealed class DestroyedWritesLawTests
{
    private const int AttemptsMax = 500;

    /// <summary>The stores that resolve conflicts, which every second seed uses.</summary>
    private static readonly string[] ConflictingStores =
    [
        "product: cassandra",
        "product: cassandra, consistency_level: QUORUM",
        "product: dynamodb-global-tables",
        "kind: kv-store, protocol: quorum, quorum: {versions: last-writer-wins, quorum: sloppy}",
        "kind: kv-store, protocol: quorum, quorum: {versions: vector-clocks, read-quorum: 1, write-quorum: 1}",
        "kind: kv-store, protocol: multi-leader, multi-leader: {stamp: wall-clock}",
        "kind: kv-store, protocol: bayou",
        "kind: kv-store, protocol: lazy-replication",
        "kind: kv-store, protocol: crdt, crdt: {type: lww-map}",
    ];

    private static readonly ArchitecturePart[] Stores =
    [
        .. ArchitecturePart.Products,
        .. ArchitecturePart.Sinks.Where(part => part.Name != "stateless-service"),
        .. StoreProtocol.All.Select(protocol => Store($"kind: kv-store, protocol: {protocol.Name}")),
        Store("kind: kv-store, protocol: crdt, crdt: {type: counter}"),
        Store("kind: kv-store, protocol: crdt, crdt: {type: or-set}"),
    ];

    private static readonly string[] Loads =
    [
        "mix: {write: 100%}",
        "mix: {read: 20%, write: 50%, delete: 30%}",
        "mix: {read: 30%, write: 30%, cas: 40%}",
        "kind: messages",
        .. KeyWorkloads.All.Concat(TransactionWorkloads.All).Select(kind => $"kind: {kind.Name}"),
    ];

    [SlowFact]
    [Generator]
    public void No_write_is_destroyed_in_a_healthy_system() => Law.AssertHolds(Check);

    private static ArchitecturePart Store(string options) => new("db", builder => builder.Add("db", options));

    private static LawCase? Check(int seed)
    {
        RandomStream random = new RandomStream((ulong)seed).Split("destroyed writes");
        ArchitecturePart store =
            seed % 2 == 0
                ? Store(ConflictingStores[seed / 2 % ConflictingStores.Length])
                : Stores[(int)(seed / 2 * 7919L % Stores.Length)];
        string text = "";
        string[] problems = ["no attempt"];
        for (int attempt = 0; attempt < AttemptsMax && problems.Length > 0; attempt++)
        {
            text = Generate(seed, store, random);
            problems = TestScenario.Problems(text);
        }

        if (problems.Length > 0)
        {
            return new LawCase($"no valid scenario: {problems[0]}", text);
        }

        RunResult run = ArchitectureRunner.Run(text);
        ExpectationOutcome check = run.Expectations[0];
        return run.Workloads[0].AcknowledgedWrites == 0
            ? null
            : new LawCase(check.Judgement == Judgement.Held ? null : check.Because, text);
    }

    private static string Generate(int seed, ArchitecturePart store, RandomStream random)
    {
        ArchitecturePart caller = ArchitecturePart.Callers[random.NextBelow(ArchitecturePart.Callers.Count)];
        var graph = new ArchitectureBuilder(random, random.NextBelow(2) == 0 ? [caller, store] : [store]);
        string entry = graph.AddTarget();
        string components = string.Join("\n  ", graph.Components);
        if (graph.Chance(75))
        {
            string nodes = graph.Pick("a1, b1, c1", "a1, a2, a3, b1, b2, b3, c1, c2, c3");
            components = components
                .Replace("a1, a2, a3", "b1, b2, b3", StringComparison.Ordinal)
                .Replace("b1, b2, b3", nodes, StringComparison.Ordinal);
        }

        return $$$"""
            scenario: v1
            name: healthy-{{{seed}}}
            seed: {{{seed}}}
            duration: {{{graph.Pick("7s", "10s")}}}
            topology:
              regions: {us: {nodes: [a1, a2, a3]}, eu: {nodes: [b1, b2, b3]}, ap: {nodes: [c1, c2, c3]}}
              links:
                - {between: [us, eu], latency: {p50: 40ms, p99: 90ms}}
                - {between: [us, ap], latency: {p50: 70ms, p99: 100ms}}
                - {between: [eu, ap], latency: {p50: 20ms, p99: 50ms}}
            components:
              {{{components}}}
            workload:
              - {name: w, target: {{{entry}}}, clients: {us: 3, eu: 3, ap: 2}, rate: 40/s, keys: {count: 4},
                 starts: 3s, lasts: 4s, {{{graph.Pick(graph.Chance(40) ? Loads[..3] : Loads)}}} }
            expect: [{that: destroyed_writes == 0}]
            """;
    }
}
