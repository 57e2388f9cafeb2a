using CsCheck;
using Simulation.Stores.Quorum;

namespace Simulation.Stores.Tests;

public sealed class VectorClockTests
{
    private static readonly Gen<VectorClock> Clocks = Gen.Select(Gen.Long[0, 3], Gen.Long[1, 3])
        .Array[0, 4]
        .Select(entries =>
            entries.Aggregate(VectorClock.Empty, (clock, entry) => clock.With(entry.Item1, entry.Item2))
        );

    [Fact]
    public void Merge_is_the_least_upper_bound_of_both_clocks() =>
        Gen.Select(Clocks, Clocks)
            .Sample(
                (left, right) =>
                {
                    VectorClock merged = left.Merge(right);

                    foreach (VectorClock part in new[] { left, right })
                    {
                        Assert.True(merged.CompareTo(part) is ClockOrder.After or ClockOrder.Equal);
                    }

                    Assert.Equal(ClockOrder.Equal, merged.CompareTo(right.Merge(left)));
                    Assert.All(merged.Entries, entry =>
                        Assert.Contains(entry, left.Entries.Concat(right.Entries))
                    );
                }
            );

    [Fact]
    public void Comparison_is_antisymmetric() =>
        Gen.Select(Clocks, Clocks)
            .Sample(
                (left, right) =>
                {
                    ClockOrder expected = left.CompareTo(right) switch
                    {
                        ClockOrder.Before => ClockOrder.After,
                        ClockOrder.After => ClockOrder.Before,
                        ClockOrder same => same,
                    };

                    Assert.Equal(expected, right.CompareTo(left));
                }
            );

    [Theory]
    [InlineData(1, 2, 1, 3, ClockOrder.Before)]
    [InlineData(1, 2, 1, 2, ClockOrder.Equal)]
    [InlineData(1, 2, 2, 2, ClockOrder.Concurrent)]
    internal void Clocks_compare_as_before_equal_or_concurrent(
        long actor,
        long count,
        long other,
        long otherCount,
        ClockOrder order
    )
    {
        VectorClock left = VectorClock.Empty.With(actor, count);
        VectorClock right = VectorClock.Empty.With(other, otherCount);

        Assert.Equal(order, left.CompareTo(right));
    }
}
