using Simulation.Components.Products;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Records the states of a primary's standbys in which some product differs from its model.</summary>
/// <remarks>It only observes, so it changes no run.</remarks>
internal sealed class StandbyWatch(GroupMember self, PrimaryTerm term)
{
    /// <summary>MongoDB's default <c>flowControlTargetLagSeconds</c>.</summary>
    private readonly EarlierEnd _dueAtMajority = new(10.Seconds);

    /// <summary>The default target lag of the flow control of an RDS Multi-AZ DB cluster.</summary>
    private readonly EarlierEnd _dueAtStandbys = new(2.Minutes);

    /// <summary>Looks at the standbys at a heartbeat of the primary.</summary>
    public void OnHeartbeat()
    {
        long dueAtMajority = _dueAtMajority.Advance(self.TrueTime, self.Journal.End);
        long dueAtStandbys = _dueAtStandbys.Advance(self.TrueTime, self.Journal.End);
        if (CommitRule.PositionOf(PrimaryRole.Majority, self.Journal.End, term.Backups) < dueAtMajority)
        {
            Record(Circumstance.MajorityBehind);
        }

        foreach (BackupProgress standby in term.Backups)
        {
            if (standby is { IsWitness: false, IsStorage: false, Address.IsListening: true })
            {
                Review(standby, dueAtStandbys);
            }
        }
    }

    private void Review(BackupProgress standby, long dueEnd)
    {
        if (!Connects(self.Context.Address, standby.Address))
        {
            if (HasRelay(standby))
            {
                Record(Circumstance.StandbyBehindStandby);
            }
        }
        else if (standby.SyncedEnd < dueEnd)
        {
            Record(Circumstance.StandbyFarBehind);
        }
    }

    private bool HasRelay(BackupProgress standby) =>
        term.Backups.Any(other =>
            other is { IsWitness: false, Address.IsListening: true }
            && Connects(self.Context.Address, other.Address)
            && Connects(other.Address, standby.Address)
        );

    private bool Connects(ProcessRef one, ProcessRef other) =>
        self.Context.World.Network.Connects(one, other);

    private void Record(Circumstance circumstance) =>
        CircumstanceLog.Record(self.Context.Address, circumstance);

    /// <summary>Remembers where the log ended a fixed time ago.</summary>
    private sealed class EarlierEnd(SimDuration age)
    {
        private readonly Queue<(SimTime Time, long End)> _samples = [];
        private long _lastEnd;
        private long _earlierEnd;

        /// <summary>Adds the present end of the log, and returns the latest one that is old enough.</summary>
        public long Advance(SimTime now, long end)
        {
            if (end > _lastEnd)
            {
                _samples.Enqueue((now, _lastEnd = end));
            }

            while (_samples.TryPeek(out (SimTime Time, long End) oldest) && now - oldest.Time >= age)
            {
                _earlierEnd = _samples.Dequeue().End;
            }

            return _earlierEnd;
        }
    }
}
