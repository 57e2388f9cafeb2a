using Simulation.Kernel.Archives;
using Simulation.Kernel.Randomness;

namespace Simulation.Tests.Kernel.Archives;

public sealed class OrderStatisticTests
{
    [Fact]
    public void Every_place_has_the_value_that_sorting_puts_there()
    {
        var random = new RandomStream(7);
        for (int round = 0; round < 200; round++)
        {
            // Few unlike values make many equal ones, which is where a search goes wrong first.
            long bound = 1 + random.NextBelow(round % 2 == 0 ? 4 : 1_000);
            long[] values = [.. Enumerable.Range(0, 1 + round).Select(_ => random.NextBelow(bound))];
            long[] sorted = [.. values.Order()];

            for (int place = 0; place < values.Length; place++)
            {
                Assert.Equal(sorted[place], OrderStatistic.Select(values, place));
            }

            Assert.Equal(sorted, values.Order());
        }
    }

    [Fact]
    public void So_it_has_among_parts_that_are_sorted()
    {
        long[] choices = [long.MinValue, -3, -2, 0, 1, 5, long.MaxValue];
        var random = new RandomStream(7);
        for (int round = 1; round < 100; round++)
        {
            long[] values =
            [
                .. Enumerable.Range(0, round).Select(_ => choices[random.NextBelow(choices.Length)]),
            ];
            long[][] parts =
            [
                .. values.Chunk(1 + random.NextBelow(20)).Select(part => part.Order().ToArray()),
            ];

            Assert.Equal(values.Order(), values.Select((_, place) => OrderStatistic.Select(parts, place)));
        }
    }

    [Fact]
    public void It_finds_its_place_among_many_sorted_values_too()
    {
        long[] values = [.. Enumerable.Range(0, 200_000).Select(value => (long)value)];

        Assert.Equal(198_000, OrderStatistic.Select(values, 198_000));
        Assert.Equal(100_000, OrderStatistic.Select(values, 100_000));
    }
}
