using Simulation.Applications.Processes;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>Refuses the APIs that would leave the simulation, and records their names for the report.</summary>
internal static class UnsupportedApiHooks
{
    private const string Sockets = SocketHooks.Assembly;
    private const string Pal = SocketHooks.Pal;
    private const string EventArgs = Sockets + ".SocketAsyncEventArgs";
    private const string Quic = "System.Net.Quic";
    private const string ProcessType = "System.Diagnostics.Process";
    private const string ProcessHandle = "Microsoft.Win32.SafeHandles.SafeProcessHandle";
    private const string Interop = "System.Runtime.InteropServices";
    private const string Security = "System.Net.Security";

    [Hook(Pal, "SendTo", Assembly = Sockets, RunsBefore = true)]
    [Hook(Pal, "ReceiveFrom", Assembly = Sockets, RunsBefore = true)]
    [Hook(Pal, "ReceiveMessageFrom", Assembly = Sockets, RunsBefore = true)]
    [Hook(EventArgs, "DoOperationSendTo", Assembly = Sockets, RunsBefore = true)]
    [Hook(EventArgs, "DoOperationReceiveFrom", Assembly = Sockets, RunsBefore = true)]
    [Hook(EventArgs, "DoOperationReceiveMessageFrom", Assembly = Sockets, RunsBefore = true)]
    private static void Datagrams() => Refuse("Socket.SendTo and Socket.ReceiveFrom");

    [Hook(Pal, "SendFile", Assembly = Sockets, RunsBefore = true)]
    [Hook(EventArgs, "DoOperationSendPackets", Assembly = Sockets, RunsBefore = true)]
    private static void SendFile() => Refuse("Socket.SendFile");

    [Hook(Pal, "WindowsIoctl", Assembly = Sockets, RunsBefore = true)]
    private static void IOControl() => Refuse("Socket.IOControl");

    [Hook(Sockets + ".Socket", ".ctor(SocketInformation)", Assembly = Sockets, RunsBefore = true)]
    private static void DuplicatedSocket() => Refuse("sockets that are passed between processes");

    [Hook(ProcessType, "Start()", Assembly = ProcessType, RunsBefore = true)]
    [Hook(ProcessHandle, "Start", Assembly = ProcessType, RunsBefore = true)]
    [Hook(Interop + ".UnixProcessStartArguments", "Start", Assembly = ProcessType, RunsBefore = true)]
    [Hook(Interop + ".WindowsProcessStartArguments", "Start", Assembly = ProcessType, RunsBefore = true)]
    private static void ChildProcess() => Refuse("child processes (Process.Start)");

    [Hook(ProcessType, "Signal", Assembly = ProcessType, RunsBefore = true)]
    [Hook(ProcessHandle, "SignalCore", Assembly = ProcessType, RunsBefore = true)]
    private static void Signal() => Refuse("sending signals (Process.Signal)");

    /// <summary>The TLS library would read the socket's descriptor, which carries no simulated data.</summary>
    [Hook(Security + ".TlsSocketSession", ".ctor", Assembly = Security, RunsBefore = true)]
    private static void NativeTls() => Refuse("TlsSocketSession");

    [Hook("System.Console", "OpenStandardInputHandle", Assembly = "System.Console", RunsBefore = true)]
    [Hook("System.Console", "OpenStandardOutputHandle", Assembly = "System.Console", RunsBefore = true)]
    [Hook("System.Console", "OpenStandardErrorHandle", Assembly = "System.Console", RunsBefore = true)]
    private static void StandardHandle() => Refuse("the handles of the standard streams");

    [Hook(
        "System.Net.NetworkInformation.Ping",
        "CheckStart",
        Assembly = "System.Net.Ping",
        RunsBefore = true
    )]
    private static void Ping() => Refuse("ICMP (Ping)");

    /// <summary>Reports QUIC as missing, so that Kestrel and HttpClient use TCP.</summary>
    [Hook(Quic + ".QuicListener", "get_IsSupported", Assembly = Quic)]
    [Hook(Quic + ".QuicConnection", "get_IsSupported", Assembly = Quic)]
    private static bool SupportsQuic() => false;

    [Hook(Quic + ".QuicListener", "ListenAsync", Assembly = Quic, RunsBefore = true)]
    [Hook(Quic + ".QuicConnection", "ConnectAsync", Assembly = Quic, RunsBefore = true)]
    private static void UseQuic() => Refuse("QUIC");

    private static void Refuse(string api) => throw ApplicationProcess.Current.Host.Unsupported(api);
}
