using Simulation.Components.Transactions;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>
/// Serializable snapshot isolation on one shard. An anti-dependency leads from a reader to a concurrent transaction
/// that overwrites what it read. Every anomaly has two in a row whose last transaction commits first, so the graph then
/// dooms the middle one (the pivot), or the first if the pivot can no longer abort.
/// </summary>
/// <remarks>Source: Ports and Grittner, "Serializable Snapshot Isolation in PostgreSQL", VLDB 2012.</remarks>
internal sealed class SsiGraph(VersionedKeys keys)
{
    private const long NotYet = long.MaxValue;

    /// <summary>The transactions that have not ended, in the order of their snapshots.</summary>
    private readonly List<Vertex> _open = [];

    /// <summary>The committed transactions that overlap an open one, in commit order.</summary>
    private readonly List<Vertex> _committed = [];

    /// <summary>The counter that orders snapshots, prepares and commits.</summary>
    private long _sequence;

    /// <summary>Adds a transaction that has just taken its snapshot.</summary>
    public void Begin(ActiveTransaction transaction) => _open.Add(new Vertex(transaction, ++_sequence));

    /// <summary>Adds a transaction that an earlier leader prepared. Its reads are lost, so it may be a pivot.</summary>
    public void Resume(ActiveTransaction transaction)
    {
        var vertex = new Vertex(transaction, ++_sequence) { PreparedAt = _sequence };
        vertex.Writers.Add(new Vertex(transaction, 0) { PreparedAt = 0 });
        vertex.Overwritten.AddRange(transaction.Writes.Select(write => new KeyRead(write.Key, 0)));
        _open.Add(vertex);
    }

    /// <summary>Records that a step looks for rows. Returns false if the transaction must abort.</summary>
    public bool TryRead(ActiveTransaction transaction, in TransactionStep step)
    {
        Vertex reader = Find(transaction)!;
        if (step.Function == TransactionFunction.Insert)
        {
            return !reader.IsDoomed;
        }

        var range = KeyRange.Of(step);
        transaction.SnapshotReads.Add(range);
        bool meetsRow =
            step.Function == TransactionFunction.ReadRange || keys.LatestVersion(step.Key).Timestamp > 0;
        foreach (Vertex writer in ConcurrentWith(reader))
        {
            if (writer.Overwritten.Exists(old => range.Contains(old.Key) && reader.Sees(old)))
            {
                meetsRow = true;
                AddEdge(reader, writer);
            }
        }

        // A transaction notices that it is doomed only when it examines a row.
        return !(reader.IsDoomed && meetsRow);
    }

    /// <summary>Records a write under its lock. Returns false if the transaction must abort.</summary>
    public bool TryWrite(ActiveTransaction transaction, string key)
    {
        Vertex writer = Find(transaction)!;
        KeyVersion latest = keys.LatestVersion(key);
        var old = new KeyRead(key, latest.Value.IsNil ? 0 : latest.Timestamp);
        writer.Overwritten.Add(old);
        foreach (Vertex reader in ConcurrentWith(writer))
        {
            if (reader.Sees(old) && reader.Transaction.SnapshotReads.Exists(range => range.Contains(key)))
            {
                AddEdge(reader, writer);
            }
        }

        return !writer.IsDoomed;
    }

    /// <summary>Fixes a transaction's position in the commit order. Returns false if it must abort instead.</summary>
    public bool TryPrepare(ActiveTransaction transaction)
    {
        Vertex last = Find(transaction)!;
        last.PreparedAt = ++_sequence;
        foreach (Vertex pivot in last.Readers)
        {
            if (!last.IsDoomed && pivot.Readers.Exists(first => IsDangerous(first, pivot, last)))
            {
                (pivot.PreparedAt == NotYet ? pivot : last).IsDoomed = true;
            }
        }

        return !last.IsDoomed;
    }

    /// <summary>Ends a transaction, and forgets the commits that no open transaction overlaps.</summary>
    public void End(ActiveTransaction transaction, bool mayHaveCommitted)
    {
        if (Find(transaction) is not { } vertex)
        {
            return;
        }

        _open.Remove(vertex);
        if (
            mayHaveCommitted
            && transaction.Writes.All(write =>
                keys.LatestVersion(write.Key).Operation == transaction.Id.Operation
            )
        )
        {
            vertex.CommittedAt = ++_sequence;
            _committed.Add(vertex);
        }
        else
        {
            vertex.IsDoomed = true;
            vertex.ClearEdges();
        }

        long oldest = _open.Count > 0 ? _open[0].StartedAt : NotYet;
        int count = 0;
        while (count < _committed.Count && _committed[count].CommittedAt < oldest)
        {
            _committed[count++].ClearEdges();
        }

        _committed.RemoveRange(0, count);
    }

    /// <summary>Forgets all transactions when the replica loses leadership.</summary>
    public void Clear()
    {
        _open.Clear();
        _committed.Clear();
    }

    private static void AddEdge(Vertex reader, Vertex writer)
    {
        if (reader.Writers.Contains(writer))
        {
            return;
        }

        reader.Writers.Add(writer);
        writer.Readers.Add(reader);
        if (
            writer.Writers.Exists(last => IsDangerous(reader, writer, last))
            || reader.Readers.Exists(first => IsDangerous(first, reader, writer))
        )
        {
            (writer.PreparedAt == NotYet ? writer : reader).IsDoomed = true;
        }
    }

    /// <summary>Returns whether two consecutive anti-dependencies can be part of a cycle.</summary>
    private static bool IsDangerous(Vertex first, Vertex pivot, Vertex last) =>
        !(first.IsDoomed || pivot.IsDoomed || last.IsDoomed)
        && last.PreparedAt < pivot.CommittedAt
        && last.PreparedAt < (first.IsReadOnly ? first.StartedAt : first.CommittedAt);

    private Vertex? Find(ActiveTransaction transaction) => _open.Find(one => one.Transaction == transaction);

    private IEnumerable<Vertex> ConcurrentWith(Vertex vertex)
    {
        for (
            int index = _committed.Count - 1;
            index >= 0 && _committed[index].CommittedAt > vertex.StartedAt;
            index--
        )
        {
            yield return _committed[index];
        }

        foreach (Vertex other in _open.Where(other => other != vertex))
        {
            yield return other;
        }
    }

    private sealed class Vertex(ActiveTransaction transaction, long startedAt)
    {
        public ActiveTransaction Transaction => transaction;

        public long StartedAt => startedAt;

        public long PreparedAt { get; set; } = NotYet;

        public long CommittedAt { get; set; } = NotYet;

        /// <summary>Whether the transaction has aborted or will abort.</summary>
        public bool IsDoomed { get; set; }

        public bool IsReadOnly => CommittedAt != NotYet && Overwritten.Count == 0;

        /// <summary>The versions that the transaction replaces. An absent row has timestamp 0.</summary>
        public List<KeyRead> Overwritten { get; } = [];

        /// <summary>The transactions that missed this one's writes.</summary>
        public List<Vertex> Readers { get; } = [];

        /// <summary>The transactions whose writes this one missed.</summary>
        public List<Vertex> Writers { get; } = [];

        public bool Sees(KeyRead version) => version.Timestamp <= transaction.SnapshotTimestamp;

        public void ClearEdges()
        {
            Readers.Clear();
            Writers.Clear();
        }
    }
}
