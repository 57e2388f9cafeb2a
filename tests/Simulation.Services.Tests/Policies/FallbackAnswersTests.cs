using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Services.Jobs;
using Simulation.Services.Policies;

namespace Simulation.Services.Tests.Policies;

public sealed class FallbackAnswersTests
{
    [Fact]
    public void Last_known_fallback_returns_the_latest_result_for_the_key()
    {
        var answers = new FallbackAnswers(FallbackAnswer.LastKnown);
        answers.Remember(CreateCall(KvFunction.Read, "x"), KvReply.Done(1, Value.Of(3)));
        answers.Remember(CreateCall(KvFunction.Read, "x"), KvReply.Done(2, Value.Of(4)));

        KvReply? known = answers.FindFallback(CreateCall(KvFunction.Read, "x"));
        KvReply? unknown = answers.FindFallback(CreateCall(KvFunction.Read, "y"));

        Assert.Equal(Value.Of(4), known!.Result);
        Assert.Null(unknown);
    }

    [Fact]
    public void Empty_fallback_returns_nil_for_a_failed_read()
    {
        var answers = new FallbackAnswers(FallbackAnswer.Nothing);

        KvReply? reply = answers.FindFallback(CreateCall(KvFunction.Read, "x"));

        Assert.Equal(Value.Nil, reply!.Result);
    }

    [Theory]
    [InlineData(FallbackAnswer.LastKnown)]
    [InlineData(FallbackAnswer.Nothing)]
    internal void Failed_write_gets_no_fallback(FallbackAnswer answer)
    {
        var answers = new FallbackAnswers(answer);
        Call write = CreateCall(KvFunction.Write, "x");
        answers.Remember(write, KvReply.Done(1));

        Assert.Null(answers.FindFallback(write));
    }

    private static Call CreateCall(KvFunction function, string key)
    {
        var request = new KvRequest(1, 0, 1, function, key, Value.Nil, Value.Nil);
        return new Call(new Job(null!, request, default), 0, request, null, providesResponse: true);
    }
}
