using Simulation.Catalogue;
using Simulation.Components.Scripts;
using Simulation.Kernel.Randomness;
using Simulation.Scenarios.Loading;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>A seeded, valid architecture of 2 to 8 components with one workload.</summary>
/// <param name="Seed">The seed of the architecture, its load and its faults.</param>
/// <param name="Graph">The components.</param>
/// <param name="Workload">The keys of the workload that depend on the graph.</param>
internal sealed record RandomArchitecture(int Seed, ArchitectureBuilder Graph, string Workload)
{
    private const int AttemptsMax = 200;
    private const string OnlyWrites = "{read: 0%, write: 100%}";
    private const string SomeReads = "{read: 30%, write: 70%}";
    private const string ClassScript = """
        script: |
          const { disk } = self;
          export class Single {
            async get(key) { const value = disk.get(key); await disk.sync(); return value; }
            async put(key, value) { disk.put(key, value); await disk.sync(); }
            async cas(key, expected, value) {
              const matches = JSON.stringify(disk.get(key)) === JSON.stringify(expected);
              await (matches ? this.put(key, value) : disk.sync());
              return matches;
            }
          }
        """;

    /// <summary>Every caller with every part that it can write to.</summary>
    public static IReadOnlyList<(ArchitecturePart Caller, ArchitecturePart Target)> Pairs { get; } =
    [
        .. from caller in ArchitecturePart.Callers
        from target in ArchitecturePart.All
        where caller.CanUse(target)
        select (caller, target),
    ];

    /// <summary>Every pair that has a key router, a connection pool or a cache lookup.</summary>
    public static IReadOnlyList<(ArchitecturePart Caller, ArchitecturePart Target)> TenantPairs { get; } =
    [
        .. from caller in ArchitecturePart.Callers.Concat(ArchitecturePart.TenantCallers)
        from target in ArchitecturePart.All.Append(ArchitecturePart.KeyRouter)
        where caller.CanUse(target) && !Pairs.Contains((caller, target))
        select (caller, target),
    ];

    /// <summary>The lock that runs beside the workload, or null.</summary>
    public LockPart? Lock { get; private init; }

    /// <summary>The faulty scenario, in which the lock holders also pause for longer than their lease.</summary>
    public string WithPausedHolder =>
        $"{Faulty}\nfaults: [{{id: gc, inject: pause, roles: [lock-holder], upon: lock-acquired, for: 7s}}]";

    private string LockLoad => Lock is null ? "" : $"  - {Lock.Workload}\n";

    private string LockExpectations =>
        Lock is null ? "" : $"  - that: history(jobs) is mutually-exclusive\n  - that: {LockPart.Fenced}\n";

    /// <summary>The script, or null. No history model applies to a scripted workload.</summary>
    private string? Script { get; init; }

    private string DeliveryExpectations =>
        Script is null ? "  - that: history(w) is at-least-once\n  - that: history(w) is exactly-once\n" : "";

    /// <summary>Whether the keys exist before the run.</summary>
    private bool IsPreloaded { get; init; }

    /// <summary>The scenario without faults. The run lasts until chained consumer groups have caught up.</summary>
    public string Healthy => Text("duration: 20s");

    /// <summary>The scenario with random faults, and enough time afterwards for every timeout to expire.</summary>
    public string Faulty =>
        Text(
            """
            duration: 200s
            swarm: {at: 2s, chance: 15%}
            liveness: {heal-at: 12s, must-progress-within: 100s}
            """
        );

    /// <summary>A choreographed saga replies only once the consumer groups of its services have formed.</summary>
    private string LoadPeriod =>
        Graph.Has("choreography") ? "starts: 7s, lasts: 4s" : "starts: 1s, lasts: 10s";

    private string Keys => IsPreloaded ? "count: 4, preload: true" : "count: 4";

    /// <summary>The audit of writes ends at a pipeline's input, so these lines check its output.</summary>
    private IEnumerable<string> PipelineExpectations =>
        from name in Graph.Names
        where name.StartsWith("pipeline", StringComparison.Ordinal)
        select $"  - that: {name}.missing == 0\n  - that: {name}.repeated == 0\n";

    /// <summary>Returns a seed's pair. The stride is prime, so that nearby seeds have varied callers.</summary>
    public static (ArchitecturePart Caller, ArchitecturePart Target) PairOf(int seed) =>
        Pairs[(int)(seed * 7919L % Pairs.Count)];

    /// <summary>Returns the architecture of a seed. Consecutive seeds go through all pairs.</summary>
    /// <exception cref="InvalidOperationException">Validation rejects every graph with the seed's pair.</exception>
    public static RandomArchitecture Generate(int seed) => Generate(seed, PairOf(seed), mayPreload: false);

    /// <summary>Returns an architecture with one of <see cref="TenantPairs"/>, often with preloaded keys.</summary>
    public static RandomArchitecture GenerateWithTenants(int seed) =>
        Generate(seed, TenantPairs[(int)(seed * 7919L % TenantPairs.Count)], mayPreload: true);

