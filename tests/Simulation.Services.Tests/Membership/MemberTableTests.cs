using Simulation.Services.Membership;

namespace Simulation.Services.Tests.Membership;

/// <summary>Tests the override rules in section 4.2 of the SWIM paper, extended to cover restarts.</summary>
public sealed class MemberTableTests
{
    [Theory]
    [InlineData(MemberState.Alive, 1, 0, MemberState.Suspect, 1, 0, true)]
    [InlineData(MemberState.Alive, 1, 1, MemberState.Suspect, 1, 0, false)]
    [InlineData(MemberState.Suspect, 1, 0, MemberState.Alive, 1, 0, false)]
    [InlineData(MemberState.Suspect, 1, 0, MemberState.Alive, 1, 1, true)]
    [InlineData(MemberState.Suspect, 1, 0, MemberState.Suspect, 1, 0, false)]
    [InlineData(MemberState.Suspect, 1, 0, MemberState.Suspect, 1, 1, true)]
    [InlineData(MemberState.Alive, 1, 5, MemberState.Dead, 1, 0, true)]
    [InlineData(MemberState.Dead, 1, 0, MemberState.Alive, 1, 9, false)]
    [InlineData(MemberState.Dead, 1, 0, MemberState.Alive, 2, 0, true)]
    [InlineData(MemberState.Alive, 2, 0, MemberState.Dead, 1, 9, false)]
    [InlineData(MemberState.Alive, 2, 0, MemberState.Suspect, 1, 9, false)]
    internal void Update_overrides_a_member_state_by_state_and_incarnation(
        MemberState current,
        int start,
        int refutation,
        MemberState reported,
        int reportedStart,
        int reportedRefutation,
        bool isApplied
    )
    {
        var table = new MemberTable(3);
        table.Take(new MemberUpdate(1, current, new LifeNumber(start, refutation)));
        var news = new MemberUpdate(1, reported, new LifeNumber(reportedStart, reportedRefutation));

        bool wasApplied = table.Take(news);

        Assert.Equal(isApplied, wasApplied);
        Assert.Equal(
            isApplied ? news : new MemberUpdate(1, current, news.Number),
            table[1] with
            {
                Number = news.Number,
            }
        );
        Assert.Equal(table[1].State == MemberState.Dead ? [0, 2] : [0, 1, 2], table.Present);
        Assert.Equal(table[1].State == MemberState.Dead ? [1] : [], table.Absent);
    }

    [Fact]
    public void Least_transmitted_updates_are_sent_first_up_to_the_retransmit_limit()
    {
        var queue = new NewsQueue(timesMax: 2);
        MemberUpdate[] news =
        [
            .. Enumerable.Range(0, 3).Select(member => new MemberUpdate(member, MemberState.Dead, default)),
        ];
        foreach (MemberUpdate update in news)
        {
            queue.Add(update);
        }

        MemberUpdate[][] sent = [queue.Next(2), queue.Next(2), queue.Next(2), queue.Next(2)];

        Assert.Equal(
            [
                [news[2], news[1]],
                [news[0], news[2]],
                [news[1], news[0]],
                [],
            ],
            sent
        );
    }

    [Fact]
    public void Newer_update_about_a_member_replaces_the_queued_one()
    {
        var queue = new NewsQueue(timesMax: 5);
        queue.Add(new MemberUpdate(4, MemberState.Suspect, new LifeNumber(1, 0)));
        var refuted = new MemberUpdate(4, MemberState.Alive, new LifeNumber(1, 1));

        queue.Add(refuted);

        Assert.Equal([refuted], queue.Next(10));
    }
}
