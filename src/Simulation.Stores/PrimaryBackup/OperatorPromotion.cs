using Simulation.Components.Products;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// Carries out an operator's promotion of one standby. The operator works on the standby's machine, and sees the state
/// of each process to which that machine has a connection.
/// </summary>
internal sealed class OperatorPromotion
{
    private readonly GroupMember _self;
    private readonly PrimaryElection _election;
    private readonly PromotionProcedure _procedure;
    private readonly ProcessTimer _timer;
    private PromotionOrder _order = new();
    private SimTime _deadline;
    private int _termCount;

    /// <summary>The epoch of the last primary that was asked to hand over, and when that request expires.</summary>
    private (long Epoch, SimTime Deadline) _handover;

    /// <summary>When the standby stops waiting for a peer's log, or null if it has requested none.</summary>
    private SimTime? _catchUpDeadline;

    public OperatorPromotion(GroupMember self, PrimaryElection election)
    {
        (_self, _election) = (self, election);
        _procedure = self.Group.IsRemote(self.Index)
            ? PromotionProcedure.Standalone
            : ProcedureOf(self.Options);
        _timer = self.Context.CreateTimer("operator-promotion", Advance);
    }

    /// <summary>
    /// Whether the replica, as the primary, depends on a majority that it does not reach. A forced promotion then
    /// lets it continue.
    /// </summary>
    public bool LacksMajority =>
        _procedure != PromotionProcedure.Managed
        && _self.Options
            is { Regions: null }
                and ({ StepDownAfter: not null } or { Mode: not ReplicationMode.Async })
        && (
            _self.Group.Arbiter is { } arbiter
                ? !arbiter.IsOnPrimaries && !_self.BypassesArbiter && !PollArbiter().HasMajority
                : !_self.Group.ReachesMajority(_self.Index, _self.Epoch)
        );

    private SimTime Now => _self.TrueTime;

    private bool AsksArbiter => _procedure >= PromotionProcedure.Supervised && _self.Options.HasArbiter;

    /// <summary>Starts the promotion, in place of any that is still in progress.</summary>
    public void Start(PromotionOrder order)
    {
        PrimaryBackupOptions options = _self.Options;
        order.LeavesOldPrimary &= _procedure == PromotionProcedure.Standalone;
        if (_election.CreateStatus().IsPrimary && LacksMajority)
        {
            _election.Follow(null);
        }

        if (!_timer.IsSet)
        {
            (_handover, _catchUpDeadline) = (default, null);
        }

        _termCount = _election.TermCount;
        (_order, _deadline) = (order, Now + options.HandoverTimeout + options.ArbiterTimeout * 2);
        if (_election is RegionElection regional)
        {
            order.Refusal = regional.TryFailOver(TermOrigin.Operator)
                ? null
                : "is in a region that lacks committed writes, which strong consistency does not allow";
        }
        else if (AsksArbiter && _self.Group.Members[_self.Index].Priority == 0)
        {
            order.Refusal = PromotionRule.HasPriorityZero;
        }
        else
        {
            Advance();
        }
    }

    private static PromotionProcedure ProcedureOf(PrimaryBackupOptions options) =>
        options switch
        {
            { SharedStorage: true } or { HasArbiter: true, Arbiter.Location: ArbiterLocation.Provider } =>
                PromotionProcedure.Managed,
            { Model.Promotion.Procedure: { } procedure } => procedure,
            { Arbiter.By: ArbiterKind.Lease } => PromotionProcedure.Supervised,
            { HasArbiter: true, Arbiter.Location: ArbiterLocation.Primaries } => PromotionProcedure.Takeover,
            _ => PromotionProcedure.Standalone,
        };

