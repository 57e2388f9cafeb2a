using Akka.Actor;
using Akka.Persistence;

namespace Simulation.Campaigns;

/// <summary>
/// The event-sourced state of one sweep. Leases trials to slots and stores each result exactly once. All
/// state is in the journal, so the campaign can resume on any coordinator.
/// </summary>
internal sealed class CampaignActor : ReceivePersistentActor, IWithTimers
{
    /// <summary>The minimum number of events between snapshots.</summary>
    private const int SnapshotIntervalMin = 500;

    /// <summary>
    /// How often a worker may die while running a trial alone before the trial is abandoned. A terminated
    /// machine looks the same as a crash caused by the trial, so the limit is too high to be reached by
    /// coincidence.
    /// </summary>
    private const int CrashesMax = 5;

    /// <summary>The largest number of results that fits in one snapshot row.</summary>
    private const int SnapshotResultsMax = 500_000;

    private readonly string _id;
    private readonly IActorRef _directory;
    private readonly CampaignLedger _ledger = new(CrashesMax);
    private readonly Dictionary<IActorRef, SlotLeases> _leasesBySlot = [];
    private string _name = "";
    private string _specification = "";
    private long _nextSnapshotSequence = SnapshotIntervalMin;

    public CampaignActor(string id, IActorRef directory)
    {
        _id = id;
        _directory = directory;
        PersistenceId = "campaign-" + id;
        Recover<SnapshotOffer>(Apply);
        Recover<Planned>(Apply);
        Recover<Leased>(_ledger.Apply);
        Recover<Recorded>(_ledger.Apply);
        Recover<RecoveryCompleted>(_ => Announce());
        Command<Plan>(HandlePlan);
        Command<AskBrief>(_ => Sender.Tell(new Brief(_id, _specification)));
        Command<Pull>(LeaseTrials);
        Command<Report>(RecordResults);
        Command<AskProgress>(_ => Sender.Tell(BuildProgress()));
        Command<AskResults>(part => Sender.Tell(_ledger.GetResultsPage(part.From, part.Count)));
        Command<Fallen>(_ => HandleSlotLost(Sender, hasCrashed: true));
        Command<Terminated>(gone => HandleSlotLost(gone.ActorRef, hasCrashed: false));
        Command<AnnounceNow>(_ => Announce());
        Command<SaveSnapshotSuccess>(saved =>
            DeleteSnapshots(new SnapshotSelectionCriteria(saved.Metadata.SequenceNr - 1))
        );
        Command<SaveSnapshotFailure>(_ => { });
        Command<DeleteSnapshotsSuccess>(_ => { });
        Command<DeleteSnapshotsFailure>(_ => { });
    }

    /// <inheritdoc/>
    public override string PersistenceId { get; }

    /// <inheritdoc/>
    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Of(string id, IActorRef directory) =>
        Props.Create(() => new CampaignActor(id, directory));

    /// <inheritdoc/>
    protected override void PreStart()
    {
        base.PreStart();
        Timers.StartPeriodicTimer("announce", new AnnounceNow(), DirectoryActor.AnnounceInterval);
    }

