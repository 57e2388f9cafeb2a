using Simulation.Testing;

namespace Simulation.Platform.Tests.Pipelines;

public sealed class PipelineSwarmTests
{
    [SlowTheory]
    [InlineData("checkpoints-and-clock", 11)]
    [InlineData("lost-metadata-request", 56)]
    [InlineData("leader-joined-late", 189)]
    [InlineData("reserved-capacity", 878)]
    public void Pipelines_recover_from_rare_fault_combinations(string faults, int seed) =>
        Assert.Equal("", FaultScenario.UnmetExpectations(RareFaults.Run("swarm-of-pipelines", faults, seed)));
}
