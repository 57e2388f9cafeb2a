using Simulation.Components.Queues.State;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Queues.Brokers;

/// <summary>A broker's client requests that are not yet known to be applied, in order.</summary>
/// <param name="broker">The broker's index.</param>
/// <param name="incarnation">The broker's incarnation.</param>
/// <param name="registered">Fires after a channel has registered, when the broker may propose again.</param>
internal sealed class PendingRequests(int broker, int incarnation, ProcessTimer registered)
{
    private readonly Queue<Request> _pendingRequests = new();
    private long _lastRequestNumber;

    /// <summary>The pending requests as log entries.</summary>
    public IEnumerable<QueueEntry> PendingEntries => _pendingRequests.Select(ToEntry);

    /// <summary>Adds a request and returns its log entry.</summary>
    public QueueEntry Add(QueueCommand command, Channel? channel, long number)
    {
        var request = new Request(++_lastRequestNumber, channel, number) { Command = command };
        _pendingRequests.Enqueue(request);
        return ToEntry(request);
    }

    /// <summary>
    /// Completes all requests up to a number and sends their confirms. A channel's first request is its registration.
    /// </summary>
    public void Complete(long last)
    {
        while (_pendingRequests.TryPeek(out Request? first) && first.Number <= last)
        {
            _pendingRequests.Dequeue();
            if (first.Channel is { IsRegistered: false } channel)
            {
                channel.IsRegistered = true;
                registered.Set(SimDuration.Zero);
            }
            else
            {
                first.Channel?.Connection.Send(new Confirmed(first.ClientSequence, IsAck: true));
            }
        }
    }

    /// <summary>
    /// Replaces a disconnected client's pending requests with no-ops, which keeps the numbering. Copies
    /// already sent may still be applied.
    /// </summary>
    public void Abandon(Channel channel)
    {
        foreach (
            Request request in _pendingRequests.Where(request => ReferenceEquals(request.Channel, channel))
        )
        {
            request.Command = new QueueCommand.Skip();
            request.Channel = null;
        }
    }

    private QueueEntry ToEntry(Request request) =>
        new(default, request.Command)
        {
            Broker = broker,
            Incarnation = incarnation,
            Number = request.Number,
        };

    private sealed class Request(long number, Channel? channel, long clientSequence)
    {
        public long Number => number;

        public long ClientSequence => clientSequence;

        public required QueueCommand Command { get; set; }

        public Channel? Channel { get; set; } = channel;
    }
}
