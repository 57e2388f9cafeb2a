using Simulation.Components.Products;
using Simulation.Components.Waits;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Decides how a failover treats the writes that replicas have received but not applied.</summary>
/// <remarks>
/// Source: orchestrator's GetCandidateReplica, chooseCandidateReplica and InstancesSorterByExec; the wait for relay
/// logs in Vitess's EmergencyReparenter.
/// </remarks>
/// <param name="self">The candidate.</param>
internal sealed class RelayLogRule(GroupMember self)
{
    private readonly ProductPromotion _product = self.Options.Model?.Promotion ?? new(Command: null);
    private SimTime? _waitingSince;

    public void Reset() => _waitingSince = null;

    /// <summary>Returns whether the candidate still waits for a relay log.</summary>
    /// <param name="reached">The candidate's status, followed by those of its peers.</param>
    public bool Waits(ReplicaStatus[] reached)
    {
        _waitingSince ??= self.TrueTime;
        if (self.TrueTime - _waitingSince >= _product.RelayLogWait)
        {
            return false;
        }

        // A candidate that has a backlog itself spends the same time after its promotion. It waits now only if a relay
        // log can still change which writes survive.
        LogPosition surviving = SourcesOf(reached).MaxBy(source => source.Position.Order)!.Position;
        ReplicaStatus? awaited = Array.Find(reached, one =>
            HasBacklog(one) && (!HasBacklog(reached[0]) || !surviving.Covers(one.Position))
        );
        if (awaited is not null)
        {
            MechanismLog
                .Record(self.Context.Address, "relay-log-wait", Symptoms.Failures | Symptoms.LateRecovery)
                ?.Text =
                    $"the failover waited for {self.Group.Replicas[awaited.Index].Node.Name} to apply its relay log";
        }

        return awaited is not null;
    }

    /// <summary>Returns the replicas whose log a promotable candidate may copy before its promotion.</summary>
    public IEnumerable<ReplicaStatus> SourcesOf(ReplicaStatus[] reached) =>
        _product.RanksByExecuted
            ?
            [
                reached
                    .Where(one => self.Group.Members[one.Index].Priority > 0)
                    .MaxBy(one => (one.Executed.Order, one.Position.Order))!,
            ]
            : reached;

    private static bool HasBacklog(ReplicaStatus replica) => !replica.Executed.Covers(replica.Position);
}
