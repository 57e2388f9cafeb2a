using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Stores.Tests.Cpu;

public sealed class CoordinatorCpuTests
{
    // The update table of Citus's "Scaling Out Data Ingestion", on servers that are 50 times slower.
    [SlowTheory]
    [InlineData(2, 2, 10_200)]
    [InlineData(4, 2, 13_000)]
    [InlineData(8, 2, 12_600)]
    [InlineData(8, 4, 23_900)]
    public void Citus_reaches_its_published_update_rates(int coordinatorCores, int workers, int published)
    {
        const int Slowdown = 50;
        RunResult run = new CpuScenario($"product: citus, shards: {workers}")
        {
            Cpu =
                $"{{read: 1ms, write: {140 * Slowdown}us, route: {200 * Slowdown / coordinatorCores}us, threads: 1, max-wait: 200ms}}",
        }.Run(1.3 * published / Slowdown);

        Assert.Equal(published, CpuScenario.Goodput(run) * Slowdown, 0.12 * published);
    }

    [Fact]
    public void Full_coordinator_is_named_and_replies_to_the_requests_that_it_refuses()
    {
        LoadOutcome load = new CpuScenario("product: citus")
        {
            Cpu = "{read: 1ms, write: 1ms, route: 20ms, threads: 1, max-wait: 200ms}",
        }.Measure(100);

        Assert.Equal("coordinator CPU", load.Resources.MaxBy(one => one.Utilization)!.Kind);
        Assert.Contains("overloaded", load.Workloads[0].TopError, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData(", route: 0s", false)]
    public void Default_cost_is_reported_as_an_assumption(string route, bool isAssumed)
    {
        RunResult run = new CpuScenario("product: citus")
        {
            Cpu = $"{{costs: typical, threads: 1{route}}}",
        }.Run(5);

        Assert.Equal(isAssumed, run.Assumptions.Any(one => one.Id == "route-cpu"));
    }

    [Theory]
    [InlineData("product: vitess")]
    [InlineData("product: etcd")]
    public void Route_is_refused_without_a_single_coordinator(string store) =>
        Assert.Contains(
            TestScenario.Problems(
                new CpuScenario(store) { Cpu = "{costs: typical, route: 1ms, threads: 1}" }.Text()
            ),
            message => message.Contains("single coordinator", StringComparison.Ordinal)
        );
}
