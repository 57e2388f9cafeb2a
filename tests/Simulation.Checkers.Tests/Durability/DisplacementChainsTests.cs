using Simulation.Checkers.Durability;
using Simulation.Histories;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Tests.Durability;

/// <summary>Compares the chains with a search that applies the definition to each write separately.</summary>
public sealed class DisplacementChainsTests
{
    private const int WriteCount = 8;

    [Fact]
    public void Fates_match_an_exhaustive_search_of_random_displacements()
    {
        HashSet<WriteFate> seen = [];
        for (ulong seed = 1; seed <= 1_000; seed++)
        {
            var random = new RandomStream(seed);
            Write[] writes = [.. Enumerable.Range(0, WriteCount).Select(_ => RandomWrite(random))];
            ConflictEntry[] choices = [.. Enumerable.Range(0, 14).Select(_ => RandomChoice(random, writes))];
            ConflictEntry[] entries =
            [
                .. writes.SelectMany(EntriesOf).Concat(choices).OrderBy(one => one.Time),
            ];
            ConflictLog log = [.. entries];
            int survivor = random.NextBelow(WriteCount);

            var chains = new DisplacementChains(log, [], [survivor], write => write);

            for (int write = 0; write < WriteCount; write++)
            {
                WriteFate expected = Search(write, survivor, writes, entries);
                Assert.Equal((seed, write, expected), (seed, write, chains.FateOf(write)));
                seen.Add(expected);
            }
        }

        Assert.Equal(Enum.GetValues<WriteFate>(), seen.Order());
    }

    [Fact]
    public void One_conflict_overwrites_all_earlier_writes_of_a_spilled_chain()
    {
        const int Count = 300_000;
        const int FirstKept = 1_234;
        ConflictLog log = [];
        for (int write = 0; write < Count; write++)
        {
            ConflictEvent what =
                write == FirstKept ? ConflictEvent.WonInBackground : ConflictEvent.WonInRequest;
            log.Add(new(new SimTime(write), what, write, write - 1));
        }

        var chains = new DisplacementChains(log, [], [Count - 1], write => write);

        Assert.Equal(
            [new(WriteFate.Overwritten, FirstKept), new(WriteFate.Kept, Count - FirstKept)],
            Enumerable.Range(0, Count).CountBy(chains.FateOf).ToList()
        );
    }

    [Theory]
    [InlineData(5, WriteFate.Misordered)]
    [InlineData(15, WriteFate.Kept)]
    internal void A_write_that_timed_out_may_beat_only_writes_that_were_sent_earlier(
        int timeout,
        WriteFate fate
    )
    {
        ConflictLog log =
        [
            new(new(1), ConflictEvent.Received, 0, Applied.Nothing),
            new(new(10), ConflictEvent.Received, 1, Applied.Nothing),
            new(new(11), ConflictEvent.WonInRequest, 0, 1),
            new(new(12), ConflictEvent.Acknowledged, 1, Applied.Nothing),
        ];

        var chains = new DisplacementChains(log, [(0, new(0)), (0, new(timeout))], [0], write => write);

        Assert.Equal(fate, chains.FateOf(1));
    }

    [Theory]
    [InlineData(ConflictEntry.AllReplicas, ConflictEntry.AllReplicas, false, WriteFate.Kept)]
    [InlineData(ConflictEntry.AllReplicas, ConflictEntry.AllReplicas, true, WriteFate.Kept)]
    [InlineData(ConflictEntry.AllReplicas, ConflictEntry.NoReplicas, true, WriteFate.Overwritten)]
    [InlineData(ConflictEntry.NoReplicas, ConflictEntry.AllReplicas, true, WriteFate.Overwritten)]
    [InlineData(ConflictEntry.NoReplicas, ConflictEntry.NoReplicas, false, WriteFate.Overwritten)]
    [InlineData(2, 2, false, WriteFate.Kept)]
    [InlineData(2, 2, true, WriteFate.Overwritten)]
    [InlineData(2, 3, false, WriteFate.Overwritten)]
    internal void A_repair_orders_writes_only_if_their_quorums_intersect(
        short first,
        short second,
        bool isSecondAcknowledged,
        WriteFate fate
    )
    {
        ConflictLog log =
        [
            new(new(1), ConflictEvent.Received, 0, Applied.Nothing) { MajorityOf = first },
            new(new(2), ConflictEvent.Acknowledged, 0, Applied.Nothing),
            new(new(3), ConflictEvent.Received, 1, Applied.Nothing) { MajorityOf = second },
            new(new(4), ConflictEvent.Acknowledged, isSecondAcknowledged ? 1 : 2, Applied.Nothing),
            new(new(5), ConflictEvent.WonInBackground, 1, 0),
        ];

        Assert.Equal(fate, new DisplacementChains(log, [], [1], write => write).FateOf(0));
    }

