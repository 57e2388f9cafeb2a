using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Scripts;

/// <summary>Sends a script's calls through the clients of their components.</summary>
/// <param name="timeout">The timeout of a call that sets none.</param>
internal sealed class ComponentCalls(
    ProcessRef caller,
    SimDuration timeout,
    Action<OutgoingCall, KvReply> onReply
)
{
    private readonly Dictionary<string, (IComponentClient Client, DriverSession Session)> _callees = new(
        StringComparer.Ordinal
    );

    public void Begin(OutgoingCall outgoing)
    {
        Component target = outgoing.Target;
        if (!_callees.TryGetValue(target.Name, out (IComponentClient Client, DriverSession Session) callee))
        {
            callee = (target.CreateClient(new ClientContext(caller, OnResult)), new DriverSession());
            _callees.Add(target.Name, callee);
        }

        KvRequest request = callee.Session.Attach(outgoing.CreateAttempt());
        callee.Client.Begin(request, outgoing.Call.Options.Timeout ?? timeout, outgoing);
    }

    private void OnResult(CallResult result)
    {
        var outgoing = (OutgoingCall)result.State!;
        onReply(outgoing, _callees[outgoing.Target.Name].Session.Capture(result.Reply));
    }
}
