using System.Diagnostics;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Security;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Tests;

/// <summary>Socket behaviour between nodes and under faults, which the loopback interface cannot show.</summary>
public sealed class NetworkTests
{
    private const int Port = 80;

    [SlowTheory]
    [InlineData("kill", "b 5 EOF")]
    [InlineData("power", "")]
    [InlineData("power, keep-alive", "b 16 TimedOut")]
    [InlineData("power, restart, keep-alive", "b 10 ConnectionReset")]
    [InlineData("partition of 8 s, keep-alive", "")]
    [InlineData("pause, keep-alive", "")]
    public void An_idle_connection_notices_a_fault_only_through_a_FIN_or_keep_alive(
        string fault,
        string expected
    )
    {
        string log = Worker.Shared.Run(
            static fault =>
            {
                using var cluster = new TestCluster();
                cluster.Start(cluster.A, () => Listen(IPAddress.Any).AcceptAsync());
                cluster.Start(cluster.B, () =>
                    ReadIdleConnection(fault.EndsWith("keep-alive", StringComparison.Ordinal))
                );
                cluster.RunUntil(5);
                Action inject = fault.Split(',', ' ')[0] switch
                {
                    "kill" => () => cluster.A.Crash(losesUnsynced: false),
                    "power" => () => cluster.A.Crash(),
                    "pause" => cluster.A.Pause,
                    _ => () => cluster.Partition(8.Seconds),
                };
                inject();
                if (fault.Contains("restart", StringComparison.Ordinal))
                {
                    cluster.A.Restart();
                }

                cluster.RunUntil(1_000);
                return string.Join('\n', cluster.Log);
            },
            fault
        );

        Assert.Equal(expected, log);
    }

    [SlowFact]
    public void A_connection_attempt_fails_as_on_Linux() =>
        Worker.Shared.Run(static () =>
        {
            using var cluster = new TestCluster();
            cluster.Start(cluster.A, () => Listen(IPAddress.Loopback).AcceptAsync());
            cluster.Start(cluster.B, async () =>
            {
                foreach (string host in (string[])["a", "c", "c", "192.0.2.1"])
                {
                    await PrintOutcome(() => Connect(host));
                }

                await Task.Delay(TimeSpan.FromSeconds(2));
                await PrintOutcome(() => Connect("a"));
            });
            cluster.RunUntil(1);
            cluster.A.Crash();

            cluster.RunUntil(200);

            string[] expected =
            [
                "b 0 ConnectionRefused",
                "b 0 HostNotFound",
                "b 0 HostNotFound",
                "b 0 NetworkUnreachable",
                "b 133 TimedOut",
            ];
            Assert.Equal(expected, cluster.Log);
            Assert.Equal(["c", "192.0.2.1"], cluster.Host.UnknownHosts);
        });

    [SlowFact]
    public void A_connection_reaches_the_process_that_listens_when_the_partition_heals() =>
        Worker.Shared.Run(static () =>
        {
            using var cluster = new TestCluster();
            cluster.Partition(5.Seconds);
            cluster.Start(cluster.A, () => Task.CompletedTask);
            cluster.Start(cluster.A, async () =>
            {
                await Task.Delay(TimeSpan.FromSeconds(2));
                Socket accepted = await Listen(IPAddress.Any).AcceptAsync();
                Console.WriteLine(Dns.GetHostEntry(((IPEndPoint)accepted.RemoteEndPoint!).Address).HostName);
            });
            cluster.Start(cluster.B, () => Connect("a"));

            cluster.RunUntil(10);

            Assert.Equal(["a 5 b"], cluster.Log);
            Assert.True(cluster.Host.IsListening(cluster.A, Port));
        });

    [SlowFact]
    public void A_sender_with_a_full_window_notices_that_its_peer_has_restarted() =>
        Worker.Shared.Run(static () =>
        {
            using var cluster = new TestCluster();
            cluster.Start(cluster.A, () => Listen(IPAddress.Any).AcceptAsync());
            cluster.Start(cluster.B, () =>
                PrintOutcome(async () => await (await Connect("a")).SendAsync(new byte[8 << 20]))
            );
            cluster.RunUntil(12);

            cluster.A.Crash();
            cluster.A.Restart();
            cluster.RunUntil(60);

            Assert.Equal(["b 15 ConnectionReset"], cluster.Log);
        });

