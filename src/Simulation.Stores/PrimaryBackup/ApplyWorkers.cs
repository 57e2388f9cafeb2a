using Simulation.Components;
using Simulation.Components.Products;
using Simulation.Components.Stores;
using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>Limits the rate at which a replica applies the records that it has received from a primary.</summary>
/// <remarks>
/// Each worker commits one record in 3.5 syncs, as measured in results/validation/apply-rate.md. The limit is a token
/// bucket that each completed sync refills, so a slow disk slows the workers, and a light load never waits.
/// </remarks>
internal sealed class ApplyWorkers
{
    private const long TokensPerRecord = 7;
    private const long TokensPerSync = 2;

    private readonly GroupMember _self;
    private readonly int _count;
    private readonly ApplyBacklogs _backlogs;
    private readonly Resource _resource;
    private Action? _startServing;
    private long _tokens;
    private long _recordCount;
    private SimTime? _behindSince;
    private (SimTime Since, long Workers, double Nanoseconds) _busy;

    /// <summary>The position from which the replica has written the log itself, or null if it is a backup.</summary>
    private long? _termStart;

    public ApplyWorkers(GroupMember self, ApplyWidth width)
    {
        (_self, _count, End) = (self, width.Workers, self.Journal.AppliedCount);
        _tokens = TokensMax;
        _backlogs = ApplyBacklogs.Of(self.Context.World);
        _resource = new Resource("apply workers", width.Setting, () =>
            new(BusyNanoseconds, _recordCount + Backlog, Backlog)
        )
        {
            Process = self.Context.Address,
            Size = _count,
        };
        _backlogs.Register(() => _resource.IsLive && Backlog > 0);
    }

    /// <summary>The end of the log that the workers have finished.</summary>
    public long End { get; private set; }

    /// <summary>The number of records that are on disk and wait only for a worker.</summary>
    public long Backlog => Math.Max(0, Math.Min(_self.SyncQueue.DurableEnd, ReceivedEnd) - End);

    /// <summary>The position of <see cref="End"/>, or the end of the log while the workers are idle.</summary>
    public LogPosition Executed =>
        _behindSince is null && _self.SyncQueue.IsEmpty
            ? _self.Journal.Position
            : _self.Journal.PositionAt(
                Math.Min(Math.Max(End, _self.Journal.AppliedCount), _self.Journal.End)
            );

    private long ReceivedEnd => _termStart ?? _self.Journal.End;

    /// <summary>A record for each worker, and one refill, so that rounding wastes no tokens in a backlog.</summary>
    private long TokensMax => _count * (TokensPerRecord + TokensPerSync);

    private double BusyNanoseconds =>
        _busy.Nanoseconds + ((double)_busy.Workers * (_self.TrueTime - _busy.Since).Nanoseconds);

    /// <summary>Drops the records that are not applied yet, if the product does that in a failover.</summary>
    public void DiscardBacklog(TermOrigin origin)
    {
        Advance();
        if (Backlog == 0 || origin != TermOrigin.Failover || !_self.Options.Rules.DiscardsBacklog)
        {
            return;
        }

        ProcessRef address = _self.Context.Address;
        MechanismLog
            .In(address.World)
            ?.Add(
                address.GroupName,
                "discarded-backlog",
                new Explained(WrongData: ["failover"]),
                Backlog,
                count: 0
            )
            ?.Text =
                $"the new primary {address.Node.Name} discarded {Backlog} writes that it had not applied";
        _self.Journal.TruncateFrom(End);
        _self.SyncQueue.OnTruncated(End);
    }

    /// <summary>Records that the replica has become the primary, and reports a backlog that delays it.</summary>
    public void BeginTerm()
    {
        _termStart = _self.Journal.End;
        Advance();
        if (Backlog > 0)
        {
            ProcessRef address = _self.Context.Address;
            MechanismLog
                .Record(address, "promotion-backlog", Symptoms.Failures | Symptoms.LateRecovery, Backlog)
                ?.Text =
                    $"the new primary {address.Node.Name} had to apply {Backlog} writes before it could serve";
        }
    }

    /// <summary>Postpones a new primary's start until its backlog is applied. Returns false without one.</summary>
    public bool TryPostpone(Action startServing)
    {
        if (Backlog == 0)
        {
            return false;
        }

        _startServing = startServing;
        _self.Context.World.Roles.SetStarting(_self.Context.Address, isStarting: true);
        return true;
    }

    public void EndTerm() => (_termStart, _startServing) = (null, null);

    public void OnTruncated(long position) => End = Math.Min(End, position);

    /// <summary>Lets the workers use a completed sync.</summary>
    public void OnSynced()
    {
        _tokens = Math.Min(_tokens + (_count * TokensPerSync), TokensMax);
        Advance();
        if (_self.SyncQueue.IsEmpty)
        {
            _tokens = TokensMax;
        }

        if (Backlog == 0 && _startServing is { } start)
        {
            _startServing = null;
            start();
        }
    }

    /// <summary>Finishes the records for which there are tokens, and keeps syncing while others wait.</summary>
    public void Advance()
    {
        for (End = Math.Max(End, _self.Journal.AppliedCount); End < _self.SyncQueue.DurableEnd; End++)
        {
            if (End >= ReceivedEnd || !_self.Journal[End].ChangesData || _backlogs.IsDraining)
            {
                continue;
            }

            if (_tokens < TokensPerRecord)
            {
                WaitForSync();
                break;
            }

            _tokens -= TokensPerRecord;

            // A primary's unused workers are not reported, because no load can be spread to them.
            if (_recordCount++ == 0)
            {
                _self.Context.World.Resources?.Add(_resource);
            }
        }

        _behindSince = Backlog == 0 ? null : _behindSince ?? _self.TrueTime;
        _busy = (_self.TrueTime, Math.Clamp(ReceivedEnd - End, 0, _count), BusyNanoseconds);
    }

    private void WaitForSync()
    {
        if (_self.SyncQueue.IsEmpty)
        {
            _self.SyncQueue.Add(null, null);
        }

        ProcessRef address = _self.Context.Address;
        if (_self.TrueTime - _behindSince > 1.Seconds)
        {
            RunNotes
                .Of(address.World)
                .Add(
                    "apply-backlog",
                    $"A replica of {address.Owner?.Component} had a backlog of writes to apply for over a second. "
                        + $"To apply them faster, raise '{_resource.Setting}'."
                );
        }

        MechanismLog
            .In(address.World)
            ?.Add(address.GroupName, "apply-backlog", Explained.LaggingReplica, Backlog, count: 0)
            ?.Text =
                $"writes arrived at {address.Node.Name} faster than its workers applied them, "
                + $"and its backlog reached {Backlog}";
    }
}
