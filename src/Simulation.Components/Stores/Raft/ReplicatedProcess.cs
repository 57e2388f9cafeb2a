using System.Globalization;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Raft;

/// <summary>
/// The base class for a replica of a Raft state machine. It passes messages, timers and syncs to its
/// <see cref="RaftCore"/>. After each step it persists, applies, sends and replies, in that order.
/// </summary>
/// <param name="replicaIndex">The replica's zero-based index in the group.</param>
/// <param name="initialReplicas">The number of initial replicas. Without a layout, they all vote.</param>
/// <param name="replicas">All replicas, by index. The list may grow.</param>
/// <param name="options">The group's options.</param>
internal abstract class ReplicatedProcess(
    int replicaIndex,
    int initialReplicas,
    IReadOnlyList<ProcessRef> replicas,
    RaftOptions options
) : ComposedProcess, IHandsOver, IFailsOver
{
    private readonly SlowSyncWatch _slowSyncs = new();
    private readonly StalledCommitWatch _stalledCommits = new();
    private RaftCore _core = null!;
    private ReplicaDisk _disk = null!;
    private CorruptionReporter _corruptionReporter = null!;
    private ProcessTimer _electionTimer = null!;
    private ProcessTimer _heartbeatTimer = null!;
    private LeaderPreference? _leaderPreference;
    private RaftProbe? _probe;
    private SyncGate? _syncGate;
    private long _lastApplied;
    private bool _wasLeader;
    private bool _wasMember;

    /// <summary>The end of the handover that delays a graceful stop, or null if none has started.</summary>
    private SimTime? _stopDeadline;

    /// <summary>The protocol's state.</summary>
    public RaftCore Core => _core;

    /// <summary>Whether any follower serves reads from its own state. Until then, no commit is announced.</summary>
    public bool HasLocalReads { get; set; } = options is { Reads: RaftReads.Local, HasRouter: false };

    /// <inheritdoc/>
    /// <remarks>The old leader stays until it knows its successor, because the election may need its vote.</remarks>
    public bool DelaysStop =>
        options.HandOverOnStop
        && (
            _stopDeadline is { } deadline
                ? Monotonic < deadline && (_core.IsLeader || Leader is null)
                : !Address.Node.IsDraining && _core.IsLeader
        );

    /// <inheritdoc/>
    bool IHandsOver.LeadsByHandover => _core.IsTransfer;

    /// <inheritdoc/>
    public virtual bool IsFailingOver =>
        _core?.State is { IsMember: true, IsWitness: false, IsRecovering: false }
        && ReachesMajority(Address)
        && !replicas.Any(one =>
            one.CurrentProcess is ReplicatedProcess { Core.IsLeader: true } && ReachesMajority(one)
        );

    /// <summary>The last index that is applied.</summary>
    public long LastApplied => _lastApplied;

    /// <summary>The replica's zero-based index in the group.</summary>
    protected int ReplicaIndex => replicaIndex;

    protected internal RaftOptions Options => options;

    /// <summary>
    /// Whether this replica is the leader and has applied everything that earlier leaders committed.
    /// </summary>
    protected bool IsLeading { get; private set; }

    /// <summary>The leader as far as known, or null.</summary>
    protected internal ProcessRef? Leader =>
        _core.State.Leader == HardState.None ? null : replicas[_core.State.Leader];

    /// <summary>The current term.</summary>
    protected long Term => _core.State.Term;

    /// <summary>
    /// The leader's role name. It is also the prefix of the <c>-elected</c> and <c>-stepped-down</c> events.
    /// </summary>
    protected virtual string LeadingRole => RaftStore.LeaderRole;

    /// <summary>The role name of the other members, or an empty string for none.</summary>
    protected virtual string FollowingRole => RaftStore.ReplicaRole;

    /// <summary>Whether the replica was removed or has not joined yet, and so serves no clients.</summary>
    protected internal bool IsNonMember => !_core.IsLeader && !_core.State.IsMember && options.Layout is null;

    /// <inheritdoc cref="RaftState.IsWitness"/>
    protected internal bool IsWitness => _core.State.IsWitness;

    /// <inheritdoc/>
    protected sealed override void OnStart()
    {
        _electionTimer = CreateTimer("election", () => _core.OnElectionTimeout(Now));
        _heartbeatTimer = CreateTimer("heartbeat", OnHeartbeatDue);
        _disk = new ReplicaDisk(Disk, options.Planted != PlantedRaftBug.TrustTheDisk);
        _core = new RaftCore(replicaIndex, initialReplicas, options, Random);
        _syncGate = options.ProductName is null ? null : new(Address, _core, _disk, options.Rules?.Disk);
        _core.State.IsCongested = peer => IsCongested(replicas[peer]);
        _core.Start(
            Now,
            _disk.Hard,
            _disk.Snapshot,
            _disk.LogBase,
            _disk.ReadLog(),
            _disk.RecoverTo,
            Address.Incarnation
        );
        Restore(_disk.Snapshot);
        UpdateMembership();
        _corruptionReporter = new CorruptionReporter(Announce);
        _corruptionReporter.Begin(Address, _disk, _core.State);
        _probe = RaftProbe.Register(Address, replicas, _core.State);
        OnReplicaStart();
        if (options.HandOverOnStop)
        {
            CreateDrainTimer(HandOverIfDraining);
        }

        _leaderPreference = options.Layout is { } layout
            ? new LeaderPreference(_core, layout, replicas)
            : null;
        int initialLeader = _leaderPreference?.InitialLeader
            ?? FindReplicaAtHome()
            ?? (options.ProductName is null ? HardState.None : 0);
        if (replicaIndex == initialLeader && Address.Incarnation == 1)
        {
            // A product, a layout or a home region describes a running system, so it must not wait for an election
            // timeout.
            _core.TakeOver(Now);
        }

        ProcessSteps();
    }

    /// <inheritdoc/>
    protected sealed override void OnMessage(ProcessRef source, object message)
    {
        if (message is RaftMessage fromPeer)
        {
            int peer = IndexOf(source);
            if (_syncGate?.TryHold(peer, fromPeer) != true)
            {
                _core.Step(Now, peer, fromPeer);
            }
        }
        else if (message is TakeOver)
        {
            _core.TakeOver(Now);
        }
        else if (message is HandoverRequest request)
        {
            TryHandOver(request.Places);
        }
        else
        {
            if (_core.IsLeader)
            {
                _stalledCommits.OnRequest(Address, _core.State);
            }

            _syncGate?.OnRequest();
            OnRequest(source, message);
        }

        ProcessSteps();
    }

    /// <inheritdoc/>
    protected sealed override void OnTimer(ProcessTimer timer)
    {
        base.OnTimer(timer);
        ProcessSteps();
    }

    private void OnHeartbeatDue()
    {
        if (_syncGate?.TryHoldHeartbeat() != true)
        {
            SendHeartbeat();
        }

        _heartbeatTimer.Set(options.HeartbeatInterval);
    }

    private void HandOverIfDraining() =>
        _stopDeadline =
            Address.Node.IsDraining && TryHandOver([]) ? Monotonic + options.ElectionTimeoutMax : null;

    /// <inheritdoc/>
    protected sealed override void OnSynced(long ticket)
    {
        while (_disk.TryTakeReleased(out Outgoing message))
        {
            Send(replicas[message.Target], message.Message);
        }

        if (_disk.OnSynced(ticket) is { } covered)
        {
            _core.OnSynced(Now, covered);
        }

        if (_syncGate?.Release(Now) == true)
        {
            SendHeartbeat();
        }

        ProcessSteps();
    }

    /// <summary>Applies the whole log, as an operator does who recovers a group from one surviving replica.</summary>
    protected override void OnSalvage()
    {
        IsLeading = false;
        foreach (
            LogEntry entry in _core.State.Log.EntriesBetween(_lastApplied + 1, _core.State.Log.LastIndex)
        )
        {
            _lastApplied++;
            if (entry.Command is { } command and not RaftMembers)
            {
                Apply(command, entry.Term);
            }
        }
    }

    /// <summary>Appends a command. The replica must be the leader.</summary>
    /// <returns>
    /// The command's index. The command succeeds if the entry applied at that index is from this term.
    /// </returns>
    protected long Propose(ISized command) => _core.Propose(Now, command);

    /// <summary>Returns the index of a replica in the group.</summary>
    protected int IndexOf(ProcessRef replica) => RaftGroup.IndexOf(replicas, replica);

    /// <summary>Called at startup, after the snapshot is restored.</summary>
    protected virtual void OnReplicaStart() { }

    /// <summary>Handles a message that is not part of the Raft protocol.</summary>
    protected abstract void OnRequest(ProcessRef source, object message);

    /// <summary>Called after each heartbeat.</summary>
    protected virtual void OnHeartbeat() { }

    /// <summary>Applies a committed command.</summary>
    /// <param name="command">The command, as it was proposed.</param>
    /// <param name="term">The term of the command's log entry.</param>
    protected abstract void Apply(ISized command, long term);

    /// <summary>Called when a membership change is applied.</summary>
    protected virtual void Apply(RaftMembers members) { }

    /// <summary>Copies the whole state.</summary>
    protected abstract ISized TakeSnapshot();

    /// <summary>Replaces the whole state.</summary>
    /// <param name="state">The result of <see cref="TakeSnapshot"/>, or null for the initial state.</param>
    protected abstract void Restore(ISized? state);

    /// <summary>Called after committed entries are applied and before messages are sent.</summary>
    protected virtual void OnApplied() { }

    /// <summary>Called when a new leader has applied everything that earlier leaders committed.</summary>
    protected virtual void OnLeaderReady() { }

    /// <summary>Called when the replica becomes leader or steps down.</summary>
    protected virtual void OnRoleChanged(bool isLeader) { }

    /// <summary>Replies to clients that were waiting for an entry to be applied or a round to be confirmed.</summary>
    protected virtual void ReplyToWaiters() { }

    /// <summary>Updates the role and emits an event if the replica has gained or lost leadership.</summary>
    protected void UpdateRole()
    {
        if (_core.IsLeader == _wasLeader)
        {
            return;
        }

        _wasLeader = _core.IsLeader;
        TakeRole(_wasLeader ? LeadingRole : FollowingRole);
        World.Happenings.Report(
            LeadingRole + (_wasLeader ? "-elected" : "-stepped-down"),
            Address,
            string.Create(CultureInfo.InvariantCulture, $"term {Term}"),
            new Succession(_core.IsTransfer)
        );
        if (_wasLeader)
        {
            _heartbeatTimer.Set(options.HeartbeatInterval);
        }
        else
        {
            _heartbeatTimer.Cancel();
            IsLeading = false;
        }

        OnRoleChanged(_wasLeader);
    }

    /// <summary>
    /// Persists, sends and applies what the protocol has produced. A subclass calls this only after an input that
    /// bypassed this class, such as the result of a call to another component.
    /// </summary>
    protected void ProcessSteps()
    {
        RaftStep step;
        do
        {
            step = _core.TakeStep();
            if (step.ReceivedSnapshot is { } arrived)
            {
                Restore(arrived);
                Announce(RaftStore.SnapshotInstalled, arrived.Last.ToString());
            }

            if (step.Persistent.IsChanged)
            {
                _disk.Persist(step.Persistent);
                if (_core.IsLeader)
                {
                    _slowSyncs.OnWrite(Address);
                }
            }

            Apply(step.CommittedEntries);
        } while (_core.HasPendingStep);

        if (options.AnnouncesCommits && HasLocalReads && _core.IsLeader)
        {
            _core.Leadership.AnnounceCommit();
        }

        OnApplied();
        Send(step.Outbox);
        ReplyToWaiters();
        UpdateElectionTimer(step.Outbox);
        UpdateRole();
        UpdateMembership();
        _corruptionReporter.OnStep(_core.State);
        _probe?.OnStep();
        _syncGate?.OnStep();
    }

    private void SendHeartbeat()
    {
        _core.OnHeartbeatDue(Now);
        _leaderPreference?.OnHeartbeat(Now);
        OnHeartbeat();
    }

    /// <summary>Starts a transfer to the most advanced voter at some places, or anywhere if there are none.</summary>
    private bool TryHandOver(IReadOnlyList<string> places)
    {
        int[] voters =
        [
            .. Enumerable
                .Range(0, _core.IsLeader ? replicas.Count : 0)
                .Where(index => index != replicaIndex && _core.State.Members.IsVoter(index))
                .Where(index => options.Layout?.IsWitness(index) != true)
                .Where(index => places.Count == 0 || places.Any(replicas[index].Node.IsIn)),
        ];
        if (voters.Length == 0)
        {
            return false;
        }

        // A follower that has stopped or is stopping has closed its connection, or is about to.
        bool IsConnected(int index) => replicas[index].IsUp && !replicas[index].Node.IsDraining;
        Followers followers = _core.Leadership.Followers;
        _core.TransferTo(
            Now,
            voters.MaxBy(index =>
                (IsConnected(index), options.Layout?.PriorityOf(index), followers[index].Match)
            )
        );
        return true;
    }

    private void Restore(RaftSnapshot snapshot)
    {
        _lastApplied = snapshot.Last.Index;
        Restore(snapshot.State);
    }

    /// <summary>Applies entries, and takes a snapshot when it is time.</summary>
    private void Apply(ReadOnlySpan<LogEntry> committed)
    {
        foreach (LogEntry entry in committed)
        {
            _lastApplied++;
            if (entry.Command is RaftMembers members)
            {
                Apply(members);
            }
            else if (entry.Command is { } command)
            {
                Apply(command, entry.Term);
            }

            if (!IsLeading && _core.IsLeader && entry.Term == Term && !IsWitness)
            {
                IsLeading = true;
                OnLeaderReady();
            }
        }

        if (_core.IsSnapshotDue(_lastApplied) && Disk.MayCompact)
        {
            _core.OnSnapshotTaken(_lastApplied, TakeSnapshot());
            Announce(RaftStore.SnapshotTaken, _core.State.Snapshot.Last.ToString());
        }
    }

    private void Send(Outbox outbox)
    {
        foreach (Outgoing message in outbox.Messages)
        {
            if (_disk.MaySend(message))
            {
                Send(replicas[message.Target], message.Message);
            }
        }

        outbox.Messages.Clear();
    }

    private void UpdateElectionTimer(Outbox outbox)
    {
        if (_core.IsLeader)
        {
            _electionTimer.Cancel();
        }
        else if (outbox.ElectionTimeout is { } timeout)
        {
            _electionTimer.Set(timeout);
        }

        outbox.ElectionTimeout = null;
    }

    private void UpdateMembership()
    {
        bool isMember = !IsNonMember;
        if (isMember != _wasMember)
        {
            _wasMember = isMember;
            TakeRole(
                !isMember ? ""
                : _core.IsLeader ? LeadingRole
                : FollowingRole
            );
        }
    }

    protected bool ReachesMajority(ProcessRef from) =>
        from.IsUp
        && _core
            .State.Members.Voters.ToArray()
            .Count(voter => replicas[voter].IsUp && World.Network.Connects(from, replicas[voter]))
            >= _core.State.Members.Majority;

    private int? FindReplicaAtHome() =>
        Enumerable
            .Range(0, initialReplicas)
            .Cast<int?>()
            .FirstOrDefault(index => replicas[index!.Value].Node.IsAtHome);
}
