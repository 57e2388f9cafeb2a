using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Histories;

namespace Simulation.Messaging.Consumers;

/// <summary>Sends one consumer's writes to a component, one at a time, and records them for the audit.</summary>
internal sealed class TargetWriter
{
    private readonly ConsumerTarget _target;
    private readonly IComponentClient _client;
    private readonly CallIdAllocator _callIds;
    private readonly Action<KvReply> _onCompleted;
    private readonly int _clientId;
    private long _sequence;
    private int _operation;

    /// <summary>Creates the client of a target.</summary>
    /// <param name="callContext">The consumer's process.</param>
    /// <param name="onCompleted">Receives the reply to each write.</param>
    public TargetWriter(ConsumerTarget target, CallContext callContext, Action<KvReply> onCompleted)
    {
        _target = target;
        _onCompleted = onCompleted;
        _callIds = CallIdAllocator.Of(callContext.Address.World);
        _clientId = _callIds.Next();
        _client = target.Component.CreateClient(
            new ClientContext(callContext.Address, OnCompleted) { Hosts = callContext.Hosts }
        );
    }

    /// <summary>Starts the write for a message.</summary>
    public void Begin(in Message message, IdempotencyKey identity)
    {
        (string key, Value argument) = _target.WriteFor(message, identity);
        _operation = _callIds.Next();
        var request = new KvRequest(
            _operation,
            _clientId,
            ++_sequence,
            _target.Function,
            key,
            argument,
            Value.Nil
        )
        {
            IdempotencyKey = identity,
            IsIdempotent = _target.IsIdempotent,
            Parent = message.Write,
            Endpoint = _target.Endpoint,
            Body = _target.IsBroker ? (Value?)null : message.Value,
        };
        _target.Writes.Sent(request);
        _client.Begin(request, _target.Timeout);
    }

    /// <summary>Abandons the open write, if there is one. It may still take effect.</summary>
    public void Cancel() => _client.Cancel(_operation);

    private void OnCompleted(CallResult result)
    {
        _target.Writes.Completed(result.Request, result.Reply);
        _onCompleted(result.Reply);
    }
}
