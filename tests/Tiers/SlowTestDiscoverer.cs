using Xunit.Sdk;
using Xunit.v3;

namespace Simulation.Tiers;

/// <summary>
/// Discovers slow tests only if <c>SIMLAB_TESTS=full</c> is set. With xUnit's <c>Explicit</c> instead, each tier
/// would list and count all tests of the other tier as skipped.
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
        return TestScale.IsFull ? discoverer.Discover(discoveryOptions, testMethod, factAttribute) : new([]);
    }
}
