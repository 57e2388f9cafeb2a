using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>The client of a component whose replicas accept a <see cref="KvRequest"/> directly.</summary>
internal sealed class KeyValueClient : IComponentClient
{
    private readonly ClientContext _context;
    private readonly KvCaller _caller;

    public KeyValueClient(Component target, ClientContext context)
    {
        _context = context;
        _caller = KvCaller.For(context.Calls, target, context.Random, Complete);
    }

    public void Begin(KvRequest request, SimDuration timeout, object? state = null) =>
        _caller.Begin(request, timeout, state);

    public void Cancel(int operation) => _caller.Withdraw(operation);

    public bool TryHandle(ProcessRef source, object message) => _caller.TryHandleMessage(source, message);

    private void Complete(KvCallResult result) =>
        _context.Complete(
            new CallResult(
                result.Request,
                result.Reply ?? KvReply.Unknown(result.Request.Operation, CallResult.TimedOut),
                result.State
            )
        );
}
