using Simulation.Components.Placement;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.PrimaryBackup;

/// <summary>What a replica does as primary: ships its log, commits by the mode's rule, and watches its
/// majority.</summary>
internal sealed class PrimaryRole
{
    private readonly GroupMember _self;
    private readonly IProcessContext _context;
    private readonly PrimaryBackupOptions _options;
    private readonly ReplicaJournal _journal;
    private readonly FailBack _failBack;
    private readonly ProcessTimer _heartbeat;
    private readonly ProcessTimer _shipping;
    private readonly ProcessTimer _opening;
    private bool _isPutOff;

    /// <summary>Begins as no primary.</summary>
    /// <param name="self">The replica.</param>
    /// <param name="heartbeat">Runs out when the backups are to hear of it again.</param>
    public PrimaryRole(GroupMember self, ProcessTimer heartbeat)
    {
        _self = self;
        _context = self.Context;
        _options = self.Options;
        _journal = self.Journal;
        _failBack = new FailBack(self);
        _heartbeat = heartbeat;
        _shipping = _context.CreateTimer("shipping", ShipAll);
        _opening = _context.CreateTimer("opening", OpenOnceAllowed);
    }

    /// <summary>What it keeps in mind while it is the primary; null while it is not.</summary>
    public PrimaryTerm? Term { get; private set; }

    /// <summary>Whether this is the primary, is ready, has committed in its epoch, and its lease, if any, has not run
    /// out.</summary>
    public bool IsServing =>
        Term is { IsOpen: true, Heir: null } term
        && _journal.Applied > term.Start
        && !term.HasLostMajority(_options, _context.Now);

    /// <summary>Whether it has to step down.</summary>
    public bool HasLostMajority => Term?.HasLostMajority(_options, _context.Now) == true;

    /// <summary>Leads from now on, in the epoch of its vote.</summary>
    /// <param name="isResumed">Whether it was the primary before, and nobody has replaced it.</param>
    public void Begin(bool isResumed)
    {
        BackupProgress[] backups = _self.Group.BackupsOf(_context.Address, _journal.End, _context.Now);
        if (_options.AckAcross is { } level)
        {
            string home = _context.Address.Node.DomainOf(level);
            foreach (BackupProgress backup in backups)
            {
                backup.IsRemote = !backup.IsWitness && backup.Address.Node.DomainOf(level) != home;
            }
        }

        Term = new PrimaryTerm(_self.Epoch, _journal.End, backups)
        {
            IsResumed = isResumed,
            Waits = _self.Place == 0 || _options.PromotedWaits,
        };
        _context.TakeRole("primary");
        Append(new LogRecord(_self.Epoch, _self.Place, null));
        _heartbeat.Set(_options.HeartbeatInterval);
    }

    /// <summary>Leads no more; false when it did not.</summary>
    public bool End()
    {
        bool wasPrimary = Term is not null;
        Term = null;
        _shipping.Cancel();
        _opening.Cancel();
        return wasPrimary;
    }

    /// <summary>Begins to serve once the promotion has taken its time.</summary>
    public void Open()
    {
        Term!.IsOpen = true;
        _context.Announce(
            Term.IsResumed ? PrimaryBackupStore.Resumed : PrimaryBackupStore.Promoted,
            $"epoch {_self.Epoch}"
        );
    }

    /// <summary>Begins to serve after a while.</summary>
    public void OpenAfter(SimDuration delay)
    {
        if (delay == SimDuration.Zero)
        {
            Open();
        }
        else
        {
            _opening.Set(delay);
        }
    }

    /// <summary>A client writes, for the first time or once more.</summary>
    public void Write(ProcessRef client, KvRequest request)
    {
        if (_journal.State.Session(request.Client) is { } session && session.Sequence >= request.Sequence)
        {
            if (session.Sequence == request.Sequence)
            {
                Answer(client, request.Operation, session.IsDone);
            }
        }
        else if (Term!.Expect(request.Operation, _journal.End, client))
        {
            Append(new LogRecord(_self.Epoch, _self.Place, request));
        }
    }

    /// <summary>Shows the backups that it lives, and sends them what they lack.</summary>
    public void Beat()
    {
        PrimaryTerm term = Term!;
        if (_options.SilenceMax is { } silence)
        {
            WatchView(term, silence);
        }

        foreach (BackupProgress backup in term.Backups)
        {
            ShipTo(backup);
        }

        if (_failBack.IsDue(term))
        {
            ShipAll();
            _failBack.Offer(term);
        }

        _heartbeat.Set(_options.HeartbeatInterval);
    }

    /// <summary>A witness knows who has all that is committed.</summary>
    public void Confirm(ProcessRef source, Vouched vouched)
    {
        if (Find(source, vouched.Epoch) is { } witness)
        {
            witness.Hear(vouched.SentAt);
            witness.IsInView |= vouched.Number > 0 && vouched.Number == Term!.ViewNumber;
            Commit();
        }
    }

