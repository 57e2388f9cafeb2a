using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;
using Simulation.Tests.Cli;

namespace Simulation.Tests.Scenarios.Running;

/// <summary>Tests the modes of MongoDB's model whose single reads cannot use the default level, local.</summary>
public sealed class MongoReadGapTests
{
    private const string Isolation = "product: mongodb, isolation: snapshot-isolation";
    private const string OnRaft = "product: mongodb, protocol: raft";
    private const string InA = "clients: {a: 4}";
    private const string InB = "clients: {b: 4}";
    private const string Secondaries = "clients: 4, reads: {from: replica}";
    private const string Cut = "{id: f, at: 2s, for: 15s, inject: partition, groups: [[a], [b, c]]}";
    private const string Crash = "{id: c, at: 6s, inject: crash, zones: [a], service: db}";
    private const string Lag = "{id: l, at: 2s, for: 8s, inject: replication-lag, roles: [secondary], ";
    private const string AllLag = Lag + "mode: all, add: 3s}";
    private const string OneLags = Lag + "mode: one, add: 100ms}";
    private const string Linearizable = "history(w) is linearizable";

    [Theory]
    [InlineData(Isolation, InA, Cut, Judgement.Unknown)]
    [InlineData(Isolation, InA, Cut + ", " + Crash, Judgement.Unknown)]
    [InlineData(Isolation, InB, AllLag + ", " + Crash, Judgement.Unknown)]
    [InlineData(Isolation + ", shards: 2", InA, Cut, Judgement.Unknown)]
    [InlineData(OnRaft, InA, Cut, Judgement.Unknown)]
    [InlineData(OnRaft, InA, Cut + ", " + Crash, Judgement.Unknown)]
    [InlineData(Isolation, InB, Cut, Judgement.Held)]
    [InlineData(Isolation, InB, Crash, Judgement.Held)]
    [InlineData(Isolation, InB, AllLag, Judgement.Held)]
    [InlineData(OnRaft, InB, Cut, Judgement.Held)]
    [InlineData(OnRaft, InB, Crash, Judgement.Held)]
    [InlineData(OnRaft, InA + ", reads: {level: linearizable}", Cut, Judgement.Held)]
    public void Linearizability_is_unknown_only_if_a_read_could_have_seen_a_rolled_back_write(
        string database,
        string load,
        string faults,
        Judgement expected
    ) => Assert.Equal(expected, Run(database, load, faults, Linearizable).Expectations[0].Judgement);

    [Theory]
    [InlineData("history(w) is monotonic-reads", Judgement.Unknown)]
    [InlineData("history(w) is read-your-writes", Judgement.Held)]
    [InlineData("lost_writes == 0", Judgement.Held)]
    [InlineData("stale_reads == 0", Judgement.Held)]
    public void A_rolled_back_read_bears_only_on_monotonic_reads(string claim, Judgement expected) =>
        Assert.Equal(expected, Run(Isolation, InA, Cut, claim).Expectations[0].Judgement);

    [Theory]
    [InlineData(Secondaries, Judgement.Unknown)]
    [InlineData("clients: 4", Judgement.Held)]
    public void Fresh_reads_from_the_secondaries_on_Raft_are_unknown(string load, Judgement expected) =>
        Assert.Equal(expected, Run(OnRaft, load, "", "stale_reads == 0").Expectations[0].Judgement);

    [Theory]
    [InlineData(Isolation + ", w: 3", true, Judgement.Unknown)]
    [InlineData(Isolation, true, Judgement.Unknown)]
    [InlineData(Isolation + ", w: 1", false, Judgement.Held)]
    [InlineData("product: mongodb", false, Judgement.Held)]
    public void Secondaries_that_wait_for_a_commit_are_reported(
        string database,
        bool warns,
        Judgement expected
    )
    {
        RunResult run = Run(database, Secondaries, OneLags, "stale_reads > 0");

        Assert.Equal(
            warns,
            run.Notes.Any(one => one.Contains("secondaries waited", StringComparison.Ordinal))
        );
        Assert.Equal(expected, run.Expectations[0].Judgement);
    }

    [Theory]
    [InlineData("product: mongodb", InA, true)]
    [InlineData("product: mongodb, shards: 2", InA, true)]
    [InlineData("product: mongodb", "reads: {level: majority}", false)]
    [InlineData(Isolation, InA, false)]
    [InlineData(OnRaft, InA, false)]
    [InlineData("product: patroni", InA, false)]
    public void The_screen_states_the_default_level_where_it_applies(
        string database,
        string load,
        bool states
    )
    {
        string scenario = ToYaml(database, load, "", "availability > 0%").MustReplace("25s", "2s");

        (int exit, string output, string error) = InProcessCli.Run(scenario, "run", "-", "--no-report");

        Assert.True(exit == 0, output + error);
        string words = string.Join(' ', output.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        Assert.Equal(states, words.Contains("read level local", StringComparison.Ordinal));
    }

    private static RunResult Run(string database, string load, string faults, string claim) =>
        TestScenario.RunWithNamedModels(
            TestScenario.Load("scenario: v1\nname: it\n" + ToYaml(database, load, faults, claim)).Single()
        );

    private static string ToYaml(string database, string load, string faults, string claim) =>
        $$"""
            duration: 25s
            topology: {regions: {dc: {zones: [a, b, c]} } }
            components: {db: { {{database}} } }
            workload: [{name: w, target: db, rate: 20/s, keys: {count: 5}, {{load}} }]
            faults: [{{faults}}]
            expect: [{that: {{claim}} }]
            """;
}
