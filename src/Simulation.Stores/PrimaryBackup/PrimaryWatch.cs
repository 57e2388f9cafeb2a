using Simulation.Components;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>One arbiter member's state for one group.</summary>
/// <remarks>
/// Invariants: the promised epoch never decreases and is granted at most once. No record from an earlier epoch is
/// accepted after a grant, so the grants of a majority include every record that a majority has acknowledged.
/// </remarks>
internal sealed class PrimaryWatch
{
    /// <summary>How long a candidate has to report as primary before another one may be granted an epoch.</summary>
    private static readonly SimDuration Reservation = 2.Seconds;

    private readonly IProcessContext _context;
    private readonly PrimaryBackupOptions _options;
    private readonly int _group;
    private readonly Action _onDown;
    private readonly DiskCell<Stored> _stored;
    private readonly ProcessTimer _timer;
    private SimTime _heardAt;
    private bool _isSuspended;
    private SimTime? _failedOverAt;
    private (int Candidate, SimTime At)? _lastGrant;

    /// <summary>
    /// Recovers the state from disk. The primary counts as just heard, so a restart extends its lease.
    /// </summary>
    /// <param name="context">The member.</param>
    /// <param name="options">The group's options.</param>
    /// <param name="group">The group's index.</param>
    /// <param name="onDown">Called repeatedly while the primary is down.</param>
    public PrimaryWatch(IProcessContext context, PrimaryBackupOptions options, int group, Action onDown)
    {
        _context = context;
        _options = options;
        _group = group;
        _onDown = onDown;
        int primary = context.Address.Incarnation == 1 ? 0 : -1;
        _stored = context.Disk.OpenCell(
            $"primary-{group}",
            new Stored(0, new PrimaryRecord(0, 0, primary, InSyncSet.None, default, 0, IsFailover: false))
        );
        _heardAt = Now;
        _timer = context.CreateTimer("expiry", CheckExpiry);
        _timer.Set(options.ArbiterTimeout);
    }

    public PrimaryRecord Record => _stored.Value.Record;

    /// <summary>Whether the primary's lease has expired, or it has missed its probes for too long.</summary>
    public bool IsDown => !_isSuspended && Now - _heardAt >= _options.ArbiterTimeout;

    /// <summary>Whether a candidate that was just granted an epoch may still report.</summary>
    public bool IsReserved => Now - _lastGrant?.At < Reservation;

    private SimTime Now => _options.Rules.TimeAt(_context.Address);

    /// <summary>Stores a primary's record and returns true, unless a later epoch has been promised.</summary>
    public bool TryRenew(Renewal renewal)
    {
        PrimaryRecord record = renewal.Record;
        if (record.Epoch < _stored.Value.Promised)
        {
            return false;
        }

        Invariant.That(
            record.Epoch > Record.Epoch || (record.Epoch, record.Primary) == (Record.Epoch, Record.Primary)
        );
        SimTime now = Now;
        if (record.Epoch > Record.Epoch)
        {
            _lastGrant = null;
            _failedOverAt = record.IsFailover ? now : _failedOverAt;
        }

        if (record.Order.CompareTo(Record.Order) > 0)
        {
            _stored.Value = new Stored(record.Epoch, record);
        }

        // A probe needs both directions, so a primary that does not hear the monitor is as good as silent.
        SimDuration overdue = renewal.Silence - _options.Arbiter.Interval;
        bool isDeaf = _options.Arbiter.By == ArbiterKind.Monitors && overdue > SimDuration.Zero;
        SimTime heardAt = isDeaf ? now - overdue : now;
        _heardAt = heardAt > _heardAt ? heardAt : _heardAt;
        return true;
    }

    /// <summary>Promises an epoch to a candidate and returns true, unless it has no right to the role.</summary>
    public bool TryGrant(Claim claim)
    {
        bool isLeased = _options.Arbiter.By == ArbiterKind.Lease && !IsDown && !claim.IsReleased;
        if (
            isLeased
            || claim.Epoch <= _stored.Value.Promised
            || claim.ReplacedEpoch < Record.Epoch
            || (IsReserved && _lastGrant?.Candidate != claim.Candidate)
        )
        {
            return false;
        }

        _stored.Value = _stored.Value with { Promised = claim.Epoch };
        _lastGrant = (claim.Candidate, Now);
        return true;
    }

    /// <summary>Stops a lease that has not expired from doing so.</summary>
    public void Suspend()
    {
        if (!IsDown)
        {
            _isSuspended = true;
            _timer.Cancel();
        }
    }

    /// <summary>Gives a suspended lease its whole time again.</summary>
    public void Resume()
    {
        if (_isSuspended)
        {
            (_isSuspended, _heardAt) = (false, Now);
            _timer.Set(_options.ArbiterTimeout);
        }
    }

    public Opinion ToOpinion(int member, IReadOnlyList<int> seats) =>
        new(
            _group,
            member,
            seats,
            _stored.Value.Promised,
            Record,
            Now - _heardAt,
            IsDown,
            Now - _failedOverAt
        );

    private void CheckExpiry()
    {
        if (IsDown)
        {
            _timer.Set(_options.HeartbeatInterval);
            _onDown();
        }
        else
        {
            _timer.Set(_heardAt + _options.ArbiterTimeout - Now);
        }
    }

    private sealed record Stored(long Promised, PrimaryRecord Record);
}
