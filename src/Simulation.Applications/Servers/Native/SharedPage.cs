using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Simulation.Applications.Servers.Native;

#pragma warning disable CS0649 // library.c writes these fields.

/// <summary>The memory that simlab shares with all processes of one server. It is <c>Page</c> in library.c.</summary>
[StructLayout(LayoutKind.Sequential)]
internal struct SharedPage
{
    /// <summary>The futex that becomes 1 when a thread returns the turn to simlab.</summary>
    public int Turn;

    /// <summary>The number of slots that have ever been used.</summary>
    public int SlotCount;
    public int LastPid;
    public int LastConnection;
    public long MonotonicNanoseconds;
    public long UnixNanoseconds;

    /// <summary>Not zero if a thread has called <c>fdatasync</c> in this turn, and <c>send</c> not since.</summary>
    public long HasSyncedLast;
    public ulong Entropy;

    /// <summary>The threads. The first one is the server's main thread.</summary>
    public ThreadSlots Slots;
}

/// <summary>The slots of a <see cref="SharedPage"/>.</summary>
[InlineArray(1_024)]
internal struct ThreadSlots
{
    private ThreadSlot _first;
}

/// <summary>One thread of a server. It is <c>Slot</c> in library.c.</summary>
[StructLayout(LayoutKind.Sequential)]
internal struct ThreadSlot
{
    /// <summary>The <see cref="State"/> of a thread that has not ended.</summary>
    public const int Live = 1;

    /// <summary>The futex that becomes 1 when the thread may run.</summary>
    public int Turn;
    public int State;

    /// <summary>Not zero if something has happened that the thread may be waiting for.</summary>
    public int IsReady;

    /// <summary>Not zero if the thread waits for a file or a socket.</summary>
    public int WaitsForIo;

    /// <summary>The operating system's id of the process, or zero until the library has been loaded.</summary>
    public int RealPid;

    /// <summary>The process id that the server sees.</summary>
    public int Pid;

    /// <summary>The parent's id. It is zero for the first process, and for threads other than the main one.</summary>
    public int ParentPid;

    /// <summary>The number of the connection that the thread last read or opened.</summary>
    public int Connection;

    /// <summary>The signal that the thread raises at its next turn, or zero.</summary>
    public int Signal;

    /// <summary>The number of reads in this turn that have found nothing.</summary>
    public int EmptyReads;

    /// <summary>The monotonic time at which the thread's wait times out.</summary>
    public long WakeAt;

    /// <summary>The monotonic time at which the thread gets SIGALRM.</summary>
    public long AlarmAt;

    /// <summary>The address of the semaphore or condition variable that the thread waits on, or zero.</summary>
    public long WaitsOn;
}

/// <summary>The first bytes on each connection, which the server does not see.</summary>
/// <param name="Connection">The connection's number.</param>
/// <param name="Address">The other end's IPv4 address in network order, or zero for a local client.</param>
/// <param name="Port">The other end's port.</param>
[StructLayout(LayoutKind.Sequential)]
internal readonly record struct Greeting(int Connection, uint Address, int Port);
