using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Platform.Tests.Pipelines;

public sealed class PipelineSwarmTests
{
    [SlowTheory]
    [InlineData("11")] // Checkpoints time out while a reader's clock is wrong.
    [InlineData("56")] // A metadata request is lost while former leaders keep rejecting writes.
    [InlineData("189")] // The store's leader is a member that joined after its callers started.
    [InlineData("878")] // Pods are deleted while the scheduler has capacity reserved for them.
    public void Pipelines_recover_from_rare_fault_combinations(string seed)
    {
        string text = File.ReadAllText(Repository.PathOf("scenarios", "swarm-of-pipelines.yaml"))
            .MustReplace("[1, 2, 3, 4]", $"[{seed}]")
            .MustReplace("version: 2", "version: 1");

        RunResult run = TestScenario.Run(TestScenario.Load(text).Single());

        Assert.Equal("", FaultScenario.UnmetExpectations(run));
    }
}
