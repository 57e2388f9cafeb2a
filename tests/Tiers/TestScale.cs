using System.Globalization;
using Xunit.Sdk;

namespace Simulation.Tiers;

/// <summary>
/// Gives generated tests their seeds and their number of cases. <c>SIMLAB_TESTS</c> names the check that is running,
/// and <c>SIMLAB_SEEDS</c> is a first seed such as <c>5001</c> or a range such as <c>1-2000</c>.
/// </summary>
internal static class TestScale
{
    private static readonly string Check = ReadCheck();
    private static readonly int[] ChosenSeeds = ReadSeeds();

    /// <summary>Whether the landing check is running.</summary>
    public static bool IsLanding => Check == "landing";

    /// <summary>Whether the slow tier is running, as it is in <c>full</c>, <c>soak</c> and <c>outside</c>.</summary>
    public static bool IsFull => Check is "full" or "soak" or "outside";

    /// <summary>Whether the comparisons with other software are running.</summary>
    public static bool IsOutside => Check == "outside";

    /// <summary>The seed that generators start from. It is 1 unless <c>SIMLAB_SEEDS</c> is set.</summary>
    public static int FirstSeed => ChosenSeeds is [var first, ..] ? first : 1;

    /// <summary>The trait that <c>--filter-trait tier=slow</c> selects.</summary>
    public static KeyValuePair<string, string> SlowTrait { get; } = new("tier", "slow");

    /// <summary>
    /// Returns the number of random cases to try: <paramref name="soakCount"/> in <c>soak</c>, and otherwise a tenth of
    /// it, rounded up. A range in <c>SIMLAB_SEEDS</c> overrides both.
    /// </summary>
    /// <exception cref="InvalidOperationException"><c>soak</c> would never run the calling test.</exception>
    public static int Iterations(int soakCount) => CountOf(Check == "soak" ? soakCount : Tenth(soakCount));

    /// <summary>Returns as many consecutive seeds as <see cref="Iterations"/> gives.</summary>
    public static int[] Seeds(int soakCount) => [.. Enumerable.Range(FirstSeed, Iterations(soakCount))];

    /// <summary>
    /// Returns how many members of an enumeration to test, such as the pairs of a caller and a target: all of them in
    /// the slow tier, and otherwise a tenth.
    /// </summary>
    public static int Members(int count) => IsFull ? count : Tenth(count);

    /// <summary>
    /// Returns seeds that are not reduced in the slow tier, because they go through an enumeration or because a tenth of
    /// them would test too little.
    /// </summary>
    public static int[] MemberSeeds(int count) => [.. Enumerable.Range(FirstSeed, CountOf(Members(count)))];

    /// <summary>
    /// Asserts that randomly generated cases covered an outcome often enough. Only <c>soak</c> checks this, because a
    /// tenth of the cases would miss a rare outcome by chance.
    /// </summary>
    public static void AssertEnoughCases(bool isEnough, string message = "too few cases had this outcome") =>
        Assert.True(isEnough || Check != "soak" || ChosenSeeds is [_, _], message);

    private static int Tenth(int count) => (count + 9) / 10;

    private static int CountOf(int defaultCount)
    {
        if (
            TestContext.Current.TestMethod is ITestMethod method
            && !MarkAttribute.IsOn(method, GeneratorAttribute.Name)
        )
        {
            throw new InvalidOperationException(
                $"mark {method.MethodName} [Generator], [ScaledFact] or [ScaledTheory], so that soak runs all its cases"
            );
        }

        return ChosenSeeds is [var first, var last] ? last - first + 1 : defaultCount;
    }

    private static string ReadCheck()
    {
        string check = Environment.GetEnvironmentVariable("SIMLAB_TESTS") ?? "";
        return check is "" or "landing" or "full" or "soak" or "outside"
            ? check
            : throw new InvalidOperationException(
                $"SIMLAB_TESTS is '{check}'; set it to landing, full, soak or outside"
            );
    }

    private static int[] ReadSeeds()
    {
        string text = Environment.GetEnvironmentVariable("SIMLAB_SEEDS") ?? "";
        int[] ends = Array.ConvertAll(text.Length == 0 ? [] : text.Split('-'), end =>
            int.TryParse(end, CultureInfo.InvariantCulture, out int seed) ? seed : 0
        );
        return ends is [] or [> 0] || (ends is [> 0, _] && ends[0] <= ends[1])
            ? ends
            : throw new InvalidOperationException(
                $"SIMLAB_SEEDS is '{text}'; set it to a first seed such as 5001, or a range such as 1-2000"
            );
    }
}
