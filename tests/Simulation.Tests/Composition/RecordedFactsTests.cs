using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Composition;

/// <summary>Verdicts and causes rest on what a fault hit, who owns a process and the class of an error.</summary>
public sealed class RecordedFactsTests
{
    private const string Store = """
        scenario: v1
        name: facts
        duration: 6s
        topology: {regions: {EU - West: {nodes: [n1, n2]}, US | East: {nodes: [n3]}}}
        components:
          db: {kind: kv-store, protocol: raft}
        workload: [{name: users, target: db, rate: 5/s}]

        """;

    [Fact]
    public void A_gap_of_the_model_is_met_in_a_region_with_a_space() =>
        Assert.Equal(Judgement.Unknown, Assert.Single(Run(Read("region-with-space")).Expectations).Judgement);

    [Fact]
    public void A_crash_of_nodes_with_a_space_is_the_cause() =>
        Assert.Equal("down", Run(Read("nodes-with-space")).Causes[0].Fault);

    [Theory]
    [InlineData("orders.db")]
    [InlineData("orders@eu")]
    [InlineData("orders.7")]
    public void A_lost_majority_is_explained_for_any_name(string name)
    {
        RunResult run = Run(Read("component-with-dot").MustReplace("orders.db", name));

        Assert.Equal(
            $"{name}: it could not elect a leader with 2 of 3 nodes down at once",
            Assert.Single(run.Mechanisms, one => one.Name == "lost-majority").Text
        );
    }

    [Theory]
    [InlineData(
        "partition, groups: [[EU - West], [US | East]]",
        "one-way partition from US | East to EU - West"
    )]
    [InlineData("blackhole, link: [EU - West, US | East]", "one-way blackhole from US | East to EU - West")]
    public void A_one_way_fault_names_sides_that_contain_separators(string fault, string expected)
    {
        RunResult run = Run(Store + $"faults: [{{id: f, at: 3s, direction: to, inject: {fault}}}]");

        Assert.Equal(expected, FaultText.KindAndTarget(run, run.Faults[0]));
    }

    [Fact]
    public void Each_activation_records_the_leader_that_it_hit()
    {
        RunResult run = Run(
            Store.MustReplace("6s", "20s")
                + "faults: [{id: f, at: 6s, for: 6s, every: 8s, inject: crash, roles: [leader]}]"
        );

        Assert.Equal(
            run.Faults[0]
                .Activations.Select(active =>
                    run.Happened.Last(one => one.Name == "leader-elected" && one.Time < active.Start).Node
                ),
            run.Faults[0].Hits.Select(hit => Assert.Single(hit.Nodes))
        );
        Assert.NotEqual(run.Faults[0].Hits[0].Nodes, run.Faults[0].Hits[1].Nodes);
    }

    // A request takes 5 ms, and sending a write to two followers adds 1 ms. So one thread serves 167 to 200 a second.
    [Fact]
    public void An_overloaded_cpu_gets_its_offered_load_and_capacity()
    {
        RunResult run = Run(
            """
            scenario: v1
            name: cpu
            duration: 6s
            topology: {regions: {eu: {nodes: [n1, n2, n3]}}}
            components:
              db: {kind: kv-store, protocol: raft, cpu: {read: 5ms, write: 5ms, threads: 1}}
            workload: [{name: users, target: db, rate: 400/s, clients: 200}]
            """
        );

        OverloadOutcome overload = Assert.IsType<OverloadOutcome>(run.Causes[0].Overload);
        Assert.InRange(overload.Offered, 360, 440);
        Assert.InRange(overload.Capacity, 167, 200);
    }

    [Theory]
    [InlineData("orders: the service is overloaded")]
    [InlineData("Order Service: eu: the service is overloaded")]
    public void An_error_keeps_its_class_behind_a_gateway(string error) =>
        Assert.Equal(new("queue full", ErrorClass.Overload), FailureReason.Of(error));

    private static string Read(string name) =>
        File.ReadAllText(Repository.PathOf("tests", "data", "names", name + ".yaml"));

    private static RunResult Run(string text) => TestScenario.RunWithNamedModels(TestScenario.Load(text)[0]);
}
