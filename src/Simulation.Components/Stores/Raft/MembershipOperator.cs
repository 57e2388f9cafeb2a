using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Raft;

/// <summary>A sequence of Raft membership changes.</summary>
/// <param name="wishes">The changes, in order.</param>
internal sealed class MembershipPlan(IEnumerable<MemberWish> wishes)
{
    private readonly Queue<MemberWish> _changes = new(wishes);

    /// <summary>Called when a change is committed.</summary>
    public Action<MemberWish>? Fulfilled { get; init; }

    /// <summary>Called when a new replica fails to catch up and its addition will be retried.</summary>
    public Action<MemberWish>? PutOff { get; init; }

    /// <summary>Whether every change is complete or abandoned.</summary>
    public bool IsOver => _changes.Count == 0;

    internal MemberWish NextChange => _changes.Peek();

    /// <summary>Abandons the remaining changes.</summary>
    public void GiveUp() => _changes.Clear();

    internal void Advance()
    {
        MemberWish wish = _changes.Dequeue();
        Fulfilled?.Invoke(wish);
    }

    internal void ReportDelay() => PutOff?.Invoke(NextChange);
}

/// <summary>
/// A process that carries out membership plans. It sends each change to the replicas in turn until the leader
/// reports that it is committed.
/// </summary>
internal sealed class MembershipOperator(RaftGroup group, Queue<MembershipPlan> plans) : Process
{
    private static readonly SimDuration PollInterval = 100.Milliseconds;
    private static readonly SimDuration RequestTimeout = 500.Milliseconds;

    private ProcessTimer _timer = null!;
    private int _nextReplica;

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _timer = CreateTimer("ask", SendRequest);
        SendRequest();
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case PlansChanged:
                SendRequest();
                break;
            case MembersAnswer answer:
                HandleReply(source, answer);
                break;
            default:
                throw new InvariantViolation($"an operator of a group handles {message.GetType().Name}");
        }
    }

    private void SendRequest()
    {
        while (plans.TryPeek(out MembershipPlan? done) && done.IsOver)
        {
            plans.Dequeue();
        }

        if (plans.TryPeek(out MembershipPlan? plan))
        {
            ProcessRef target = group.Replicas[_nextReplica % group.Replicas.Count];
            _nextReplica++;
            Send(target, new ChangeMembers(plan.NextChange));
            _timer.Set(RequestTimeout);
        }
    }

    private void HandleReply(ProcessRef source, MembersAnswer answer)
    {
        if (!plans.TryPeek(out MembershipPlan? plan) || plan.IsOver || plan.NextChange != answer.Wish)
        {
            return;
        }

        switch (answer.Answer)
        {
            case null when answer.Leader is { } leader:
                _nextReplica = group.IndexOf(leader);
                break;
            case null:
                break;
            case MembershipStatus.Done:
                _nextReplica = group.IndexOf(source);
                plan.Advance();
                break;
            case MembershipStatus.TooSlow:
                _nextReplica = group.IndexOf(source);
                plan.ReportDelay();
                break;
            case MembershipStatus.UnderWay:
                _nextReplica = group.IndexOf(source);
                break;
            case MembershipStatus.Refused:
                plan.GiveUp();
                break;
            default:
                throw new InvariantViolation("every answer has a case");
        }

        _timer.Set(PollInterval);
    }

    /// <summary>Notifies the operator of a new plan.</summary>
    internal sealed record PlansChanged;
}

/// <summary>An idempotent request for a membership change. A follower replies with the current leader.</summary>
/// <param name="Wish">The change.</param>
internal sealed record ChangeMembers(MemberWish Wish);

/// <summary>The reply to <see cref="ChangeMembers"/>.</summary>
/// <param name="Wish">The requested change.</param>
/// <param name="Answer">The status, or null if the replica is not the leader.</param>
/// <param name="Leader">The leader, if known.</param>
internal sealed record MembersAnswer(MemberWish Wish, MembershipStatus? Answer, ProcessRef? Leader);
