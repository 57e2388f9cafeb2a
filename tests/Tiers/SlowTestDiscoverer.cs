using Xunit.Sdk;
using Xunit.v3;

namespace Simulation.Tiers;

/// <summary>
/// Discovers slow tests if <c>SIMLAB_TESTS=full</c> is set, and those with <see cref="LandingAttribute"/> also if it is
/// <c>landing</c>. With xUnit's <c>Explicit</c> instead, each tier would count the other tier's tests as skipped.
/// </summary>
internal sealed class SlowTestDiscoverer : IXunitTestCaseDiscoverer
{
    public ValueTask<IReadOnlyCollection<IXunitTestCase>> Discover(
        ITestFrameworkDiscoveryOptions discoveryOptions,
        IXunitTestMethod testMethod,
        IFactAttribute factAttribute
    )
    {
        IXunitTestCaseDiscoverer discoverer =
            factAttribute is ITheoryAttribute ? new TheoryDiscoverer() : new FactDiscoverer();
        return TestScale.IsFull || (TestScale.IsLanding && testMethod.Traits.ContainsKey("landing"))
            ? discoverer.Discover(discoveryOptions, testMethod, factAttribute)
            : new([]);
    }
}
