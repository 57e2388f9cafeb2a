using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>What a replica does between the start of a graceful stop and the stop itself.</summary>
/// <param name="self">The replica.</param>
/// <param name="role">Its primary role.</param>
/// <param name="election">Identifies the current primary.</param>
internal sealed class StopSequence(GroupMember self, PrimaryRole role, PrimaryElection election)
{
    private readonly StopAction _action = self.Options.Handover.OnStop;
    private SimTime? _deadline;
    private bool _wasPrimary;

    /// <summary>Whether the replica has something left to do before it stops.</summary>
    public bool IsPending
    {
        get
        {
            if (_deadline is not { } deadline)
            {
                return _action == StopAction.Transfer
                    || (_action == StopAction.Flush && role.Term is not null);
            }

            return _wasPrimary
                && self.Now < deadline
                && (
                    role.Term is null
                        ? _action == StopAction.Transfer && election.Primary is null
                        : !role.MayStop
                );
        }
    }

    /// <summary>Starts the sequence when the node starts to drain, and undoes it if the stop is cancelled.</summary>
    public void OnDrainChanged()
    {
        bool isDraining = self.Context.Address.Node.IsDraining;
        _deadline = isDraining ? self.Now + self.Options.HandoverTimeout : null;
        _wasPrimary = role.Term is not null;
        if (_wasPrimary)
        {
            role.PrepareStop(isDraining);
        }
        else if (self.IsStopping && election.Primary is { } primary)
        {
            self.Context.Send(primary, new AppendAck(self.Epoch, 0, default) { IsStopping = true });
        }
    }
}
