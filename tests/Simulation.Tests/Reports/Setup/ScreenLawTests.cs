using System.Globalization;
using System.Text.RegularExpressions;
using Simulation.Reports.Designs;
using Simulation.Reports.Runs.Blocks;
using Simulation.Reports.Setup;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Composition.Laws.Physics;

namespace Simulation.Tests.Reports.Setup;

/// <summary>Each statement under Faults agrees with the trace, and Why blames no delay that is too short.</summary>
public sealed class ScreenLawTests
{
    private const string Cut = "at: 6s, inject: partition, groups: ";

    /// <summary>The last fault of each entry is the described one.</summary>
    private static readonly Dictionary<string, string[]> Faults = new()
    {
        ["lose a"] = ["at: 6s, inject: region-outage, region: a"],
        ["lose b"] = ["at: 6s, inject: region-outage, region: b"],
        ["lose c"] = ["at: 6s, inject: region-outage, region: c"],
        ["crash a node"] = ["at: 6s, inject: crash, nodes: [b-1]"],
        ["crash processes"] = ["at: 6s, inject: crash, service: db, replicas: 2"],
        ["cut a"] = [Cut + "[[a], [b, c]], clients: spared"],
        ["cut b"] = [Cut + "[[b], [a, c]]"],
        ["cut twice"] =
        [
            "at: 5.9s, inject: partition, groups: [[a], [c]]",
            Cut + "[[a], [b]], clients: spared",
        ],
    };

    private static readonly Subject[] Subjects =
    [
        .. Subject.All,
        new("vitess/shards", "product: vitess", "shards: 3"),
        new("mongodb/shards", "product: mongodb", "shards: 3"),
        new(
            "patroni/two",
            "product: patroni",
            "primary: a",
            "replicas: [b]",
            "primary-backup: {arbiter: {runs-on: [a, b]}}"
        ),
        Subject.Named("kafka/all") with
        {
            Name = "kafka/one-partition",
            Options = ["kind: message-broker", "partitions: 1", "replicas: 2"],
        },
    ];

    public static TheoryData<string, string> All =>
        [.. from subject in Subjects from fault in Faults.Keys select (subject.Name, fault)];

    [SlowTheory]
    [MemberData(nameof(All))]
    public void The_screen_agrees_with_the_trace(string subject, string fault) => Check(subject, fault);

    [SlowTheory, LandingSample]
    [InlineData("patroni/two", "lose a", "1 of 2 nodes of the failover vote")]
    [InlineData("citus", "lose c", "coordinator's primary")]
    [InlineData("vitess/shards", "crash a node", "router")]
    [InlineData("kafka/all", "cut a", "followers")]
    [InlineData("etcd", "cut twice", "minority")]
    public void A_statement_is_made_and_true(string subject, string fault, string words) =>
        Assert.Contains(Check(subject, fault), sentence =>
            sentence.Contains(words, StringComparison.Ordinal)
        );

    [SlowTheory, Landing]
    [InlineData("lose a", "It hits 1 of 3 replicas, but not the leader")]
    [InlineData("lose b", "It hits the leader")]
    [InlineData("lose b", "It hits 2 of 3 replicas")]
    [InlineData("cut a", "The leader is in the majority")]
    [InlineData("cut b", "The leader is in the minority")]
    [InlineData("cut b", "All is well")]
    public void The_judge_rejects_a_false_statement(string fault, string sentence) =>
        Assert.False(new FaultStatements(Watch("etcd", fault)).IsTrue(sentence));

    /// <summary>The minority has two of five nodes. While one of them is down, its clients reach only the other.</summary>
    [SlowTheory, Landing]
    [InlineData("product: etcd")]
    [InlineData("product: mongodb")]
    [InlineData("kind: kv-store, protocol: raft")]
    public void A_replica_that_crashes_during_a_cut_is_not_counted_as_reachable(string store)
    {
        RunResult run = TestScenario.RunWithNamedModels(
            TestScenario.Load(
                $$"""
                scenario: v1
                name: overlap
                duration: 50s
                topology: {regions: {big: {nodes: [n1, n2, n3]}, small: {nodes: [n4, n5]} } }
                components: {db: { {{store}}, replication: {factor: 5} } }
                workload: [{name: users, target: db, clients: {small: 4}, rate: 20/s, mix: {write: 100%} }]
                faults:
                  - {id: cut, at: 10s, for: 35s, inject: partition, groups: [[big], [small]]}
                  - {id: down, at: 25s, for: 10s, inject: crash, nodes: [n4]}
                """
            )[0]
        );

        int FailedWhileReaching(int replicas) =>
            run
                .Causes.Where(one =>
                    one.Condition?.Text.Contains($"reach {replicas} of 5", StringComparison.Ordinal) == true
                )
                .Sum(one => one.Failed);

        // The clients send 20 requests a second: for 10 s with one replica, and for 25 s with two.
        Assert.InRange(FailedWhileReaching(1), 150, 250);
        Assert.InRange(FailedWhileReaching(2), 430, 570);
    }

    private static FaultWitness Watch(string subject, string fault) =>
        new(
            new PhysicalScenario(Subjects.Single(one => one.Name == subject), Surroundings.OneZone)
            {
                Seconds = 45,
                Load = ["clients: {a: 1, b: 1, c: 1}", "rate: 6/s"],
                Faults = Faults[fault],
            }.ToText()
        );

    private static string[] Check(string subject, string fault)
    {
        FaultWitness seen = Watch(subject, fault);
        string text = FaultRoleText.Of(seen.Run.Faults[^1].Id, [seen.Run]);
        string[] sentences = (text + " ").Split(
            ". ",
            StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries
        );

        Assert.All(sentences, sentence => Assert.True(new FaultStatements(seen).IsTrue(sentence), text));
        Assert.All(DesignReason.Of(new Report([seen.Run])), reason => CheckDelays(reason, seen));
        return sentences;
    }

    /// <summary>The steps of a failover add up, so the delays of one sentence must make up half of the outage.</summary>
    private static void CheckDelays(DesignReason reason, FaultWitness seen)
    {
        string[] clauses = reason.Sentences is [_, var second]
            ? Regex.Split(second, "; |, but (?=clients waited)")
            : [];
        Match[] delays = Array.ConvertAll(clauses, one =>
            Regex.Match(
                one,
                @"(?:over took|it took|only|expired,|monitors for|clients waited) ([\d.]+)(m?s)\b"
            )
        );
        if (delays is [] || !Array.TrueForAll(delays, one => one.Success))
        {
            return;
        }

        double blamed = delays.Sum(one =>
            double.Parse(one.Groups[1].Value, CultureInfo.InvariantCulture)
            / (one.Groups[2].Value == "ms" ? 1000 : 1)
        );
        double[] failed =
        [
            .. seen
                .Run.Workloads[0]
                .History.Operations.Where(one => !one.IsAnswered)
                .Select(one => one.Invoked.TotalSeconds),
        ];
        double outage = failed is [] ? 0 : failed.Max() - failed.Min();
        Assert.True(2 * blamed >= outage, $"Requests failed for {outage} s. {reason.Text}");
    }
}
