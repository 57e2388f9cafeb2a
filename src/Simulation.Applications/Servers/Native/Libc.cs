using System.Runtime.InteropServices;

namespace Simulation.Applications.Servers.Native;

/// <summary>The Linux calls that drive a server. .NET's sockets would involve its thread pool.</summary>
internal static unsafe class Libc
{
    /// <summary>EAGAIN.</summary>
    public const int WouldBlock = 11;

    /// <summary>SOCK_NONBLOCK | SOCK_CLOEXEC.</summary>
    public const int SocketFlags = 0x80800;

    private const string Library = "libc";

    /// <summary>Wakes the thread that waits for a word of shared memory.</summary>
    public static void FutexWake(int* word) => Syscall(FutexCall, word, 1, 1, null);

    /// <summary>Waits while a word of shared memory is zero. Returns whether the timeout passed.</summary>
    public static bool FutexWait(int* word, int timeoutMilliseconds)
    {
        const int TimedOut = 110;
        long* timeout = stackalloc long[] { 0, timeoutMilliseconds * 1_000_000L };
        return Syscall(FutexCall, word, 0, 0, timeout) < 0 && Marshal.GetLastPInvokeError() == TimedOut;
    }

    [DllImport(Library, EntryPoint = "socket", SetLastError = true)]
    public static extern int Socket(int family, int type, int protocol);

    [DllImport(Library, EntryPoint = "connect", SetLastError = true)]
    public static extern int Connect(int socket, byte[] address, int size);

    [DllImport(Library, EntryPoint = "bind", SetLastError = true)]
    public static extern int Bind(int socket, byte[] address, int size);

    [DllImport(Library, EntryPoint = "listen", SetLastError = true)]
    public static extern int Listen(int socket, int backlog);

    [DllImport(Library, EntryPoint = "accept4")]
    public static extern int Accept(int socket, void* address, void* size, int flags);

    [DllImport(Library, EntryPoint = "setsockopt")]
    public static extern int SetOption(int socket, int level, int name, in int value, int size);

    [DllImport(Library, EntryPoint = "send", SetLastError = true)]
    public static extern nint Send(int socket, in byte bytes, nint size, int flags);

    [DllImport(Library, EntryPoint = "recv", SetLastError = true)]
    public static extern nint Receive(int socket, ref byte bytes, nint size, int flags);

    [DllImport(Library, EntryPoint = "shutdown")]
    public static extern int Shutdown(int socket, int how);

    [DllImport(Library, EntryPoint = "close")]
    public static extern int Close(int file);

    [DllImport(Library, EntryPoint = "mmap", SetLastError = true)]
    public static extern nint Map(
        nint address,
        nint size,
        int protection,
        int flags,
        SafeHandle file,
        long offset
    );

    [DllImport(Library, EntryPoint = "munmap")]
    public static extern int Unmap(void* address, nint size);

    [DllImport(Library, EntryPoint = "pipe2", SetLastError = true)]
    public static extern int Pipe(int* ends, int flags);

    [DllImport(Library, EntryPoint = "read", SetLastError = true)]
    public static extern nint Read(int file, [Out] byte[] bytes, nint size);

    [DllImport(Library, EntryPoint = "posix_spawn_file_actions_init")]
    public static extern int InitActions(void* actions);

    [DllImport(Library, EntryPoint = "posix_spawn_file_actions_adddup2")]
    public static extern int AddDuplicate(void* actions, int file, int copy);

    [DllImport(Library, EntryPoint = "posix_spawn_file_actions_destroy")]
    public static extern int DestroyActions(void* actions);

    [DllImport(Library, EntryPoint = "posix_spawn")]
    public static extern int Spawn(
        out int pid,
        nint path,
        void* actions,
        void* attributes,
        nint[] arguments,
        nint[] variables
    );

    [DllImport(Library, EntryPoint = "waitpid", SetLastError = true)]
    public static extern int WaitFor(int pid, out int status, int options);

    [DllImport(Library, EntryPoint = "setfsuid")]
    public static extern int SetFileUser(int user);

    private static nint FutexCall => RuntimeInformation.ProcessArchitecture == Architecture.X64 ? 202 : 98;

    [DllImport(Library, EntryPoint = "syscall", SetLastError = true)]
    private static extern nint Syscall(nint number, int* word, nint operation, nint value, long* timeout);
}
