namespace Simulation.Tests.Composition.Laws;

/// <summary>
/// A generated scenario with one or two ordinary faults. The generator states the periods of the load and the faults
/// itself, so that the oracle need not ask the run for them.
/// </summary>
internal sealed record MetricScenario(int Seed, long Duration, long Warmup)
{
    /// <summary>The longest delay that a fault adds to a message.</summary>
    public const long DelayMax = 120_000_000;

    private const long Second = Period.Second;
    private const string Nodes = "runs-on: [a1, a2, a3]";
    private const string Front = "api: {kind: service, calls: [db], runs-on: [s1, s2]}";

    private static readonly string[] Protocols = ["raft", "chain", "quorum", "primary-backup"];

    private static readonly string[] Calls =
    [
        "await db.get(`r${id}`); await db.put(`r${id}`, id);",
        "try { await db.put(`r${id}`, id); } catch { await db.get(`r${id}`); }",
        "await db.get(`r${id}`).catch(() => null); await db.put(`r${id}`, id);",
    ];

    private static readonly Func<ArchitectureBuilder, Design>[] OtherDesigns =
    [
        Transactions,
        LimitedService,
        Broker,
        LockingWrites,
        ScriptedWrites,
        LimitedService,
        Cache,
    ];

    public IReadOnlyList<PlannedLoad> Loads { get; private init; } = [];

    public IReadOnlyList<PlannedOutage> Faults { get; private init; } = [];

    public string Text =>
        $$"""
            scenario: v1
            name: metrics-{{Seed}}
            seed: {{Seed}}
            duration: {{Format(Duration)}}
            warmup: {{Format(Warmup)}}
            topology:
              regions: {eu: {nodes: [a1, a2, a3, b1, b2, b3, s1, s2]}, us: {nodes: [u1]} }
              links: [{between: [eu, us], latency: 20ms}]
            components:
              {{string.Join("\n  ", Subject.Components)}}
            workload:
              {{string.Join("\n  ", Loads.Select(Format))}}
            faults:
              {{string.Join("\n  ", Faults.Select(fault => $"- {{id: {fault.Id}, {fault.Keys}}}"))}}
            {{Script}}

            """;

    private Design Subject { get; init; } = new([], "");

    private string Script =>
        Subject.Function is { } body
            ? $"script: |\n  export async function visit({{id, key}}) {{ {body} }}"
            : "";

    /// <summary>Returns a valid scenario. Odd seeds go through the products, and even ones through the rest.</summary>
    public static MetricScenario Generate(int seed)
    {
        ArchitectureBuilder choices = LawDesign.ChoicesOf(seed);
        return Enumerable
            .Range(0, 100)
            .Select(_ => Draw(seed, choices))
            .First(scenario => LawDesign.TryLoad(scenario.Text) is not null);
    }

    private static string Format(long time) => $"{time / 1_000_000}ms";

    private string Format(PlannedLoad load) =>
        $"- {{name: {load.Name}, {load.Keys}, clients: {{eu: 2, us: 2}}, starts: {Format(load.Load.Start)}"
        + (load.Load.End < Duration ? $", lasts: {Format(load.Load.Length)}}}" : "}");

