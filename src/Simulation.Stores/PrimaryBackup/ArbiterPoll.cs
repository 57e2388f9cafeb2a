using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>The opinions that a candidate has collected from the arbiter's members in one round.</summary>
internal sealed class ArbiterPoll(Arbiter arbiter)
{
    private readonly SortedDictionary<int, Opinion> _opinions = [];

    public bool HasMajority => CountSeats(_opinions.Values) >= arbiter.Majority;

    /// <summary>Whether every member has answered.</summary>
    public bool IsComplete => _opinions.Count == arbiter.Members.Count;

    /// <summary>Whether enough members find the primary down.</summary>
    public bool IsPrimaryDown =>
        CountSeats(_opinions.Values.Where(opinion => opinion.IsDown))
        >= (
            arbiter.Options.Arbiter is { By: ArbiterKind.Monitors, Quorum: { } quorum }
                ? quorum
                : arbiter.Majority
        );

    /// <summary>The latest record of the primary. Like the following properties, it needs an opinion.</summary>
    public PrimaryRecord Record =>
        _opinions.Values.Select(opinion => opinion.Record).MaxBy(record => record.Order)!;

    /// <summary>The highest epoch that a member has granted or seen.</summary>
    public long Promised => _opinions.Values.Max(opinion => opinion.Promised);

    /// <summary>The time since the last of the members that find the primary down heard it.</summary>
    public SimDuration? Silence =>
        _opinions.Values.Where(opinion => opinion.IsDown).Min(opinion => (SimDuration?)opinion.Silence);

    /// <summary>The time since the last failover, or null if no member knows of one.</summary>
    public SimDuration? SinceFailover => _opinions.Values.Min(opinion => opinion.SinceFailover);

    /// <summary>Whether an aborted failover holds back every member that finds the primary down.</summary>
    public bool AwaitsNextAttempt =>
        _opinions.Values.Where(opinion => opinion.IsDown).All(opinion => opinion.AwaitsNextAttempt);

    public void Add(Opinion opinion) => _opinions[opinion.Member] = opinion;

    private int CountSeats(IEnumerable<Opinion> opinions) =>
        arbiter.CountVotes(opinions.SelectMany(opinion => opinion.Seats).Distinct());
}
