using Xunit.v3;

namespace Simulation.Tiers;

/// <summary>Scales the iteration counts of property tests to the tier that is running.</summary>
internal static class TestScale
{
    /// <summary>Whether <c>SIMLAB_TESTS=full</c> is set, as it is for the slow tier.</summary>
    public static bool IsFull { get; } = Environment.GetEnvironmentVariable("SIMLAB_TESTS") == "full";

    /// <summary>Whether <c>SIMLAB_TESTS=landing</c> is set, as it is for the landing check.</summary>
    public static bool IsLanding { get; } = Environment.GetEnvironmentVariable("SIMLAB_TESTS") == "landing";

    /// <summary>The trait that <c>--filter-trait tier=slow</c> selects.</summary>
    public static KeyValuePair<string, string> SlowTrait { get; } = new("tier", "slow");

    /// <summary>Returns <paramref name="full"/> in the slow tier, and otherwise a tenth of it, rounded up.</summary>
    /// <exception cref="InvalidOperationException">The slow tier would never run the calling test.</exception>
    public static int Iterations(int full)
    {
        if (
            TestContext.Current.TestMethod is IXunitTestMethod method
            && method.FactAttributes.Any(fact => fact.GetType().Namespace != typeof(TestScale).Namespace)
        )
        {
            throw new InvalidOperationException(
                $"mark {method.MethodName} [ScaledFact] or [ScaledTheory], so that the slow tier runs all iterations"
            );
        }

        return IsFull ? full : (full + 9) / 10;
    }

    /// <summary>
    /// Asserts that randomly generated cases covered an outcome often enough. Only the slow tier checks this,
    /// because a tenth of the cases would miss a rare outcome by chance.
    /// </summary>
    public static void AssertEnoughCases(bool isEnough, string message = "too few cases had this outcome") =>
        Assert.True(isEnough || !IsFull, message);
}
