using CsCheck;
using Simulation.Histories;
using Simulation.Stores.MultiLeader;

namespace Simulation.Stores.Tests;

public sealed class LastWriterWinsTests
{
    private static readonly Gen<StampedWrite[]> Writes = Gen.Select(
            Gen.Int[0, 4],
            Gen.Long[0, 6],
            Gen.Int[0, 2],
            Gen.Int[0, 2]
        )
        .Array[0, 30]
        .Select(drawn =>
            drawn
                .Select(
                    (write, index) =>
                        new StampedWrite(
                            $"k{write.Item1}",
                            Value.Of(index),
                            index,
                            new HybridStamp(write.Item2, write.Item3, write.Item4)
                        )
                )
                .ToArray()
        );

    [Fact]
    public void Merge_ignores_delivery_order_and_duplicates() =>
        Gen.Select(Writes, Gen.Int[0, 1_000])
            .Sample(
                (writes, turn) =>
                {
                    var one = new LastWriterWins();
                    var other = new LastWriterWins();

                    Array.ForEach(writes, write => one.Merge(write));
                    foreach (
                        StampedWrite write in writes.Reverse().Concat(writes.Take(turn % (writes.Length + 1)))
                    )
                    {
                        other.Merge(write);
                    }

                    Assert.Equal(one.All, other.All);
                    Assert.Equal(one.ToDigest(), other.ToDigest());
                }
            );

    [Fact]
    public void Digest_identifies_the_bucket_that_differs()
    {
        var one = new LastWriterWins();
        var other = new LastWriterWins();
        var write = new StampedWrite("k1", Value.Of(1), 0, new HybridStamp(1, 0, 0));

        one.Merge(write);

        int part = Assert.Single(one.PartsThatDiffer(other.ToDigest()));
        Assert.Equal([write], one.WritesOf(part));
    }
}