    /// <summary>
    /// Reports the failure and stops, because memory no longer matches the journal. The next message restarts
    /// the actor.
    /// </summary>
    protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr)
    {
        Context.System.EventStream.Publish(new StoreFailure(cause.GetBaseException().Message));
        base.OnPersistFailure(cause, @event, sequenceNr);
    }

    /// <summary>
    /// Reports the failure and stops. The next message restarts the actor and retries the recovery.
    /// </summary>
    protected override void OnRecoveryFailure(Exception reason, object? message = null)
    {
        Context.System.EventStream.Publish(new StoreFailure(reason.GetBaseException().Message));
        base.OnRecoveryFailure(reason, message);
    }

    private void HandlePlan(Plan plan)
    {
        if (_ledger.TrialCount > 0)
        {
            Sender.Tell(BuildProgress());
            return;
        }

        Persist(new Planned(plan.Name, plan.Trials, plan.Brief), planned =>
        {
            Apply(planned);
            Announce();
            Sender.Tell(BuildProgress());
        });
    }

    private void Apply(Planned planned)
    {
        _name = planned.Name;
        _specification = planned.Brief;
        _ledger.Initialize(planned.Trials);
    }

    private void Apply(SnapshotOffer offer)
    {
        var standing = (Standing)offer.Snapshot;
        _name = standing.Name;
        _specification = standing.Brief;
        _ledger.Initialize(standing);
        _nextSnapshotSequence = NextSnapshotAt(offer.Metadata.SequenceNr);
    }

    /// <summary>
    /// Leases trials to a slot. The request lists the trials that the slot holds, which the campaign may not
    /// know after moving to another node. Any other trials leased to that slot never arrived and are
    /// requeued.
    /// </summary>
    private void LeaseTrials(Pull pull)
    {
        SlotLeases holding = Of(Sender);
        _ledger.Requeue(holding.Trials.Except(pull.Holds));
        holding.Trials = [.. pull.Holds];
        _ledger.MarkLeased(pull.Holds);
        Lease lease = _ledger.CreateLease(pull.Milliseconds, _leasesBySlot.Count);
        if (lease.Trials.Length == 0)
        {
            Sender.Tell(lease);
            return;
        }

        holding.HoldsOnlySuspect = lease.IsSuspect && holding.Trials.Count == 0;
        holding.Trials.UnionWith(lease.Trials);
        Persist(new Leased(lease.Trials), _ =>
        {
            Sender.Tell(lease);
            SaveSnapshotIfDue();
        });
    }

    /// <summary>
    /// Stores new results and then acknowledges them. A duplicate report is only acknowledged.
    /// </summary>
    private void RecordResults(Report report)
    {
        Of(Sender).Trials.ExceptWith(report.Results.Select(result => result.Trial));
        Recorded recorded = _ledger.SelectNew(report.Results);
        if (recorded.Results.Length == 0 && recorded.Contradicted.Length == 0)
        {
            Sender.Tell(new Acknowledge(report.Number));
            return;
        }

        Persist(recorded, stored =>
        {
            Apply(stored);
            Sender.Tell(new Acknowledge(report.Number));
        });
    }

    private void Apply(Recorded stored)
    {
        _ledger.Apply(stored);
        SaveSnapshotIfDue();
        if (_ledger.IsDone)
        {
            Announce();
        }
    }

    /// <summary>
    /// Saves a snapshot if one is due, to shorten recovery. Snapshots grow with the campaign, so the interval
    /// between them grows too.
    /// </summary>
    private void SaveSnapshotIfDue()
    {
        if (LastSequenceNr >= _nextSnapshotSequence && _ledger.DoneCount <= SnapshotResultsMax)
        {
            _nextSnapshotSequence = NextSnapshotAt(LastSequenceNr);
            SaveSnapshot(_ledger.ToSnapshot(_name, _specification));
        }
    }

    private static long NextSnapshotAt(long events) => events + Math.Max(SnapshotIntervalMin, events / 4);

    /// <summary>Notifies the directory actor whether this campaign has trials left.</summary>
    private void Announce()
    {
        if (_ledger.TrialCount > 0)
        {
            _directory.Tell(DirectoryActor.WrapInEnvelope(new Announce(_id, !_ledger.IsDone)));
        }
    }

    private SlotLeases Of(IActorRef slot)
    {
        if (!_leasesBySlot.TryGetValue(slot, out SlotLeases? holding))
        {
            Context.Watch(slot);
            holding = new SlotLeases();
            _leasesBySlot.Add(slot, holding);
        }

        return holding;
    }

    /// <summary>
    /// Requeues the trials of a lost slot. A trial is suspected of the crash, and eventually abandoned, only
    /// if the worker's process died. A network partition or an orderly exit does not count against it.
    /// </summary>
    private void HandleSlotLost(IActorRef slot, bool hasCrashed)
    {
        if (!_leasesBySlot.Remove(slot, out SlotLeases? holding))
        {
            return;
        }

        IReadOnlyList<int> poison = _ledger.RequeueAsSuspects(
            holding.Trials,
            hasCrashed && holding.HoldsOnlySuspect
        );
        if (poison.Count > 0)
        {
            Persist(new Recorded([.. poison.Select(AbandonedResult)], []), Apply);
        }
    }

    private static TrialResult AbandonedResult(int trial) =>
        new(
            trial,
            TrialVerdict.Unknown,
            "",
            "",
            "the trial's worker crashed",
            "every worker that ran this trial crashed",
            0
        );

    private Progress BuildProgress() =>
        new(
            _ledger.TrialCount,
            _ledger.DoneCount,
            _ledger.FailedCount,
            _ledger.UnknownCount,
            _leasesBySlot.Count,
            // All slots of a process are children of one actor.
            _leasesBySlot.Keys.Select(slot => slot.Path.Parent).Distinct().Count()
        )
        {
            Errors = _ledger.ErrorCount,
        };

    private sealed record AnnounceNow;

    private sealed class SlotLeases
    {
        /// <summary>The trials that the slot has leased and not yet reported.</summary>
        public SortedSet<int> Trials { get; set; } = [];

        /// <summary>Whether the slot's latest lease is a suspect trial and it holds no other.</summary>
        public bool HoldsOnlySuspect { get; set; }
    }
}
