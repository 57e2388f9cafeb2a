using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Delays the start of a backup's replication after its own restart, or from a new primary.</summary>
internal sealed class FirstDial(GroupMember self)
{
    private ProcessRef? _primary;
    private SimTime _dialsAt =
        self.TrueTime
        + (self.Group.IsRestart(self.Context.Address) ? self.Options.Rules.RestartDelay : SimDuration.Zero);

    /// <summary>Returns whether the backup is not yet connected to the primary that has sent it something.</summary>
    public bool MustWaitFor(ProcessRef primary)
    {
        if (
            _primary is not null
            && _primary != primary
            && self.Options.Rules.FollowDelayMax is { Nanoseconds: > 0 and var max }
        )
        {
            ProcessRef address = self.Context.Address;
            _dialsAt =
                self.TrueTime
                + new SimDuration(
                    address.World.Random.Split($"follow/{address.Name}/{self.Epoch}").NextBelow(max)
                );
        }

        _primary = primary;
        return self.TrueTime < _dialsAt;
    }
}
