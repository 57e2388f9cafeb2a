using Simulation.Components.Waits;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>
/// The client-side state of one call: its deadline, target, redirects and unanswered attempts. It has no clock,
/// timer or network. The owner passes in the time and carries out the steps that it returns.
/// </summary>
/// <typeparam name="TTarget">The type of a call's target. Targets are compared by reference.</typeparam>
internal class OpenCall<TTarget>
    where TTarget : class
{
    private const int MaxBackOffDoublings = 4;

    private int _backOffCount;
    private SimTime _finalDeadline;
    private SimDuration? _outageTimeout;
    private (ProcessRef Caller, SimTime Since)? _duplicateWatch;

    /// <summary>The time at which the call times out, on the caller's clock.</summary>
    public SimTime Deadline { get; private set; }

    /// <summary>The target of the latest attempt, or null before the first.</summary>
    public TTarget? LastTarget { get; private set; }

    /// <summary>Whether the call is waiting for a reply, as opposed to backing off.</summary>
    public bool IsWaiting { get; private set; }

    /// <summary>The number of unanswered attempts. Each may have taken effect, or may still do so.</summary>
    public int UnansweredCount { get; private set; }

    /// <summary>
    /// Whether a copy of the request may take effect although the latest reply refused it. If the network has
    /// duplicated a message, the replies do not match the attempts one to one.
    /// </summary>
    public bool IsInDoubt => UnansweredCount > 0 || MayBeDuplicated;

    /// <summary>Whether the network has duplicated a message of the caller during the call.</summary>
    protected bool MayBeDuplicated =>
        _duplicateWatch is var (caller, since) && caller.LastDuplicatedAt >= since;

    /// <summary>Whether the latest attempt was refused without being sent, which ends the call.</summary>
    public bool IsRejected { get; private set; }

    /// <summary>The number of redirects so far.</summary>
    public int RedirectCount { get; private set; }

    /// <summary>The reason for the latest refusal, or null if there was none.</summary>
    public string? Reason { get; private set; }

    /// <summary>
    /// The record of the latest attempt. The owner starts it with the call and ends it with the call.
    /// </summary>
    public OpenWait Wait { get; set; }

    /// <summary>Resets the state for a new call.</summary>
    public void Begin(SimTime deadline)
    {
        Deadline = _finalDeadline = deadline;
        _outageTimeout = null;
        LastTarget = null;
        IsWaiting = false;
        IsRejected = false;
        UnansweredCount = 0;
        RedirectCount = 0;
        _backOffCount = 0;
        Reason = null;
    }

    /// <summary>Makes a call that has begun give up earlier if no target works on it.</summary>
    /// <param name="outageTimeout">The timeout since the last <see cref="KeepWaiting"/>, or null for none.</param>
    public void LimitOutage(SimTime now, SimDuration? outageTimeout)
    {
        _outageTimeout = outageTimeout;
        RestartOutageTimeout(now);
    }

    /// <summary>Makes <see cref="IsInDoubt"/> true once the network duplicates a message of the caller.</summary>
    public void WatchDuplicates(ProcessRef caller) => _duplicateWatch = (caller, caller.World.Loop.Now);

    /// <summary>
    /// Continues the attempt because its target is working on it. Returns the time until the next check, or null if
    /// the call has timed out.
    /// </summary>
    public SimDuration? KeepWaiting(SimTime now, SimDuration interval)
    {
        RestartOutageTimeout(now);
        return now < Deadline ? CapAtDeadline(interval, now) : null;
    }

    /// <summary>Makes the call give up when its timer next expires.</summary>
    public void TimeOut(SimTime now) => Deadline = _finalDeadline = now;

    /// <summary>Returns the time until the deadline, or zero if it has passed.</summary>
    public SimDuration TimeRemaining(SimTime now) => now < Deadline ? Deadline - now : SimDuration.Zero;

    /// <summary>Records the start of an attempt.</summary>
    /// <param name="now">The caller's time.</param>
    /// <param name="attemptTimeout">The timeout of this attempt.</param>
    /// <param name="isSent">False if the attempt only waits again for an earlier one at the same target.</param>
    /// <returns>The time to wait for the reply.</returns>
    public SimDuration StartAttempt(
        TTarget target,
        SimTime now,
        SimDuration attemptTimeout,
        bool isSent = true
    )
    {
        if (target is ProcessRef process)
        {
            Wait = Wait.SentTo(process);
        }

        LastTarget = target;
        IsWaiting = true;
        IsRejected = false;
        UnansweredCount += isSent ? 1 : 0;
        return CapAtDeadline(attemptTimeout, now);
    }

    /// <summary>Records duplicates of the attempt. Each may take effect and may be answered.</summary>
    public void AddDuplicates(int copies) => UnansweredCount += copies;

    /// <summary>Records that one attempt was answered.</summary>
    public void RecordReply() => UnansweredCount = Math.Max(0, UnansweredCount - 1);

    /// <summary>Records that one attempt definitely had no effect.</summary>
    public void RecordRefusal(string reason)
    {
        RecordReply();
        Reason = reason;
    }

    /// <summary>Records a redirect and returns the next step.</summary>
    /// <param name="source">The sender of the redirect.</param>
    /// <param name="suggested">The suggested target, or null for none.</param>
    /// <param name="targetCount">
    /// The number of targets. The call backs off after this many redirects, to slow down a redirect loop.
    /// </param>
    public CallStep Redirect(TTarget source, TTarget? suggested, int targetCount)
    {
        if (!IsAwaiting(source))
        {
            return CallStep.Wait;
        }

        Wait.End(suggested is null ? Reason ?? OpenWait.Redirected : OpenWait.Redirected);
        bool isLoop = ++RedirectCount % targetCount == 0;
        return suggested is null || ReferenceEquals(suggested, source) || isLoop
            ? CallStep.Pause
            : CallStep.AskNamed;
    }

    /// <summary>Whether the call is waiting for a reply from this target.</summary>
    public bool IsAwaiting(TTarget source) => IsWaiting && ReferenceEquals(source, LastTarget);

    /// <summary>Ends the current attempt and starts the delay before the next.</summary>
    /// <param name="now">The caller's time.</param>
    /// <returns>The delay, shortened so that it ends by the deadline.</returns>
    public SimDuration Pause(SimTime now, SimDuration delay)
    {
        Wait.End(UnansweredCount > 0 ? OpenWait.NoReply : Reason);
        IsWaiting = false;
        IsRejected = false;
        return CapAtDeadline(delay, now);
    }

    /// <summary>
    /// Refuses an attempt without sending it, and returns the time until the call ends. The delay keeps a closed
    /// loop from failing repeatedly at the same instant.
    /// </summary>
    public SimDuration Reject(TTarget target, string reason, SimTime now, SimDuration delay)
    {
        LastTarget = target;
        Reason = reason;
        IsWaiting = false;
        IsRejected = true;
        return CapAtDeadline(delay, now);
    }

    /// <summary>
    /// Pauses the call because no leader is available, and returns the time to wait. While a host is failing, an outage
    /// may be long, so each pause doubles up to 16 times the first.
    /// </summary>
    /// <param name="now">The caller's time.</param>
    /// <param name="first">The first pause.</param>
    /// <param name="isOutage">Whether the caller knows of a failing host.</param>
    public SimDuration BackOff(SimTime now, SimDuration first, bool isOutage) =>
        Pause(now, isOutage ? first * (1L << Math.Min(_backOffCount++, MaxBackOffDoublings)) : first);

    /// <summary>Returns the next step after the call's timer has expired.</summary>
    public CallStep Expire(SimTime now) =>
        now >= Deadline || IsRejected ? CallStep.GiveUp
        : IsWaiting ? CallStep.AskAnother
        : CallStep.AskAgain;

    private void RestartOutageTimeout(SimTime now) =>
        Deadline = _outageTimeout is { } limit && now + limit < _finalDeadline ? now + limit : _finalDeadline;

    private SimDuration CapAtDeadline(SimDuration delay, SimTime now)
    {
        SimDuration left = TimeRemaining(now);
        return delay < left ? delay : left;
    }
}

/// <summary>The next action that a caller takes for a call.</summary>
internal enum CallStep
{
    /// <summary>Keep waiting for the attempt in flight.</summary>
    Wait,

    /// <summary>Call the target that the redirect named.</summary>
    AskNamed,

    /// <summary>Back off before the next attempt.</summary>
    Pause,

    /// <summary>Retry, because the backoff has ended.</summary>
    AskAgain,

    /// <summary>Try another target, because the attempt timed out.</summary>
    AskAnother,

    /// <summary>End the call, because its deadline has passed or it was rejected.</summary>
    GiveUp,
}
