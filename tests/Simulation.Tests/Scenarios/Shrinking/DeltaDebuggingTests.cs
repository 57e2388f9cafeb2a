using CsCheck;
using Simulation.Language.Shrinking;

namespace Simulation.Tests.Scenarios.Shrinking;

public sealed class DeltaDebuggingTests
{
    [Fact]
    public void Minimization_keeps_exactly_the_required_elements() =>
        Gen.Select(Gen.Int[1, 40], Gen.Int[0, 39].HashSet[0, 5])
            .Sample(
                (count, drawn) =>
                {
                    List<int> needed = [.. drawn.Where(one => one < count).Order()];

                    IReadOnlyList<int> minimal = DeltaDebugging.Minimize(
                        [.. Enumerable.Range(0, count)],
                        candidates => First(candidates, list => needed.All(list.Contains))
                    );

                    Assert.Equal(needed, minimal);
                }
            );

    [Fact]
    public void The_result_is_1_minimal_for_a_non_monotonic_predicate()
    {
        static bool Fails(IReadOnlyList<int> list) => list.Sum() % 7 == 2;
        List<int> whole = [.. Enumerable.Range(1, 16), 6];

        IReadOnlyList<int> minimal = DeltaDebugging.Minimize(whole, candidates => First(candidates, Fails));

        Assert.True(Fails(whole));
        Assert.True(Fails(minimal));
        Assert.DoesNotContain(Enumerable.Range(0, minimal.Count), left =>
            Fails([.. minimal.Where((_, index) => index != left)])
        );
    }

    [Fact]
    public void A_list_that_is_already_minimal_is_unchanged()
    {
        List<int> whole = [3, 1, 2];

        IReadOnlyList<int> minimal = DeltaDebugging.Minimize(whole, _ => -1);

        Assert.Equal(whole, minimal);
    }

    private static int First(
        IReadOnlyList<IReadOnlyList<int>> candidates,
        Predicate<IReadOnlyList<int>> fails
    ) => candidates.ToList().FindIndex(fails);
}
