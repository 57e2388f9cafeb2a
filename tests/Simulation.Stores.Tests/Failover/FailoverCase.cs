using Simulation.Catalogue;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Failover;

/// <summary>A primary-backup store on nodes n1, n2 and so on, under 20 writes a second to distinct keys.</summary>
/// <param name="Settings">The keys under <c>primary-backup</c>.</param>
/// <param name="Nodes">The number of nodes.</param>
internal sealed record FailoverCase(string Settings, int Nodes = 2)
{
    /// <summary>A lease that expires 4 to 6 s after a failure. Its holder steps down after 2 to 4 s.</summary>
    public const string Lease = "arbiter: {by: lease, interval: 2s}, " + LeaseTimers;

    public const string LeaseTimers = Timers + ", step-down-after: 2s";
    public const string Timers = "election-timeout: 4s, election-spread: 1%, resumes-after: 0s";
    public const string Monitors = "arbiter: {by: monitors}, " + Timers;
    public const string Storage =
        "shared-storage: true, arbiter: {by: monitors, location: provider}, " + Timers;
    public const string Transactions =
        "kind: database, isolation: read-committed, replication: {protocol: primary-backup}";

    public string Component { get; init; } = "kind: kv-store, protocol: primary-backup";

    public string Load { get; init; } = "keys: {count: 100000}, mix: {write: 100%}";

    public string OtherRegions { get; init; } = "";

    public string Faults { get; init; } = "";

    public int Seed { get; init; } = 1;

    /// <summary>Runs the scenario for 45 s and asserts that all expectations hold.</summary>
    /// <param name="expectations">Each is a condition, optionally followed by <c>@</c> and a window.</param>
    public RunResult Expect(params string[] expectations)
    {
        string text = ToYaml(expectations);
        RunResult run = TestScenario.RunWithNamedModels(TestScenario.Load(text)[0]);
        string[] broken =
        [
            .. run
                .Expectations.Where(one => one.Judgement != Judgement.Held)
                .Select(one => $"{one.That} was {one.Was}"),
        ];
        Assert.True(broken.Length == 0, $"{string.Join("; ", broken)} in\n{text}");
        return run;
    }

    /// <summary>Returns the messages of all errors and warnings.</summary>
    public string[] Validate() =>
        [
            .. ScenarioLoader
                .Load(
                    "test.yaml",
                    ToYaml(),
                    new LoadOptions { Kinds = LabCatalog.Kinds, ReadFile = _ => null }
                )
                .Problems.Select(problem => problem.Message),
        ];

    private string ToYaml(params string[] expectations)
    {
        IEnumerable<string> entries = expectations
            .Select(one => one.Split(" @ "))
            .Select(parts => $"{{that: \"{parts[0]}\"{(parts.Length > 1 ? $", during: {parts[1]}" : "")}}}");
        IEnumerable<string> faults = Faults
            .Split("{at:")
            .Skip(1)
            .Select((rest, number) => $"{{id: f{number}, at:{rest}");
        return $$"""
            scenario: v1
            name: failover
            seed: {{Seed}}
            duration: 45s
            topology: {regions: {dc: {nodes: [{{string.Join(
                ", ",
                Enumerable.Range(1, Nodes).Select(number => $"n{number}")
            )}}] }{{OtherRegions}} } }
            components: {db: { {{Component}}, primary-backup: { {{Settings}} } } }
            workload: [{name: users, target: db, rate: 20/s, timeout: 500ms, {{Load}} }]
            faults: [{{string.Concat(faults)}}]
            expect: [{{string.Join(", ", entries)}}]
            """;
    }
}

/// <summary>Reads the events of a run.</summary>
internal static class FailoverEvents
{
    /// <summary>Returns the nodes that emitted an event, in order and separated by spaces.</summary>
    public static string NodesOf(this RunResult run, string happening) =>
        string.Join(" ", run.Happened.Where(one => one.Name == happening).Select(one => one.Node));

    /// <summary>Returns the time of the first such event, in seconds.</summary>
    public static double TimeOf(this RunResult run, string happening) =>
        run.Happened.First(one => one.Name == happening).Time.TotalSeconds;
}
