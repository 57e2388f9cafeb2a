using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>The state that a replica has in every role, including its log, vote and peers.</summary>
internal sealed class GroupMember
{
    private readonly DiskCell<Vote> _vote;

    /// <summary>Recovers the state from disk.</summary>
    /// <param name="context">The replica.</param>
    /// <param name="options">The group's options.</param>
    /// <param name="index">The replica's index among the data replicas.</param>
    /// <param name="group">All members.</param>
    /// <param name="shown">Reports the replica's visible writes to the ground truth.</param>
    /// <param name="state">The state machine that applies the log.</param>
    public GroupMember(
        IProcessContext context,
        PrimaryBackupOptions options,
        int index,
        PrimaryBackupGroup group,
        ShownWrites shown,
        IReplicatedState state
    )
    {
        Context = context;
        Options = options;
        Index = index;
        Group = group;
        VisibleWrites = shown;
        Journal = new ReplicaJournal(context.Disk, state, options.LogKept);
        SyncQueue = new SyncQueue(
            context.Disk,
            Journal,
            options.WaitsForDisk,
            options.Order is { SyncsTwice: true }
        );
        _vote = context.Disk.OpenCell("vote", new Vote(Epoch: 1, VotedFor: 0));
        bool isRestart = group.IsRestart(context.Address);
        StartedEmpty = isRestart && Journal.End == 0;
        MajorityEnd = isRestart ? -1 : 0;
        CurrentAt = isRestart ? null : TrueTime;
        Workers = options.Order?.Width is { } width ? new ApplyWorkers(this, width) : null;
        Replay = options.Order is { HasReplayDelay: true } ? new BackupReplay(this) : null;
        FullSync = options.Rules.FullSyncDelay is { } delay ? new FullSync(this, delay, isRestart) : null;
    }

    public IProcessContext Context { get; }

    public PrimaryBackupOptions Options { get; }

    public int Index { get; }

    public PrimaryBackupGroup Group { get; }

    public ShownWrites VisibleWrites { get; }

    /// <summary>The log and the state produced by its committed records.</summary>
    public ReplicaJournal Journal { get; }

    /// <summary>The actions that are waiting for a disk sync.</summary>
    public SyncQueue SyncQueue { get; }

    /// <summary>The limit on the rate at which received records are applied, or null if there is none.</summary>
    public ApplyWorkers? Workers { get; }

    /// <summary>The delay before received records are applied, or null if there is none.</summary>
    public BackupReplay? Replay { get; }

    /// <summary>The wait for a full copy of the primary's data, or null if there is none.</summary>
    public FullSync? FullSync { get; }

    /// <summary>The end of the log that the workers and the replay delay allow a backup to show.</summary>
    public long ApplyLimit => Math.Min(Workers?.End ?? long.MaxValue, Replay?.Limit ?? long.MaxValue);

    /// <summary>Whether received records wait for a worker. A primary cannot serve until none does.</summary>
    public bool HasBacklog => Workers?.Backlog > 0;

    /// <summary>The end of the log that a majority is known to have, or -1 if nothing is known.</summary>
    public long MajorityEnd { get; set; }

    /// <summary>The last true time at which the primary had applied no more than this backup has, or null.</summary>
    public SimTime? CurrentAt { get; set; }

    /// <inheritdoc cref="ServerRules.TimeAt"/>
    public SimTime Now => Options.Rules.TimeAt(Context.Address);

    /// <summary>The time that lags are measured in, which clock faults do not affect.</summary>
    public SimTime TrueTime => Context.World.Loop.Now;

    /// <summary>Whether the replica restarted without its log.</summary>
    public bool StartedEmpty { get; }

    /// <summary>Whether the replica is a copy on shared storage.</summary>
    public bool IsStorage => Group.IsStorage(Index);

    /// <summary>Whether the replica is about to stop, and so must take no role.</summary>
    public bool IsStopping =>
        Options.Handover.OnStop == StopAction.Transfer && Context.Address.Node.IsDraining;

    /// <summary>The highest known epoch and this replica's vote in it.</summary>
    public Vote Vote => _vote.Value;

    /// <summary>The highest known epoch.</summary>
    public long Epoch => Vote.Epoch;

    /// <summary>The number of voters in an election of this replica, including itself.</summary>
    public int VoterCount => Group.VotersExcept(Index, Epoch).Count() + 1;

    /// <summary>Whether the replica leads, or would lead, without the consent of the group's arbiter.</summary>
    public bool BypassesArbiter => Group.ForcedIn(Epoch) is { BypassesArbiter: true };

    /// <summary>Moves to a new epoch. The change is durable after the next sync.</summary>
    /// <param name="votedFor">The index of the candidate voted for, or -1 for none.</param>
    public void EnterEpoch(long epoch, int votedFor)
    {
        Invariant.That(epoch >= Epoch);
        _vote.Value = new Vote(epoch, votedFor);
    }

    /// <summary>Asserts the order of the replica's log positions and epochs, unless a bug is planted.</summary>
    /// <param name="term">The replica's term, or null if it is a backup.</param>
    public void AssertOrder(PrimaryTerm? term)
    {
        if (Options.Planted is not null)
        {
            return;
        }

        (long snapshot, long applied, long end) = (
            Journal.SnapshotPosition,
            Journal.AppliedCount,
            Journal.End
        );
        Invariant.That(Journal.FirstPosition <= snapshot && snapshot <= applied && applied <= end);
        Invariant.That(SyncQueue.DurableEnd <= end && !(Workers?.End > end));

        // The last record has the log's highest epoch. After a torn write, a backup's vote can be older than that.
        Invariant.That(end == snapshot || Journal[end - 1].Epoch == Journal.Position.Epoch);
        if (term is not null)
        {
            Invariant.That(term.Epoch == Epoch && term.Epoch == Journal.Position.Epoch);
            Invariant.That(term.StartPosition < term.Shippable.End && term.Shippable.End <= end);
            Invariant.That(term.CommittedEnd <= end);
        }
    }

    /// <summary>Sends a message to all other voters.</summary>
    public void SendToVoters(object message)
    {
        foreach (ProcessRef peer in Group.VotersExcept(Index, Epoch))
        {
            Context.Send(peer, message);
        }
    }
}
