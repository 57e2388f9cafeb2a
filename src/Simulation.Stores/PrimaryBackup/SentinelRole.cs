using Simulation.Components;
using Simulation.Components.Waits;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// The rules of a monitor that is a Redis Sentinel. A failover is an attempt that a quorum starts. If it wins no
/// majority or finds no replica, the Sentinels that took part start none for twice <c>failover-timeout</c>.
/// </summary>
/// <remarks>
/// The replicas carry out the failover in <see cref="ArbiterElection"/>, so an attempt only decides whether they may,
/// and takes no messages. Source: <c>sentinelStartFailoverIfNeeded</c>, <c>sentinelVoteLeader</c>,
/// <c>sentinelFailoverWaitStart</c> and <c>sentinelSelectSlave</c> in Redis 7.0.
/// </remarks>
internal sealed class SentinelRole(IProcessContext context, Arbiter arbiter, SimDuration failoverTimeout)
{
    private static readonly SimDuration ElectionTimeoutMax = 10.Seconds;

    /// <summary>The last attempt for each group that this Sentinel has started or voted for.</summary>
    private readonly Dictionary<int, Attempt> _attempts = [];

    private enum Step
    {
        Electing,
        Promoting,
        Aborted,
    }

    public TiltMode Tilt { get; } = new(context);

    private SimTime TrueTime => context.World.Loop.Now;

    private int Quorum => arbiter.Options.Arbiter.Quorum ?? arbiter.Majority;

    /// <summary>Returns whether an aborted attempt keeps the Sentinel from starting another.</summary>
    public bool AwaitsNextAttempt(int group) =>
        RecentAttempt(group) is { } last && StepOf(last) == Step.Aborted;

    /// <summary>Starts or continues an attempt. It is called repeatedly while the master is silent.</summary>
    public void OnMasterSilent(int group)
    {
        if (Tilt.IsActive)
        {
            ExplainTilt(group);
            return;
        }

        ArbiterMember[] connected =
        [
            .. arbiter
                .Members.Where(member => PeerState.HasPath(context.Address, member))
                .Select(member => member.CurrentProcess)
                .OfType<ArbiterMember>(),
        ];
        ArbiterMember[] answering = [.. connected.Where(member => member.IsRunning && member.Watches(group))];
        Attempt? attempt = RecentAttempt(group);
        if (attempt is null && answering.Count(member => member.OpinionOf(group).IsDown) >= Quorum)
        {
            attempt = new Attempt(TrueTime);
        }

        if (attempt is null || StepOf(attempt) != Step.Electing)
        {
            return;
        }

        // A paused Sentinel finds the request in its socket later, and so waits like those that voted in time.
        foreach (ArbiterMember voter in connected)
        {
            voter.Sentinel?._attempts[group] = attempt;
        }

        if (answering.Length >= Math.Max(Quorum, arbiter.Majority))
        {
            attempt.Step = HasGoodReplica(arbiter.Groups[group]) ? Step.Promoting : Step.Aborted;
        }
    }

    /// <summary>Ends a promotion. The wait after an aborted attempt ends only with a new master.</summary>
    public void OnMasterHeard(int group, bool isNewMaster)
    {
        if (_attempts.TryGetValue(group, out Attempt? last) && (isNewMaster || last.Step == Step.Promoting))
        {
            _attempts.Remove(group);
        }
    }

    private Attempt? RecentAttempt(int group) =>
        _attempts.TryGetValue(group, out Attempt? last) && TrueTime - last.StartedAt < failoverTimeout * 2
            ? last
            : null;

    private Step StepOf(Attempt attempt)
    {
        SimDuration age = TrueTime - attempt.StartedAt;
        bool isElectionOver = age > ElectionTimeoutMax || age > failoverTimeout;
        return attempt.Step == Step.Electing && isElectionOver ? Step.Aborted : attempt.Step;
    }

    /// <summary>A replica must have answered INFO in the last 5 s, so a silent one rarely qualifies.</summary>
    private bool HasGoodReplica(PrimaryBackupGroup group) =>
        Enumerable
            .Range(0, group.Replicas.Count)
            .Any(index =>
                index != group.LastPrimary.Index
                && group.Members[index].Priority > 0
                && PrimaryBackupGroup.Connects(context.Address, group.Replicas[index])
            );

    private void ExplainTilt(int group) =>
        MechanismLog
            .In(context.World)
            ?.AddPeriod(
                arbiter.Groups[group].Replicas[0].GroupName,
                "tilt-mode",
                Symptoms.Failures,
                since: TrueTime - arbiter.Options.HeartbeatInterval
            )
            ?.Text =
                $"the Sentinel on {context.Address.Node.Name} did not report the master as down, because a pause or a "
                + "clock jump had put it in TILT mode for 30 s";

    /// <summary>One attempt, which all Sentinels that took part in it share.</summary>
    private sealed class Attempt(SimTime startedAt)
    {
        public SimTime StartedAt => startedAt;

        public Step Step { get; set; }
    }
}
