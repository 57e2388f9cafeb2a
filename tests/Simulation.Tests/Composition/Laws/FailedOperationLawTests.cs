using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Measurement.Facts;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition.Laws;

/// <summary>The law that a store operation that is recorded as <c>fail</c> never takes effect.</summary>
[Landing]
public sealed class FailedOperationLawTests
{
    private static readonly ArchitecturePart[] Stores =
    [
        .. ArchitecturePart.Sinks.Where(part =>
            part is { Accepts: PartOperations.All, Name: not "stateless-service" }
        ),
        .. ArchitecturePart.Products,
        .. new[] { "craq", "multi-leader", "lazy-replication", "raft, raft: {forward: true}" }.Select(
            protocol => new ArchitecturePart(protocol, builder =>
                builder.Add("store", $"kind: kv-store, protocol: {protocol}")
            )
        ),
    ];

    /// <summary>The callers that pass an operation on to one store, and return its outcome.</summary>
    private static readonly ArchitecturePart[] Fronts =
    [
        .. ArchitecturePart
            .Callers.Concat(ArchitecturePart.TenantCallers)
            .Where(part =>
                part.Name
                    is "service"
                        or "gateway"
                        or "router"
                        or "cache"
                        or "cache-aside-service"
                        or "routing-service"
            ),
    ];

    [SlowFact]
    [Generator]
    public void A_failed_operation_never_takes_effect() => Law.AssertHolds(seed => Check(Generate(seed)));

    /// <summary>
    /// The files have the text that these seeds gave when they failed, because the generator may change.
    /// </summary>
    [SlowTheory]
    [InlineData(186)]
    [InlineData(363)]
    public void A_request_that_overtakes_a_duplicated_first_step_aborts(int seed)
    {
        LawCase? pinned = Check(
            File.ReadAllText(Repository.PathOf("tests/data/laws", $"failed-operation-{seed}.yaml"))
        );

        Assert.NotNull(pinned);
        Assert.Null(pinned.Violation);
    }

    private static LawCase? Check(string text)
    {
        if (TestScenario.Problems(text).Length > 0)
        {
            return null;
        }

        var options = new RunOptions();
        WorkloadRecord record;
        using (var live = new LiveRun(TestScenario.Load(text).Single(), options))
        {
            live.Run(options);
            record = live.Records()[0];
        }

        IReadOnlyList<Operation> operations = record.Whole.Operations;
        Operation[] failed =
        [
            .. operations.Where(one => one is { Outcome: Outcome.Refused, Function: not Functions.Read }),
        ];
        HashSet<int> applied = [.. record.Truth?.Changes.Select(change => change.Write) ?? []];
        Operation? effective = Array.Find(failed, write =>
            applied.Contains(write.Index) || operations.Any(read => Observes(read, write))
        );
        return failed.Length == 0
            ? null
            : new LawCase(effective is null ? null : $"{effective} took effect", text);
    }

    private static bool Observes(Operation read, Operation write) =>
        read is { Function: Functions.Read, Outcome: Outcome.Succeeded }
        && read.Key == write.Key
        && read.Result == (write.Function == Functions.Cas ? write.Argument.AsList![1] : write.Argument);

    private static string Generate(int seed)
    {
        RandomStream random = new RandomStream((ulong)seed).Split("failed-operations");
        ArchitecturePart store = Stores[(int)(seed * 7919L % Stores.Length)];
        ArchitecturePart front = Fronts[random.NextBelow(Fronts.Length)];
        bool isDirect = random.NextBelow(2) == 0 || !front.CanUse(store);
        var graph = new ArchitectureBuilder(random, isDirect ? [store] : [front, store, store]);
        string entry = graph.AddTarget();
        string load =
            isDirect
            && (
                store.Name == "event-store"
                || (store.Name.Contains("sql", StringComparison.Ordinal) && graph.Chance(50))
            )
                ? "kind: list-append"
                : "mix: {read: 30%, write: 40%, cas: 30%}";
        string retry = graph.Pick("", ", retry: {max: 2, attempt-timeout: 150ms, backoff: 10ms}");
        string victims = graph.Pick(
            $"service: {graph.Pick(graph.Names)}",
            "lose-unsynced: false",
            "lose-unsynced: false, mode: one",
            "mode: one"
        );

        int keys = graph.Pick(2, 40);
        string delay = graph.Pick("5ms", "20ms", "50ms");
        string outages = graph.Pick("for: 800ms, every: 2s", "for: 5ms, every: 700ms");

        // Only a fault that names the region also duplicates the messages of its clients.
        string duplicated = graph.Pick("10%", "60%") + graph.Pick("", ", regions: [lab]");
        return $$"""
            scenario: v1
            name: failed-operations
            seed: {{seed}}
            duration: 12s
            topology: {regions: {lab: {nodes: [a1, a2, a3, b1, b2, b3]} } }
            components:
              {{string.Join("\n  ", graph.Components)}}
            workload:
              - {name: w, target: {{entry}}, clients: {lab: 6}, rate: 40/s, keys: {count: {{keys}} }, starts: 2s,
                 lasts: 7s, timeout: 600ms, {{load}}{{retry}} }
            faults:
              - {id: slow, at: 2s, for: 7s, inject: latency, regions: [lab], add: "exponential({{delay}})"}
              - {id: twice, at: 2s, for: 6s, inject: duplicate, share: {{duplicated}} }
              - {id: down, at: 4s, {{outages}}, until: 9s, inject: crash, {{victims}} }
            """;
    }
}
