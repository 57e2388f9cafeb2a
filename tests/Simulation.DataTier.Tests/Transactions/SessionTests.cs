using Simulation.Components.Transactions;
using Simulation.DataTier.Transactions.Coordination;
using Simulation.Histories;

namespace Simulation.DataTier.Tests.Transactions;

public sealed class SessionTests
{
    private readonly Session _session = new(new TransactionStart(new TransactionId(1, 0, 1), 0, 0, false), 7);

    [Fact]
    public void New_request_clears_the_cached_reply()
    {
        _session.SetRequest(Request(firstStep: 0));
        _session.Results.Add(Value.Of(5));
        TransactionReply first = _session.CreateReply(TransactionStatus.Done, null);
        Assert.Same(first, _session.Reply);
        Assert.Equal([Value.Of(5)], first.Results);

        _session.SetRequest(Request(firstStep: 1));

        Assert.Null(_session.Reply);
    }

    [Fact]
    public void Reply_is_unknown_if_the_results_do_not_cover_the_requested_steps()
    {
        _session.SetRequest(Request(firstStep: 0));

        TransactionReply reply = _session.CreateReply(TransactionStatus.Done, null);

        Assert.Equal(TransactionStatus.Unknown, reply.Status);
        Assert.Empty(reply.Results);
    }

    private static TransactionRequest Request(int firstStep) =>
        new(
            Operation: 1,
            Client: 7,
            firstStep,
            [new TransactionStep(TransactionFunction.Read, "k", Value.Nil)],
            TransactionEnd.None
        );
}
