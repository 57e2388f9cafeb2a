using Xunit.Sdk;
using Xunit.v3;

namespace Simulation.Tiers;

/// <summary>
/// Discovers the slow tests of the check that <c>SIMLAB_TESTS</c> names. With xUnit's <c>Explicit</c> instead, each
/// check would count the other checks' tests as skipped.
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
        return IsInCheck(testMethod)
            ? discoverer.Discover(discoveryOptions, testMethod, factAttribute)
            : new([]);
    }

    private static bool IsInCheck(IXunitTestMethod method)
    {
        if (MarkAttribute.IsOn(method, OutsideAttribute.Name))
        {
            return TestScale.IsOutside;
        }

        if (MarkAttribute.IsOn(method, LandingSampleAttribute.Name))
        {
            return TestScale.IsLanding;
        }

        return TestScale.IsFull || (TestScale.IsLanding && MarkAttribute.IsOn(method, LandingAttribute.Name));
    }
}
