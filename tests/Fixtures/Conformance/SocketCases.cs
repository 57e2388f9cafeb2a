using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using static Conformance.Outcome;

namespace Conformance;

/// <summary>Socket behaviour on the loopback interface. No result depends on the speed of the machine.</summary>
internal static class SocketCases
{
    public static string Echo()
    {
        using var pair = new Pair();
        pair.Client.Send("ping"u8);
        return Join(Read(pair.Server), pair.Client.LocalEndPoint!.Equals(pair.Server.RemoteEndPoint));
    }

    public static string HalfClose()
    {
        using var pair = new Pair();
        pair.Client.Send("request"u8);
        pair.Client.Shutdown(SocketShutdown.Send);
        string request = Join(Read(pair.Server), Read(pair.Server));
        pair.Server.Send("reply"u8);
        return Join(request, Read(pair.Client), pair.Client.Connected, Of(() => pair.Client.Send("more"u8)));
    }

    public static string HalfCloseThroughSecondSocket()
    {
        using var pair = new Pair();
        using (var alias = new Socket(new SafeSocketHandle(pair.Client.Handle, ownsHandle: false)))
        {
            alias.Shutdown(SocketShutdown.Send);
        }

        pair.Server.Send("reply"u8);
        return Join(Read(pair.Server), Read(pair.Client), pair.Client.Connected);
    }

    public static string SendAfterPeerClosed()
    {
        using var pair = new Pair();
        pair.Server.Send("last"u8);
        pair.Server.Dispose();
        string received = Join(Read(pair.Client), Read(pair.Client), pair.Client.Connected);
        string first = Of(() => pair.Client.Send("a"u8));
        pair.Client.Poll(200_000, SelectMode.SelectError);
        return Join(received, first, Of(() => pair.Client.Send("b"u8)), pair.Client.Connected);
    }

    public static string AbortiveClose()
    {
        using var pair = new Pair();
        pair.Server.LingerState = new LingerOption(enable: true, seconds: 0);
        pair.Server.Dispose();
        return Join(
            Read(pair.Client),
            pair.Client.Connected,
            Read(pair.Client),
            Of(() => pair.Client.Send("a"u8))
        );
    }

    public static string CloseWithUnreadData()
    {
        using var pair = new Pair();
        pair.Client.Send("unread"u8);
        pair.Server.Poll(-1, SelectMode.SelectRead);
        pair.Server.Dispose();
        return Read(pair.Client);
    }

    public static string ClosedListenerResetsItsBacklog()
    {
        using Socket listener = Listen();
        using Socket client = Connect(listener);
        listener.Poll(-1, SelectMode.SelectRead);
        listener.Dispose();
        return Read(client);
    }

    public static string Refused()
    {
        using Socket bound = NewSocket();
        bound.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        using Socket client = NewSocket();
        string blocking = Of(() => client.Connect(bound.LocalEndPoint!));
        using Socket other = NewSocket();
        return Join(blocking, client.Connected, Of(() => other.ConnectAsync(bound.LocalEndPoint!).Wait()));
    }

    public static string AddressInUse()
    {
        using Socket listener = Listen();
        using Socket second = NewSocket();
        int port = ((IPEndPoint)listener.LocalEndPoint!).Port;
        return Join(
            Of(() => second.Bind(listener.LocalEndPoint!)),
            Of(() => second.Bind(new IPEndPoint(IPAddress.Any, port)))
        );
    }

    public static string FullBacklog()
    {
        using Socket listener = Listen(backlog: 1);
        using Socket first = Connect(listener);
        using Socket second = Connect(listener);
        Thread.Sleep(100);
        using Socket third = NewSocket();
        Task connect = third.ConnectAsync(listener.LocalEndPoint!);
        bool hasConnectedEarly = connect.Wait(300);
        listener.Accept().Dispose();
        connect.Wait();
        return Join(hasConnectedEarly, third.Connected);
    }

    public static async Task<string> BackPressure()
    {
        using var pair = new Pair();
        byte[] sent = new byte[32 << 20];
        new Random(1).NextBytes(sent);
        Task<int> send = pair.Client.SendAsync(sent);
        await Task.Delay(200);
        bool hasCompletedEarly = send.IsCompleted;
        byte[] received = new byte[sent.Length];
        await new NetworkStream(pair.Server).ReadExactlyAsync(received);
        return Join(hasCompletedEarly, await send, sent.AsSpan().SequenceEqual(received));
    }

    public static string Timeouts()
    {
        using var pair = new Pair();
        pair.Client.ReceiveTimeout = pair.Client.SendTimeout = 50;
        return Join(Read(pair.Client), Of(() => pair.Client.Send(new byte[32 << 20])), pair.Client.Connected);
    }

    public static string NonBlocking()
    {
        using Socket listener = Listen();
        listener.Blocking = false;
        string accept = Of(listener.Accept);
        using Socket client = NewSocket();
        client.Blocking = false;
        Of(() => client.Connect(listener.LocalEndPoint!));
        bool isWritable = client.Poll(-1, SelectMode.SelectWrite);
        bool isPartial = client.Send(new byte[32 << 20]) is > 0 and < 32 << 20;
        return Join(accept, isWritable, client.Connected, Read(client), isPartial);
    }

