using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// Keeps a newly elected primary from serving until every other replica has answered a probe, has refused it, or has
/// let it time out. A dead machine therefore prolongs a failover, and a dead process does not.
/// </summary>
/// <remarks>
/// A heartbeat that is in flight counts as the probe, so each silent peer has its own deadline. Source: MongoDB's
/// catch-up phase, in <c>_restartScheduledHeartbeats_inlock</c> and <c>processHeartbeatResponse</c>.
/// </remarks>
internal sealed class MemberCheck
{
    /// <summary>The duration from which the report mentions a check.</summary>
    private static readonly SimDuration SlowCheck = 1.Seconds;

    private readonly GroupMember _self;
    private readonly SimDuration _timeout;
    private readonly ProcessTimer _timer;
    private readonly SimTime _startedAt;
    private readonly List<(ProcessRef Peer, SimTime Deadline)> _silent = [];

    /// <summary>The local time at which the replica last heard a majority as the primary, or null.</summary>
    private SimTime? _majorityHeardAt;
    private Action? _onDone;
    private SimTime _probedAt;

    /// <summary>Creates an idle check.</summary>
    /// <param name="self">The replica.</param>
    /// <param name="timeout">How long a probe waits for its reply.</param>
    public MemberCheck(GroupMember self, SimDuration timeout)
    {
        _self = self;
        _timeout = timeout;
        _startedAt = self.TrueTime;
        _timer = self.Context.CreateTimer("member-check", Finish);
    }

    /// <summary>Probes the other replicas, and calls an action when none is outstanding.</summary>
    /// <param name="primarySilence">The time since the old primary was last heard.</param>
    public void Start(SimDuration primarySilence, Action onDone)
    {
        (_onDone, _probedAt) = (onDone, _self.TrueTime);
        _self.Context.World.Roles.SetStarting(_self.Context.Address, isStarting: true);
        ProcessRef[] peers = [.. _self.Group.Replicas.Where(peer => peer != _self.Context.Address)];
        if (peers.Length == 0)
        {
            Finish();
            return;
        }

        Array.ForEach(peers, peer => _self.Context.Send(peer, new StatusRequest(Fence: 0)));

        // A peer whose node is up can be silent only behind a partition, which began when contact was lost.
        SimDuration sinceOwnTerm = _self.Now - _majorityHeardAt ?? primarySilence;
        SimDuration cutOff = sinceOwnTerm < primarySilence ? sinceOwnTerm : primarySilence;
        var sentAfter = new SimDuration(
            _self.Context.Random.NextBelow(_self.Options.HeartbeatInterval.Nanoseconds)
        );
        _silent.AddRange(
            peers.Select(peer => (peer, DeadlineOf((PeerState.OutageSoFar(peer) ?? cutOff) - sentAfter)))
        );
        AwaitLast();
    }

    /// <summary>Records that a replica has answered, or that its machine has refused the probe.</summary>
    public void OnOutcome(ProcessRef peer)
    {
        if (_silent.RemoveAll(one => one.Peer == peer) == 0)
        {
            return;
        }

        if (_silent.Count == 0)
        {
            Finish();
        }
        else
        {
            AwaitLast();
        }
    }

    /// <summary>Abandons the check, because the replica becomes a backup.</summary>
    /// <param name="ended">The replica's term, or null if it was not the primary.</param>
    public void OnFollow(PrimaryTerm? ended)
    {
        _majorityHeardAt = ended?.LastMajorityContact(_self.Now) ?? _majorityHeardAt;
        Cancel();
    }

    /// <summary>Returns the true time at which the current heartbeat to a silent peer times out.</summary>
    /// <param name="sinceFirst">The time since the first heartbeat without a reply. Negative if none was sent.</param>
    private SimTime DeadlineOf(SimDuration sinceFirst)
    {
        SimDuration sinceStart = _self.TrueTime - _startedAt;
        sinceFirst = sinceFirst < sinceStart ? sinceFirst : sinceStart;

        // A member without a primary pauses for a quarter of the interval after each timeout.
        SimDuration cycle = _timeout + (_self.Options.HeartbeatInterval / 4);
        var age = new SimDuration(sinceFirst.Nanoseconds % cycle.Nanoseconds);
        bool isInFlight = age >= SimDuration.Zero && age < _timeout;
        return _self.TrueTime + (isInFlight ? _timeout - age : _timeout);
    }

    private void AwaitLast() => _timer.Set(_silent.Max(one => one.Deadline) - _self.TrueTime);

    private void Cancel()
    {
        _timer.Cancel();
        _silent.Clear();
    }

    private void Finish()
    {
        SimDuration delay = _self.TrueTime - _probedAt;
        if (delay >= SlowCheck)
        {
            MechanismLog
                .In(_self.Context.World)
                ?.Add(_self.Context.Address.GroupName, "member-check", Symptoms.Failures, count: 0)
                ?.Describe(
                    $"the new primary waited {Phrases.Format(delay)} for silent members in its catch-up phase",
                    delay
                );
        }

        Cancel();
        _onDone!();
    }
}
