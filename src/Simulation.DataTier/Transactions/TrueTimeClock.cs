using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.DataTier.Transactions;

/// <summary>A node's clock with an assumed uncertainty bound, like Spanner's TrueTime.</summary>
/// <param name="options">The uncertainty settings.</param>
/// <param name="owner">The process that reads the clock.</param>
/// <remarks>Source: Corbett et al., "Spanner", OSDI 2012, section 3.</remarks>
internal sealed class TrueTimeClock(DatabaseClockOptions options, ProcessRef owner)
{
    /// <summary>The current uncertainty bound.</summary>
    public SimDuration Uncertainty
    {
        get
        {
            if (options.Floor is not { } floor)
            {
                return options.Uncertainty;
            }

            long growth = (options.Uncertainty - floor).Nanoseconds;
            long since = Math.Min(NanosecondsSincePoll, options.Poll.Nanoseconds);
            return floor + new SimDuration((long)((Int128)growth * since / options.Poll.Nanoseconds));
        }
    }

    /// <summary>The latest possible current time, in nanoseconds.</summary>
    public long Latest
    {
        get
        {
            SimDuration bound = Uncertainty;
            DesignLimits.AssumeClockWithin(owner, bound);
            return (owner.Node.Clock.Now + bound).Nanoseconds;
        }
    }

    /// <summary>
    /// Returns the first local time at which a timestamp has passed on every clock within the uncertainty
    /// bound.
    /// </summary>
    public SimTime CommitWaitEnd(long timestamp) => new SimTime(timestamp) + Uncertainty + 1.Nanoseconds;

    /// <summary>Returns whether a timestamp has passed on every clock within the uncertainty bound.</summary>
    public bool IsPast(long timestamp) => owner.Node.Clock.Now >= CommitWaitEnd(timestamp);

    /// <summary>
    /// The nanoseconds since the clock last polled a time server. Unless a fault sets the poll times, they
    /// are staggered by node.
    /// </summary>
    private long NanosecondsSincePoll
    {
        get
        {
            long now = owner.Node.Clock.Now.Nanoseconds;
            if (owner.Node.Clock.PolledAt is { } polled)
            {
                return Math.Max(0, now - polled.Nanoseconds);
            }

            long poll = options.Poll.Nanoseconds;
            long offset = poll / 8 * (owner.Node.Index * 5 % 8);
            return ((now + offset) % poll + poll) % poll;
        }
    }
}
