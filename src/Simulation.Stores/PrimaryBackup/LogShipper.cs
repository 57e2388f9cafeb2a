using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Decides when the primary sends its records and its commit position to each backup.</summary>
internal sealed class LogShipper
{
    private readonly GroupMember _self;
    private readonly PrimaryRole _role;
    private readonly ProcessTimer _lagTimer;
    private readonly ProcessTimer? _regionTimer;
    private readonly ProcessTimer? _delayTimer;

    /// <summary>The ends of the log that wait for the shipping delay, each with its true time.</summary>
    private readonly Queue<(long End, SimTime AsOf)> _delayed = [];

    public LogShipper(GroupMember self, PrimaryRole role)
    {
        (_self, _role) = (self, role);
        _lagTimer = self.Context.CreateTimer("shipping", ShipAfterDelay);
        _regionTimer = self.Options.RegionLag is not null
            ? self.Context.CreateTimer("region-shipping", ShipToRegions)
            : null;
        _delayTimer = self.Options is { Mode: ReplicationMode.Async, ShippingDelay.Nanoseconds: > 0 }
            ? self.Context.CreateTimer("delayed-shipping", ShipOldest)
            : null;
    }

    private PrimaryTerm Term => _role.Term!;

    private bool ShipsAfterSync => _self.Options.Order is { ShipsAfterSync: true };

    /// <summary>The end of the log that may leave the primary. The epoch's marker waits for no sync.</summary>
    private long ReadyEnd =>
        ShipsAfterSync ? Math.Max(_self.SyncQueue.DurableEnd, Term.StartPosition + 1) : _self.Journal.End;

    /// <summary>
    /// Ships a new record unless it must be synced first. Only shared storage gets it without the lag.
    /// </summary>
    public void OnAppended()
    {
        if (ShipsAfterSync)
        {
            return;
        }

        if (!_self.Options.SharedStorage)
        {
            ShipAfterLag();
            return;
        }

        foreach (
            BackupProgress copy in Term.Backups.Where(backup =>
                backup is { IsStorage: true, IsDeferred: false }
            )
        )
        {
            ShipTo(copy);
        }
    }

    /// <summary>
    /// Ships the records that had to be synced first. A handover or a flush does not wait for the lag.
    /// </summary>
    public void OnSynced()
    {
        if (!ShipsAfterSync || Term.Shippable.End >= ReadyEnd)
        {
            return;
        }

        if (Term is { Successor: null, IsFlushing: false })
        {
            ShipAfterLag();
        }
        else
        {
            ShipAll();
        }
    }

    /// <summary>Announces a new commit position if backups serve reads.</summary>
    public void OnCommitted()
    {
        if (_self.Group.AnnouncesCommits)
        {
            ShipAfterLag();
        }

        if (_regionTimer is { IsSet: false })
        {
            _regionTimer.Set(new SimDuration(_self.Options.RegionLag!.Draw(_self.Context.Random)));
        }
    }

    /// <summary>Ships all ready records now, except to the regions that replicate asynchronously.</summary>
    public void ShipAll()
    {
        CancelDelayed();
        Term.Shippable = (ReadyEnd, _self.TrueTime);
        ShipToTier(isDeferred: false);
    }

    public void ShipTo(BackupProgress backup, bool isHeartbeat = false) =>
        _self.Context.Send(backup.Address, ReplicationBatch.CreateNext(_self, Term, backup, isHeartbeat));

    public void Cancel()
    {
        _lagTimer.Cancel();
        _regionTimer?.Cancel();
        CancelDelayed();
    }

    private void CancelDelayed()
    {
        _delayTimer?.Cancel();
        _delayed.Clear();
    }

    private void ShipAfterLag()
    {
        if (_self.Options.Lag is not { } lag)
        {
            ShipAfterDelay();
        }
        else if (!_lagTimer.IsSet)
        {
            _lagTimer.Set(new SimDuration(lag.Draw(_self.Context.Random)));
            MechanismLog
                .In(_self.Context.World)
                ?.Add(
                    _self.Context.Address.GroupName,
                    "batched-replication",
                    new Explained(WrongData: ["failover"]),
                    count: 0
                )
                ?.Text = "the primary shipped its writes only after the delay that 'lag' specifies";
        }
    }

    private void ShipAfterDelay()
    {
        if (_delayTimer is null)
        {
            ShipAll();
            return;
        }

        _delayed.Enqueue((ReadyEnd, _self.TrueTime));
        if (!_delayTimer.IsSet)
        {
            _delayTimer.Set(_self.Options.ShippingDelay);
        }
    }

    private void ShipOldest()
    {
        Term.Shippable = _delayed.Dequeue();
        ShipToTier(isDeferred: false);
        if (_delayed.TryPeek(out (long End, SimTime AsOf) next))
        {
            SimDuration left = _self.Options.ShippingDelay - (_self.TrueTime - next.AsOf);
            _delayTimer!.Set(left > SimDuration.Zero ? left : SimDuration.Zero);
        }
    }

    private void ShipToRegions()
    {
        Term.ShippableToRegions = (_self.Journal.AppliedCount, _self.TrueTime);
        ShipToTier(isDeferred: true);
    }

    private void ShipToTier(bool isDeferred)
    {
        foreach (BackupProgress backup in Term.Backups)
        {
            if (backup.IsDeferred == isDeferred)
            {
                ShipTo(backup);
            }
        }
    }
}