    public static string PeekAndAvailable()
    {
        using var pair = new Pair();
        pair.Client.Send([new ArraySegment<byte>([1, 2]), new ArraySegment<byte>([3, 4, 5])]);
        int peeked = pair.Server.Receive(new byte[2], SocketFlags.Peek);
        int available = pair.Server.Available;
        (byte[] first, byte[] second) = (new byte[1], new byte[8]);
        int count = pair.Server.Receive([new ArraySegment<byte>(first), new ArraySegment<byte>(second)]);
        return Join(peeked, available, count, first[0], second[3], pair.Server.Available);
    }

    public static async Task<string> ZeroByteReceive()
    {
        using var pair = new Pair();
        Task<int> receive = pair.Server.ReceiveAsync(Memory<byte>.Empty).AsTask();
        bool hasCompletedEarly = receive.IsCompleted;
        pair.Client.Send("x"u8);
        return Join(hasCompletedEarly, await receive, pair.Server.Available);
    }

    public static async Task<string> PendingReceivesKeepTheirOrder()
    {
        using var pair = new Pair();
        byte[] buffer = new byte[3];
        Task[] receives =
        [
            .. Enumerable.Range(0, 3).Select(at => pair.Server.ReceiveAsync(buffer.AsMemory(at, 1)).AsTask()),
        ];
        pair.Client.Send("abc"u8);
        await Task.WhenAll(receives);
        return Encoding.ASCII.GetString(buffer);
    }

    public static string CancelAndDispose()
    {
        using var pair = new Pair();
        using var cancellation = new CancellationTokenSource(20);
        string cancelled = Of(() =>
            pair.Server.ReceiveAsync(new byte[1], cancellation.Token).AsTask().Result
        );
        pair.Client.Send("later"u8);
        string later = Read(pair.Server);
        Task<int> pending = pair.Server.ReceiveAsync(new byte[1]);
        Task<Socket> accept = pair.Listener.AcceptAsync();
        pair.Dispose();
        _ = Of(() => pending.Result);
        return Join(cancelled, later, Of(() => accept.Result), Read(pair.Server));
    }

    public static string Select()
    {
        using var quiet = new Pair();
        using var busy = new Pair();
        busy.Client.Send("x"u8);
        List<Socket> readable = [quiet.Server, busy.Server];
        Socket.Select(readable, null, null, -1);
        return Join(
            readable.Count,
            readable[0] == busy.Server,
            quiet.Server.Poll(1_000, SelectMode.SelectRead)
        );
    }

    public static string Misuse()
    {
        using Socket socket = NewSocket();
        using var pair = new Pair();
        return Join(
            Of(() => socket.Send("x"u8)),
            Read(socket),
            Of(socket.Accept),
            Of(() => socket.Shutdown(SocketShutdown.Both)),
            Of(() => pair.Client.Connect(pair.Listener.LocalEndPoint!)),
            Of(() => pair.Client.Send(new byte[1], 1, 1, SocketFlags.None)),
            socket.LocalEndPoint is null
        );
    }

    public static string Options()
    {
        using Socket socket = NewSocket();
        string defaults = Join(
            socket.NoDelay,
            socket.LingerState!.Enabled,
            socket.ReceiveTimeout,
            socket.Blocking
        );
        socket.NoDelay = true;
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 17);
        return Join(
            defaults,
            socket.NoDelay,
            socket.GetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime)
        );
    }

    public static async Task<string> TcpClientByName()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new TcpClient();
        await client.ConnectAsync("localhost", ((IPEndPoint)listener.LocalEndpoint).Port);
        using TcpClient server = await listener.AcceptTcpClientAsync();
        await client.GetStream().WriteAsync("line\n"u8.ToArray());
        client.Close();
        return Join(
            await new StreamReader(server.GetStream()).ReadToEndAsync() == "line\n",
            server.Connected
        );
    }

    public static async Task<string> Tls()
    {
        using var key = RSA.Create(2048);
        using X509Certificate2 certificate = new CertificateRequest(
            "CN=localhost",
            key,
            HashAlgorithmName.SHA256,
            RSASignaturePadding.Pkcs1
        ).CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        using var pair = new Pair();
        using var server = new SslStream(new NetworkStream(pair.Server));
        using var client = new SslStream(new NetworkStream(pair.Client), false, (_, seen, _, _) =>
            certificate.Equals(seen)
        );
        await Task.WhenAll(
            server.AuthenticateAsServerAsync(certificate),
            client.AuthenticateAsClientAsync("localhost")
        );
        await client.WriteAsync("secret\n"u8.ToArray());
        return Join(await new StreamReader(server).ReadLineAsync(), client.IsEncrypted);
    }

    private static Socket NewSocket() => new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    private static Socket Listen(int backlog = 16)
    {
        Socket listener = NewSocket();
        listener.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        listener.Listen(backlog);
        return listener;
    }

    private static Socket Connect(Socket listener)
    {
        Socket client = NewSocket();
        client.Connect(listener.LocalEndPoint!);
        return client;
    }

    private static string Read(Socket socket)
    {
        byte[] buffer = new byte[64];
        return Of(() =>
            socket.Receive(buffer) is > 0 and var count ? Encoding.ASCII.GetString(buffer, 0, count) : "EOF"
        );
    }

    /// <summary>A listener and both ends of one of its connections.</summary>
    private sealed class Pair : IDisposable
    {
        public Pair()
        {
            Listener = Listen();
            Client = Connect(Listener);
            Server = Listener.Accept();
        }

        public Socket Listener { get; }

        public Socket Client { get; }

        public Socket Server { get; }

        public void Dispose()
        {
            Server.Dispose();
            Client.Dispose();
            Listener.Dispose();
        }
    }
}
