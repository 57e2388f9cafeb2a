using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using static Simulation.Tests.Agreement.RecordedFault;

namespace Simulation.Tests.Agreement;

/// <summary>The settings of a Cassandra recording.</summary>
/// <param name="ReplicationFactor">The number of replicas in each datacenter.</param>
/// <param name="Read">The consistency level of reads.</param>
/// <param name="Write">The consistency level of writes.</param>
/// <param name="Lwt">Whether the writes are lightweight transactions.</param>
/// <param name="Datacenters">Whether each node is a datacenter. Clients a and b are then in the first two.</param>
internal sealed record CassandraSettings(
    int ReplicationFactor,
    string Read,
    string Write,
    bool Lwt,
    bool Datacenters
);

/// <summary>A <see cref="RecordedFault"/>, a clean <c>stop</c>, or a jump of a client's <c>clock</c>.</summary>
/// <param name="Kind">The kind of fault.</param>
/// <param name="At">The start, in seconds from the start of the load.</param>
/// <param name="For">The duration, or null for a permanent fault.</param>
/// <param name="Node">The target node or client. A partition does not need one.</param>
/// <param name="Groups">The sides of a partition, or null.</param>
/// <param name="By">The seconds by which the clock jumps.</param>
internal sealed record CassandraFault(
    string Kind,
    double At,
    double? For = null,
    string? Node = null,
    string[][]? Groups = null,
    double By = 0
);

/// <summary>
/// A recording of three Cassandra nodes with the Java driver. Clients a and b each send eight reads or writes a second
/// to 24 keys. Client a also writes four marker keys at ONE, which b reads at ONE after the faults.
/// </summary>
/// <param name="Settings">The keyspace and the clients' levels.</param>
/// <param name="Faults">The faults, in order.</param>
/// <param name="Duration">The seconds for which the clients run.</param>
/// <param name="Quiet">The time at which the markers are no longer written, and their reads begin.</param>
internal sealed record CassandraRecording(
    CassandraSettings Settings,
    CassandraFault[] Faults,
    int Duration,
    double Quiet
) : DriverRecording<CassandraAnswers>
{
    public override string NoisyAnswer => "converged";

    /// <summary>Each seed names its keys differently, because real clusters differ in where they place them.</summary>
    protected override string ScenarioOf(CassandraAnswers run, ulong seed)
    {
        double start = StartOf(seed);
        (string a, string b) = Settings.Datacenters ? ("d1", "d2") : ("a", "b");
        string main =
            $"keys: {{prefix: k{seed}x, count: 24}}, mix: {{read: 50%, {(Settings.Lwt ? "cas" : "write")}: 50%}}";
        string markers = $"keys: {{prefix: m{seed}x, count: 4}}";
        string Load(string name, string place, int rate, double begins, double ends) =>
            $"name: {name}, target: db, clients: {{{place}: 1}}, timeout: 2s, rate: {rate}/s, arrival: constant, "
            + $"starts: {Time(start + begins)}, lasts: {Time(ends - begins)}";

        return $$$"""
            scenario: v1
            name: recorded
            duration: {{{Time(start + Duration + 3)}}}
            topology: {{{Topology()}}}
            components:
              db:
                product: cassandra
                runs-on: [n1, n2, n3]
                replication_factor: {{{Settings.ReplicationFactor}}}
                read_consistency_level: {{{Settings.Read}}}
                write_consistency_level: {{{Settings.Write}}}
            workload:
              - { {{{Load("a", a, 8, 0, Duration)}}}, {{{main}}} }
              - { {{{Load("b", b, 8, 0.06, Duration)}}}, {{{main}}} }
              - { {{{Load("mark", a, 2, 0, Quiet)}}}, {{{markers}}}, mix: {write: 100%}, writes: {ack: ONE} }
              - { {{{Load(
                "probe",
                b,
                4,
                Quiet,
                Duration
            )}}}, {{{markers}}}, mix: {read: 100%}, reads: {level: ONE} }
            faults: [{{{string.Join(
                ", ",
                Faults.Select((one, index) => ToYaml(one, $"f{index + 1}", start, run))
            )}}}]
            expect: [{that: lost_writes == 0}]
            """;
    }

    protected override CassandraAnswers Simulate(string scenario, ulong seed)
    {
        SimTime start = SimTime.Zero + ((int)Math.Round(1000 * StartOf(seed))).Milliseconds;
        WorkloadOutcome[] workloads = [.. LeanRun.Of(scenario, seed).Workloads];
        return CassandraAnswers.Of(
            this,
            [
                .. workloads.SelectMany(
                    (workload, index) =>
                        workload.History.Operations.Select(operation => CallOf(operation, index % 2, start))
                ),
            ]
        );
    }

    protected override string[] Differences(CassandraAnswers real, CassandraAnswers other, double slack) =>
        real.DifferencesOf(other, slack);

    private static CassandraCall CallOf(Operation operation, int client, SimTime start)
    {
        bool isWrite = operation.Function != Functions.Read;
        Value value = isWrite ? operation.Argument : operation.Result;
        value = operation.Function == Functions.Cas ? value.Items[1] : value;
        return new(
            client,
            isWrite,
            operation.Key!,
            value.IsNil ? null : value.AsNumber,
            (operation.Invoked - start).TotalSeconds,
            (operation.Completed - start)?.TotalSeconds,
            operation.Outcome
        )
        {
            IsMismatch = operation is { Outcome: Outcome.Refused, Error: Functions.CasMismatch },
        };
    }

    private string Topology()
    {
        string[] names = Settings.Datacenters ? ["d1", "d2", "d3"] : ["lab", "a", "b"];
        string regions = Settings.Datacenters
            ? "d1: {nodes: [n1]}, d2: {nodes: [n2]}, d3: {nodes: [n3]}"
            : "lab: {nodes: [n1, n2, n3]}, a: {}, b: {}";
        IEnumerable<string> links = names.SelectMany(
            (name, index) =>
                names[(index + 1)..]
                    .Select(other => $"between: [{name}, {other}]")
                    .Prepend($"within: [{name}]")
        );
        return $"{{regions: {{{regions}}}, "
            + $"links: [{string.Join(", ", links.Select(link => $"{{{link}, latency: 200us}}"))}]}}";
    }

    private string ToYaml(CassandraFault fault, string id, double start, CassandraAnswers run)
    {
        string head = $"id: {id}, at: {Time(start + fault.At)}";
        return fault switch
        {
            { Kind: "clock" } =>
                $"{{{head}, inject: clock-jump, regions: [{fault.Node}], by: {Time(fault.By)}}}",
            { Kind: "stop" } => $"{{{head}, inject: restart, nodes: [{fault.Node}], "
                + $"takes: {Time(fault.For!.Value + run.Startup)}}}",

            // Each client is in the datacenter of its node.
            { Groups: [[_, ..] one, { } other] } when Settings.Datacenters && one.Length + other.Length > 2 =>
                new RecordedFault(
                    fault.Kind,
                    fault.At,
                    fault.For,
                    Groups: [Regions(one), Regions(other)]
                ).ToYaml(id, start, 0),
            _ => new RecordedFault(fault.Kind, fault.At, fault.For, fault.Node, fault.Groups).ToYaml(
                id,
                start,
                fault.Kind == "kill" ? run.Startup : 0
            ),
        };
    }

    private static string[] Regions(string[] machines) =>
        [.. machines.Where(name => name[0] == 'n').Select(node => $"d{node[1]}")];
}
