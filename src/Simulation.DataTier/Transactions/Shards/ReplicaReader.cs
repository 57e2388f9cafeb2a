using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Transactions;
using Simulation.Histories;
using Simulation.Kernel.Nodes;

namespace Simulation.DataTier.Transactions.Shards;

/// <summary>The state that a read-only transaction sees on a replica.</summary>
/// <param name="History">Identifies the log of a standby, which a restart or a rollback replaces.</param>
internal sealed record ReplicaSnapshot(long Timestamp, (int Incarnation, int RestoreCount) History = default);

/// <summary>A replica's decision on a read.</summary>
/// <param name="Snapshot">The snapshot to read, or null if the replica declines.</param>
/// <param name="IsWrongRole">Whether it declines because of its role, as opposed to its data.</param>
internal readonly record struct SnapshotChoice(ReplicaSnapshot? Snapshot, bool IsWrongRole = false);

/// <summary>Serves reads from a replica's applied state, without locks or any state per transaction.</summary>
/// <param name="truth">Records the versions that were read.</param>
/// <param name="findSnapshot">The replication protocol's rule for a coordinator's read.</param>
internal sealed class ReplicaReader(
    ShardContext self,
    ShardTruth truth,
    Func<ProcessRef, ShardRequest.Execute, SnapshotChoice> findSnapshot
)
{
    private bool _hasServedAsStandby;

    /// <summary>Returns the snapshot for a read, or declines the read and returns null.</summary>
    public ReplicaSnapshot? Admit(ProcessRef source, ShardRequest.Execute read)
    {
        SnapshotChoice choice = self.State.Fences.LacksImport(read.Route)
            ? default
            : findSnapshot(source, read);
        if (choice.Snapshot is null)
        {
            self.Send(source, new ShardReply.Declined(read.Id, self.Shard, read.Index, choice.IsWrongRole));
        }

        return choice.Snapshot;
    }

    /// <summary>Replies to a read that has passed the queue, during which the state may have changed.</summary>
    public void Execute(ProcessRef source, ShardRequest.Execute read)
    {
        if (Admit(source, read) is not { } snapshot || !FenceGuard.Admit(self, source, read, null))
        {
            return;
        }

        if (!_hasServedAsStandby && !self.Context.World.Roles.IsLeading(self.Context.Address))
        {
            _hasServedAsStandby = true;
            CircumstanceLog.Record(self.Context.Address, Circumstance.StandbyRead);
        }

        if (read.Step.Function == TransactionFunction.ReadRange)
        {
            ReadRange(source, read, snapshot);
            return;
        }

        string key = read.Step.Key;
        if (self.State.Keys.VersionAt(key, snapshot.Timestamp) is not { } version)
        {
            self.SendAborted(source, read.Id, AbortReason.SnapshotTooOld);
            return;
        }

        truth.Observe(read.Id, read.Index, version.Operation);
        self.Send(
            source,
            new ShardReply.Executed(
                read.Id,
                self.Shard,
                0,
                read.Index,
                PreloadedData.Read(self.Context.Address, key, version.Value)
            )
            {
                Snapshot = snapshot,
                Route = read.Route,
                Source = version.Operation,
            }
        );
    }

    private void ReadRange(ProcessRef source, ShardRequest.Execute read, ReplicaSnapshot snapshot)
    {
        bool isTooOld = false;
        IEnumerable<string> KeysIn(string first, string last) =>
            self.State.Keys.Index.Enumerate(new(first, last), snapshot.Timestamp);
        Value Read(string key)
        {
            KeyVersion? version = self.State.Keys.VersionAt(key, snapshot.Timestamp);
            isTooOld |= version is null;
            return version?.Value ?? Value.Nil;
        }

        Value rows = read.Scan?.Read(self.Context.Address, KeysIn, Read)
            ?? Value.Of([
                .. from key in KeysIn(read.Step.Key, read.Step.Argument.AsText!)
                let value = Read(key)
                where !value.IsNil
                select Records.Found(key, value),
            ]);
        ReplicaCpu.ChargeRows(self.Context.Address, rows);
        if (isTooOld)
        {
            self.SendAborted(source, read.Id, AbortReason.SnapshotTooOld);
            return;
        }

        self.Send(
            source,
            new ShardReply.Executed(read.Id, self.Shard, 0, read.Index, rows)
            {
                Snapshot = snapshot,
                Route = read.Route,
            }
        );
    }
}