    /// <summary>Write 1 loses to write 0, and a repair later compares it with the surviving write 2.</summary>
    [Theory]
    [InlineData(ConflictEntry.AllReplicas, 4, WriteFate.Kept)]
    [InlineData(ConflictEntry.AllReplicas, 2, WriteFate.Overwritten)]
    [InlineData(ConflictEntry.NoReplicas, 4, WriteFate.Overwritten)]
    internal void A_repair_does_not_hide_an_earlier_loss(short rival, int rivalAcknowledged, WriteFate fate)
    {
        ConflictEntry[] entries =
        [
            new(new(1), ConflictEvent.Received, 0, Applied.Nothing) { MajorityOf = rival },
            new(new(rivalAcknowledged), ConflictEvent.Acknowledged, 0, Applied.Nothing),
            new(new(3), ConflictEvent.Received, 1, Applied.Nothing)
            {
                MajorityOf = ConflictEntry.AllReplicas,
            },
            new(new(5), ConflictEvent.Acknowledged, 1, Applied.Nothing),
            new(new(6), ConflictEvent.WonInBackground, 0, 1),
            new(new(7), ConflictEvent.Received, 2, Applied.Nothing)
            {
                MajorityOf = ConflictEntry.AllReplicas,
            },
            new(new(8), ConflictEvent.WonInBackground, 2, 1),
        ];
        ConflictLog log = [.. entries.OrderBy(one => one.Time)];

        Assert.Equal(fate, new DisplacementChains(log, [], [2], write => write).FateOf(1));
    }

    [Fact]
    public void A_long_log_returns_its_entries_unchanged()
    {
        ConflictEvent[] events = Enum.GetValues<ConflictEvent>();
        ConflictEntry[] entries =
        [
            .. Enumerable
                .Range(0, 100_000)
                .Select(write => new ConflictEntry(
                    new(write),
                    events[write % events.Length],
                    write,
                    write - 1
                )
                {
                    MajorityOf = (short)(write % 301),
                }),
        ];
        ConflictLog log = [.. entries];

        Assert.True(entries.SequenceEqual(log));
    }

    private static WriteFate Search(int write, int survivor, Write[] writes, ConflictEntry[] entries)
    {
        bool Reaches(int from, HashSet<int> visited, Func<ConflictEntry, bool> isUsable) =>
            from == survivor
            || (
                visited.Add(from)
                && entries.Any(one =>
                    one.Displaced == from && isUsable(one) && Reaches(one.Write, visited, isUsable)
                )
            );
        bool IsTimely(ConflictEntry one) => writes[one.Write].Acknowledged >= writes[write].Sent;
        bool IsOrdered(ConflictEntry one) =>
            writes[one.Write].Read is { } read
                ? read == one.Displaced
                : one.Event == ConflictEvent.WonInRequest
                    && (
                        one.Time <= writes[one.Write].Acknowledged
                        || one.Time <= writes[one.Displaced].Acknowledged
                    );
        return Reaches(write, [], one => IsTimely(one) && IsOrdered(one)) ? WriteFate.Kept
            : Reaches(write, [], IsTimely) ? WriteFate.Overwritten
            : Reaches(write, [], _ => true) ? WriteFate.Misordered
            : WriteFate.Erased;
    }

    private static Write RandomWrite(RandomStream random)
    {
        int sent = random.NextBelow(20);
        return new(
            new(sent),
            new(sent + random.NextBelow(10)),
            random.NextBelow(4) == 0 ? random.NextBelow(WriteCount) : null
        );
    }

    private static ConflictEntry RandomChoice(RandomStream random, Write[] writes)
    {
        (int winner, int loser) = (random.NextBelow(WriteCount), random.NextBelow(WriteCount));
        long time =
            Math.Max(writes[winner].Sent.Nanoseconds, writes[loser].Sent.Nanoseconds) + random.NextBelow(8);
        return new(
            new SimTime(time),
            random.NextBelow(3) == 0 ? ConflictEvent.WonInBackground : ConflictEvent.WonInRequest,
            winner,
            loser
        );
    }

    private static IEnumerable<ConflictEntry> EntriesOf(Write write, int index) =>
        [
            new(
                write.Sent,
                write.Read is null ? ConflictEvent.Received : ConflictEvent.Derived,
                index,
                write.Read ?? Applied.Nothing
            ),
            new(write.Acknowledged, ConflictEvent.Acknowledged, index, Applied.Nothing),
        ];

    private sealed record Write(SimTime Sent, SimTime Acknowledged, int? Read);
}