    private static MetricScenario Draw(int seed, ArchitectureBuilder choices)
    {
        Design design =
            seed % 2 == 1
                ? Product(choices, ArchitecturePart.Products[seed / 2 % ArchitecturePart.Products.Count].Name)
                : OtherDesigns[seed / 2 % OtherDesigns.Length](choices);
        long duration = choices.Pick(24, 30) * Second;
        Period load = new(choices.Pick(1, 2) * Second, duration - (choices.Chance(15) ? 7 * Second : 0));
        string pace =
            design.Capacity is { } capacity
                ? $"rate: {capacity.PerSecond * choices.Pick(4, 9, 13, 20) / 10}/s"
            : design.Function is null && choices.Chance(15) ? "think: 200ms"
            : $"rate: {choices.Pick(4, 15, 15, 30)}/s, arrival: {choices.Pick("poisson", "constant")}";

        // With a longer timeout, the run would end before the last calls of a function.
        string timeout =
            design.Function is not null ? choices.Pick("300ms", "900ms")
            : design.Capacity is null ? choices.Pick("300ms", "1s", "1s", "4s")
            : choices.Pick("2s", "20s");
        string limit = design.Load.Contains("kind: messages", StringComparison.Ordinal)
            ? ""
            : $", timeout: {timeout}";
        List<PlannedLoad> loads =
        [
            new("w", $"{design.Load}, {pace}{limit}", load)
            {
                IsScripted = design.Function is not null,
                Capacity = design.Capacity,
            },
        ];
        if (choices.Chance(20))
        {
            string time = choices.Pick("5ms", "1500ms");
            string other = $"other: {{kind: service, workers: 100, service-time: {time}, runs-on: [a1]}}";
            design = design with { Components = [.. design.Components, other] };
            loads.Add(new("x", "target: other, rate: 8/s, timeout: 3s", new(3 * Second, duration)));
        }

        // The faults start off the whole seconds, at which a constant load sends.
        long first = (choices.Pick(3, 6, 6, 6, 9, 9, 19) * Second) + 130_000_000;
        List<PlannedOutage> faults = [DrawFault(choices, "f", first, design.Hazard)];
        if (first < 10 * Second && choices.Chance(30))
        {
            faults.Add(DrawFault(choices, "g", (choices.Pick(11, 17) * Second) + 370_000_000, hazard: null));
        }

        return new(seed, duration, choices.Pick(0, 2, 4) * Second)
        {
            Subject = design,
            Loads = loads,
            Faults = faults,
        };
    }

    private static PlannedOutage DrawFault(ArchitectureBuilder choices, string id, long start, string? hazard)
    {
        long length = choices.Pick(800, 2_000, 4_000, 4_000, 9_000) * 1_000_000L;
        Period period = new(start, start + length);
        string at = $"at: {Format(start)}";
        string nodes = choices.Pick("nodes: [a1]", "nodes: [a1, a2]", "nodes: [a1, a2, a3]");
        string victims = choices.Pick(nodes, "service: db", "roles: [leader]");
        string effect =
            hazard is not null && choices.Chance(60)
                ? hazard
                : choices.Pick(
                    $"crash, {victims}",
                    $"crash, {victims}",
                    $"pause, {victims}",
                    $"partition, {nodes}",
                    $"disk-stall, {nodes}",
                    $"latency, {nodes}, add: {choices.Pick("2ms", Format(DelayMax))}",
                    $"packet-loss, {nodes}, loss: {choices.Pick("2%", "30%")}",
                    $"slow-service, service: db, add: {choices.Pick("50ms", "700ms")}"
                );
        return choices.Pick(
            "heals",
            "heals",
            "heals",
            "heals",
            "heals",
            "lasts",
            "repeats",
            "restart",
            "reboot",
            "clients"
        ) switch
        {
            "lasts" => new(id, $"{at}, inject: {effect}", period with { End = long.MaxValue }),
            "repeats" => new(
                id,
                $"{at}, for: 1500ms, every: 7s, until: {Format(start + (10 * Second))}, inject: {effect}",
                new(start, start + 1_500_000_000),
                new(start + (7 * Second), start + 8_500_000_000)
            ),
            "restart" => new(id, $"{at}, inject: restart, {nodes}, takes: {Format(length)}", period)
            {
                IsRestart = true,
                IsEndApproximate = true,
            },
            "reboot" => new(id, $"{at}, inject: crash, {victims}, restart-after: {Format(length)}", period)
            {
                IsRestart = true,
            },
            "clients" => new(id, $"{at}, for: {Format(length)}, inject: region-outage, region: us", period)
            {
                StoppedRegion = "us",
            },
            _ => new(id, $"{at}, for: {Format(length)}, inject: {effect}", period),
        };
    }

