using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;
using Simulation.Reports.SpaceTime;
using Simulation.Reports.Traces;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;
using Simulation.Testing;

namespace Simulation.Tests.Reports.SpaceTime;

public sealed class SceneRecorderTests
{
    private static readonly SimTime Fault = SimTime.Zero + 1.Seconds;

    [Theory]
    [InlineData("raft")]
    [InlineData("multi-leader")]
    public void A_log_that_overflows_gives_the_diagram_of_an_unlimited_one(string protocol)
    {
        ScenarioCell cell = TestScenario
            .LoadFile("hello-partition.yaml")
            .Single(one => one.Cell[0].Value == protocol);
        Records trace = new();
        RunResult run = ScenarioRunner.Run(cell, new RunOptions { Sink = trace });
        Scene scene = Scene.Of(run)[0];
        SceneLog unlimited = new(scene);
        SceneLog limited = new(new Focus(run, scene), capacity: 200);

        trace.Lines.ForEach(unlimited.Take);
        trace.Lines.ForEach(limited.Take);

        SpaceTimeDiagram expected = DiagramComposer.Compose(run, unlimited);
        SpaceTimeDiagram actual = DiagramComposer.Compose(run, limited);
        Assert.True(limited.Flights.Count < unlimited.Flights.Count);
        Assert.Equal(expected.Marks, actual.Marks);
        Assert.Equal(expected.MessagesLeftOut, actual.MessagesLeftOut);
    }

    [Fact]
    public void A_busy_run_keeps_earlier_crashes_and_a_bounded_number_of_messages_around_the_fault()
    {
        var recorder = SceneRecorder.ForFaultAt(Fault);
        recorder.Write(SimTime.Zero, TraceKind.NodeChanged, "c", null, "crashed");
        for (int number = -100_000; number < 1_000; number++)
        {
            recorder.Write(Fault + number.Microseconds, TraceKind.Sent, "a", "b", $"Put {number}");
            recorder.Write(Fault + number.Microseconds, TraceKind.Delivered, "a", "b", $"Put {number - 5}");
        }

        Records kept = new();
        recorder.CopyTo(kept);

        const int before = SceneRecorder.RecordsPerRankMax;
        string[] expected = [.. Enumerable.Range(-before, before + 400).Select(number => $"Put {number}")];
        Assert.Equal(["crashed"], kept.DetailsOf(TraceKind.NodeChanged));
        Assert.Equal(expected, kept.DetailsOf(TraceKind.Sent));
        Assert.Equal(expected, kept.DetailsOf(TraceKind.Delivered));
        Assert.True(recorder.IsComplete);
    }

    [Fact]
    public void The_delivery_of_a_displaced_message_is_not_attributed_to_an_identical_one()
    {
        Flight flight = Assert.Single(
            Heartbeats(
                capacity: 1,
                (-9, TraceKind.Sent),
                (-8, TraceKind.Sent),
                (-4, TraceKind.Delivered),
                (-3, TraceKind.Delivered)
            )
        );

        Assert.Equal(5.Milliseconds, flight.Ended - flight.Sent);
    }

    [Fact]
    public void An_identical_message_after_the_scene_is_not_a_duplicate() =>
        Assert.Single(
            Heartbeats(
                capacity: 10,
                (1, TraceKind.Sent),
                (2, TraceKind.Delivered),
                (4_500, TraceKind.Sent),
                (4_501, TraceKind.Delivered)
            )
        );

    private static IReadOnlyList<Flight> Heartbeats(
        int capacity,
        params (int Milliseconds, TraceKind Kind)[] records
    )
    {
        SceneLog log = new(new Focus(Scene.AroundFault("", "", Fault), []), capacity);
        foreach ((int offset, TraceKind kind) in records)
        {
            log.Take(new TraceLine(Fault + offset.Milliseconds, kind, "a", "b", "Heartbeat"));
        }

        return log.Flights;
    }

    private sealed class Records : ITraceSink
    {
        public List<TraceLine> Lines { get; } = [];

        public void Write(SimTime time, TraceKind kind, string? source, string? target, string detail) =>
            Lines.Add(new TraceLine(time, kind, source, target, detail));

        public void WriteOperation(SimTime time, string client, int operation, string detail) =>
            Lines.Add(
                new TraceLine(time, TraceKind.Operation, client, null, detail) { Operation = operation }
            );

        public IEnumerable<string> DetailsOf(TraceKind kind) =>
            Lines.Where(line => line.Kind == kind).Select(line => line.Detail);
    }
}
