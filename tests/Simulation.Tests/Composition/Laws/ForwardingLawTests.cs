using Simulation.Catalogue;
using Simulation.Checkers;
using Simulation.Histories;
using Simulation.Kernel.Faults;
using Simulation.Language.Options;
using Simulation.Scenarios.Running;
using Simulation.Tests.Scenarios.FaultEffects;

namespace Simulation.Tests.Composition.Laws;

/// <summary>A service that only forwards neither hides nor adds anomalies, under any fault of the store.</summary>
[Landing]
public sealed class ForwardingLawTests
{
    /// <summary>The service has a replica for each client, in the clients' region.</summary>
    private const string Service =
        "kind: service, calls: [db], runs-on: [edge], workers: 50, service-time: 1us, forward-session-tokens: true";

    private static readonly string[] Stores =
    [
        .. ArchitecturePart.Products.Select(product => $"product: {product.Name}"),
        .. LabCatalog
            .Kinds.FindComponent("kv-store")!
            .Protocols.Select(one => $"kind: kv-store, protocol: {one.Name}"),
        "kind: database, shards: 2, replication: {factor: 3, mode: async}",
        "kind: database, shards: 2, isolation: snapshot-isolation",
    ];

    [SlowFact]
    [Generator]
    public void A_forwarding_service_shows_the_same_anomalies_as_direct_clients() =>
        Law.AssertHolds(seed => Check(seed));

    [SlowFact]
    [Generator]
    public void The_law_holds_for_a_class() => Law.AssertHolds(seed => Check(seed, QuorumRegister.Store));

    private static LawCase? Check(int seed, string? store = null)
    {
        ArchitectureBuilder choices = LawDesign.ChoicesOf(seed);
        store ??= LawDesign.Store(choices.Pick(Stores));
        IReadOnlyList<FaultKind> kinds = LabCatalog.Kinds.Faults;
        FaultKind fault = seed % 5 == 0 ? ReplicationLag.Kind : kinds[seed * 7919 % kinds.Count];
        string load =
            "kind: visibility, clients: {edge: 3}, keys: {count: 3}, think: exponential(300ms), read-after: "
            + "50ms, starts: 3s, timeout: 1s";
        var direct = new LawDesign([store], $"target: db, {load}")
        {
            DurationSeconds = 8,
            Faults = $"{{id: f, at: 4s, for: 3s, inject: {fault.Name}{OptionsOf(fault, choices)}}}",
        };
        string reads = choices.Pick(
            "from: replica",
            "from: replica",
            "level: session",
            "from: replica, level: session"
        );
        LawDesign fromReplicas = direct with { Load = $"{direct.Load}, reads: {{{reads}}}" };
        direct = LawDesign.TryLoad(fromReplicas.Text) is null ? direct : fromReplicas;
        bool roams = choices.Chance(50);
        direct = roams ? direct with { Load = $"{direct.Load}, roam: 100%" } : direct;

        // Cassandra's driver chooses a random replica, and 'balance' would replace that rule.
        string? strategy =
            roams ? "random"
            : store.Contains("product: cassandra", StringComparison.Ordinal) ? null
            : "nearest";
        return direct.CompareWith(
            BehindService(direct, strategy),
            ("the share of stale reads", run => Share(run.Workloads[0].StaleReads.Count, run, ofReads: true)),
            ("the share of lost writes", run =>
                Share(run.Workloads[0].LostWrites.Count, run, ofReads: false)
            ),
            ("whether a request succeeded", run => Math.Sign(run.Workloads[0].Windows[0].Succeeded)),
            Violation("linearizable"),
            Violation("read-your-writes"),
            Violation("monotonic-reads")
        );
    }

    private static (string, Func<RunResult, double>) Violation(string model) =>
        ($"whether {model} is violated", run =>
            Judge.Check(run.Workloads[0].Whole, model, JudgeOptions.Default) is Verdict.Violated ? 1 : 0
        );

    /// <summary>
    /// Adds a service that chooses replicas as the clients do, unless the store's driver chooses them.
    /// </summary>
    private static LawDesign BehindService(LawDesign direct, string? strategy)
    {
        LawDesign With(string options) =>
            direct with
            {
                Components = [.. direct.Components, $"api: {{{options}}}"],
                Load = direct.Load.MustReplace("target: db", "target: api"),
            };

        LawDesign balanced = With($"{Service}, balance: {{by: {strategy}}}");
        return strategy is null || LawDesign.TryLoad(balanced.Text) is null ? With(Service) : balanced;
    }

    /// <summary>Returns options that aim a fault at the store, and treat the service like the clients.</summary>
    private static string OptionsOf(FaultKind fault, ArchitectureBuilder choices)
    {
        bool Has(string key) => OptionProperty.Of(fault.OptionsType).Any(option => option.Key == key);
        return fault.Name switch
        {
            "replication-lag" => ", add: 200ms, nodes: [a1, a2, a3, b1, b2, b3]",
            "partition" => $", groups: [{choices.Pick("[a1], [a2, a3]", "[a2], [a1, a3]")}]",
            "zone-outage" => ", zone: za",
            "slow-service" => ", service: db, add: 20ms",
            _ => FaultHost.OptionsOf(fault)?.Replace("users", "w", StringComparison.Ordinal)
                + (Has("component") ? ", component: db" : "")
                + (Has("nodes") ? $", nodes: [{choices.Pick("a1", "a2", "a3")}]" : ""),
        };
    }

    private static double Share(int count, RunResult run, bool ofReads) =>
        (double)count
        / Math.Max(
            1,
            run.Workloads[0]
                .History.Operations.Count(one => one.Outcome == Outcome.Succeeded && one.OnlyReads == ofReads)
        );
}