    /// <summary>Returns the architecture of a seed with a lock that guards one of its stores.</summary>
    public static RandomArchitecture GenerateWithLock(int seed)
    {
        RandomArchitecture architecture = Generate(seed);
        return architecture with { Lock = LockPart.AddTo(architecture.Graph) };
    }

    /// <summary>Returns an architecture behind a scripted workload, and often a scripted service.</summary>
    public static RandomArchitecture GenerateWithScript(int seed) =>
        Enumerable
            .Range(0, AttemptsMax)
            .Select(attempt => Generate(seed + (attempt * 1009)))
            // A script's write to a cache goes no further, so there would be nothing to audit.
            .Where(architecture => !architecture.Graph.Has("cache"))
            .Select(WithScript)
            .First(architecture => architecture.FindProblem() is null);

    /// <summary>Returns an architecture in which a caller writes to a class that keeps its keys on one disk.</summary>
    public static RandomArchitecture GenerateWithClass(int seed)
    {
        ArchitecturePart[] callers =
        [
            .. ArchitecturePart
                .Callers.Concat(ArchitecturePart.TenantCallers)
                .Where(one => one.CanUse(ArchitecturePart.Class)),
        ];
        return Generate(seed, (callers[seed % callers.Length], ArchitecturePart.Class), mayPreload: false);
    }

    private static RandomArchitecture WithScript(RandomArchitecture architecture)
    {
        ArchitectureBuilder graph = architecture.Graph;
        string entry = architecture.Workload.Split(' ', ',')[1];
        string method = architecture.Workload.EndsWith("messages", StringComparison.Ordinal)
            ? "publish"
            : "put";
        string? service = graph.Chance(70)
            ? graph.Add("scripted", "kind: service, call-timeout: 4s, endpoints: {store: {run: store}}")
            : null;
        return architecture with
        {
            Workload = $"target: {service ?? entry}, run: user, timeout: 5s",
            Script = $$"""
                script: |
                  export const store = ({id, key}) => {{ScriptComponent.IdentifierOf(
                    entry
                )}}.{{method}}(key, {parity: id % 2});
                  export function user(arrival) {
                    console.log([arrival.id, "handler invoked", "operation 7 invoked", JSON.stringify(arrival), ""][arrival.id % 5]);
                    return {{(service is null ? "" : service + ".")}}store(arrival);
                  }
                """,
        };
    }

    private static RandomArchitecture Generate(
        int seed,
        (ArchitecturePart, ArchitecturePart) pair,
        bool mayPreload
    )
    {
        (ArchitecturePart caller, ArchitecturePart target) = pair;
        RandomStream random = new RandomStream((ulong)seed).Split("architecture");
        string? problem = null;
        for (int attempt = 0; attempt < AttemptsMax; attempt++)
        {
            IEnumerable<ArchitecturePart> front = Enumerable
                .Range(0, attempt < AttemptsMax / 10 ? random.NextBelow(3) : 0)
                .Select(_ => ArchitecturePart.Callers[random.NextBelow(ArchitecturePart.Callers.Count)]);
            var graph = new ArchitectureBuilder(random, [.. front, caller, target]);
            string entry = graph.AddTarget();
            string load = graph.Components.Any(line =>
                line.StartsWith($"{entry}: {{kind: message-broker", StringComparison.Ordinal)
            )
                ? "kind: messages"
                : "timeout: 5s, mix: "
                    + graph.Pick(OnlyWrites, graph.MayRefuseSomeReads ? OnlyWrites : SomeReads);
            var architecture = new RandomArchitecture(seed, graph, $"target: {entry}, {load}")
            {
                IsPreloaded = mayPreload && graph.Chance(70),
                Script = target == ArchitecturePart.Class ? ClassScript : null,
            };
            if (graph.Components.Count is >= 2 and <= 8 && (problem = architecture.FindProblem()) is null)
            {
                return architecture;
            }
        }

        throw new InvalidOperationException(
            $"seed {seed}: validation rejects {caller.Name} -> {target.Name}: {problem}"
        );
    }

    private string? FindProblem() =>
        ScenarioLoader
            .Load("random.yaml", Healthy, new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null })
            .Problems.Select(problem => problem.Message)
            .FirstOrDefault(message => !TestScenario.IsAboutUncalledComponent(message));

    private string Text(string timing) =>
        $$"""
            scenario: v1
            name: architecture-{{Seed}}
            seed: {{Seed}}
            {{timing}}
            topology:
              regions:
                lab: {nodes: [a1, a2, a3, b1, b2, b3]}
            components:
              {{string.Join("\n  ", Graph.Components)}}
            workload:
              - {name: w, clients: {lab: 2}, rate: 5/s, keys: { {{Keys}} }, {{LoadPeriod}}, {{Workload}} }
            {{LockLoad}}expect:
              - that: lost_writes == 0
            {{DeliveryExpectations}}  - that: duplicates == 0
              - that: orphaned_writes == 0
              - that: availability == 100%
            {{string.Concat(PipelineExpectations)}}{{LockExpectations}}{{Script}}
            """;
}
