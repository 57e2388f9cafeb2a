using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Simulation.Kernel.Time;
using TcpSchedule = Simulation.Kernel.Networking.TcpSchedule;

namespace Simulation.Real.Faults;

/// <summary>
/// A TCP proxy on loopback that can cut, slow and restore a link without network privileges. After a cut,
/// traffic resumes no earlier than TCP would have retransmitted it.
/// </summary>
internal sealed class LinkProxy : IDisposable
{
    private const int BufferBytes = 16 * 1024;

    private readonly List<LoopbackListener> _listeners = [];
    private readonly Lock _gate = new();
    private readonly DelayScheduler _requestScheduler = new();
    private readonly DelayScheduler _replyScheduler = new();
    private readonly HashSet<Socket> _clientSockets = [];
    private volatile LinkState _state = LinkState.Healthy;
    private volatile TaskCompletionSource _linkOpenSignal = CreateCompletedSignal();

    /// <summary>
    /// Creates a proxy without a listener. The caller passes connections to <see cref="Serve"/>.
    /// </summary>
    public LinkProxy() { }

    /// <summary>Creates a proxy that listens on a free port.</summary>
    /// <param name="target">The address of the real server.</param>
    public LinkProxy(IPEndPoint target) => AddListener(target);

    /// <summary>The address that clients connect to.</summary>
    public IPEndPoint Address => _listeners[0].Address;

    /// <summary>
    /// Adds a listener for another server on the same node, which shares this link's faults.
    /// </summary>
    /// <returns>The address that clients connect to.</returns>
    public IPEndPoint AddListener(IPEndPoint target)
    {
        LoopbackListener listener = new(client => Serve(client, target));
        _listeners.Add(listener);
        return listener.Address;
    }

    /// <summary>Sets the link state for existing and new connections.</summary>
    public void SetState(LinkState state)
    {
        LinkState before = _state;
        _state = state;
        if (state.Passage == Passage.Refused)
        {
            ResetConnections();
        }

        if (state.Passage == Passage.Cut && before.Passage != Passage.Cut)
        {
            _linkOpenSignal = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        }
        else if (state.Passage != Passage.Cut)
        {
            _linkOpenSignal.TrySetResult();
        }
    }

    /// <summary>Resets all connections, as a rebooted machine does.</summary>
    public void ResetConnections()
    {
        lock (_gate)
        {
            foreach (Socket client in _clientSockets)
            {
                client.Close(0);
            }

            _clientSockets.Clear();
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _listeners.ForEach(listener => listener.Dispose());
        ResetConnections();
        _linkOpenSignal.TrySetResult();
    }

    private static TaskCompletionSource CreateCompletedSignal()
    {
        var passed = new TaskCompletionSource();
        passed.SetResult();
        return passed;
    }

    /// <summary>Forwards a connection until either end closes it.</summary>
    public async Task Serve(Socket client, IPEndPoint target)
    {
        using Socket server = new(target.AddressFamily, SocketType.Stream, ProtocolType.Tcp)
        {
            NoDelay = true,
        };
        try
        {
            client.NoDelay = true;
            lock (_gate)
            {
                _clientSockets.Add(client);
            }

            if (_state.Passage == Passage.Refused)
            {
                client.Close(0);
                return;
            }

            await WaitWhileCut(isNew: true);
            await server.ConnectAsync(target);
            await Task.WhenAny(
                Copy(client, server, _requestScheduler),
                Copy(server, client, _replyScheduler)
            );

            // A close does not cross a link that is cut.
            await WaitWhileCut();

            // Closing with a read pending would send a reset, which corrupts a response that ends at end of
            // stream.
            client.Shutdown(SocketShutdown.Both);
            client.Close();
        }
        catch (Exception broken) when (broken is SocketException or ObjectDisposedException)
        {
            // Pass a refused or broken connection on to the client as a reset.
            await WaitWhileCut();
            client.Close(0);
        }
        finally
        {
            lock (_gate)
            {
                _clientSockets.Remove(client);
            }
        }
    }

    /// <summary>Copies one direction until either end closes the connection.</summary>
    private async Task Copy(Socket source, Socket target, DelayScheduler scheduler)
    {
        byte[] bytes = new byte[BufferBytes];
        Channel<(byte[] Bytes, TimeSpan Due)>? delayed = null;
        Task sending = Task.CompletedTask;
        try
        {
            while (await source.ReceiveAsync(bytes) is > 0 and int count)
            {
                if (delayed is null && !_state.IsSlow)
                {
                    await WaitWhileCut();
                    await SendAll(target, bytes.AsMemory(0, count));
                    continue;
                }

                // After the first delayed chunk, all later chunks use the same queue to stay in order.
                if (delayed is null)
                {
                    delayed = Channel.CreateUnbounded<(byte[], TimeSpan)>();
                    sending = SendDelayed(delayed.Reader, target, scheduler);
                }

                delayed.Writer.TryWrite((bytes[..count], scheduler.NextDeliveryTime(_state, count)));
            }
        }
        catch (Exception broken) when (broken is SocketException or ObjectDisposedException)
        {
            // The caller closes the other end.
        }
        finally
        {
            delayed?.Writer.TryComplete();
        }

        // Deliver the remaining bytes before the connection closes.
        await sending;
    }

    private async Task SendDelayed(
        ChannelReader<(byte[] Bytes, TimeSpan Due)> delayed,
        Socket target,
        DelayScheduler scheduler
    )
    {
        try
        {
            await foreach ((byte[] bytes, TimeSpan due) in delayed.ReadAllAsync())
            {
                await scheduler.WaitUntil(due);
                await WaitWhileCut();
                await SendAll(target, bytes);
            }
        }
        catch (Exception broken) when (broken is SocketException or ObjectDisposedException)
        {
            // The caller closes the other end.
        }
    }

    private static async Task SendAll(Socket target, ReadOnlyMemory<byte> bytes)
    {
        while (bytes.Length > 0)
        {
            bytes = bytes[await target.SendAsync(bytes)..];
        }
    }

    /// <summary>Waits while the link is cut, and then until TCP's next retransmission.</summary>
    /// <param name="isNew">Whether the connection is still being established.</param>
    private async Task WaitWhileCut(bool isNew = false)
    {
        Task passing = _linkOpenSignal.Task;
        if (passing.IsCompleted)
        {
            return;
        }

        long since = Stopwatch.GetTimestamp();
        do
        {
            await passing;
            var elapsed = new SimDuration(
                Stopwatch.GetElapsedTime(since).Ticks * TimeSpan.NanosecondsPerTick
            );
            await Task.Delay(
                TimeSpan.FromSeconds((TcpSchedule.RepeatAtOrAfter(elapsed, isNew) - elapsed).TotalSeconds)
            );
            passing = _linkOpenSignal.Task;
        } while (!passing.IsCompleted);
    }
}
