using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;

namespace Simulation.Stores.Quorum;

/// <summary>Passes each client request to Paxos, to the counters or to the plain quorum coordinator.</summary>
internal sealed class QuorumFrontend(
    QuorumCoordinator coordinator,
    PaxosProposer proposer,
    CounterWrites counters,
    UpdateHistory history
)
{
    private readonly HashSet<(int Client, int Operation)> _inFlight = [];

    public void Serve(ProcessRef client, KvRequest request)
    {
        if (coordinator.Rules.FindRefusal(request) is { } reason)
        {
            coordinator.Context.Send(client, KvReply.Refused(request.Operation, reason));
        }
        else if (request.Function != KvFunction.Increment && coordinator.Rules.SerialLevelOf(request) is null)
        {
            coordinator.Serve(client, request);
        }
        else if (_inFlight.Add((request.Client, request.Operation)))
        {
            Begin(client, request);
        }
        else
        {
            coordinator.Context.Address.Postpone(client, request);
        }
    }

    private void Begin(ProcessRef client, KvRequest request)
    {
        if (RunsAtMostOnce(request) && !history.TryStart(request))
        {
            Reply(
                client,
                request,
                KvReply.Unknown(request.Operation, "an earlier attempt may have been applied")
            );
        }
        else if (coordinator.Rules.SerialLevelOf(request) is { } level)
        {
            if (request.Function == KvFunction.Write)
            {
                RunNotes
                    .Of(coordinator.Context.World)
                    .Add(
                        "lightweight-writes",
                        "A workload with 'cas' also sends its writes as lightweight transactions. Plain writes "
                            + "would be faster, but not linearizable with them."
                    );
            }

            new LightweightTransaction(coordinator, proposer, request, level, reply =>
                Reply(client, request, reply)
            ).Prepare();
        }
        else
        {
            counters.Begin(request, reply => Reply(client, request, reply));
        }
    }

    private static bool RunsAtMostOnce(KvRequest request) =>
        request.Function == KvFunction.Increment
            ? request.IsIdempotent
            : !KvFunctions.IsRead(request.Function);

    private void Reply(ProcessRef client, KvRequest request, KvReply reply)
    {
        _inFlight.Remove((request.Client, request.Operation));
        if (RunsAtMostOnce(request))
        {
            history.End(request, reply.Status);
        }

        if (reply.Status == KvStatus.Done && !KvFunctions.IsRead(request.Function))
        {
            coordinator.Conflicts.Acknowledge(request.Operation);
        }

        coordinator.Context.Send(client, reply);
    }
}