    /// <summary>A backup has records on its disk.</summary>
    public void Confirm(ProcessRef source, Shipped shipped)
    {
        if (Find(source, shipped.Epoch) is not { } backup)
        {
            return;
        }

        NoteReturn(backup, shipped.SentAt);
        backup.Hear(shipped.SentAt);
        backup.Confirm(shipped.End);
        if (!backup.IsInView && backup.Synced >= _journal.Applied)
        {
            backup.IsInView = true;
            if (_options.SilenceMax is not null)
            {
                _context.Announce(PrimaryBackupStore.ViewChanged, $"with {source.Node.Name}");
            }
        }

        if (backup.CatchUp is { } catchUp && backup.Synced >= Term!.ShipEnd)
        {
            _self.Group.CatchUps.Record(_context.Now - catchUp.Since, catchUp);
            backup.CatchUp = null;
        }

        if (backup.Next < Term!.ShipEnd)
        {
            ShipTo(backup);
        }

        Commit();
    }

    /// <summary>Goes back to where the logs part, or copies everything when the backup cannot cut that
    /// far.</summary>
    public void Rewind(ProcessRef source, Diverged diverged)
    {
        if (Find(source, diverged.Epoch) is not { } backup)
        {
            return;
        }

        NoteReturn(backup, diverged.SentAt);
        backup.Hear(diverged.SentAt);
        if (diverged.SentAt < backup.RewoundAt)
        {
            return;
        }

        long common = _journal.History.CommonPrefix(_journal.End, diverged.History, diverged.End);
        backup.Rewind(common < diverged.Floor ? -1 : common, _context.Now);
        ShipTo(backup);
    }

    /// <summary>Applies what the mode's rule allows, and answers the clients that wait for it.</summary>
    public void Commit()
    {
        if (Term is not { } term)
        {
            return;
        }

        long committed = term.Committed(_options, _self.Syncs.DurableEnd);
        if (committed <= term.Start)
        {
            return;
        }

        while (_journal.Applied < committed)
        {
            long position = _journal.Applied;
            LogRecord record = _journal[position];
            bool isDone = _journal.ApplyNext(isAcceptance: true);
            if (record.Request is { } request && term.Release(position, request.Operation) is { } client)
            {
                Answer(client, request.Operation, isDone);
            }
        }

        _journal.Compact();
        _failBack.Offer(term);
    }

    private void Answer(ProcessRef client, int operation, bool isDone) =>
        _context.Send(client, isDone ? KvReply.Done(operation) : KvReply.Mismatch(operation));

    private void Append(LogRecord record)
    {
        _journal.Append(record);
        if (record.Request is null || !_self.IsInMemory)
        {
            _self.Syncs.Add(null, null);
        }

        if (_options.Lag is not { } lag || record.Request is null)
        {
            ShipAll();
        }
        else if (!_shipping.IsSet)
        {
            _shipping.Set(new SimDuration(lag.Draw(_context.Random)));
        }

        if (_self.IsInMemory)
        {
            Commit();
        }
    }

    private void ShipAll()
    {
        Term!.ShipEnd = _journal.End;
        foreach (BackupProgress backup in Term.Backups)
        {
            ShipTo(backup);
        }
    }

    private void ShipTo(BackupProgress backup) =>
        _context.Send(backup.Address, Shipment.Next(Term!, backup, _journal, _context.Now));

    /// <summary>What had to be got ready for a promotion is ready only if there was a control plane to do so.</summary>
    private void OpenOnceAllowed()
    {
        if (!Term!.IsResumed && _context.World.ControlPlane.PutsOff(isFirst: !_isPutOff))
        {
            _isPutOff = true;
            _opening.Set(1.Seconds);
            return;
        }

        _isPutOff = false;
        Open();
    }

    /// <summary>Lets writes no longer wait for who is silent, once the witnesses know that it lacks some.</summary>
    private void WatchView(PrimaryTerm term, SimDuration silence)
    {
        IReadOnlyList<BackupProgress> silent = term.Exclude(_context.Now, silence);
        foreach (BackupProgress backup in silent)
        {
            _context.Announce(PrimaryBackupStore.ViewChanged, $"without {backup.Address.Node.Name}");
        }

        term.View(_self.Place, _self.Group.PlaceOf);
        foreach (BackupProgress witness in term.Backups.Where(backup => backup.IsWitness && silent.Count > 0))
        {
            witness.IsInView = false;
        }

        Commit();
    }

    /// <summary>The member that answers what was sent in an epoch; null where this is not its primary.</summary>
    private BackupProgress? Find(ProcessRef source, long epoch) =>
        Term is { } term && epoch == term.Epoch ? term.Find(source) : null;

    /// <summary>A backup that says something after a long silence has to catch up.</summary>
    private void NoteReturn(BackupProgress backup, SimTime sentAt)
    {
        if (!backup.IsWitness && sentAt - backup.HeardAt >= _options.ElectionTimeout)
        {
            backup.CatchUp ??= new CatchUp(_context.Now);
        }
    }
}
