using Simulation.Cli.Lab;
using Simulation.Cli.Validation;

namespace Simulation.Tests.Cli;

/// <summary>The simulated side of <c>validate-real real-kubernetes</c>, which needs no control plane.</summary>
public sealed class KubernetesCheckTests
{
    [Theory]
    [InlineData("rolling update of 10 pods", 8.0, 5.0)]
    [InlineData("rolling update of 3 pods", 3.0, 1.0)]
    [InlineData("drain", 2.0)]
    [InlineData("one node lost", 2.0)]
    [InlineData("one node back in time", 0.0)]
    [InlineData("all nodes lost", 0.0)]
    [InlineData("3 pods in three zones", 2.0)]
    [InlineData("overloaded HPA without behavior", 4.0, 8.0)]
    [InlineData("overloaded HPA with behavior", 5.0, 10.0)]
    public void The_simulation_gives_the_values_of_Kubernetes_1_34_and_the_control_does_not(
        string design,
        params double[] real
    )
    {
        KubernetesCheck check = new(Laboratory.Create());
        KubernetesCase one = KubernetesCase.All.Single(one =>
            one.Design.StartsWith(design, StringComparison.Ordinal)
        );

        Assert.All(check.Simulate(one, isControl: false, seedCount: 3), run =>
            Assert.Equal(real, run[..real.Length])
        );
        Assert.All(check.Simulate(one, isControl: true, seedCount: 3), run =>
            Assert.All(real.Zip(run), pair => Assert.NotEqual(pair.First, pair.Second))
        );
    }
}
