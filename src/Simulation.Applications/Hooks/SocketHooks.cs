using System.Net;
using System.Net.Sockets;
using System.Reflection;
using System.Runtime.CompilerServices;
using Simulation.Applications.Processes;
using Simulation.Applications.Sockets;
using Simulation.Applications.Threading;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>
/// Replaces the layer through which <see cref="Socket"/> calls the operating system, so that its argument checks,
/// state and exceptions stay the real ones. This class creates, binds and closes sockets.
/// </summary>
/// <remarks>The descriptors are not real, so a call that has no hook fails instead of reaching the network.</remarks>
internal static unsafe class SocketHooks
{
    public const string Assembly = "System.Net.Sockets";
    public const string Pal = Assembly + ".SocketPal";
    private const string Handle = Assembly + ".SafeSocketHandle";
    private const string Engine = Assembly + ".SocketAsyncEngine";
    private const string Support = "System.Net.SocketProtocolSupportPal";

    /// <summary>
    /// The last descriptor. It starts above all real ones, and is never reset, because a library may keep a handle
    /// of an earlier run.
    /// </summary>
    private static int _lastDescriptor = 0x6000_0000;

    public static TcpNetwork Network => ApplicationProcess.Current.Host.Network;

    /// <summary>Returns the socket behind a handle.</summary>
    /// <exception cref="ObjectDisposedException">The socket is closed, or its process has ended.</exception>
    public static TcpSocket SocketOf(SafeSocketHandle handle)
    {
        SimThread.Current.ThrowIfEnded();
        return Find(handle) is { IsClosed: false } socket
            ? socket
            : throw new ObjectDisposedException(typeof(Socket).FullName);
    }

    /// <summary>Returns the socket behind a handle, or null if there is none.</summary>
    public static TcpSocket? Find(SafeSocketHandle handle) =>
        Network.Sockets.GetValueOrDefault(handle.DangerousGetHandle());

    /// <summary>Returns a handle for a socket, which is closed when the current process ends.</summary>
    /// <param name="handle">An existing handle to reuse, or null.</param>
    public static SafeSocketHandle Attach(TcpSocket socket, SafeSocketHandle? handle = null)
    {
        handle ??= new SafeSocketHandle(++_lastDescriptor, ownsHandle: true);
        Network.Sockets[handle.DangerousGetHandle()] = socket;
        ApplicationProcess.Current.Handles.Add(socket);
        return handle;
    }

    public static IPEndPoint Parse(ReadOnlySpan<byte> address)
    {
        var parsed = new SocketAddress(AddressFamily.InterNetworkV6, address.Length);
        address.CopyTo(parsed.Buffer.Span);
        return (IPEndPoint)new IPEndPoint(IPAddress.Any, 0).Create(parsed);
    }

    /// <summary>Writes an endpoint in the format of a socket's address family, and returns its length.</summary>
    public static int Format(IPEndPoint? endpoint, AddressFamily family, Span<byte> buffer)
    {
        bool isIPv6 = family == AddressFamily.InterNetworkV6;
        IPAddress address = endpoint?.Address ?? (isIPv6 ? IPAddress.IPv6Any : IPAddress.Any);
        SocketAddress formatted = new IPEndPoint(
            isIPv6 ? address.MapToIPv6() : address,
            endpoint?.Port ?? 0
        ).Serialize();
        formatted.Buffer.Span[..formatted.Size].CopyTo(buffer);
        return formatted.Size;
    }

    /// <summary>Answers without the real socket that .NET opens to test for an address family.</summary>
    [Hook(Support, "IsSupported", Assembly = Assembly)]
    [Hook(Support, "get_OSSupportsIPv4", Assembly = Assembly)]
    [Hook(Support, "get_OSSupportsIPv6", Assembly = Assembly)]
    private static bool IsSupported() => true;

    /// <summary>Keeps the threads that poll real sockets out of the simulation. The first handle starts them.</summary>
    [Hook(Engine, "CreateEngines", Assembly = Assembly, IsPlatformSpecific = true)]
    private static object? CreateEngines()
    {
        using var _ = HookTable.Suspend();
        return typeof(Socket)
            .Assembly.GetType(Engine)!
            .GetMethod("CreateEngines", BindingFlags.Static | BindingFlags.NonPublic)!
            .Invoke(null, null);
    }

    [Hook(Pal, "CreateSocket(AddressFamily", Assembly = Assembly)]
    private static SocketError Create(
        AddressFamily family,
        SocketType type,
        ProtocolType protocol,
        out SafeSocketHandle handle
    )
    {
        SimThread.Current.ThrowIfEnded();
        string? unsupported = (family, type, protocol) switch
        {
            (AddressFamily.Unix, _, _) => "Unix domain sockets and named pipes",
            (not (AddressFamily.InterNetwork or AddressFamily.InterNetworkV6), _, _) => $"{family} sockets",
            (_, SocketType.Stream, ProtocolType.Tcp or ProtocolType.Unspecified) => null,
            (_, SocketType.Dgram, _) => "UDP sockets",
            _ => $"{type} sockets for {protocol}",
        };
        handle = unsupported is null
            ? Attach(new TcpSocket(Network, SimThread.Current.Process, family))
            : throw ApplicationProcess.Current.Host.Unsupported(unsupported);
        return SocketError.Success;
    }