    /// <summary>
    /// Takes the next step, and repeats until the standby is the primary or the promotion is refused.
    /// </summary>
    private void Advance()
    {
        ReplicaStatus own = _election.CreateStatus();
        // A replica that has led in the meantime must not take the role back.
        if (own.IsPrimary || _order.Refusal is not null || _election.TermCount != _termCount)
        {
            return;
        }

        _timer.Set(PeerSurvey.Window);
        ReplicaStatus[] peers =
        [
            .. Reachable<PrimaryBackupReplica>(_self.Group.Replicas)
                .Select(peer => peer.Status)
                .Where(peer => peer.Index != own.Index),
        ];
        if ((AsksArbiter && AwaitsHandover(peers)) || AwaitsCatchUp(peers))
        {
            return;
        }

        if (AsksArbiter)
        {
            AskArbiter(own, peers);
        }
        else
        {
            Force(peers);
        }
    }

    private bool AwaitsHandover(ReplicaStatus[] peers)
    {
        if (Array.Find(peers, peer => peer.IsPrimary && peer.Epoch >= _self.Epoch) is not { } primary)
        {
            return false;
        }

        if (_handover.Epoch != primary.Epoch)
        {
            _handover = (primary.Epoch, Now + _self.Options.HandoverTimeout);
            _self.Context.Send(
                _self.Group.Replicas[primary.Index],
                new HandoverRequest([_self.Context.Address.Node.Name])
            );
        }

        return Now < _handover.Deadline;
    }

    private bool AwaitsCatchUp(ReplicaStatus[] peers)
    {
        if (
            _procedure == PromotionProcedure.Standalone
            || !_self.Options.Promotion.CatchUp
            || Now >= _catchUpDeadline
        )
        {
            return false;
        }

        _catchUpDeadline ??= Now + _self.Options.ElectionTimeout;
        return new PeerSurvey(_self).TryCatchUp(peers);
    }

    private ArbiterPoll PollArbiter()
    {
        (Arbiter arbiter, int group) = (_self.Group.Arbiter!, _self.Group.ArbiterIndex);
        var poll = new ArbiterPoll(arbiter);
        foreach (
            ArbiterMember member in Reachable<ArbiterMember>(arbiter.Members).Where(one => one.Watches(group))
        )
        {
            poll.Add(member.OpinionOf(group));
        }

        return poll;
    }

    private void AskArbiter(ReplicaStatus own, ReplicaStatus[] peers)
    {
        ArbiterPoll poll = PollArbiter();

        if (poll.HasMajority && _self.Options.Arbiter.By == ArbiterKind.Lease && !poll.IsPrimaryDown)
        {
            _order.Refusal =
                Now < _deadline ? null : "could not take the lease, which the primary kept renewing";
            return;
        }

        string? obstacle =
            !poll.HasMajority || Now >= _deadline
                ? PromotionRule.ReachesNoArbiter
                : new PromotionRule(_self.Options, _self.Group).FindRiskOfLoss(
                    own,
                    [own, .. peers],
                    poll.Record
                );
        if (obstacle is null)
        {
            ((ArbiterElection)_election).ClaimForOperator(poll);
        }
        else if (_procedure == PromotionProcedure.Managed)
        {
            _order.Refusal = obstacle;
        }
        else
        {
            Force(peers);
        }
    }

    /// <summary>
    /// Removes the old primary and all unreachable members from the voters, and promotes the standby.
    /// </summary>
    private void Force(ReplicaStatus[] peers)
    {
        PrimaryBackupGroup group = _self.Group;
        HashSet<int> removed =
        [
            .. group
                .Replicas.Concat(group.Witnesses)
                .Index()
                .Where(one => !Reaches(one.Item))
                .Select(one => one.Index),
            .. peers.Where(peer => peer.IsPrimary).Select(peer => peer.Index),
        ];
        long step = ForcedConfiguration.EpochStep;
        long epoch = (Math.Max(_self.Epoch, group.LastPrimary.Epoch) / step + 1) * step;
        group.Forced.Add(new ForcedConfiguration(epoch, _order, removed));

        _election.PromoteIn(epoch, TermOrigin.Operator);
    }

    private bool Reaches(ProcessRef process) => PrimaryBackupGroup.Connects(_self.Context.Address, process);

    private IEnumerable<T> Reachable<T>(IEnumerable<ProcessRef> processes) =>
        processes.Where(Reaches).Select(process => process.CurrentProcess).OfType<T>();
}
