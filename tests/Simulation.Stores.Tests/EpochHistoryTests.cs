using CsCheck;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Stores.Tests;

public sealed class EpochHistoryTests
{
    [Fact]
    public void Common_prefix_ends_where_the_logs_diverge() =>
        Gen.Select(Gen.Int[0, 6].Array[0, 5], Gen.Int[0, 6].Array[0, 5], Gen.Int[0, 6].Array[0, 5])
            .Sample(
                (shared, own, other) =>
                {
                    // Each epoch has one primary, so the epochs unique to one log are odd and those of the
                    // other are even.
                    long[] one = [.. Log(shared, 0, 1), .. Log(own, 10, 2)];
                    long[] two = [.. Log(shared, 0, 1), .. Log(other, 11, 2)];

                    long common = HistoryOf(one)
                        .CommonPrefix(one.Length, HistoryOf(two).ToArray(), two.Length);

                    long expected = one.Zip(two).TakeWhile(pair => pair.First == pair.Second).Count();
                    Assert.Equal(expected, common);
                }
            );

    [Fact]
    public void Log_that_ends_within_an_epoch_is_entirely_a_common_prefix()
    {
        EpochHistory history = HistoryOf([1, 1, 2, 2, 2]);

        long common = history.CommonPrefix(5, [new EpochStart(1, 0), new EpochStart(2, 2)], 3);

        Assert.Equal(3, common);
    }

    [Fact]
    public void Truncation_removes_later_epochs()
    {
        EpochHistory history = HistoryOf([1, 1, 2, 3]);

        history.TruncateFrom(3);

        Assert.Equal([new EpochStart(1, 0), new EpochStart(2, 2)], history.ToArray());
    }

    private static IEnumerable<long> Log(int[] lengths, int first, int step) =>
        lengths.SelectMany((length, index) => Enumerable.Repeat((long)(first + (index * step)) + 1, length));

    private static EpochHistory HistoryOf(long[] epochs)
    {
        var history = new EpochHistory([]);
        for (int position = 0; position < epochs.Length; position++)
        {
            history.Append(epochs[position], position);
        }

        return history;
    }
}
