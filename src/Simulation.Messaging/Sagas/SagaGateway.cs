using System.Globalization;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Producers;

namespace Simulation.Messaging.Sagas;

/// <summary>
/// The gateway of a choreographed saga. It accepts client requests, runs the first step and replies when the
/// saga ends. It also hosts the node's outbox relay.
/// </summary>
internal sealed class SagaGateway(ChoreographyLayout layout) : Process
{
    private readonly Dictionary<int, ProcessRef> _clientBySaga = [];
    private readonly Dictionary<int, bool> _outcomes = [];
    private StepService _firstStepService = null!;
    private OutboxRelay _relay = null!;

    /// <inheritdoc/>
    public override string Describe() =>
        string.Create(CultureInfo.InvariantCulture, $"{_clientBySaga.Count} clients wait");

    /// <inheritdoc/>
    protected override void OnStart()
    {
        var callContext = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        _firstStepService = new StepService(layout, 0, Address, callContext, Random, _ => { });
        _relay = new OutboxRelay(
            layout,
            Address,
            callContext,
            new ProducerContext(
                broker => Connect(layout.Topic.Brokers[broker]),
                CreateTimer,
                Random,
                Address.Node.Clock
            )
        );
        _relay.Begin();
    }

    /// <inheritdoc/>
    internal override void OnKilled() => _relay?.OnKilled();

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case KvRequest request:
                Serve(source, request);
                break;
            case Committed committed:
                _relay.OnCommitted(committed);
                break;
            case SagaEnded ended:
                _outcomes[ended.Saga] = ended.IsDone;
                ReplyToClient(ended.Saga);
                break;
            case SagaOutcomeRequest asked when _outcomes.TryGetValue(asked.Saga, out bool isDone):
                Send(source, new SagaEnded(asked.Saga, isDone));
                break;
            default:
                // Replies to a previous incarnation or a completed call are ignored.
                _ = _firstStepService.TryHandle(source, message) || _relay.TryHandle(source, message);
                break;
        }
    }

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message) =>
        _ = _relay.Sender.TryHandle(connection, message);

    /// <inheritdoc/>
    protected override void OnReset(Connection connection) => _ = _relay.Sender.TryHandleReset(connection);

    private void Serve(ProcessRef client, KvRequest request)
    {
        if (request.Function != KvFunction.Write)
        {
            Send(client, KvReply.Refused(request.Operation, "a saga is something to do, not to read"));
            return;
        }

        bool isNew = !_clientBySaga.ContainsKey(request.Operation);
        _clientBySaga[request.Operation] = client;
        if (_outcomes.ContainsKey(request.Operation))
        {
            ReplyToClient(request.Operation);
        }
        else if (isNew)
        {
            layout.Tracker.Begin(request.Operation, request.Key, request.Argument, World.Loop.Now);
            layout.Waits[request.Operation] = request.Waits.Begin(Address, "its first step");
            bool isRefused = layout.Options.Steps[0].Rejects(0, request.Key, request.Argument);
            var outcome = new SagaEvent(
                request.Operation,
                0,
                isRefused ? SagaStepOutcome.Refused : SagaStepOutcome.Done,
                request.Key,
                request.Argument
            );
            _firstStepService.Begin(new StepTask("order " + outcome.Name, outcome));
        }
        else
        {
            // The saga may have ended while this gateway was down or cut off.
            foreach (ProcessRef peer in layout.Gateways.Where(gateway => gateway != Address))
            {
                Send(peer, new SagaOutcomeRequest(request.Operation));
            }
        }
    }

    private void ReplyToClient(int id)
    {
        if (_clientBySaga.Remove(id, out ProcessRef? client))
        {
            layout.Waits.Remove(id);
            Send(client, _outcomes[id] ? KvReply.Done(id) : KvReply.Refused(id, "it was undone"));
        }
    }
}