    [SlowFact]
    public void The_fingerprint_covers_the_bytes_that_are_sent()
    {
        Func<string, string> fingerprint = static text =>
        {
            using var cluster = new TestCluster();
            cluster.Start(cluster.A, () => Listen(IPAddress.Any).AcceptAsync());
            cluster.Start(cluster.B, async () =>
                (await Connect("a")).Send(System.Text.Encoding.ASCII.GetBytes(text))
            );
            cluster.RunUntil(1);
            return cluster.World.Trace.Fingerprint.ToString();
        };

        Assert.Equal(Worker.Shared.Run(fingerprint, "one"), Worker.Shared.Run(fingerprint, "one"));
        Assert.NotEqual(Worker.Shared.Run(fingerprint, "one"), Worker.Shared.Run(fingerprint, "two"));
    }

    [SlowFact]
    public void A_node_finds_its_own_address_by_name_and_on_its_interface() =>
        Worker.Shared.Run(static () =>
        {
            using var cluster = new TestCluster();
            cluster.Start(cluster.B, async () =>
            {
                IPAddress named = (await Dns.GetHostAddressesAsync(Dns.GetHostName())).Single();
                NetworkInterface only = NetworkInterface.GetAllNetworkInterfaces().Single();
                IPAddress assigned = only.GetIPProperties().UnicastAddresses.Single().Address;
                Console.WriteLine($"{named} {assigned} {IPAddress.IsLoopback(named)}");
            });

            cluster.RunUntil(1);

            Assert.Equal(["b 0 127.1.0.2 127.1.0.2 False"], cluster.Log);
        });

    [SlowFact]
    public void An_unsupported_API_throws_and_is_listed_once() =>
        Worker.Shared.Run(static () =>
        {
            Func<IDisposable?>[] calls =
            [
                () => new UdpClient(),
                () => new UdpClient(),
                () => new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified),
                () => Process.Start("true"),
            ];
            using var cluster = new TestCluster();
            cluster.Start(cluster.A, () =>
                Task.Run(() => Assert.All(calls, call => Assert.Throws<PlatformNotSupportedException>(call)))
            );

            cluster.RunUntil(1);

            Assert.Empty(cluster.Host.Exits);
            Assert.Equal(
                ["UDP sockets", "Unix domain sockets and named pipes", "child processes (Process.Start)"],
                cluster.Host.UnsupportedApis
            );
        });

    [SlowFact]
    public void Every_way_to_reach_the_real_machine_is_refused() =>
        Worker.Shared.Run(static () =>
        {
#pragma warning disable CA1416, SYSLIB5007 // The worker runs on Linux, and TlsSocketSession is experimental.
            Action[] calls =
            [
                () => Process.Run("true"),
                () => Process.RunAsync("true").GetAwaiter().GetResult(),
                () => Process.RunAndCaptureText("true"),
                () => Process.StartAndForget("true"),
                () => SafeProcessHandle.Start(new ProcessStartInfo("true")),
                () => Process.GetCurrentProcess().Signal(PosixSignal.SIGCHLD),
                () => Process.GetCurrentProcess().SafeHandle.Signal(PosixSignal.SIGCHLD),
                () => _ = new TlsSocketSession(Listen(IPAddress.Loopback).SafeHandle),
                () => Console.OpenStandardOutputHandle(),
                () => new DnsResolver(new() { Servers = [new(IPAddress.Loopback, 53)] }).ResolveSrv("b"),
            ];
#pragma warning restore CA1416, SYSLIB5007
            using var cluster = new TestCluster();
            cluster.Start(cluster.A, () =>
                Task.Run(() => Assert.All(calls, call => Assert.Throws<PlatformNotSupportedException>(call)))
            );

            cluster.RunUntil(1);

            Assert.Empty(cluster.Host.Exits);
            Assert.Equal(5, cluster.Host.UnsupportedApis.Count);
        });

    private static Socket Listen(IPAddress address)
    {
        var listener = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        listener.Bind(new IPEndPoint(address, Port));
        listener.Listen();
        return listener;
    }

    private static async Task<Socket> Connect(string host)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(host, Port);
        return socket;
    }

    private static async Task ReadIdleConnection(bool keepsAlive)
    {
        Socket socket = await Connect("a");
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, keepsAlive);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 10);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 2);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, 3);
        await PrintOutcome(async () =>
            Console.WriteLine(await socket.ReceiveAsync(new byte[1]) == 0 ? "EOF" : "data")
        );
    }

    private static async Task PrintOutcome(Func<Task> call)
    {
        try
        {
            await call();
        }
        catch (SocketException failure)
        {
            Console.WriteLine(failure.SocketErrorCode);
        }
    }
}
