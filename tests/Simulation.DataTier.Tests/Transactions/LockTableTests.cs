using CsCheck;
using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions.Shards;
using Simulation.Histories;

namespace Simulation.DataTier.Tests.Transactions;

public sealed class LockTableTests
{
    private readonly LockTable _locks = new();
    private readonly ActiveTransaction _first = Transaction(1);
    private readonly ActiveTransaction _second = Transaction(2);

    [Fact]
    public void Shared_locks_are_compatible_with_each_other_but_block_exclusive_locks()
    {
        _locks.AcquireShared(_first, "a");
        _locks.AcquireShared(_second, "a");

        Assert.Empty(Shared(_second, "a"));
        Assert.Equal([_second], Exclusive(_first, "a"));
        Assert.Equal([_first], Exclusive(_second, "a"));
    }

    [Fact]
    public void Sole_shared_holder_can_upgrade_its_lock()
    {
        _locks.AcquireShared(_first, "a");

        Assert.Empty(Exclusive(_first, "a"));
    }

    [Fact]
    public void Range_lock_blocks_inserts_into_the_range()
    {
        _locks.AcquireRange(_first, new KeyRange("a", "c"));

        Assert.Equal([_first], Exclusive(_second, "b"));
        Assert.Empty(Exclusive(_second, "d"));
        Assert.Empty(Exclusive(_first, "b"));
    }

    [Fact]
    public void Exclusive_lock_blocks_range_locks_that_cover_its_key()
    {
        _locks.AcquireExclusive(_first, "b");

        var conflicts = new List<ActiveTransaction>();
        _locks.AddConflictsOfRange(_second, new KeyRange("a", "c"), conflicts);

        Assert.Equal([_first], conflicts);
    }

    [Fact]
    public void ReleaseAll_frees_every_lock_of_the_transaction()
    {
        _locks.AcquireShared(_first, "a");
        _locks.AcquireExclusive(_first, "b");
        _locks.AcquireRange(_first, new KeyRange("a", "c"));

        _locks.ReleaseAll(_first);

        Assert.Empty(Exclusive(_second, "a"));
        Assert.Empty(Exclusive(_second, "b"));
        Assert.Null(_locks.WriterOf("b"));
    }

    /// <summary>Compares version lookup with a linear search over all versions.</summary>
    [Fact]
    public void Snapshot_read_returns_the_latest_version_at_or_before_its_timestamp() =>
        Gen.Select(Gen.Int[1, 1_000].Array[1, 30], Gen.Int[0, 40_000])
            .Sample(
                (gaps, stamp) =>
                {
                    var keys = new VersionedKeys();
                    var all = new List<KeyVersion>();
                    long at = 0;
                    foreach (int gap in gaps)
                    {
                        at += gap;
                        all.Add(new KeyVersion(at, Value.Of(at), (int)at));
                        keys.Add("k", all[^1]);
                    }

                    KeyVersion expected = all.LastOrDefault(version => version.Timestamp <= stamp);

                    return keys.VersionAt("k", stamp)!.Value.Timestamp == expected.Timestamp
                        && keys.LatestVersion("k") == all[^1];
                }
            );

    [Fact]
    public void Snapshot_read_fails_if_its_version_was_garbage_collected()
    {
        var keys = new VersionedKeys();
        keys.Add("k", new KeyVersion(1, Value.Of(1), 1));
        keys.Add("k", new KeyVersion(2, Value.Of(2), 2));
        keys.Add("k", new KeyVersion(20_000_000_000, Value.Of(3), 3));

        Assert.Null(keys.VersionAt("k", 1));
        Assert.Equal(Value.Of(2), keys.VersionAt("k", 2)!.Value.Value);
    }

    private static ActiveTransaction Transaction(int number) =>
        new(new TransactionStart(new TransactionId(number, 0, 1), number, 0, false), null!);

    private List<ActiveTransaction> Shared(ActiveTransaction owner, string key)
    {
        var conflicts = new List<ActiveTransaction>();
        _locks.AddConflictsOfShared(owner, key, conflicts);
        return conflicts;
    }

    private List<ActiveTransaction> Exclusive(ActiveTransaction owner, string key)
    {
        var conflicts = new List<ActiveTransaction>();
        _locks.AddConflictsOfExclusive(owner, key, conflicts);
        return conflicts;
    }
}
