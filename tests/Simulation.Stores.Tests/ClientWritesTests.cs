using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Stores.Quorum;

namespace Simulation.Stores.Tests;

public sealed class ClientWritesTests
{
    private readonly ClientWrites _writes = new(VersionOrder.VectorClocks, actor: 7, node: 2);

    [Fact]
    public void Retried_write_gets_the_cached_reply_and_an_older_write_gets_none()
    {
        var reply = KvReply.Done(operation: 5);
        _writes.Begin(Write(sequence: 5));
        Assert.True(_writes.IsDuplicate(Write(sequence: 5), out KvReply? early));
        Assert.Null(early);

        _writes.End(Write(sequence: 4), KvReply.Done(operation: 4));
        _writes.End(Write(sequence: 5), reply);

        Assert.True(_writes.IsDuplicate(Write(sequence: 5), out KvReply? known));
        Assert.Same(reply, known);
        Assert.True(_writes.IsDuplicate(Write(sequence: 4), out KvReply? older));
        Assert.Null(older);
        Assert.False(_writes.IsDuplicate(Write(sequence: 6), out _));
    }

    [Fact]
    public void Write_supersedes_only_the_versions_that_its_client_has_seen()
    {
        VectorClock others = VectorClock.Empty.With(3, 1);
        KeyVersion first = _writes.NewVersion(Write(sequence: 1), default, VectorClock.Empty, SimTime.Zero);
        _writes.SetContext(Write(sequence: 1), others.Merge(first.Clock));

        KvRequest next = Write(sequence: 2);
        KeyVersion second = _writes.NewVersion(next, default, _writes.ContextOf(next), SimTime.Zero);

        Assert.Equal(ClockOrder.After, second.Clock.CompareTo(first.Clock));
        Assert.Equal(ClockOrder.After, second.Clock.CompareTo(others));
        Assert.Equal(VectorClock.Empty, _writes.ContextOf(next with { Key = "other" }));
    }

    private static KvRequest Write(long sequence) =>
        new((int)sequence, Client: 1, sequence, KvFunction.Write, "k", Value.Of(sequence), Value.Nil);
}
