using System.Globalization;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Components.Stores.Raft;

/// <summary>
/// A process that is one replica of a state machine: brings messages, timers and syncs to its
/// <see cref="RaftCore"/>, and does what each step asks for, in this order: persist, apply, send, answer.
/// </summary>
/// <param name="place">Its place in the group, counted from 0.</param>
/// <param name="founders">How many replicas the group began with: those at the first places.</param>
/// <param name="replicas">All replicas by their places; deployed one after the other, and more may follow.</param>
/// <param name="options">How the group behaves.</param>
internal abstract class ReplicatedProcess(
    int place,
    int founders,
    IReadOnlyList<ProcessRef> replicas,
    RaftOptions options
) : ComposedProcess
{
    private RaftCore _core = null!;
    private ReplicaDisk _disk = null!;
    private DamageReport _damage = null!;
    private ProcessTimer _electionTimer = null!;
    private ProcessTimer _heartbeatTimer = null!;
    private long _applied;
    private bool _wasLeader;
    private bool _wasMember;

    /// <summary>The protocol's state.</summary>
    public RaftCore Core => _core;

    /// <summary>The last index that is applied.</summary>
    public long LastApplied => _applied;

    /// <summary>Its place in the group, counted from 0.</summary>
    protected int Place => place;

    /// <summary>How the group behaves.</summary>
    protected RaftOptions Options => options;

    /// <summary>
    /// Whether this replica leads and has applied all that leaders before it committed.
    /// </summary>
    protected bool IsLeading { get; private set; }

    /// <summary>The leader as far as known, or null.</summary>
    protected ProcessRef? Leader =>
        _core.State.Leader == HardState.Nobody ? null : replicas[_core.State.Leader];

    /// <summary>The leader's term that this replica knows.</summary>
    protected long Term => _core.State.Term;

    /// <summary>What the replica that leads is called; it announces as much, with <c>-elected</c> behind it.</summary>
    protected virtual string LeadingRole => RaftStore.LeaderRole;

    /// <summary>What all others are called; empty for nothing.</summary>
    protected virtual string FollowingRole => RaftStore.ReplicaRole;

    /// <summary>Whether it has left the group, or does not belong to it yet, and so serves nobody.</summary>
    protected bool IsOutside => !_core.IsLeader && !_core.State.IsMember;

    /// <inheritdoc/>
    protected sealed override void OnStart()
    {
        _electionTimer = CreateTimer("election");
        _heartbeatTimer = CreateTimer("heartbeat");
        _disk = new ReplicaDisk(Disk, options.Planted != PlantedRaftBug.TrustTheDisk);
        _core = new RaftCore(place, founders, options, Random);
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
        TellMembership();
        _damage = new DamageReport(Announce);
        _damage.Begin(_disk, _core.State);
        OnReplicaStart();
        if (options.Preset is not null && place == 0 && Address.Incarnation == 1)
        {
            // A preset models a system that is already running, so it must not wait for an election timeout.
            _core.TakeOver(Now);
        }

        Finish();
    }

    /// <inheritdoc/>
    protected sealed override void OnMessage(ProcessRef source, object message)
    {
        if (message is RaftMessage fromPeer)
        {
            _core.Step(Now, PlaceOf(source), fromPeer);
        }
        else if (message is TakeOver)
        {
            _core.TakeOver(Now);
        }
        else
        {
            OnRequest(source, message);
        }

        Finish();
    }

    /// <inheritdoc/>
    protected sealed override void OnTimer(ProcessTimer timer)
    {
        if (ReferenceEquals(timer, _electionTimer))
        {
            _core.OnElectionTimeout(Now);
        }
        else if (ReferenceEquals(timer, _heartbeatTimer))
        {
            _core.OnHeartbeatDue(Now);
            OnBeat();
            _heartbeatTimer.Set(options.HeartbeatInterval);
        }
        else
        {
            OnOwnTimer(timer);
        }

        Finish();
    }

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

        Finish();
    }

    /// <summary>Applies the whole log, as an operator does who recovers a group from one surviving replica.</summary>
    protected override void OnSalvage()
    {
        IsLeading = false;
        foreach (LogEntry entry in _core.State.Log.Between(_applied + 1, _core.State.Log.LastIndex))
        {
            _applied++;
            if (entry.Command is { } command and not RaftMembers)
            {
                Apply(command, entry.Term);
            }
        }
    }

    /// <summary>Adds a command to the log; only a leader may be asked.</summary>
    /// <returns>Its index; it counts once that index is applied and holds an entry of this term.</returns>
    protected long Propose(ISized command) => _core.Propose(Now, command);

    /// <summary>The place of a replica that speaks.</summary>
    protected int PlaceOf(ProcessRef replica) => RaftGroup.PlaceOf(replicas, replica);

    /// <summary>The replica has started and holds what its snapshot kept.</summary>
    protected virtual void OnReplicaStart() { }

    /// <summary>A message came that is not the group's own.</summary>
    protected abstract void OnRequest(ProcessRef source, object message);

    /// <summary>A timer ran out that is not the group's own; unless said otherwise, what it was made for is
    /// done.</summary>
    protected virtual void OnOwnTimer(ProcessTimer timer) => base.OnTimer(timer);

    /// <summary>The leader has told its followers that it lives.</summary>
    protected virtual void OnBeat() { }

    /// <summary>A command is committed: changes the state.</summary>
    /// <param name="command">The command, as it was proposed.</param>
    /// <param name="term">The term of the leader that took it.</param>
    protected abstract void Apply(ISized command, long term);

    /// <summary>A change of who votes is committed.</summary>
    protected virtual void Apply(RaftMembers members) { }

    /// <summary>Copies the whole state.</summary>
    protected abstract ISized TakeSnapshot();

    /// <summary>Replaces the whole state.</summary>
    /// <param name="state">What <see cref="TakeSnapshot"/> made; null for the state before the first command.</param>
    protected abstract void Restore(ISized? state);

    /// <summary>All that is committed is applied, and nothing has been sent yet.</summary>
    protected virtual void OnApplied() { }

    /// <summary>This replica leads from now on, and knows all that was committed before.</summary>
    protected virtual void OnLeading() { }

    /// <summary>This replica was elected, or leads no more.</summary>
    /// <param name="isLeader">Whether it was elected.</param>
    protected virtual void OnRoleChanged(bool isLeader) { }

    /// <summary>Answers who waited for something to be applied, or for a majority.</summary>
    protected virtual void AnswerWaiting() { }

    /// <summary>Tells of a change of who leads; nothing when it is told already.</summary>
    protected void TellRole()
    {
        if (_core.IsLeader == _wasLeader)
        {
            return;
        }

        _wasLeader = _core.IsLeader;
        TakeRole(_wasLeader ? LeadingRole : FollowingRole);
        Announce(
            LeadingRole + (_wasLeader ? "-elected" : "-stepped-down"),
            string.Create(CultureInfo.InvariantCulture, $"term {Term}")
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

    private void Finish()
    {
        RaftStep step;
        do
        {
            step = _core.TakeStep();
            if (step.Arrived is { } arrived)
            {
                Restore(arrived);
                Announce(RaftStore.SnapshotInstalled, arrived.Last.ToString());
            }

            if (step.Persistent.IsChanged)
            {
                _disk.Persist(step.Persistent);
            }

            Apply(step.Committed);
        } while (_core.HasMore);

        OnApplied();
        Send(step.Outbox);
        AnswerWaiting();
        KeepElectionTimer(step.Outbox);
        TellRole();
        TellMembership();
        _damage.Follow(_core.State);
    }

    private void Restore(RaftSnapshot snapshot)
    {
        _applied = snapshot.Last.Index;
        Restore(snapshot.State);
    }

    /// <summary>Applies entries, and takes a snapshot when it is time.</summary>
    private void Apply(ReadOnlySpan<LogEntry> committed)
    {
        foreach (LogEntry entry in committed)
        {
            _applied++;
            if (entry.Command is RaftMembers members)
            {
                Apply(members);
            }
            else if (entry.Command is { } command)
            {
                Apply(command, entry.Term);
            }

            if (!IsLeading && _core.IsLeader && entry.Term == Term)
            {
                IsLeading = true;
                OnLeading();
            }
        }

        if (_core.IsSnapshotDue(_applied) && Disk.MayCompact)
        {
            _core.OnSnapshotTaken(_applied, TakeSnapshot());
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

    private void KeepElectionTimer(Outbox outbox)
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

    private void TellMembership()
    {
        bool isMember = !IsOutside;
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
}
