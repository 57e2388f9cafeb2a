using CsCheck;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Messaging.Events;

namespace Simulation.Messaging.Tests.Events;

public sealed class EventLogTests
{
    [Fact]
    public void Append_requires_the_expected_stream_version()
    {
        var log = new EventLog(new EventTable());

        Assert.Equal(0, PreviousVersion(log.Append(Added(1, expected: 0))));
        Assert.IsType<EventReply.WrongVersion>(log.Append(Added(2, expected: 0)));
        Assert.IsType<EventReply.WrongVersion>(log.Append(Added(2, expected: 2)));
        Assert.Equal(1, PreviousVersion(log.Append(Added(2, expected: 1))));
        Assert.Equal(2, PreviousVersion(log.Append(Added(3, expected: null))));
        Assert.Equal("[1,2,3]", State(log, "a", 3).ToString());
    }

    [Fact]
    public void Duplicate_event_is_acknowledged_but_not_appended()
    {
        var log = new EventLog(new EventTable());
        log.Append(Added(1, expected: 0));
        log.Append(Added(2, expected: 1));

        var again = Assert.IsType<EventReply.Appended>(log.Append(Added(1, expected: 0)));

        Assert.True(again.IsRepeated);
        Assert.Equal((0, 0L), (again.Before, again.Position));
        Assert.Equal(2, log.Count);
    }

    [Fact]
    public void Folding_events_from_any_version_gives_the_same_state() =>
        Gen
            .Bool.Array[1, 12]
            .Sample(kinds =>
            {
                var log = new EventLog(new EventTable());
                List<Value> model = [];
                List<string> states = [Value.Nil.ToString()];
                for (int index = 0; index < kinds.Length; index++)
                {
                    EventKind kind = kinds[index] ? EventKind.Added : EventKind.Set;
                    log.Append(Append("a", index, kind, Value.Of(index)));
                    bool isList = index > 0 && kinds[index - 1] && kinds[index];
                    model = isList ? [.. model, Value.Of(index)] : [Value.Of(index)];
                    states.Add((kinds[index] ? Value.Of([.. model]) : model[0]).ToString());
                }

                for (int from = 0; from <= kinds.Length; from++)
                {
                    Value before = State(log, "a", from);
                    Assert.Equal(states[from], before.ToString());
                    Assert.Equal(states[^1], log.Read("a", from)!.Value.FoldOnto(before).ToString());
                }
            });

    [Fact]
    public void Change_feed_is_globally_ordered_and_excludes_snapshots()
    {
        var log = new EventLog(new EventTable());
        log.Append(Append("a", 1, EventKind.Added, Value.Of(1)));
        log.Append(Append("b", 2, EventKind.Set, Value.Of(2)));
        log.Append(
            Append(EventLog.SnapshotStreamOf("a"), 1, EventKind.Snapshot, Value.Of(Value.Of(1), Value.Nil))
        );
        log.Append(Append("a", 3, EventKind.Added, Value.Of(3)));

        ChangesReply first = log.ReadChanges(new ChangesRequest(7, From: 0, Limit: 2));
        ChangesReply rest = log.ReadChanges(new ChangesRequest(8, first.Next, Limit: 2));

        Assert.Equal(["0 a [1] 1", "1 b 2 2"], first.Changes.Select(Describe));
        Assert.Equal(["3 a [1,3] 3"], rest.Changes.Select(Describe));
        Assert.Equal((4L, 4L), (rest.Next, rest.End));
    }

    [Fact]
    public void Replica_behind_the_requested_version_does_not_serve_the_read() =>
        Assert.Null(new EventLog(new EventTable()).Read("a", seen: 1));

    [Fact]
    public void Replicas_sharing_an_event_table_behave_like_independent_replicas() =>
        Gen.Select(Gen.Int[0, 2], Gen.Int[0, 9], Gen.Int[-1, 2])
            .Array[1, 60]
            .Sample(steps =>
            {
                var table = new EventTable();
                EventLog[] sharing = [new(table), new(table), new(table)];
                EventLog[] alone = [new(new EventTable()), new(new EventTable()), new(new EventTable())];
                int[] applied = new int[3];
                foreach ((int replica, int chance, int expected) in steps)
                {
                    // Replicas mostly apply the same commands in the same order, with occasional new or
                    // duplicate ones.
                    int operation = chance == 0 ? 3 + expected : applied[replica]++;
                    string stream = operation % 3 == 0 ? "a" : "b";
                    AppendEvents append = Append(stream, operation, EventKind.Added, Value.Of(operation)) with
                    {
                        Expected = chance == 1 ? expected : null,
                    };

                    Assert.Equal(alone[replica].Append(append), sharing[replica].Append(append));
                    Assert.Equal(alone.Select(Describe), sharing.Select(Describe));
                }
            });

    private static string Describe(EventLog log)
    {
        EventSlice events = log.Read("b", seen: 0)!.Value;
        IEnumerable<string> changes = log.ReadChanges(new ChangesRequest(1, From: 0, Limit: 99))
            .Changes.Select(Describe);
        return $"{events.FoldOnto(Value.Nil)} {events.SizeBytes} {log.Read("a", seen: null)!.Value.LastOperation} "
            + $"{string.Join(' ', log.LastWrites)} {string.Join(' ', changes)}";
    }

    private static string Describe(Change change) =>
        $"{change.Number} {change.Key} {change.Value} {change.Operation}";

    private static int PreviousVersion(EventReply reply) => Assert.IsType<EventReply.Appended>(reply).Before;

    private static Value State(EventLog log, string stream, int version) =>
        log.Read(stream, seen: 0)!.Value.UpTo(version).FoldOnto(Value.Nil);

    private static AppendEvents Added(int value, int? expected) =>
        Append("a", value, EventKind.Added, Value.Of(value)) with
        {
            Expected = expected,
        };

    private static AppendEvents Append(string stream, int operation, EventKind kind, Value payload) =>
        new(0, stream, Expected: null, [new NewEvent(new EventId(operation, 0), kind, payload)]);
}
