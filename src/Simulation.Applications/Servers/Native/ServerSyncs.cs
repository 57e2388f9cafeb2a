using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Servers.Native;

/// <summary>The simulated disk of a real server.</summary>
internal interface IServerDisk
{
    /// <summary>Records a write to a log file with the bytes that it replaced, or a sync of that file.</summary>
    void Record(string path, JournalEntry entry, ReadOnlyMemory<byte> oldBytes);

    /// <summary>Starts a sync, and returns its positive ticket.</summary>
    long Sync();

    /// <summary>Completes the recorded syncs without waiting for the device.</summary>
    void CompleteSyncs();
}

/// <summary>Passes a running server's log writes and syncs to its disk, and wakes the threads that wait.</summary>
/// <remarks>
/// An event loop runs all ready requests, syncs once and then replies (<c>beforeSleep</c> in Redis 7.0). simlab passes
/// it one request at a time, to trace each commit. So its syncs return at once, and one deferred sync follows the last
/// request. No input or output passes until that sync ends, so clients observe the same order.
/// </remarks>
internal sealed unsafe class ServerSyncs(SharedPage* page, ServerSite site) : IDisposable
{
    private readonly SafeFileHandle _journal = site.Folder.Create("journal");
    private (long Ticket, long StartNanoseconds)? _deferred;

    /// <summary>The disk, or null if syncs take no time. It must be set before the server boots.</summary>
    public IServerDisk? Disk { get; set; }

    /// <summary>How long the event loop has waited for its deferred sync, or null if it is not waiting.</summary>
    public SimDuration? BlockedFor =>
        _deferred is var (_, start) ? new SimDuration(site.Clock().Monotonic - start) : null;

    /// <summary>Whether a thread waits in <c>fsync</c>.</summary>
    public bool HasWaiter => Array.Exists(Slots.ToArray(), IsWaiting);

    /// <summary>Whether the last turn has written or synced a log file.</summary>
    public bool HasUsedLog { get; private set; }

    private Span<ThreadSlot> Slots => ((Span<ThreadSlot>)page->Slots)[..page->SlotCount];

    /// <summary>Starts the sync that the event loop's replies must wait for. Returns false if there is none.</summary>
    public bool StartDeferred()
    {
        if (page->HasDeferredSync == 0)
        {
            return false;
        }

        page->HasDeferredSync = 0;
        _deferred = (Disk!.Sync(), site.Clock().Monotonic);
        return true;
    }

    /// <summary>Ends the waits for a sync and all earlier ones. Returns whether the event loop may now reply.</summary>
    public bool Complete(long ticket)
    {
        Wake(ticket, result: 0);
        bool isReleased = _deferred?.Ticket <= ticket;
        _deferred = isReleased ? null : _deferred;
        return isReleased;
    }

    /// <summary>
    /// Fails the syncs if only the children of an event loop wait, which write its snapshots. Otherwise returns false.
    /// </summary>
    public bool TryFailSnapshot()
    {
        if (
            page->DefersSyncs == 0
            || _deferred is not null
            || Array.Exists(Slots.ToArray(), slot => IsWaiting(slot) && slot.Pid == ServerMachine.FirstPid)
        )
        {
            return false;
        }

        Wake(long.MaxValue, ThreadSlot.SyncFailed);
        return true;
    }

    /// <summary>Reads the journal of a thread's turn, and starts the sync that the thread has requested.</summary>
    public void OnTurnEnded(ref ThreadSlot slot)
    {
        HasUsedLog = page->JournalBytes > 0;
        if (HasUsedLog && Disk is not null)
        {
            ReadJournal(Disk);
        }

        page->JournalBytes = 0;
        if (slot.SyncTicket == ThreadSlot.SyncRequested)
        {
            slot.SyncTicket = Disk!.Sync();
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _journal.Dispose();

    private static bool IsWaiting(ThreadSlot slot) => slot is { State: ThreadSlot.Live, SyncTicket: > 0 };

    private void Wake(long lastTicket, long result)
    {
        foreach (ref ThreadSlot slot in Slots)
        {
            if (IsWaiting(slot) && slot.SyncTicket <= lastTicket)
            {
                (slot.SyncTicket, slot.IsReady) = (result, 1);
            }
        }
    }

    private void ReadJournal(IServerDisk disk)
    {
        Memory<byte> rest = new byte[page->JournalBytes];
        ReadOnlySpan<byte> head = page->JournalHead;
        head[..Math.Min(head.Length, rest.Length)].CopyTo(rest.Span);
        if (rest.Length > head.Length)
        {
            RandomAccess.Read(_journal, rest.Span[head.Length..], head.Length);
        }

        while (!rest.IsEmpty)
        {
            JournalEntry entry = MemoryMarshal.Read<JournalEntry>(rest.Span);
            int pathStart = Unsafe.SizeOf<JournalEntry>();
            int oldStart = pathStart + (int)entry.PathSize;
            int end = oldStart + (int)entry.OldSize;
            disk.Record(Encoding.UTF8.GetString(rest.Span[pathStart..oldStart]), entry, rest[oldStart..end]);
            rest = rest[end..];
        }

        if (page->IsTimed == 0)
        {
            disk.CompleteSyncs();
        }
    }
}
