using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Tests.Scenarios.Running;

public sealed class RequestTableTests
{
    /// <summary>Enough requests that the later pages are archived.</summary>
    private const int Count = 100_000;

    /// <summary>Four requests are sent in each millisecond. Each tenth is a write that never completes.</summary>
    private static readonly RequestTable Table = new(
        Enumerable
            .Range(0, Count)
            .Select(index => new Operation
            {
                Index = index,
                Process = index % 2,
                Function = index % 10 == 0 ? Functions.Write : Functions.Read,
                Outcome = index % 10 == 0 ? Outcome.Lost : Outcome.Succeeded,
                Invoked = At(index / 4),
                Completed = index % 10 == 0 ? null : At((index / 4) + 100),
                InvokedOrder = 0,
                CompletedOrder = 0,
            }),
        ["even", "odd"]
    );

    [Theory]
    [InlineData(0)]
    [InlineData(128)]
    [InlineData(16_000)]
    [InlineData(24_000)]
    public void A_second_has_the_same_counts_in_memory_and_in_the_archive(int start)
    {
        RequestSelection second = Table.In(At(start), At(start + 1_000));

        Assert.Equal(4 * start, Table.CountBefore(At(start)));
        Assert.Equal(
            new RequestTally(Answered: 3_600, Served: 3_240, Refused: 0, Lost: 400, Aborted: 0),
            second.Count()
        );
        Assert.Equal(400, second.Where(kind => !kind.IsRead).Count().Lost);
        Assert.Equal(
            1_600,
            second.Where(kind => kind.IsRead).Where(kind => kind.Region == "even").Count().Sent
        );
        Assert.Equal(400, second.Requests.Count(request => request.Completed is null));
        Assert.Equal(Enumerable.Repeat(100_000_000L, 3_600), RequestSelection.SortLatencies(second));
    }

    [Fact]
    public void A_reply_in_a_later_period_is_served_but_one_in_a_pause_is_not()
    {
        // Of the replies to the first period, those of its first 30 ms arrive in the second one.
        RequestTally tally = Table.In([(At(20_000), At(20_050)), (At(20_080), At(20_130))]).Count();

        Assert.Equal((400, 360, 108), (tally.Sent, tally.Answered, tally.Served));
    }

    [Theory]
    [InlineData(Functions.StepRead, true)]
    [InlineData(Functions.StepWrite, false)]
    public void A_failed_transaction_is_a_read_only_if_it_asked_for_nothing_else(string step, bool isRead)
    {
        Operation refused = new()
        {
            Index = 0,
            Process = 0,
            Function = Functions.Transaction,
            Argument = Value.Of([Value.Of(Value.Of(step), Value.Of("k"), Value.Nil)]),
            Outcome = Outcome.Refused,
            InvokedOrder = 0,
            CompletedOrder = 1,
        };

        Assert.Equal(isRead, new RequestTable([refused], []).Kinds.Single().IsRead);
    }

    private static SimTime At(int milliseconds) => SimTime.Zero + milliseconds.Milliseconds;
}
