using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Networking;
using Simulation.Stores.Causal;

namespace Simulation.Components.Tests;

public sealed class PayloadTests
{
    [Fact]
    public void Payload_size_of_a_value_is_the_size_of_its_content()
    {
        Assert.Equal(0, Payload.Of(Value.Nil));
        Assert.Equal(8, Payload.Of(Value.Of(7)));
        Assert.Equal(5, Payload.Of(Value.Of("hello")));
        Assert.Equal(8 + 8 + 5, Payload.Of(Value.Of(Value.Of(7), Value.Of("hello"))));
    }

    [Fact]
    public void Read_request_carries_a_key_and_its_reply_carries_a_value()
    {
        KvRequest read = new(1, 1, 1, KvFunction.Read, "k17", Value.Nil, Value.Nil);

        Assert.Equal(WireSize.HeaderBytes + 3, WireSize.Of(read));
        Assert.Equal(WireSize.HeaderBytes + 8, WireSize.Of(KvReply.Done(1, Value.Of(7))));
    }

    [Fact]
    public void Session_token_adds_to_the_size_of_requests_and_replies()
    {
        VectorToken seen = new(VersionVector.Empty(5), VersionVector.Empty(5));
        KvRequest read = new(1, 1, 1, KvFunction.Read, "k17", Value.Nil, Value.Nil);

        Assert.Equal(2 * 5 * 8 + Payload.Mark, WireSize.Of(read with { Token = seen }) - WireSize.Of(read));
        Assert.Equal(
            2 * 5 * 8 + Payload.Mark,
            WireSize.Of(KvReply.Done(1, default, seen)) - WireSize.HeaderBytes
        );
    }

    [Fact]
    public void AppendEntries_size_is_a_header_plus_its_entries()
    {
        KvRequest write = new(1, 1, 1, KvFunction.Write, "k17", Value.Of(7), Value.Nil);
        LogEntry entry = new(1, write);

        RaftMessage.AppendEntries beat = new(1, default, default, 0, 0);
        RaftMessage.AppendEntries batch = beat with { Entries = new[] { entry, entry } };

        Assert.Equal(WireSize.HeaderBytes, WireSize.Of(beat));
        Assert.Equal(2 * (Payload.Mark + 3 + 8), WireSize.Of(batch) - WireSize.Of(beat));
    }

    [Fact]
    public void Message_without_a_declared_size_counts_as_a_header() =>
        Assert.Equal(WireSize.HeaderBytes, WireSize.Of("hello"));
}
