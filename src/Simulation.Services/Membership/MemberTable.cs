namespace Simulation.Services.Membership;

/// <summary>One member's view of the group, with SWIM's rules for which updates override it.</summary>
/// <remarks>
/// Source: Das, Gupta, Motivala, "SWIM: Scalable Weakly-Consistent Infection-Style Process Group Membership
/// Protocol", DSN 2002, section 4.2.
/// </remarks>
internal sealed class MemberTable
{
    private readonly MemberUpdate[] _states;
    private readonly List<int> _presentMembers;
    private readonly List<int> _deadMembers = [];

    /// <summary>Creates a view in which every member is alive in its first incarnation.</summary>
    /// <param name="count">The number of members.</param>
    public MemberTable(int count)
    {
        _states =
        [
            .. Enumerable
                .Range(0, count)
                .Select(member => new MemberUpdate(member, MemberState.Alive, new LifeNumber(1, 0))),
        ];
        _presentMembers = [.. Enumerable.Range(0, count)];
    }

    /// <summary>The latest known state of a member.</summary>
    public MemberUpdate this[int member] => _states[member];

    /// <summary>The members that are alive or suspected, in ascending order.</summary>
    public IReadOnlyList<int> Present => _presentMembers;

    /// <summary>The members that are considered dead, in ascending order.</summary>
    public IReadOnlyList<int> Absent => _deadMembers;

    /// <summary>Applies an update and returns whether it changed the view.</summary>
    public bool Take(MemberUpdate news)
    {
        MemberUpdate current = _states[news.Member];
        if (!Overrides(news, current))
        {
            return false;
        }

        _states[news.Member] = news;
        bool isDead = news.State == MemberState.Dead;
        if (isDead != (current.State == MemberState.Dead))
        {
            Move(
                news.Member,
                isDead ? _presentMembers : _deadMembers,
                isDead ? _deadMembers : _presentMembers
            );
        }

        return true;
    }

    private static void Move(int member, List<int> source, List<int> target)
    {
        source.RemoveAt(source.BinarySearch(member));
        target.Insert(~target.BinarySearch(member), member);
    }

    private static bool Overrides(MemberUpdate news, MemberUpdate current)
    {
        int order = news.Number.CompareTo(current.Number);
        bool isLaterStart = news.Number.Start > current.Number.Start;
        return (news.State, current.State) switch
        {
            (_, MemberState.Dead) => isLaterStart,
            (MemberState.Dead, _) => news.Number.Start >= current.Number.Start,
            (MemberState.Suspect, MemberState.Alive) => order >= 0,
            (MemberState.Alive or MemberState.Suspect, _) => order > 0,
        };
    }
}
