using System.Text.Json;
using System.Text.Json.Nodes;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Tests.Agreement;

/// <summary>A recording of a replicated database, whose registers three clients read and write.</summary>
/// <param name="Database">The product that the scenario names.</param>
/// <param name="Data">The servers. The first leads at the start.</param>
/// <param name="Settings">The product's settings, by the vendor's names.</param>
/// <param name="Reads">The workload's <c>reads</c>.</param>
/// <param name="Faults">The schedule. Client <c>cN</c> is in the zone of server <c>nN</c>.</param>
/// <param name="Duration">The seconds for which the clients run.</param>
internal sealed record ReaderRecording(
    string Database,
    string[] Data,
    JsonObject Settings,
    JsonObject Reads,
    RecordedFault[] Faults,
    int Duration
) : Recording<ReaderRun, ReaderAnswers>
{
    public const int Clients = 3;

    private const int StartSeconds = DatabaseScenario.StartSeconds;

    /// <summary>The models that every real run violates.</summary>
    public IEnumerable<string> RepeatedViolations =>
        Real.Length < 2
            ? []
            : Real.Select(run => AnswersOf(run).Violated.AsEnumerable()).Aggregate(Enumerable.Intersect);

    /// <summary>
    /// Whether the servers are outside the clients' zones, so that no replica is nearer than another.
    /// </summary>
    private bool IsCluster => Database == "redis-cluster";

    /// <summary>The models that the first five seeds violate if the scenario leaves out <c>roam</c>.</summary>
    public IEnumerable<string> ViolationsWithDefaultClients =>
        Enumerable
            .Range(1, StaysWithOneServer ? 5 : 0)
            .SelectMany(seed => Simulate(Scenario.MustReplace("roam: 0%", ""), (ulong)seed).Violated);

    /// <summary>Whether the recorder's own client was used where the vendor's driver draws a server.</summary>
    private bool StaysWithOneServer =>
        Database == "mongodb" && !Name.Contains("-driver-", StringComparison.Ordinal);

    protected override string ScenarioOf(ReaderRun run)
    {
        JsonObject store = Settings.DeepClone().AsObject();
        store["product"] = Database;
        if (store.ContainsKey("appendfsync"))
        {
            // The recorder's crash keeps unsynced writes.
            store["appendfsync"] = "always";
        }

        string topology = "{regions: {lab: {zones: [c1, c2, c3], nodes: [n1, n2, n3]}}}";
        if (IsCluster)
        {
            store["partition"] = new JsonObject
            {
                ["by"] = "range",
                ["split-at"] = new JsonArray("k1", "k2"),
            };
            store["runs-on"] = JsonSerializer.SerializeToNode(Data);
            topology =
                $"{{regions: {{lab: {{nodes: {JsonSerializer.Serialize(Data)}}}, c1: {{}}, c2: {{}}, c3: {{}}}}, "
                + "links: [{within: [lab], latency: 200us}, {between: [lab, c1], latency: 200us}, "
                + "{between: [lab, c2], latency: 200us}, {between: [lab, c3], latency: 200us}]}";
        }

        IEnumerable<string> faults = Faults.Select(
            (fault, index) => WithZones(fault).ToYaml($"f{index + 1}", StartSeconds, run.Startup[index])
        );
        return $$"""
            scenario: v1
            name: recorded
            warmup: {{StartSeconds}}s
            duration: {{StartSeconds + Duration}}s
            topology: {{topology}}
            components:
              db: {{store.ToJsonString()}}
            workload:
              - name: users
                target: db
                clients: {c1: 1, c2: 1, c3: 1}
                starts: {{StartSeconds}}s
                think: 100ms
                timeout: 500ms
                mix: {read: 70%, write: 30%}
                keys: {count: 3}
                reads: {{Reads.ToJsonString()}}
                {{(StaysWithOneServer ? "roam: 0%" : "")}}
            faults: [{{string.Join(", ", DatabaseScenario.WithFirstLeader(Database, faults))}}]
            expect: [{that: lost_writes == 0}]
            """;
    }

    protected override ReaderAnswers AnswersOf(ReaderRun run) =>
        ReaderAnswers.Of(
            this,
            RegisterCall.Of(run.Operations),
            run.Lost is { } lost ? write => lost.Contains(write.Value) : null
        );

    protected override ReaderAnswers Simulate(string scenario, ulong seed)
    {
        WorkloadOutcome users = LeanRun.Of(scenario, seed).Workloads[0];
        List<string> clients = [.. users.ClientOfProcess.Select(one => one.Node).Distinct().Order()];
        RegisterCall CallOf(Operation operation) =>
            RegisterCall.Of(
                operation,
                clients.IndexOf(users.ClientOf(operation)!.Value.Node),
                SimTime.Zero + StartSeconds.Seconds
            );
        HashSet<RegisterCall> lost = [.. users.LostWrites.Select(CallOf)];
        return ReaderAnswers.Of(this, [.. users.Whole.Operations.Select(CallOf)], lost.Contains);
    }

    protected override string[] Differences(ReaderAnswers real, ReaderAnswers other) =>
        real.DifferencesOf(other);

    /// <summary>Leaves out the servers of a partition between zones, because each zone includes its server.</summary>
    private RecordedFault WithZones(RecordedFault fault) =>
        !IsCluster && fault.Groups is { } groups && groups[0].Except(Data).Any()
            ? fault with
            {
                Groups = [.. groups.Select(group => group.Except(Data).ToArray())],
            }
            : fault;
}

/// <summary>What the clients of a schedule saw on real servers.</summary>
/// <param name="Version">The servers' version.</param>
/// <param name="Late">The longest delay of a step of the recorder, in seconds.</param>
/// <param name="Startup">For each fault, the seconds that its restarted servers took to start.</param>
/// <param name="Lost">The values of the lost acknowledged writes, or null if they are unknown.</param>
/// <param name="Operations">The rows of <c>Operation</c> in <c>tests/Agreement/schedules.py</c>.</param>
internal sealed record ReaderRun(
    string Version,
    double Late,
    double[] Startup,
    long[]? Lost,
    int[][] Operations
) : IRealRun;