    /// <summary>Describes a handle for which the application creates a second <see cref="Socket"/>.</summary>
    [Hook(Assembly + ".Socket", "LoadSocketTypeFromHandle", Assembly = Assembly, IsPlatformSpecific = true)]
    private static void Describe(
        SafeSocketHandle handle,
        out AddressFamily family,
        out SocketType type,
        out ProtocolType protocol,
        out bool isBlocking,
        out bool isListening,
        out bool isSocket
    )
    {
        TcpSocket socket = Find(handle)
            ?? throw ApplicationProcess.Current.Host.Unsupported("sockets of the operating system");
        (family, type, protocol) = (socket.Family, SocketType.Stream, ProtocolType.Tcp);
        (isBlocking, isListening, isSocket) = (true, socket.Backlog is not null, true);
    }

    [Hook(Assembly + ".Socket", "LoadSocketTypeFromHandle", Assembly = Assembly, IsPlatformSpecific = true)]
    private static void DescribeOnWindows(
        Socket socket,
        SafeSocketHandle handle,
        out AddressFamily family,
        out SocketType type,
        out ProtocolType protocol,
        out bool isBlocking,
        out bool isListening,
        out bool isSocket
    ) => Describe(handle, out family, out type, out protocol, out isBlocking, out isListening, out isSocket);

    [Hook(Handle, "CloseAsIs", Assembly = Assembly)]
    private static void Close(SafeSocketHandle handle, bool isAbortive)
    {
        if (
            OwnsHandle(handle)
            && !ApplicationProcess.Current.HasEnded
            && Network.Sockets.Remove(handle.DangerousGetHandle(), out TcpSocket? socket)
            && !socket.IsClosed
        )
        {
            socket.Close(isAbortive);
        }

        handle.SetHandleAsInvalid();
    }

    [Hook(Handle, "ReleaseHandle", Assembly = Assembly)]
    private static bool Release(SafeSocketHandle handle)
    {
        Close(handle, isAbortive: false);
        return true;
    }

    [Hook(Pal, "Bind", Assembly = Assembly)]
    private static SocketError Bind(
        SafeSocketHandle handle,
        ProtocolType protocol,
        ReadOnlySpan<byte> address
    ) => SocketOf(handle).Bind(Parse(address));

    [Hook(Pal, "Listen", Assembly = Assembly)]
    private static SocketError Listen(SafeSocketHandle handle, int backlog)
    {
        ApplicationProcess.Current.Switches.IsServer = true;
        return SocketOf(handle).Listen(backlog);
    }

    [Hook(Pal, "Shutdown", Assembly = Assembly)]
    private static SocketError Shutdown(
        SafeSocketHandle handle,
        bool isConnected,
        bool wasConnected,
        SocketShutdown how
    )
    {
        if (SocketOf(handle).Stream is not { WasEstablished: true } stream)
        {
            return SocketError.NotConnected;
        }

        stream.Shutdown(how);
        return SocketError.Success;
    }

    [Hook(Pal, "Disconnect", Assembly = Assembly)]
    private static SocketError Disconnect(Socket socket, SafeSocketHandle handle, bool isReused)
    {
        if (SocketOf(handle) is not { Stream: { } stream } connected)
        {
            return SocketError.NotConnected;
        }

        stream.Shutdown(SocketShutdown.Both);
        if (isReused)
        {
            connected.Close(isAbortive: false);
            Attach(new TcpSocket(Network, connected.Process, connected.Family), handle);
        }

        return SocketError.Success;
    }

    [Hook(Pal, "GetSockName", Assembly = Assembly)]
    private static SocketError LocalName(SafeSocketHandle handle, byte* buffer, int* length)
    {
        TcpSocket socket = SocketOf(handle);
        *length = Format(socket.Local, socket.Family, new Span<byte>(buffer, *length));
        return SocketError.Success;
    }

    [Hook(Pal, "GetPeerName", Assembly = Assembly)]
    private static SocketError RemoteName(SafeSocketHandle handle, Span<byte> buffer, ref int length)
    {
        TcpSocket socket = SocketOf(handle);
        length = Format(socket.Remote, socket.Family, buffer);
        return socket.Remote is null ? SocketError.NotConnected : SocketError.Success;
    }

    [Hook(Pal, "GetAvailable", Assembly = Assembly)]
    private static SocketError Available(SafeSocketHandle handle, out int count)
    {
        SimThread.Current.CountSpins(1);
        count = SocketOf(handle).Stream?.Available ?? 0;
        return SocketError.Success;
    }

    [Hook(Pal, "SetBlocking", Assembly = Assembly)]
    private static SocketError SetBlocking(SafeSocketHandle handle, bool shouldBlock, out bool willBlock)
    {
        List<SafeSocketHandle> nonBlocking = SocketOf(handle).NonBlockingHandles;
        nonBlocking.Remove(handle);
        if (!shouldBlock)
        {
            nonBlocking.Add(handle);
        }

        willBlock = shouldBlock;
        return SocketError.Success;
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_OwnsHandle")]
    private static extern bool OwnsHandle(SafeSocketHandle handle);
}
