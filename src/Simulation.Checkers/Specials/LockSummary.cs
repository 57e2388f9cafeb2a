using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Specials;

/// <summary>The verdicts and counts for all locks of a history.</summary>
internal sealed class LockSummary
{
    private readonly LockHistory[] _locks;

    /// <summary>Indexes a history. Each property analyzes it when it is read.</summary>
    public LockSummary(History history) => _locks = LockHistory.Of(history);

    /// <summary>The verdict of the model <c>mutually-exclusive</c>.</summary>
    public Verdict MutualExclusion => MutualExclusionCheck.Check(_locks);

    /// <summary>The verdict of the model <c>fenced</c>.</summary>
    public Verdict Fencing => FencingCheck.Check(_locks);

    /// <summary>The number of grants that clients used.</summary>
    public int Grants => _locks.Sum(one => one.Holders.Count);

    /// <summary>The number of grants that arrived while another client held the lock.</summary>
    public int Overlaps => _locks.Sum(one => MutualExclusionCheck.Violations(one).Count());

    /// <summary>The number of writes that took effect after a newer holder's write.</summary>
    public int StaleWrites => _locks.Sum(one => new FencingCheck(one).Violations().Count());

    /// <summary>The number of writes that a store refused because of their token.</summary>
    public int FencedWrites =>
        _locks
            .SelectMany(one => one.Holders)
            .Sum(one => one.Writes.Count(write => write.Error == Functions.CasMismatch));

    /// <summary>The longest time between two successive grants of a lock, or null if no lock has two.</summary>
    public SimDuration? LongestGap =>
        _locks
            .SelectMany(one => one.Holders.Zip(one.Holders.Skip(1)))
            .Max(pair => pair.Second.Acquire.Completed - pair.First.Acquire.Completed);

    /// <summary>Returns whether a history is about locks with named owners, as opposed to a plain mutex.</summary>
    public static bool AppliesTo(History history) =>
        history.Lend().FirstOrDefault() is { Function: Functions.Acquire, Argument.AsText: not null };
}
