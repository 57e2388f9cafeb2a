using Simulation.Components.Stores.Levels;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Stores.Raft;

/// <content>Replies to clients.</content>
internal partial class RaftReplica
{
    /// <inheritdoc/>
    protected override void ReplyToWaiters()
    {
        _forwarding?.OnLeaderKnown(Leader);
        Reads.OnStep();
        while (!Core.IsLeader && Core.Leadership.Reads.TryTakeAny(out WaitingRead lost))
        {
            // A follower repeats its request for a read index by itself.
            if (lost.Request is KvRequest request)
            {
                Redirect((ProcessRef)lost.Client, request);
            }
        }
    }

    private void AnswerWrite(ProcessRef client, KvRequest request, ApplyResult result)
    {
        LogToken? token = Reads.LevelOf(request) == LevelKind.Session ? new LogToken(LastApplied) : null;
        Send(client, result.ToReply(request, token));
    }

    private void Redirect(ProcessRef client, KvRequest request) =>
        Send(client, RaftRedirect.Of(this, group.Replicas, request, _stalenessGuard is not null));
}
