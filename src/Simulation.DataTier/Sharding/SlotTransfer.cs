using Simulation.Kernel.Nodes;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.DataTier.Sharding;

/// <summary>The process that was a shard's master when a move began.</summary>
internal sealed class SlotMaster(int shard, ProcessRef address, RegisterReplica replica)
{
    public int Shard => shard;

    public ProcessRef Address => address;

    public RegisterReplica Replica => replica;

    /// <summary>Whether another replica has been promoted since. It knows nothing of the open slot.</summary>
    public bool IsReplaced { get; set; }

    /// <summary>Why the master's connections have broken, or null if they have not.</summary>
    public string? Failure =>
        IsReplaced ? $"shard {shard} failed over"
        : ReferenceEquals(address.CurrentProcess, replica) ? null
        : $"the master of shard {shard} stopped";
}

/// <summary>Partitions that move key by key between two masters, in the order of the keys' positions.</summary>
/// <remarks>
/// A position is a key's hash, scaled to <see cref="PartitionWidth"/> for each partition. The slot that contains
/// <see cref="Cursor"/> is open, earlier slots belong to the target, and later ones to the source.
/// </remarks>
/// <param name="parts">The partitions in ascending order.</param>
/// <param name="slotWidth">The number of positions in a slot.</param>
internal sealed class SlotTransfer(SlotMaster source, SlotMaster target, int[] parts, long slotWidth)
{
    public const long PartitionWidth = 1L << 32;

    /// <summary>The cursor after the last partition.</summary>
    public const long End = long.MaxValue;

    public SlotMaster Source => source;

    public SlotMaster Target => target;

    /// <summary>The first position whose key has not moved.</summary>
    public long Cursor { get; set; } = parts[0] * PartitionWidth;

    /// <summary>The cursor at which the transfer ends.</summary>
    public long Limit { get; set; } = End;

    /// <summary>Whether the source answers ASK for the keys of the cursor's slot that it does not have.</summary>
    public bool IsOpen { get; set; }

    /// <summary>The keys from the cursor on for which the source has answered ASK, because they were new.</summary>
    public HashSet<string> AskedKeys { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether a failover has made the open slot's keys on the target unreachable.</summary>
    public bool IsStranded => source.IsReplaced || target.IsReplaced;

    public long SlotWidth => slotWidth;

    public long SlotStart => Cursor - (Cursor % slotWidth);

    public long SlotEnd => SlotStart + slotWidth;

    public static int PartitionAt(long position) => (int)(position / PartitionWidth);

    public bool Covers(long position) => Array.BinarySearch(parts, PartitionAt(position)) >= 0;

    public bool IsInOpenSlot(long position) => IsOpen && position >= SlotStart && position < SlotEnd;

    public bool HasLeft(string key, long position) =>
        Covers(position) && (position < Cursor || AskedKeys.Contains(key));

    /// <summary>Enumerates the positions of each partition from the cursor to an end, which is exclusive.</summary>
    public IEnumerable<(int Part, long Start, long End)> RangesUntil(long end) =>
        parts
            .SkipWhile(part => part < PartitionAt(Cursor))
            .Select(part =>
                (
                    Part: part,
                    Start: Math.Max(Cursor, part * PartitionWidth),
                    End: Math.Min(end, (part + 1) * PartitionWidth)
                )
            )
            .TakeWhile(range => range.Start < range.End);
}
