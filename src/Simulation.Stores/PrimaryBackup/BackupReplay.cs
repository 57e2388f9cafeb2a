using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Topologies;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Keeps a backup from applying its latest records during a <see cref="ReplayDelay"/>.</summary>
internal sealed class BackupReplay
{
    private readonly GroupMember _self;
    private readonly ReplayDelay _delay;
    private readonly ProcessTimer _timer;
    private ModelAssumption? _assumption;
    private long _readyEnd;
    private long _heldEnd;
    private long _batchEnd;

    public BackupReplay(GroupMember self)
    {
        _self = self;
        _delay = new ReplayDelay(self.Context.Address);
        _timer = self.Context.CreateTimer("replay", OnBatchApplied);
    }

    /// <summary>Raised when a delay has elapsed.</summary>
    public event Action? Resumed;

    /// <summary>The end of the log that may be applied now, or null if there is no delay.</summary>
    public long? Limit => _timer.IsSet ? _heldEnd : null;

    /// <inheritdoc cref="ReplayDelay.OnRead"/>
    public void OnRead() => _delay.OnRead();

    /// <summary>Reports the assumption on which a majority read at the primary depends.</summary>
    public void OnMajorityRead() =>
        _assumption ??= RunNotes
            .Of(_self.Context.World)
            .Assume(
                ModelAssumption.ReplayDelay,
                "A replica is assumed to confirm each write as soon as it has synced it. A real one can be later, "
                    + "depending on the machine's load. A majority read then misses a write that was acknowledged "
                    + "without a majority."
            );

    /// <summary>Records that the log is ready up to a position. Delays start only if backups serve reads.</summary>
    public void OnReady(long end)
    {
        long before = Math.Max(_readyEnd, _self.Journal.AppliedCount);
        _readyEnd = Math.Max(before, end);
        if (end > before && _self.Group.AnnouncesCommits && !_timer.IsSet)
        {
            BeginBatch(before);
        }
    }

    /// <summary>Ends the delay, because the log was truncated or the replica has become the primary.</summary>
    public void Reset()
    {
        _readyEnd = 0;
        _timer.Cancel();
    }

    private void BeginBatch(long start)
    {
        if ((_delay.Draw() ?? _delay.DrawBetween(_self.Options.Order?.ApplyTime)) is { } delay)
        {
            (_heldEnd, _batchEnd) = (start, _readyEnd);
            _timer.Set(delay);
        }
    }

    private void OnBatchApplied()
    {
        if (_readyEnd > _batchEnd && _self.Options.Order?.ApplyTime is not null)
        {
            BeginBatch(_batchEnd);
        }

        Resumed?.Invoke();
    }
}
