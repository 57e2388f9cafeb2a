using Simulation.Components;
using Simulation.Components.Sharding.Partitioning;
using Simulation.Components.Stores;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.DataTier.Sharding;

/// <summary>Where each key of a Redis Cluster is. The shard map, which clients cache, follows this table.</summary>
/// <remarks>
/// It represents the nodes' configuration files, so it survives crashes, and all nodes learn of a slot's new owner at
/// once. Source: "Redis cluster specification", "Live reconfiguration" and "ASK redirection". The failures are those of
/// results/validation/real-resharding.md.
/// </remarks>
internal sealed class SlotTable(Resharder resharder, ComponentDeployment deployment)
{
    private readonly int[] _owners = [.. resharder.InitialMap.Slots];

    /// <summary>Every key that may have a row, so that a step of a move need not scan a shard.</summary>
    private readonly SortedSet<(long Position, string Key)> _writtenKeys = new(
        Comparer<(long Position, string Key)>.Create(
            (left, right) =>
                left.Position == right.Position
                    ? string.CompareOrdinal(left.Key, right.Key)
                    : left.Position.CompareTo(right.Position)
        )
    );

    /// <summary>The owner of each partition. A partition changes it when its last slot has moved.</summary>
    public IReadOnlyList<int> Owners => _owners;

    /// <summary>The latest move, or null before the first.</summary>
    public SlotMove? Move { get; set; }

    /// <summary>The transfer that is running or has left a slot open, or null.</summary>
    public SlotTransfer? Transfer { get; set; }

    private Arbiter? Arbiter => field ??= Arbiter.Of(deployment.World, deployment.Name);

    public long PositionOf(string key) =>
        (long)Math.BigMul(KeyHash.Of(key), (ulong)(_owners.Length * SlotTransfer.PartitionWidth), out _);

    public void RecordWrite(string key, long position) => _writtenKeys.Add((position, key));

    /// <summary>Enumerates the written keys from one position to another, which is exclusive.</summary>
    public IEnumerable<(long Position, string Key)> KeysBetween(long start, long end) =>
        _writtenKeys.GetViewBetween((start, ""), (end, ""));

    /// <summary>Returns the shard whose copy of a key counts. The target's copy of a stranded key does not.</summary>
    public int OwnerOf(string key) => OwnerOf(key, PositionOf(key));

    /// <inheritdoc cref="OwnerOf(string)"/>
    public int OwnerOf(string key, long position) =>
        Transfer is { } transfer
        && transfer.HasLeft(key, position)
        && !(transfer.IsStranded && transfer.IsInOpenSlot(position))
            ? transfer.Target.Shard
            : _owners[SlotTransfer.PartitionAt(position)];

    /// <summary>Records that the keys before a position are on the target, and opens that position's slot.</summary>
    public void Advance(SlotTransfer transfer, long cursor, IReadOnlyList<string> keys)
    {
        foreach ((int part, _, long end) in transfer.RangesUntil(cursor))
        {
            if (SlotTransfer.PartitionAt(end) > part)
            {
                _owners[part] = transfer.Target.Shard;
                resharder.Metrics.PartitionsMoved.Add();
            }
        }

        long slot = transfer.SlotStart;
        (transfer.Cursor, transfer.IsOpen) = (cursor, cursor < transfer.Limit);
        if (transfer.SlotStart != slot)
        {
            transfer.AskedKeys.Clear();
            Arbiter?.VacantSeats.Remove(transfer.Target.Shard);
        }

        Report(transfer.Source, transfer.Target, keys);
    }

    /// <summary>Takes the vote from a shard's master if it has no slots.</summary>
    public void Vacate(int shard)
    {
        if (
            Arbiter is { IsOnPrimaries: true } arbiter
            && !_owners.Contains(shard)
            && Transfer?.Target.Shard != shard
        )
        {
            arbiter.VacantSeats.Add(shard);
        }
    }

    /// <summary>Records a promotion, which strands the keys that have left an open slot of the shard.</summary>
    public void OnReplaced(SlotMaster master)
    {
        bool wasStranded = Transfer is { IsStranded: true };
        master.IsReplaced = true;
        if (!wasStranded && Transfer is { IsOpen: true, IsStranded: true } open)
        {
            Report(
                open.Target,
                open.Source,
                [
                    .. from one in KeysBetween(open.SlotStart, open.SlotEnd)
                    where open.HasLeft(one.Key, one.Position)
                    select one.Key,
                ]
            );
        }
    }

    private void Report(SlotMaster from, SlotMaster to, IReadOnlyList<string> keys) =>
        KeyOwnership.Transfer(resharder.OwnershipOf(from.Shard), resharder.OwnershipOf(to.Shard), _ => keys);
}
