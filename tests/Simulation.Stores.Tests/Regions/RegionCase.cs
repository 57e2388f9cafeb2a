using Simulation.Catalogue;
using Simulation.Kernel.Randomness;
using Simulation.KnownAnswers.Replication;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Regions;

/// <summary>A store on <see cref="ConformanceScenario.ThreeRegions"/>. Semicolons separate list entries.</summary>
/// <param name="Store">The keys of the component db.</param>
/// <param name="Loads">The keys of the workloads w0, w1 and so on.</param>
/// <param name="Faults">The keys of the faults f0, f1 and so on.</param>
/// <param name="Seconds">The duration of the run.</param>
internal sealed record RegionCase(string Store, string Loads, string Faults = "", int Seconds = 30)
{
    public const string Writes = "rate: 10/s, arrival: constant, keys: {count: 1000000}, mix: {write: 100%}";
    public const string HomeWrites = "clients: {us: 1}, " + Writes;
    public const string Mixed = "rate: 30/s, keys: {count: 5}, mix: {read: 60%, write: 40%}";
    public const string Everywhere = "clients: {us: 2, eu: 2, asia: 2}, " + Mixed;
    public const string LoseHome = "at: 10s, inject: region-outage, region: us";
    public const string IsolateHome = "at: 10s, inject: partition, groups: [[us], [eu, asia]]";
    public const string IsolateAsia = "at: 10s, inject: partition, groups: [[us, eu], [asia]]";

    private static readonly string[] Kinds =
    [
        "crash, mode: one",
        "crash, roles: [primary]",
        "restart, roles: [primary]",
        "pause, roles: [primary]",
        "partition, shape: random",
        "partition, roles: [primary]",
        "partition, roles: [primary], direction: to",
        "partition, groups: [[us], [eu, asia]]",
        "partition, groups: [[eu], [us, asia]]",
        "partition, groups: [[us], [asia]]",
        "region-outage, region: us",
        "packet-loss, loss: 20%",
        "clock-skew, mode: one, offset: -2s",
        "clock-skew, roles: [primary], offset: 5s",
        "move-leaders, component: db, to: [eu]",
    ];

    public int Seed { get; init; } = 1;

    /// <summary>Whether the workloads call a service in front of the store.</summary>
    public bool HasService { get; init; }

    /// <summary>Returns a run of a minute, with random faults that end by 45 s.</summary>
    public RegionCase WithRandomFaults(int seed)
    {
        var random = new RandomStream((ulong)seed);
        IEnumerable<string> faults = Enumerable
            .Range(0, 10)
            .Select(_ =>
                $"at: {1000 + random.NextBelow(36_000)}ms, for: {200 + random.NextBelow(7000)}ms, "
                + $"optional: true, inject: {Kinds[random.NextBelow(Kinds.Length)]}"
            );
        return this with { Seed = seed, Seconds = 60, Faults = string.Join(';', faults) };
    }

    /// <summary>Runs the scenario. Each expectation may end with <c>@</c> and a window.</summary>
    public RunResult Run(string expectations) =>
        TestScenario.RunWithNamedModels(TestScenario.Load(ToYaml(expectations))[0]);

    /// <summary>Runs the scenario and asserts that all expectations hold.</summary>
    public RunResult Expect(string expectations)
    {
        RunResult run = Run(expectations);
        string broken = string.Join(
            "; ",
            run.Expectations.Where(one => one.Judgement != Judgement.Held)
                .Select(one => $"{one.That} was {one.Was}")
        );
        Assert.True(broken.Length == 0, $"{broken} in\n{ToYaml(expectations)}");
        return run;
    }

    /// <summary>Returns the messages of all errors and warnings.</summary>
    public string Validate() =>
        string.Join(
            '\n',
            ScenarioLoader
                .Load(
                    "test.yaml",
                    ToYaml(""),
                    new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
                )
                .Problems.Select(problem => problem.Message)
        );

    private static string ListOf(string entries, Func<string, int, string> format) =>
        string.Join(
            ", ",
            entries
                .Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Select(format)
                .Select(keys => $"{{{keys}}}")
        );

    private string ToYaml(string expectations)
    {
        (string target, string service) = HasService
            ? ("api", ", api: {kind: service, calls: [db]}")
            : ("db", "");
        string loads = ListOf(Loads, (keys, number) => $"name: w{number}, target: {target}, {keys}");
        string faults = ListOf(Faults, (keys, number) => $"id: f{number}, {keys}");
        string checks = ListOf(expectations, (text, _) =>
            $"that: \"{text.Replace(" @ ", "\", during: \"", StringComparison.Ordinal)}\""
        );
        return $$"""
            scenario: v1
            name: regions
            seed: {{Seed}}
            duration: {{Seconds}}s
            {{ConformanceScenario.ThreeRegions}}
            components: {db: { {{Store}} }{{service}} }
            workload: [{{loads}}]
            faults: [{{faults}}]
            expect: [{{checks}}]
            """;
    }
}
