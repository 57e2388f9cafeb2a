using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Simulation.Kernel.Time;
using Simulation.Real.Faults;

namespace Simulation.Real.Tests;

/// <summary>Tests that the link proxy blocks, delays and rejects traffic, and then recovers.</summary>
public sealed class LinkProxyTests : IDisposable
{
    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(20);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private readonly TcpListener _echo = new(IPAddress.Loopback, 0);
    private readonly LinkProxy _proxy;

    public LinkProxyTests()
    {
        _echo.Start();
        _ = Echo();
        _proxy = new LinkProxy((IPEndPoint)_echo.LocalEndpoint);
    }

    public void Dispose()
    {
        _proxy.Dispose();
        _echo.Dispose();
    }

    [SlowFact]
    public async Task Blocked_link_holds_bytes_without_losing_them()
    {
        using TcpClient client = await Connect();
        Assert.Equal(1, await RoundTrip(client, 1).WaitAsync(WaitLimit, Cancellation));
        _proxy.SetState(new LinkState(Passage.Cut, []));

        Task<int> waiting = RoundTrip(client, 2);
        Task first = await Task.WhenAny(waiting, Task.Delay(200, Cancellation));
        _proxy.SetState(LinkState.Healthy);

        Assert.NotSame(waiting, first);
        Assert.Equal(2, await waiting.WaitAsync(WaitLimit, Cancellation));
    }

    /// <summary>
    /// The delays were measured on a network that dropped all packets. See TCP's schedule.
    /// </summary>
    [SlowTheory]
    [InlineData(false, 300, 390)]
    [InlineData(true, 300, 990)]
    public async Task Traffic_resumes_at_the_next_TCP_retransmission_after_a_partition(
        bool isNew,
        int cutMs,
        int leastMs
    )
    {
        using TcpClient old = await Connect();
        Assert.Equal(1, await RoundTrip(old, 1).WaitAsync(WaitLimit, Cancellation));
        _proxy.SetState(new LinkState(Passage.Cut, []));
        long begun = Stopwatch.GetTimestamp();
        using TcpClient client = isNew ? await Connect() : old;

        Task<int> waiting = RoundTrip(client, 2);
        await Task.Delay(cutMs, Cancellation);
        _proxy.SetState(LinkState.Healthy);

        Assert.Equal(2, await waiting.WaitAsync(WaitLimit, Cancellation));
        Assert.True(Stopwatch.GetElapsedTime(begun) >= TimeSpan.FromMilliseconds(leastMs));
    }

    [SlowFact]
    public async Task Rejecting_link_closes_connections_immediately()
    {
        using TcpClient client = await Connect();
        _proxy.SetState(new LinkState(Passage.Refused, []));

        await Assert.ThrowsAnyAsync<IOException>(async () =>
        {
            await RoundTrip(client, 1).WaitAsync(WaitLimit, Cancellation);
            await RoundTrip(client, 1).WaitAsync(WaitLimit, Cancellation);
        });
        _proxy.SetState(LinkState.Healthy);

        using TcpClient next = await Connect();
        Assert.Equal(3, await RoundTrip(next, 3).WaitAsync(WaitLimit, Cancellation));
    }

    [SlowFact]
    public async Task Latency_is_added_in_both_directions()
    {
        using TcpClient client = await Connect();
        _proxy.SetState(new LinkState(Passage.Open, [100.Milliseconds]));

        long begun = Stopwatch.GetTimestamp();
        Assert.Equal(1, await RoundTrip(client, 1).WaitAsync(WaitLimit, Cancellation));

        Assert.True(Stopwatch.GetElapsedTime(begun) >= TimeSpan.FromMilliseconds(180));
    }

    [SlowFact]
    public async Task Connections_share_the_bandwidth()
    {
        using TcpClient one = await Connect();
        using TcpClient other = await Connect();
        _proxy.SetState(LinkState.Healthy with { Rate = new Kernel.Quantities.Bandwidth(10) });

        long begun = Stopwatch.GetTimestamp();
        await Task.WhenAll(RoundTrip(one, 1), RoundTrip(other, 2)).WaitAsync(WaitLimit, Cancellation);

        Assert.True(Stopwatch.GetElapsedTime(begun) >= TimeSpan.FromMilliseconds(280));
    }

    private async Task<TcpClient> Connect()
    {
        TcpClient client = new() { NoDelay = true };
        await client.ConnectAsync(_proxy.Address);
        return client;
    }

    private static async Task<int> RoundTrip(TcpClient client, byte payload)
    {
        byte[] bytes = [payload];
        await client.GetStream().WriteAsync(bytes);
        return await client.GetStream().ReadAsync(bytes) == 1
            ? bytes[0]
            : throw new IOException("it has ended");
    }

    private async Task Echo()
    {
        try
        {
            while (true)
            {
                TcpClient client = await _echo.AcceptTcpClientAsync();
                _ = client.GetStream().CopyToAsync(client.GetStream());
            }
        }
        catch (Exception over) when (over is SocketException or ObjectDisposedException)
        {
            // The listener was disposed.
        }
    }
}
