using Simulation.Components;
using Simulation.Components.Stores.Raft;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Measurement.Recovery;
using Simulation.Results.Recovery;
using Simulation.Stores.PrimaryBackup;

namespace Simulation.Tests.Scenarios.Recovery;

public sealed class RecoveryTimeTests
{
    private static readonly SimTime FaultStart = At(10);

    private static readonly RecoveryMarks Marks = RecoveryMarks.Of([
        PrimaryBackupStore.Recovery,
        RaftStore.Recovery,
    ]);

    [Fact]
    public void Recovery_is_the_first_success_that_starts_a_stable_period()
    {
        History history = WritesEverySecond(60, second => second is < 10 or >= 25);

        SimTime? restored = RestoreTimeIn(history);

        Assert.Equal(At(25) + 1.Milliseconds, restored);
    }

    [Fact]
    public void Unaffected_clients_do_not_mask_clients_that_are_still_waiting()
    {
        var recorder = new HistoryRecorder("test");
        for (int second = 0; second < 60; second++)
        {
            int near = recorder.Invoke(0, Functions.Write, "k", Value.Of(second), At(second));
            recorder.Complete(near, Outcome.Succeeded, Value.Nil, At(second) + 1.Milliseconds);
            SimTime invoked = At(second) + 500.Milliseconds;
            int far = recorder.Invoke(1, Functions.Write, "k", Value.Of(100 + second), invoked);
            SimTime answered = second is >= 10 and < 25 ? At(25) : invoked + 1.Milliseconds;
            bool isInTime = answered - invoked < 3.Seconds;
            recorder.Complete(
                far,
                isInTime ? Outcome.Succeeded : Outcome.Lost,
                Value.Nil,
                isInTime ? answered : invoked + 3.Seconds
            );
        }

        SimTime? restored = RestoreTimeIn(recorder.ToHistory());

        Assert.Equal(At(25), restored);
    }

    [Fact]
    public void A_brief_success_between_failures_is_not_a_recovery()
    {
        History history = WritesEverySecond(60, second => second is < 10 or 15 or 16 or >= 25);

        SimTime? restored = RestoreTimeIn(history);

        Assert.Equal(At(25) + 1.Milliseconds, restored);
    }

    [Fact]
    public void Recovery_time_is_zero_if_service_was_never_interrupted()
    {
        History history = WritesEverySecond(60, _ => true);

        SimTime? restored = RestoreTimeIn(history);

        Assert.Equal(FaultStart, restored);
    }

    [Theory]
    [InlineData(60)]
    [InlineData(57)]
    public void There_is_no_recovery_without_a_sustained_period_of_success(int servedFrom)
    {
        History history = WritesEverySecond(60, second => second < 10 || second >= servedFrom);

        SimTime? restored = RestoreTimeIn(history);

        Assert.Null(restored);
    }

    [Fact]
    public void Recovery_phases_end_at_component_events_and_sum_to_the_total()
    {
        Happening[] happenings =
        [
            new(At(5), "failover", "n9", ""),
            new(At(12), "primary-suspected", "n2", ""),
            new(At(13), "primary-elected", "n2", ""),
            new(At(20), "failover", "n2", ""),
        ];

        IReadOnlyList<RecoveryPhase> phases = RecoveryPhases.Of(happenings, Marks, FaultStart, At(25));

        Assert.Equal(["detect 2s", "decide 1s", "move 7s", "warm_up 5s"], phases.Select(Format));
    }

    [Fact]
    public void A_phase_without_an_event_has_zero_duration()
    {
        Happening[] happenings = [new(At(12), "leader-elected", "n2", "")];

        IReadOnlyList<RecoveryPhase> phases = RecoveryPhases.Of(happenings, Marks, FaultStart, At(25));

        Assert.Equal(["detect 0s", "decide 2s", "move 0s", "warm_up 13s"], phases.Select(Format));
    }

    [Fact]
    public void The_recovery_point_goes_back_to_the_first_lost_write()
    {
        History history = WritesEverySecond(20, _ => true);

        SimDuration none = RecoveryPoint.Of([], FaultStart);
        SimDuration before = RecoveryPoint.Of([history.Operations[7], history.Operations[8]], FaultStart);
        SimDuration onBothSides = RecoveryPoint.Of(
            [history.Operations[8], history.Operations[15]],
            FaultStart
        );

        Assert.Equal(SimDuration.Zero, none);
        Assert.Equal(3.Seconds, before);
        Assert.Equal(7.Seconds + 1.Milliseconds, onBothSides);
    }

    private static string Format(RecoveryPhase phase) => $"{phase.Name} {phase.Length}";

    private static SimTime At(int second) => SimTime.Zero + second.Seconds;

    /// <summary>Creates a history with one write per second, each taking one millisecond.</summary>
    private static SimTime? RestoreTimeIn(History history)
    {
        Strike fault = new(FaultStart, SimTime.MaxValue);
        return new RecoveryTime(new(history.Operations, []), new(history), At(60), [fault]).RestoreTimeOf(
            fault
        );
    }

    private static History WritesEverySecond(int seconds, Func<int, bool> isAnswered)
    {
        var recorder = new HistoryRecorder("test");
        for (int second = 0; second < seconds; second++)
        {
            int operation = recorder.Invoke(0, Functions.Write, "k", Value.Of(second), At(second));
            Outcome outcome = isAnswered(second) ? Outcome.Succeeded : Outcome.Refused;
            recorder.Complete(operation, outcome, Value.Nil, At(second) + 1.Milliseconds);
        }

        return recorder.ToHistory();
    }
}
