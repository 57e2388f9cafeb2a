using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>
/// One call as whoever makes it sees it: how long it may take, whom it asked, who sent it on, and whether an attempt
/// may still take effect. It has no clock, timer or network: its owner tells it the time, and does what it says.
/// </summary>
/// <typeparam name="TTarget">Who can be asked; the same object each time.</typeparam>
internal class OpenCall<TTarget>
    where TTarget : class
{
    private const int DoublingsMax = 4;

    private int _backOffs;

    /// <summary>When the caller gives up, by its own clock.</summary>
    public SimTime Deadline { get; private set; }

    /// <summary>Who was asked last; null before the first attempt.</summary>
    public TTarget? Asked { get; private set; }

    /// <summary>Whether it waits for an answer, rather than to ask again.</summary>
    public bool IsWaiting { get; private set; }

    /// <summary>How many attempts nobody has answered: each may have taken effect, or still may.</summary>
    public int UnansweredCount { get; private set; }

    /// <summary>How many times it was sent on.</summary>
    public int Redirects { get; private set; }

    /// <summary>What was said last against it; null for nothing.</summary>
    public string? Reason { get; private set; }

    /// <summary>Begins anew.</summary>
    public void Begin(SimTime deadline)
    {
        Deadline = deadline;
        Asked = null;
        IsWaiting = false;
        UnansweredCount = 0;
        Redirects = 0;
        _backOffs = 0;
        Reason = null;
    }

    /// <summary>How long it may still take: nothing where the clock has jumped past its end.</summary>
    public SimDuration Left(SimTime now) => now < Deadline ? Deadline - now : SimDuration.Zero;

    /// <summary>Somebody is asked.</summary>
    /// <param name="target">Who.</param>
    /// <param name="now">When.</param>
    /// <param name="patience">How long this attempt may go unanswered.</param>
    /// <returns>How long to wait for the answer.</returns>
    public SimDuration Ask(TTarget target, SimTime now, SimDuration patience)
    {
        Asked = target;
        IsWaiting = true;
        UnansweredCount++;
        return AtMost(patience, now);
    }

    /// <summary>More copies of the attempt went out: each may take effect, and each may be answered.</summary>
    public void Double(int copies) => UnansweredCount += copies;

    /// <summary>One attempt was answered.</summary>
    public void Answer() => UnansweredCount = Math.Max(0, UnansweredCount - 1);

    /// <summary>One attempt certainly did nothing.</summary>
    public void Deny(string reason)
    {
        Answer();
        Reason = reason;
    }

    /// <summary>Somebody who did nothing named another, or nobody.</summary>
    /// <param name="source">Who.</param>
    /// <param name="named">Who may take it; null where nobody is known.</param>
    /// <param name="targetCount">How many there are to ask: those who name each other must not keep a caller running
    /// in circles.</param>
    public CallStep Redirect(TTarget source, TTarget? named, int targetCount)
    {
        if (!IsUnderWay(source))
        {
            return CallStep.Wait;
        }

        bool isCircle = ++Redirects % targetCount == 0;
        return named is null || ReferenceEquals(named, source) || isCircle
            ? CallStep.Pause
            : CallStep.AskNamed;
    }

    /// <summary>Whether it waits for the answer of somebody, rather than of another one asked since.</summary>
    public bool IsUnderWay(TTarget source) => IsWaiting && ReferenceEquals(source, Asked);

    /// <summary>The attempt is over; another will follow.</summary>
    /// <param name="now">When.</param>
    /// <param name="length">After how long.</param>
    /// <returns>How long to wait with it, which is never past the end.</returns>
    public SimDuration Pause(SimTime now, SimDuration length)
    {
        IsWaiting = false;
        return AtMost(length, now);
    }

    /// <summary>
    /// Pauses the call because no leader is available, and returns the time to wait. While a host is failing, an outage
    /// may be long, so each pause doubles up to 16 times the first.
    /// </summary>
    /// <param name="now">The caller's time.</param>
    /// <param name="first">The first pause.</param>
    /// <param name="isOutage">Whether the caller knows of a failing host.</param>
    public SimDuration BackOff(SimTime now, SimDuration first, bool isOutage) =>
        Pause(now, isOutage ? first * (1L << Math.Min(_backOffs++, DoublingsMax)) : first);

    /// <summary>What is to be done when a wait is over.</summary>
    public CallStep Expire(SimTime now) =>
        now >= Deadline ? CallStep.GiveUp
        : IsWaiting ? CallStep.AskAnother
        : CallStep.AskAgain;

    private SimDuration AtMost(SimDuration length, SimTime now)
    {
        SimDuration left = Left(now);
        return length < left ? length : left;
    }
}

/// <summary>What a caller does next with a call.</summary>
internal enum CallStep
{
    /// <summary>Nothing: an attempt is under way.</summary>
    Wait,

    /// <summary>It asks who was named.</summary>
    AskNamed,

    /// <summary>It pauses before it asks again.</summary>
    Pause,

    /// <summary>The pause is over: it asks again.</summary>
    AskAgain,

    /// <summary>Who was asked kept silent: it may ask somebody else.</summary>
    AskAnother,

    /// <summary>Its time is over.</summary>
    GiveUp,
}
