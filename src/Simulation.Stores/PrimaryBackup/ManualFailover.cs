using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// The operator of <c>promotion.operator</c>. A standby that misses the primary raises an alert. After the decision
/// time, the operator inspects the whole group, and promotes this standby if it is the best one.
/// </summary>
internal sealed class ManualFailover
{
    private readonly GroupMember _self;
    private readonly PrimaryElection _election;
    private readonly ProcessTimer _timer;

    /// <summary>The local time of the current alert, or null if there is none.</summary>
    private SimTime? _alertedAt;
    private SimDuration _decision;
    private bool _isReported;

    public ManualFailover(GroupMember self, PrimaryElection election)
    {
        (_self, _election) = (self, election);
        _timer = self.Context.CreateTimer("operator", Review);
    }

    /// <summary>Whether this standby misses the primary, and the operator's decision is not due yet.</summary>
    public bool IsDeciding =>
        _election.CreateStatus() is { IsPrimary: false } own
        && own.Silence > _self.Options.HeartbeatInterval * 2
        && (_alertedAt is not { } alerted || _self.Now - alerted < _decision)
        && !HasWorkingPrimary();

    /// <summary>Starts to watch the primary's heartbeats.</summary>
    public void Start() => _timer.Set(_self.Options.ElectionTimeout);

    private void Review()
    {
        (SimTime now, SimDuration timeout) = (_self.Now, _self.Options.ElectionTimeout);
        ReplicaStatus own = _election.CreateStatus();
        if (own.IsPrimary || own.Silence < timeout)
        {
            (_alertedAt, _isReported) = (null, false);
            _timer.Set(own.IsPrimary ? timeout : timeout - own.Silence);
            return;
        }

        if (_alertedAt is null)
        {
            _election.Suspect();
            (_alertedAt, _decision) = (now, _election.DrawOperatorDecision());
        }

        // The decision about a remote standby explains an outage only if nothing else could end it.
        if (
            _self.Group.IsRemote(_self.Index)
            && !_isReported
            && now > _alertedAt
            && !HasWorkingPrimary()
            && IsBestStandby()
        )
        {
            _isReported = true;
            _election.ReportDecision(_decision);
        }

        SimDuration left = _decision - (now - _alertedAt.Value);
        _timer.Set(left > SimDuration.Zero && left < timeout ? left : timeout);
        if (left <= SimDuration.Zero && !HasWorkingPrimary() && IsBestStandby())
        {
            _election.Operator.Start(new PromotionOrder());
        }
    }

    /// <summary>Returns whether the latest primary still has its role and reaches a majority of the voters.</summary>
    private bool HasWorkingPrimary()
    {
        (int index, long epoch) = _self.Group.LastPrimary;
        ProcessRef primary = _self.Group.Replicas[index];

        return primary.IsListening
            && primary.World.Roles.IsLeading(primary)
            && _self.Group.ReachesMajority(index, epoch);
    }

    /// <summary>A remote standby is the last resort, so it waits while another standby may still be elected.</summary>
    private bool IsBestStandby()
    {
        bool isRemote = _self.Group.IsRemote(_self.Index);
        PrimaryBackupReplica[] standbys = [.. PrimaryBackupReplica.Standbys(_self.Group.Replicas)];
        return !(isRemote && standbys.Any(standby => standby is { IsRemote: false, IsFailingOver: true }))
            && Array
                .Find(standbys, standby =>
                    (isRemote ? standby.IsRemote : standby.Priority > 0)
                    && standby.Status.Silence >= _self.Options.ElectionTimeout
                )
                ?.Status.Index == _self.Index;
    }
}
