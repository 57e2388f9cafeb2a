using Simulation.Components.Stores;
using Simulation.Components.Stores.Raft;
using Simulation.DataTier.Sharding;
using Simulation.DataTier.Sharding.Indexing;
using Simulation.Histories;

namespace Simulation.Components.Tests.Stores.Raft;

public sealed class RecordTests
{
    private int _operation;

    [Fact]
    public void Query_finds_records_by_their_current_attribute()
    {
        var machine = new KvStateMachine();
        Write(machine, "k1", Records.Of(3, 1));
        Write(machine, "k2", Records.Of(4, 2));
        Assert.Equal(["k1"], Keys(machine.Answer(Query(3))));

        Write(machine, "k2", Records.Of(3, 3));
        Write(machine, "k1", Records.Of(5, 4));

        Assert.Equal(["k2"], Keys(machine.Answer(Query(3))));
        Assert.Equal(["k1"], Keys(machine.Answer(Query(5))));
        Assert.Empty(Keys(machine.Answer(Query(4))));
    }

    [Fact]
    public void Scan_returns_the_keys_of_a_range_in_order_without_index_terms()
    {
        var machine = new KvStateMachine();
        foreach (string key in (string[])["k30", "k2", "k1", "k9"])
        {
            Write(machine, key, Value.Of(1));
        }

        Put(machine, 7, IndexEntries.CreateChange("k1", Records.Of(7, 1), 1));

        Assert.Equal(["k1", "k2", "k30"], Keys(machine.Answer(Scan("", "k30"))));
        Assert.Empty(Keys(machine.Answer(Scan("k5", "k3"))));
    }

    [Fact]
    public void Late_index_update_does_not_restore_a_removed_entry()
    {
        var machine = new KvStateMachine();

        Put(machine, 7, IndexEntries.CreateChange("k1", Value.Nil, version: 2));
        Put(machine, 7, IndexEntries.CreateChange("k1", Records.Of(7, 1), version: 1));
        Put(machine, 7, IndexEntries.CreateChange("k2", Records.Of(7, 2), version: 1));
        Put(machine, 7, IndexEntries.CreateChange("k2", Records.Of(7, 9), version: 3));
        Put(machine, 7, IndexEntries.CreateChange("k2", Records.Of(7, 9), version: 3));

        Value found = machine.Answer(FunctionRequest(IndexFunctions.Read, Records.TermOf(7)));
        Assert.Equal(Value.Of(Records.Found("k2", Records.Of(7, 9))), found);
    }

    [Fact]
    public void Pending_index_changes_survive_a_snapshot_until_trimmed()
    {
        var machine = new KvStateMachine(new ChangeRetention(0, FeedsIndex: true));
        Write(machine, "k1", Records.Of(1, 1));
        Write(machine, "k1", Records.Of(2, 2));
        var restored = new KvStateMachine(new ChangeRetention(0, FeedsIndex: true));

        restored.Restore(machine.TakeSnapshot());
        Write(restored, "k1", Records.Of(3, 3));
        restored.Apply(FunctionRequest(IndexFunctions.TrimChanges, "", Value.Of(1)));

        Change[] left =
        [
            .. restored.Answer(FunctionRequest(IndexFunctions.ReadChanges, "")).AsList!.Select(Change.Unpack),
        ];
        Assert.Equal([1L, 2L], left.Select(change => change.Number));
        Assert.Equal([2L, 3L], left.Select(change => change.Version));
        Assert.Equal(Records.Of(1, 1), left[0].Before);
        Assert.Equal(Records.Of(3, 3), left[1].Value);
    }

    [Fact]
    public void Record_version_continues_after_a_move_to_another_shard()
    {
        var source = new KvStateMachine(new ChangeRetention(0, FeedsIndex: true));
        Write(source, "k1", Records.Of(1, 1));
        Write(source, "k1", Records.Of(2, 2));
        var target = new KvStateMachine(new ChangeRetention(0, FeedsIndex: true));

        MoveStep step = new(Epoch: 1, Index: 0, MoveAction.Export) { Keys = _ => true };
        target.Apply(step with { Action = MoveAction.Import, Rows = source.Export(step) });
        Write(target, "k1", Records.Of(3, 3));

        Value change = Assert.Single(target.Answer(FunctionRequest(IndexFunctions.ReadChanges, "")).AsList!);
        Assert.Equal(3, Change.Unpack(change).Version);
        Assert.Equal(
            Value.Of(Value.Of(1), Value.Nil),
            target.Answer(FunctionRequest(PartitionFunctions.Measure, ""))
        );
    }

    private void Write(KvStateMachine machine, string key, Value value)
    {
        _operation++;
        machine.Apply(new KvRequest(_operation, 5, _operation, KvFunction.Write, key, value, Value.Nil));
    }

    private static void Put(KvStateMachine machine, long attribute, Value change) =>
        machine.Apply(FunctionRequest(IndexFunctions.Put, Records.TermOf(attribute), change));

    private static KvRequest Query(long attribute) => Request(KvFunction.Query, "", Value.Of(attribute));

    private static KvRequest Scan(string first, string last) =>
        Request(KvFunction.Scan, first, Value.Of(last));

    private static KvRequest FunctionRequest(StateFunction function, string key, Value argument = default) =>
        function.CreateRequest(-7, client: -2, sequence: 0, key, argument);

    private static KvRequest Request(KvFunction function, string key, Value argument = default) =>
        new(-7, -2, 0, function, key, argument, Value.Nil);

    private static string[] Keys(Value found) => [.. found.AsList!.Select(pair => pair.Items[0].AsText!)];
}
