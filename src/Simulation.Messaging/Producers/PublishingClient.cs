using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Messaging.Producers;

/// <summary>
/// The client through which another component calls a topic or queue. A write publishes its key and argument, and
/// completes when the broker acknowledges the message.
/// </summary>
internal abstract class PublishingClient(ClientContext context) : IComponentClient, ISendListener
{
    private const string OnlyPublishes = "a broker only accepts messages";

    private readonly Dictionary<int, OpenPublish> _publishesByOperation = [];
    private readonly Dictionary<int, OpenPublish> _publishesById = [];

    /// <summary>Results wait here until the producer has finished its step, since a caller may call again.</summary>
    private readonly List<CallResult> _results = [];
    private int _lastId;

    private TimerPool<OpenPublish> Timeouts => field ??= new(context.Calls, "call", TimeOut);

    /// <summary>Returns whether an operation can be sent to a broker.</summary>
    public static bool Publishes(KvFunction function) =>
        function is KvFunction.Write or KvFunction.Increment or KvFunction.AddElement or KvFunction.Enqueue;

    /// <inheritdoc/>
    public void Begin(KvRequest request, SimDuration timeout, object? state = null)
    {
        timeout = Publishes(request.Function)
            ? request.LimitTimeout(timeout, context.Monotonic)
            : SimDuration.Zero;
        var publish = new OpenPublish(++_lastId, request, state);
        publish.Timer = Timeouts.Start(publish, timeout);
        _publishesByOperation.Add(request.Operation, publish);
        _publishesById.Add(publish.Id, publish);
        if (timeout > SimDuration.Zero)
        {
            publish.Wait = BeginWait(request);
            publish.Ticket = Publish(request, new SentRecord(publish.Id, 0, context.World.Loop.Now));
        }
    }

    /// <inheritdoc/>
    public void Cancel(int operation)
    {
        if (_publishesByOperation.TryGetValue(operation, out OpenPublish? publish))
        {
            Timeouts.Stop(publish.Timer);
            publish.Wait.End(OpenWait.NoReply);
            _ = Abandon(publish);
        }

        _results.RemoveAll(result => result.Request.Operation == operation);
    }

    /// <summary>Creates a timer of the sender, which may end calls.</summary>
    protected ProcessTimer CreateTimer(string name, Action due) => context.CreateTimer(name, () =>
        {
            due();
            DeliverResults();
        });

    private void TimeOut(OpenPublish publish)
    {
        bool isUnsent = Abandon(publish);
        AddResult(
            publish,
            isUnsent ? Outcome.Refused : Outcome.Lost,
            !Publishes(publish.Request.Function) ? OnlyPublishes
                : isUnsent ? "not sent in time"
                : CallResult.TimedOut
        );
        DeliverResults();
    }

    /// <inheritdoc/>
    public virtual void OnConnected(Connection connection) { }

    /// <inheritdoc/>
    public void OnMessage(Connection connection, object message)
    {
        HandleMessage(connection, message);
        DeliverResults();
    }

    /// <inheritdoc/>
    public abstract void OnReset(Connection connection);

    /// <inheritdoc/>
    public void OnSent(in SentRecord record, Outcome outcome, long offset, string? reason)
    {
        if (_publishesById.TryGetValue(record.Operation, out OpenPublish? publish))
        {
            Timeouts.Stop(publish.Timer);
            Remove(publish);
            AddResult(publish, outcome, reason);
        }
    }

    /// <summary>Passes a message to the producer, and returns a ticket for <see cref="Withdraw"/>.</summary>
    protected abstract long Publish(KvRequest request, in SentRecord sent);

    /// <summary>Stops waiting for a message. Returns true if the broker will definitely never have it.</summary>
    protected abstract bool Withdraw(long ticket);

    /// <summary>Passes a broker's message to the producer.</summary>
    protected abstract void HandleMessage(Connection connection, object message);

    /// <summary>Records that a request waits for the brokers.</summary>
    protected abstract OpenWait BeginWait(KvRequest request);

    /// <summary>Ends a call without an acknowledgement. Returns true if it definitely has no effect.</summary>
    private bool Abandon(OpenPublish publish)
    {
        Remove(publish);
        return publish.Ticket is not { } ticket || Withdraw(ticket);
    }

    private void Remove(OpenPublish publish)
    {
        _publishesByOperation.Remove(publish.Request.Operation);
        _publishesById.Remove(publish.Id);
    }

    private void AddResult(OpenPublish publish, Outcome outcome, string? reason)
    {
        int operation = publish.Request.Operation;
        publish.Wait.End(reason);
        KvReply reply = outcome switch
        {
            Outcome.Succeeded => KvReply.Done(operation),
            Outcome.Refused => KvReply.Refused(operation, reason!),
            _ => KvReply.Unknown(operation, reason!),
        };
        _results.Add(new CallResult(publish.Request, reply, publish.State));
    }

    private void DeliverResults()
    {
        while (_results is [CallResult result, ..])
        {
            _results.RemoveAt(0);
            context.Complete(result);
        }
    }

    /// <summary>An open call. Its id is unique in this client, although a retry may reuse an operation id.</summary>
    private sealed class OpenPublish(int id, KvRequest request, object? state)
    {
        public int Id => id;

        public KvRequest Request => request;

        public object? State => state;

        public OpenWait Wait { get; set; }

        public ProcessTimer Timer { get; set; } = null!;

        /// <summary>The producer's ticket, or null if the message was not passed to the producer.</summary>
        public long? Ticket { get; set; }
    }
}
