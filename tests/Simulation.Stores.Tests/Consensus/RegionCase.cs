using Simulation.Catalogue;
using Simulation.KnownAnswers.Replication;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Consensus;

/// <summary>
/// A store with clients in three regions. The round trips are 70 ms (us, eu), 150 ms (us, asia) and 210 ms (eu, asia).
/// </summary>
/// <param name="Store">The keys of the component.</param>
/// <param name="Load">Further keys of the workload.</param>
/// <param name="Faults">The keys of each fault, separated by semicolons.</param>
internal sealed record RegionCase(string Store, string Load = "", string Faults = "")
{
    public const string PlainRaft = "kind: kv-store, protocol: raft";
    public const string Etcd = "product: etcd, runs-on: [us1, eu1, asia1]";
    public const string Cockroach = "product: cockroachdb, survive: region";
    public const string Spanner = "product: spanner, config: multi-region";
    public const string Dynamo = "product: dynamodb-global-tables";
    public const string StrongDynamo = Dynamo + ", MultiRegionConsistency: STRONG";

    public string Clients { get; init; } = "clients: {us: 3, eu: 3, asia: 3}, rate: 30/s, keys: {count: 30}";

    public int Seconds { get; init; } = 30;

    public int Seed { get; init; } = 1;

    /// <summary>Runs the scenario. Each expectation is optionally followed by <c>@</c> and a window.</summary>
    public RunResult Run(params string[] expectations) =>
        TestScenario.RunWithNamedModels(TestScenario.Load(ToYaml(expectations))[0]);

    /// <summary>Runs the scenario and asserts that all expectations hold.</summary>
    public RunResult Expect(params string[] expectations)
    {
        RunResult run = Run(expectations);
        string[] broken =
        [
            .. run
                .Expectations.Where(one => one.Judgement != Judgement.Held)
                .Select(one => $"{one.That} was {one.Was}"),
        ];
        Assert.True(broken.Length == 0, $"{string.Join("; ", broken)} in\n{ToYaml(expectations)}");
        return run;
    }

    /// <summary>Returns the messages of all errors and warnings.</summary>
    public string Validate() =>
        string.Join(
            '\n',
            ScenarioLoader
                .Load(
                    "test.yaml",
                    ToYaml([]),
                    new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
                )
                .Problems.Select(problem => problem.Message)
        );

    private string ToYaml(string[] expectations)
    {
        IEnumerable<string> entries = expectations
            .Select(one => one.Split(" @ "))
            .Select(parts => $"{{that: \"{parts[0]}\"{(parts.Length > 1 ? $", during: {parts[1]}" : "")}}}");
        IEnumerable<string> faults = Faults
            .Split(';', StringSplitOptions.RemoveEmptyEntries)
            .Select((fault, number) => $"{{id: f{number}, {fault}}}");
        return $$"""
            scenario: v1
            name: regions
            seed: {{Seed}}
            duration: {{Seconds}}s
            {{ConformanceScenario.ThreeRegions}}
            components: {db: { {{Store}} } }
            workload: [{name: users, target: db, timeout: 2s, {{Clients}}, {{Load}} }]
            faults: [{{string.Join(", ", faults)}}]
            expect: [{{string.Join(", ", entries)}}]
            """;
    }
}
