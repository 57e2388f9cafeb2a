using Simulation.DataTier.Transactions.Shards;
using Simulation.Histories;

namespace Simulation.DataTier.Tests.Transactions;

public sealed class LiveKeyIndexTests
{
    private static readonly KeyRange Rows = new("row/", "row0");

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_range_read_visits_only_live_rows_and_rows_deleted_after_its_snapshot(bool isRestored)
    {
        var keys = new VersionedKeys();
        Assert.Empty(keys.Index.KeysIn(Rows, 0));
        foreach (string key in (string[])["row/a", "row/b", "row/c", "row/d", "state"])
        {
            keys.Add(key, new KeyVersion(1, Value.Of(1L), 0));
        }

        keys.Add("row/d", new KeyVersion(2, Value.Nil, 1));
        keys.Add("row/c", new KeyVersion(3, Value.Nil, 2));
        keys.Add("row/a", new KeyVersion(4, Value.Nil, 3));
        keys.Add("row/c", new KeyVersion(5, Value.Of(2L), 4));
        if (isRestored)
        {
            keys.Restore(keys.ToArray());
        }

        Assert.Equal(["row/b", "row/c"], keys.Index.KeysIn(Rows, deletedAfter: 4));
        Assert.Equal(["row/a", "row/b", "row/c"], keys.Index.KeysIn(Rows, deletedAfter: 2));
    }

    [Fact]
    public void A_row_that_is_inserted_and_deleted_after_a_read_changes_its_range()
    {
        var index = new LiveKeyIndex();
        index.Add("row/old", new KeyVersion(1, Value.Nil, 0));
        int countAtRead = index.DeletionCount;
        index.Add("other", new KeyVersion(2, Value.Nil, 1));
        Assert.False(index.HasDeletionSince(countAtRead, Rows));

        index.Add("row/new", new KeyVersion(3, Value.Of(1L), 2));
        index.Add("row/new", new KeyVersion(4, Value.Nil, 3));

        Assert.True(index.HasDeletionSince(countAtRead, Rows));
    }
}
