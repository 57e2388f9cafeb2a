using Simulation.Kernel.Archives;
using Simulation.Kernel.Time;

namespace Simulation.Histories;

/// <summary>
/// The chronological record of how replicas chose between the versions of a key, including versions that lost on
/// arrival and were never visible. A crash, wipe or rollback chooses nothing and has no entry.
/// </summary>
internal sealed class ConflictLog : ArchivedList<ConflictEntry>
{
    private const int EventBits = 3;

    protected override void Write(PackedWriter writer, ReadOnlySpan<ConflictEntry> elements)
    {
        ConflictEntry last = default;
        foreach (ConflictEntry entry in elements)
        {
            writer.Number(entry.Time.Nanoseconds - last.Time.Nanoseconds);
            writer.Number(((long)entry.MajorityOf << EventBits) | (long)entry.Event);
            writer.Number((long)entry.Write - last.Write);
            writer.Number((long)entry.Displaced - entry.Write);
            last = entry;
        }
    }

    protected override void Read(PackedReader reader, Span<ConflictEntry> elements)
    {
        ConflictEntry last = default;
        foreach (ref ConflictEntry entry in elements)
        {
            var time = new SimTime(last.Time.Nanoseconds + reader.Number());
            long packed = reader.Number();
            var what = (ConflictEvent)(packed & ((1 << EventBits) - 1));
            int write = (int)(last.Write + reader.Number());
            last = entry = new ConflictEntry(time, what, write, (int)(write + reader.Number()))
            {
                MajorityOf = (short)(packed >> EventBits),
            };
        }
    }
}

/// <summary>One event of a write in a store that resolves conflicts.</summary>
/// <param name="Time">The true simulated time.</param>
/// <param name="Displaced">The write over which it was preferred, or <see cref="Applied.Nothing"/>.</param>
public readonly record struct ConflictEntry(SimTime Time, ConflictEvent Event, int Write, int Displaced)
{
    /// <summary>The <see cref="MajorityOf"/> of a write that can be acknowledged without any majority.</summary>
    public const short NoReplicas = 0;

    /// <summary>The <see cref="MajorityOf"/> of a write that waits for a majority of all replicas of its key.</summary>
    public const short AllReplicas = 1;

    /// <summary>
    /// The replicas of which a received or derived write needs a majority. Each number above
    /// <see cref="AllReplicas"/> identifies the replicas in one region.
    /// </summary>
    public short MajorityOf { get; init; }
}

/// <summary>What a <see cref="ConflictEntry"/> records.</summary>
public enum ConflictEvent
{
    /// <summary>The store received a write or delete that does not depend on the key's value.</summary>
    Received,

    /// <summary>The store computed a read-modify-write from the displaced version.</summary>
    Derived,

    /// <summary>The store sent the write's acknowledgement.</summary>
    Acknowledged,

    /// <summary>A replica preferred the write while it served the request for either version.</summary>
    WonInRequest,

    /// <summary>A replica preferred the write during background replication or repair.</summary>
    WonInBackground,
}