    private static Design Product(ArchitectureBuilder choices, string product)
    {
        string store = LawDesign.Store($"product: {product}");
        return choices.Pick<Design>(
            new([store], "target: db"),
            new([store], "target: db, keys: {count: 3}, mix: {read: 30%, write: 40%, cas: 30%}"),
            new([store], $"target: db, kind: {choices.Pick("bank", "list-append")}"),
            new([store, Front], "target: api"),
            new([store], "target: db, run: visit") { Function = choices.Pick(Calls) }
        );
    }

    private static Design Transactions(ArchitectureBuilder choices)
    {
        string isolation = choices.Pick("serializable", "snapshot-isolation", "read-committed");
        string layout = choices.Pick("failover: patroni", "shards: 2, replication: {factor: 3}");
        return new(
            [$"db: {{kind: database, isolation: {isolation}, {layout}, {Nodes}}}"],
            $"target: db, keys: {{count: 4}}, kind: {choices.Pick("bank", "list-append", "rw-register")}"
        );
    }

    /// <summary>Returns writes to few rows, which wait for each other's locks while a disk stalls.</summary>
    private static Design LockingWrites(ArchitectureBuilder choices) =>
        new(
            [$"db: {{product: patroni, lock-timeout: {choices.Pick("100ms", "200ms")}, {Nodes}}}"],
            $"target: db, keys: {{count: 3}}, {choices.Pick("mix: {write: 100%}", "kind: list-append")}"
        )
        {
            Hazard = "disk-stall, roles: [leader]",
        };

    private static Design LimitedService(ArchitectureBuilder choices)
    {
        (int workers, int milliseconds) = choices.Pick((1, 50), (2, 100), (10, 500), (40, 2_000));
        return new(
            [
                $"db: {{kind: service, workers: {workers}, service-time: {milliseconds}ms, "
                    + "replicas: 1, runs-on: [a1]}",
            ],
            $"target: db, arrival: {choices.Pick("poisson", "constant")}"
        )
        {
            Capacity = new(workers, workers * 1000.0 / milliseconds),
        };
    }

    private static Design Broker(ArchitectureBuilder choices)
    {
        string mode = choices.Pick(
            "partitions: 2, replicas: 3, min-in-sync: 2",
            "mode: quorum-queue",
            "mode: classic-queue"
        );
        return new(
            [
                $"db: {{kind: message-broker, {mode}, {Nodes}}}",
                "readers: {kind: consumers, of: db, runs-on: [s1, s2]}",
            ],
            "target: db, kind: messages"
        );
    }

    private static Design ScriptedWrites(ArchitectureBuilder choices) =>
        new(
            [$"db: {{kind: database, isolation: serializable, failover: patroni, {Nodes}}}"],
            "target: db, run: visit, keys: {count: 2}"
        )
        {
            Function = choices.Pick([
                .. Calls,
                "await db.transaction(async tx => { await tx.get(key); await tx.put(key, id); });",
            ]),
        };

    private static Design Cache(ArchitectureBuilder choices) =>
        new(
            [
                $"db: {{kind: kv-store, protocol: {choices.Pick(Protocols)}, {Nodes}}}",
                "cache: {kind: cache, of: db, ttl: 2s, runs-on: [s1]}",
            ],
            "target: cache, mix: {read: 80%, write: 20%}"
        );

    /// <summary>The components, of which the faults hit <c>db</c>, and the keys of their workload.</summary>
    private sealed record Design(IReadOnlyList<string> Components, string Load)
    {
        /// <summary>The body of the workload's function, or null.</summary>
        public string? Function { get; init; }

        /// <summary>The fault that this design is meant to meet, or null.</summary>
        public string? Hazard { get; init; }

        /// <inheritdoc cref="PlannedLoad.Capacity"/>
        public ServiceCapacity? Capacity { get; init; }
    }
}
