using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

public sealed class RolePartitionTests
{
    private const string Raft = "kind: kv-store, protocol: raft";
    private const string Minority = "shape: majority-minority, roles: [leader]";

    [Theory]
    [InlineData("dc: {nodes: 7}", Raft, Minority, 3)]
    [InlineData("dc: {nodes: 6}", Raft, Minority, 2)]
    [InlineData("dc: {nodes: 7}", Raft, "shape: halves, roles: [primary]", 3)]
    [InlineData("dc: {nodes: 7}", Raft, "shape: isolate-one, roles: [leader]", 1)]
    [InlineData("dc: {nodes: 7}", Raft, Minority + ", direction: from", 3)]
    [InlineData("dc: {nodes: 9}", Raft + ", replication: {factor: 3}", Minority, 4)]
    [InlineData("us: {nodes: 3}, eu: {nodes: 1}, West Asia: {nodes: 1}", "product: cockroachdb", Minority, 2)]
    [InlineData(
        "dc: {nodes: 9}",
        "kind: database, shards: 3, placement: dedicated",
        Minority + ", shards: [db.1]",
        3
    )]
    public void The_majority_replaces_a_leader_in_the_minority(
        string regions,
        string store,
        string keys,
        int size
    ) => Assert.All(Runs(regions, store, keys), run =>
        {
            Assert.True(HasNewLeader(run));
            Assert.Equal(size, SidesOf(run)[0].Length);
        });

    [Theory]
    [InlineData("shape: majority-minority, roles: [follower]", new[] { 2, 3 })]
    [InlineData("shape: isolate-one, roles: [follower]", new[] { 1, 4 })]
    [InlineData("shape: bridge, roles: [leader]", new[] { 2, 2, 1 })]
    public void A_leader_that_reaches_a_majority_stays(string keys, int[] sizes) =>
        Assert.All(Runs("dc: {nodes: 5}", "product: etcd", keys), run =>
        {
            Assert.False(HasNewLeader(run));
            Assert.Equal(sizes, SidesOf(run).Select(side => side.Length));
        });

    [Fact]
    public void The_primary_of_a_pair_is_cut_off_from_its_standby_and_the_arbiter() =>
        Assert.All(Runs("dc: {nodes: 2}", "product: patroni", Minority, "50s"), run =>
        {
            Assert.True(HasNewLeader(run));
            Assert.Equal(["dc-1"], SidesOf(run)[0]);
        });

    [Fact]
    public void The_fault_is_not_applied_if_no_node_has_the_role() =>
        Assert.All(Runs("dc: {nodes: 3}", "kind: kv-store, protocol: quorum", Minority), run =>
            Assert.NotEqual(FaultStatus.Applied, run.Faults[0].Status)
        );

    [Theory]
    [InlineData("shape: random, roles: [leader]", "use majority-minority")]
    [InlineData("shape: majorities-ring, roles: [leader]", "use majority-minority")]
    [InlineData("shape: leader-and-follower, roles: [leader]", "use majority-minority")]
    [InlineData("shape: halves, roles: [client]", "divides only servers")]
    [InlineData("shape: halves, nodes: [dc-1]", "add 'roles'")]
    [InlineData("groups: [[dc-1], [dc-2]], roles: [leader]", "exactly one of")]
    public void A_combination_without_a_meaning_is_refused(string keys, string message) =>
        Assert.Contains(
            message,
            Assert.Single(TestScenario.Problems(Text("dc: {nodes: 3}", Raft, keys, "20s"))),
            StringComparison.Ordinal
        );

    private static bool HasNewLeader(RunResult run) =>
        run.Happened.Any(one => one.Name is "leader-elected" or "failover" && one.Time > run.Faults[0].Start);

    private static string[][] SidesOf(RunResult run) =>
        [.. run.Faults[0].Hits[0].Sides.Select(side => side.ToArray())];

    private static IEnumerable<RunResult> Runs(
        string regions,
        string store,
        string keys,
        string duration = "20s"
    ) => TestScenario.Load(Text(regions, store, keys, duration)).Select(TestScenario.RunWithNamedModels);

    private static string Text(string regions, string store, string keys, string duration) =>
        $$$"""
            scenario: v1
            name: role-partition
            duration: {{{duration}}}
            matrix: {seed: [1, 2, 3, 4, 5]}
            topology: {regions: { {{{regions}}} }}
            components: {db: { {{{store}}} }}
            workload: [{name: users, target: db, rate: 2/s}]
            faults: [{id: cut, at: 5s, inject: partition, {{{keys}}} }]
            """;
}
